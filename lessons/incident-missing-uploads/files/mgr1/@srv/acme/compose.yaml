services:
  site:
    image: nginx:1.30-alpine
    ports: ["8080:80"]
    volumes:
      - archive:/usr/share/nginx/html:ro
    deploy:
      placement:
        constraints: [node.role == worker]

volumes:
  archive:
    driver_opts:
      type: nfs
      o: addr=192.168.10.21,nfsvers=4
      device: ":/export/archive"
