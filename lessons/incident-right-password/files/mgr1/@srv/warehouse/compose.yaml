services:
  api:
    image: nginx:1.30-alpine
    ports: ["7000:80"]
    volumes:
      - /srv/warehouse:/warehouse:ro
      - /srv/warehouse/api.conf:/etc/nginx/conf.d/default.conf:ro
    deploy:
      placement:
        constraints: [node.hostname == mgr1]
