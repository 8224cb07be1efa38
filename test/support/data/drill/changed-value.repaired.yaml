services:
  migrate:
    image: alpine
    command: echo done
    environment:
      PIN: "0000"
      VERSION: "1.10"
    deploy:
      mode: replicated-job
