services:
  db:
    image: mariadb:11.4
    environment:
      MARIADB_ROOT_PASSWORD: secret
    volumes:
      - data:/var/lib/mysql
    deploy:
      update_config:
        failure_action: rollback
volumes:
  data:
    driver_opts:
      type: nfs
      o: addr=192.168.1.10,rw
      device: ":/exports/db"
