services:
  blog:
    image: wordpress:6.8
    ports: ["8082:80"]
    environment:
      WORDPRESS_DB_HOST: db
      WORDPRESS_DB_NAME: blog
      WORDPRESS_DB_USER: blog
      WORDPRESS_DB_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]
    deploy:
      replicas: 2
  db:
    image: mariadb:11.4
    environment:
      MARIADB_DATABASE: blog
      MARIADB_USER: blog
      MARIADB_PASSWORD_FILE: /run/secrets/db_password
      MARIADB_RANDOM_ROOT_PASSWORD: "1"
    secrets: [db_password]
    volumes: [data:/var/lib/mysql]
  poll:
    image: dockersamples/examplevotingapp_vote
    ports: ["8081:80"]
  redis:
    image: redis:8-alpine
  web:
    image: nginx:1.28-alpine
    ports: ["8080:80"]
volumes:
  data:
secrets:
  db_password:
    external: true
