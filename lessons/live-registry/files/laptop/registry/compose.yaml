services:
  server:
    image: registry:3
    ports:
      - "5000:5000"
    volumes:
      - images:/var/lib/registry
    deploy:
      placement:
        constraints: [node.hostname == srv1]
volumes:
  images:
