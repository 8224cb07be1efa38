services:
  web:
    image: nginx:1.28
    ports: ["80:80"]
    healthcheck:
      test: curl -fs http://127.0.0.1/
      interval: 2s
      start_period: 20s
    deploy: # warning single-point-of-failure web
      update_config:
        order: start-first
        failure_action: rollback
      restart_policy:
        condition: any
