services:
  web:
    image: nginx:1.30-alpine
    networks: [proxy]
    configs:
      - { source: page, target: /usr/share/nginx/html/index.html }
    deploy:
      replicas: 2
      labels:
        - traefik.enable=true
        - traefik.http.routers.shop.rule=Host(`shop.example.com`)
        - traefik.http.routers.shop.entrypoints=websecure
        - traefik.http.routers.shop.tls=true
        - traefik.http.services.shop.loadbalancer.server.port=80
configs:
  page: { file: index.html }
networks:
  proxy:
    external: true
