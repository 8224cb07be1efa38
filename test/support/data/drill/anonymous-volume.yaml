services:
  db:
    image: postgres:17 # error data-left-behind db
    environment:
      POSTGRES_PASSWORD: secret
    deploy:
      placement:
        constraints: [node.hostname == db-01.example.com] # warning single-point-of-failure db
      update_config:
        failure_action: rollback
