services:
  web:
    image: nginx:1.30-alpine
    configs:
      - source: home
        target: /usr/share/nginx/html/index.html
    ports:
      - "80:80"
    deploy:
      replicas: 2
configs:
  home:
    file: index.html
