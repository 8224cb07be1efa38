services:
  screen:
    image: nginx:1.30-alpine
    ports:
      - { target: 80, published: 8080, mode: host }
    volumes:
      - ./pages:/usr/share/nginx/html:ro
    deploy:
      mode: global
