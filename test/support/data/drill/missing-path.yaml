services:
  app:
    image: acme/app
    deploy:
      update_config:
        failure_action: rollback
      replicas: 2
    volumes: [./app.toml:/app.toml] # warning missing-path app
