services:
  web:
    image: wiki
    environment: ["PASSWORD=${PASSWORD}"]
