services:
  web:
    image: wiki
    ports: ["80000:80"]
