services:
  blog:
    image: wordpress:6
    ports: ["80:80"]
    environment: {WORDPRESS_DB_HOST: db, WORDPRESS_DB_USER: b, WORDPRESS_DB_NAME: b, WORDPRESS_DB_PASSWORD_FILE: /run/secrets/p}
    secrets: [p]
    healthcheck: {test: ["CMD", "curl", "-f", "http://localhost"], interval: 10s, start_period: 60s}
    deploy: {replicas: 2, update_config: {order: start-first, failure_action: rollback}}
  db:
    image: mysql:8.4
    environment: {MYSQL_USER: b, MYSQL_DATABASE: b, MYSQL_PASSWORD_FILE: /run/secrets/p, MYSQL_ROOT_PASSWORD_FILE: /run/secrets/p}
    secrets: [p]
    volumes: ["data:/var/lib/mysql"]
    healthcheck: {test: "mysqladmin ping -h 127.0.0.1", interval: 10s, start_period: 60s}
    deploy: {placement: {constraints: [node.labels.db == true]}, update_config: {failure_action: rollback}}
volumes: {data: {}}
secrets: {p: {external: true}}
