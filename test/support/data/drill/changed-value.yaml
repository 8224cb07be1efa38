services:
  migrate:
    image: alpine
    command: echo done
    environment:
      PIN: 0000 # warning changed-value migrate
      VERSION: 1.10 # warning changed-value migrate
    deploy:
      mode: replicated-job
