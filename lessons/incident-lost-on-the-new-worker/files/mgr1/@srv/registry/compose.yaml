services:
  server:
    image: registry:3
    environment:
      REGISTRY_AUTH: htpasswd
      REGISTRY_AUTH_HTPASSWD_REALM: acme
      REGISTRY_AUTH_HTPASSWD_PATH: /auth/htpasswd
    ports:
      - "5000:5000"
    volumes:
      - images:/var/lib/registry
      - /srv/registry/auth:/auth:ro
    deploy:
      placement:
        constraints: [node.hostname == mgr1]
volumes:
  images:
