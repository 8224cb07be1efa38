services:
  db:
    image: postgres:17
    environment:
      POSTGRES_USER: shop
      POSTGRES_PASSWORD: secret
    volumes: [data:/var/lib/postgresql/data]
    deploy:
      placement:
        constraints: [node.labels.db == true] # warning single-point-of-failure db
      update_config:
        failure_action: rollback
  once:
    image: alpine
    command: echo done
    deploy:
      mode: replicated-job
volumes:
  data:
