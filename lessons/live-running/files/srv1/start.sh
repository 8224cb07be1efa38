#!/bin/bash
# Sets up this lesson's servers. Don't run it on your own.
cd ~
for node in srv1 srv2 srv3; do ssh $node bash < firewall.sh > /dev/null || exit; done
ssh storage 'mkdir -p /srv/certs && exportfs -ra'
for name in proxy admin; do
  docker network inspect $name >/dev/null 2>&1 || docker network create -d overlay $name
done
if ! docker secret inspect admins >/dev/null 2>&1; then
  openssl rand -hex 12 > password.txt
  chmod 600 password.txt
  htpasswd -niB admin < password.txt | docker secret create admins -
fi

# For this lesson, the proxy starts on srv1.
for node in srv2 srv3; do docker node update --availability pause $node; done
docker stack deploy -q --detach=false -c proxy/compose.yaml proxy
for node in srv2 srv3; do docker node update --availability active $node; done

docker stack deploy -q --detach=false -c compose.yaml shop
for try in $(seq 30); do
  curl -fs https://shop.example.com && exit
  sleep 2
done
echo "The shop isn't answering. Check: docker service logs proxy_traefik"
exit 1
