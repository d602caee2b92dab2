services:
  web:
    image: wiki
    environment: ["TZ=${TZ}"]
    ports: ["9000"]
    volumes:
      - ${MEDIA}:/media
      - /srv/data2:/other:ro
      - /srv/data/files:/files
      - /var/run/docker.sock:/var/run/docker.sock
      - /etc/localtime:/etc/localtime:ro
      - nas:/nas
volumes:
  nas: { driver_opts: { type: nfs } }
