services:
  migrate:
    image: alpine
    command: echo done
    container_name: migrate # warning ignored-key migrate
    depends_on: [] # warning ignored-key migrate
    deploy:
      mode: replicated-job
