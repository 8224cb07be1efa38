services:
  library:
    image: nginx:1.30-alpine
    configs:
      - source: library
        target: /usr/share/nginx/html/index.html
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.library.rule=Host(`library.test`)
        - traefik.http.services.library.loadbalancer.server.port=80
  pool:
    image: nginx:1.30-alpine
    configs:
      - source: pool
        target: /usr/share/nginx/html/index.html
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.pool.rule=Host(`pool.test`)
        - traefik.http.services.pool.loadbalancer.server.port=80

configs:
  library:
    file: library.html
  pool:
    file: pool.html

networks:
  edge:
    external: true
