services:
  traefik:
    image: traefik:v3.7
    command:
      - --providers.swarm.exposedbydefault=false
      - --providers.swarm.network=proxy
      - --providers.swarm.refreshseconds=5
      - --entrypoints.web.address=:80
      - --entrypoints.websecure.address=:443
    ports:
      - "443:443"
    networks: [proxy]
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
      - certs:/certs
    deploy:
      placement:
        constraints: [node.hostname == srv1]
networks:
  proxy:
    external: true
volumes:
  certs:
