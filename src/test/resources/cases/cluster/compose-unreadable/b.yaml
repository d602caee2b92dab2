services:
  web:
    image: wiki
    env_file: db.env
