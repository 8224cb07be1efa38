volumes:
  uploads:
services:
  app:
    image: acme/app
    volumes: [uploads:/app/uploads]
    deploy:
      update_config:
        failure_action: rollback
      replicas: 2 # error data-split app
