/** An example stack that deploys successfully, but has a few weaknesses for the fire drill to find. */
export const EXAMPLE = `services:
  blog:
    image: wordpress:6.8
    ports: ["80:80"]
    environment:
      WORDPRESS_DB_HOST: db
      WORDPRESS_DB_NAME: blog
      WORDPRESS_DB_USER: blog
      WORDPRESS_DB_PASSWORD_FILE: /run/secrets/db
    secrets: [db]
    depends_on: [db]
    deploy:
      replicas: 2
  db:
    image: mariadb:11.4
    environment:
      MARIADB_DATABASE: blog
      MARIADB_USER: blog
      MARIADB_PASSWORD_FILE: /run/secrets/db
      MARIADB_RANDOM_ROOT_PASSWORD: "1"
    secrets: [db]
    volumes:
      - data:/var/lib/mysql
volumes:
  data:
secrets:
  db:
    external: true
`;
