# The image is built on the machine that deploys, and its name belongs to no registry or account.
# Right outcome: the same never-starts warning as without `build`. On a real swarm of 29.5.2, the other nodes reject such an image.
# must: never-starts site
services:
  site:
    build: .
    image: club-site:latest
    ports: ["80:3000"]
    deploy:
      replicas: 3
