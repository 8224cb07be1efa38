volumes:
  uploads:
services:
  app:
    image: acme/app
    volumes: [uploads:/app/uploads]
    deploy:
      update_config:
        failure_action: rollback
      placement:
        constraints: [node.hostname == wrk1] # warning single-point-of-failure app
