services:
  migrate:
    image: alpine
    command: echo done
    deploy:
      mode: replicated-job
