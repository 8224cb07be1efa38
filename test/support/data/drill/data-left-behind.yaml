services:
  db:
    image: mariadb:11.4
    environment:
      MARIADB_ROOT_PASSWORD: secret
    volumes:
      - data:/var/lib/mysql # error data-left-behind db
    deploy:
      update_config:
        failure_action: rollback
volumes:
  data:
