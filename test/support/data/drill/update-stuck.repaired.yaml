services:
  web:
    image: nginx:1.28
    ports: ["80:80"]
    healthcheck:
      test: curl -fs http://127.0.0.1/
      interval: 2s
      start_period: 20s
    deploy:
      replicas: 2
      placement:
        constraints: [node.role == worker]
        max_replicas_per_node: 1
      update_config:
        order: stop-first
        failure_action: rollback
