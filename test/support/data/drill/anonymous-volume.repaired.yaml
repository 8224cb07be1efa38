services:
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: secret
    volumes: [/srv/db:/var/lib/postgresql/data]
    deploy:
      placement:
        constraints: [node.hostname == db-01.example.com] # warning single-point-of-failure db
      update_config:
        failure_action: rollback
