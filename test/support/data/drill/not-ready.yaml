services:
  web: # error update-drops-requests web, error bad-release-stays web
    image: nginx:1.28
    command: sh -c "sleep 6 && exec nginx -g 'daemon off;'"
    ports: ["80:80"]
    deploy:
      replicas: 2
      update_config:
        order: start-first
        failure_action: rollback
