services:
  web:
    image: nginx
    ports:
      - "8080:80"
    deploy:
      replicas: 2
  cache:
    image: redis
    deploy:
      replicas: 1
