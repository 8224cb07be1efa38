services:
  web:
    image: nginx:1.28
    ports: ["80:8080"] # error no-answer web
    deploy:
      replicas: 2
      update_config:
        order: start-first
        failure_action: rollback
