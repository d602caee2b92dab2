services:
  web:
    image: wiki
