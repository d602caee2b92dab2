services:
  web:
    image: wiki
    ports: ["8080:80"]
