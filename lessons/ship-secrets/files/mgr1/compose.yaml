services:
  blog:
    image: wordpress:6.8
    environment:
      WORDPRESS_DB_HOST: db
      WORDPRESS_DB_NAME: blog
      WORDPRESS_DB_USER: blog
      WORDPRESS_DB_PASSWORD: oolong
    ports:
      - "8082:80"
    networks: [front, back]
    deploy:
      placement:
        constraints: [node.role == manager]
  db:
    image: mariadb:11.4
    environment:
      MARIADB_DATABASE: blog
      MARIADB_USER: blog
      MARIADB_RANDOM_ROOT_PASSWORD: "yes"
      MARIADB_PASSWORD: oolong
    networks: [back]
  hours:
    image: nginx:1.30-alpine
    ports:
      - "8084:80"
    networks: [front]
    deploy:
      replicas: 2

networks:
  front:
  back:
    attachable: true
    driver_opts:
      encrypted: "true"
