services:
  web:
    image: wiki
    extends: { file: b.yaml, service: web }
