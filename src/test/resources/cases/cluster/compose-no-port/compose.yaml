services:
  web:
    image: example/web:1
    volumes: ["/etc/timezone:/etc/timezone", "/var/run/docker.sock:/var/run/docker.sock:ro"]
