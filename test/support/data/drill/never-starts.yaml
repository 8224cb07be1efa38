services:
  db:
    image: postgres:17
    environment: # error never-starts db
      POSTGRES_USER: shop
  typo:
    image: ngnix # error never-starts typo
  greedy:
    image: redis:8-alpine
    deploy:
      resources:
        reservations: # warning never-starts greedy
          memory: 512G
  who:
    image: traefik/whoami
    healthcheck: # error never-starts who
      test: curl -f http://localhost/
      interval: 2s
  once:
    image: alpine
    command: echo done # error never-starts once
