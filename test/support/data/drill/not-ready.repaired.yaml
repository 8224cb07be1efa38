services:
  web:
    image: nginx:1.28
    command: sh -c "sleep 6 && exec nginx -g 'daemon off;'"
    ports: ["80:80"]
    healthcheck:
      test: curl -fs http://127.0.0.1/
      interval: 2s
      start_period: 20s
    deploy:
      replicas: 2
      update_config:
        order: start-first
        failure_action: rollback
