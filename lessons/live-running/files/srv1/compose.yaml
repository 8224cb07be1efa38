services:
  web:
    image: nginx:1.30-alpine
    environment:
      # Don't copy this: a real key belongs in a secret.
      PAYMENT_KEY: tea-4711
    networks: [proxy]
    configs:
      - { source: page, target: /usr/share/nginx/html/index.html }
    healthcheck:
      test: wget -q --spider http://127.0.0.1/
      interval: 5s
    deploy:
      replicas: 2
      placement:
        max_replicas_per_node: 1
      labels:
        - traefik.enable=true
        # Use the virtual IP: the swarm knows sooner than Traefik that a task is stopping.
        - traefik.swarm.lbswarm=true
        - traefik.http.routers.shop.rule=Host(`shop.example.com`)
        - traefik.http.routers.shop.entrypoints=websecure
        - traefik.http.routers.shop.tls.certresolver=le
        - traefik.http.services.shop.loadbalancer.server.port=80
configs:
  page: { file: index.html }
networks:
  proxy:
    external: true
