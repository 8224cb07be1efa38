services:
  app:
    image: acme/app
    deploy:
      update_config:
        failure_action: rollback
      replicas: 2
    configs: [app.toml]
configs:
  app.toml:
    file: ./app.toml
