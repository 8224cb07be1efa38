services:
  traefik:
    image: traefik:v3.7
    command:
      - --providers.swarm.exposedbydefault=false
      - --providers.swarm.network=proxy
      - --providers.swarm.refreshseconds=5
      - --entrypoints.web.address=:80
      - --entrypoints.web.http.redirections.entrypoint.to=websecure
      - --entrypoints.websecure.address=:443
      - --certificatesresolvers.le.acme.email=you@example.com
      - --certificatesresolvers.le.acme.storage=/certs/acme.json
      - --certificatesresolvers.le.acme.httpchallenge.entrypoint=web
      - --ping
    healthcheck:
      test: traefik healthcheck --ping
      interval: 5s
    ports:
      - "80:80"
      - "443:443"
    networks: [proxy, admin]
    secrets: [admins]
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
      - certs:/certs
    deploy:
      placement:
        constraints: [node.role == manager]
networks:
  proxy:
    external: true
  admin:
    external: true
secrets:
  admins:
    external: true
volumes:
  certs:
    name: shared-certs
    driver_opts: { type: nfs, o: "addr=10.0.0.30,nfsvers=4", device: ":/srv/certs" }
