services:
  traefik:
    image: traefik:v3.7
    command:
      - --providers.swarm.exposedbydefault=false
      - --providers.swarm.refreshseconds=5
      - --serverstransport.forwardingtimeouts.dialtimeout=2s
      - --entrypoints.http.address=:80
      - --log.level=INFO
      - --accesslog=true
    ports:
      - "80:80"
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    networks: [public]
    deploy:
      placement:
        constraints: [node.role == manager]

networks:
  public:
