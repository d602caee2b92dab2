services:
  web:
    image: wiki
    network_mode: host
    cgroup_parent: web.slice
    volumes: [../data:/data, old:/old]
  dns:
    image: dns
    ports: ["10.1.0.5:53:53"]
    networks: [lan, proxy]
networks:
  lan: { driver: macvlan }
  proxy: { external: true }
  unused: { external: true }
volumes:
  old: { external: true }
