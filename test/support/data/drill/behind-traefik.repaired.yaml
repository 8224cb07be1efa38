services:
  traefik:
    image: traefik:v3.6
    command:
      - --providers.swarm.exposedbydefault=false
      - --entrypoints.http.address=:80
      - --ping
    ports: ["80:80"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    healthcheck:
      test: wget -q --spider http://127.0.0.1:8080/ping
      interval: 2s
    deploy:
      replicas: 2
      placement:
        constraints: [node.role == manager]
      update_config:
        order: start-first
        failure_action: rollback
  app:
    image: registry.example.com/shop/app:${TAG}
    healthcheck:
      test: node healthcheck.js
      interval: 2s
      start_period: 20s
    deploy:
      replicas: 2
      labels:
        - traefik.enable=true
        - traefik.http.routers.app.rule=Host(`${DOMAIN}`)
        - traefik.http.services.app.loadbalancer.server.port=3000
        - traefik.swarm.lbswarm=true
      update_config:
        order: start-first
        failure_action: rollback
