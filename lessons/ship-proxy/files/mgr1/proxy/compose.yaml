services:
  traefik:
    image: traefik:v3.7
    command:
      - --providers.swarm.exposedbydefault=false
      - --providers.swarm.network=proxy
      - --providers.swarm.refreshseconds=5
      - --serverstransport.forwardingtimeouts.dialtimeout=2s
      - --accesslog=true
      - --entrypoints.http.address=:80
    ports:
      - "80:80"
    networks: [proxy]
networks:
  proxy:
    external: true
