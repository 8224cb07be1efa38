services:
  traefik:
    image: traefik:v3.7
    command:
      - --providers.swarm.exposedbydefault=false
      - --providers.swarm.network=web
      - --providers.swarm.refreshseconds=5
      - --entrypoints.http.address=:80
      - --accesslog=true
    ports:
      - "80:80"
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    networks: [web]
    deploy:
      placement:
        constraints: [node.role == manager]

networks:
  web:
    external: true
