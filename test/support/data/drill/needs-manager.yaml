services:
  cron:
    image: crazymax/swarm-cronjob
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    deploy:
      update_config:
        failure_action: rollback
      placement:
        constraints: [node.role == worker] # error needs-manager cron
