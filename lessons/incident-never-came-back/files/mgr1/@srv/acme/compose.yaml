services:
  menu:
    image: nginx:1.30-alpine
    ports:
      - "80:80"
    deploy:
      placement:
        constraints: [node.role == worker]
  bookings:
    image: example/tables:2.3
    environment:
      DB_HOST: db
    ports:
      - "8080:3000"
    deploy:
      restart_policy:
        condition: any
        delay: 5s
      placement:
        constraints: [node.role == worker]
  db:
    image: redis:alpine
    command: redis-server --appendonly yes
    volumes:
      - data:/data
    deploy:
      placement:
        constraints: [node.hostname == wrk2]
volumes:
  data:
