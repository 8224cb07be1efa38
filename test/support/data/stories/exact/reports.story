#!/bin/bash
# Situations from public reports about ingress, DNS and managers.
# moby/swarmkit#1494
mgr1$ docker service create -d -p 90:80 -p 90:81 nginx
# moby/moby#31249
mgr1$ for node in wrk1 wrk2; do docker service create -q --name on-$node --constraint node.hostname==$node -p mode=host,published=443,target=80 nginx; done; docker service rm on-wrk2; docker service create -d -p 443:80 nginx; docker service rm on-wrk1
# moby/moby#25200
mgr1$ docker service create -d --name web --replicas 0 -p 90:80 -p 91:80 -p 92:82 nginx; for port in 92 90:80 82; do docker service update -d --publish-rm $port web; sleep 1; docker service inspect -f '{{json .Endpoint.Ports}} {{len .Endpoint.VirtualIPs}}' web; done
# moby/moby#30313
mgr1$ echo '{services: {myApp: {image: nginx, deploy: {replicas: 2}, networks: {net: {aliases: [shop.example.org]}}}}, networks: {net: {attachable: true, internal: true}}}' | docker stack deploy -d -c - s
wait s_myApp 2
sleep 3
mgr1$ docker run -d --name probe --network s_net busybox sleep 999; sleep 3; for name in myapp s_myApp shop.example.org tasks.shop.example.org; do docker exec probe nslookup -type=a $name | grep -c ^Name; done
# moby/moby#46701
mgr1$ docker exec probe nslookup $(docker service inspect -f '{{(index .Endpoint.VirtualIPs 0).Addr}}' s_myApp | cut -d/ -f1) | grep -oE 'NXDOMAIN|SERVFAIL|timed out|name ='; docker rm -f probe; docker service rm s_myApp
# moby/moby#33420
mgr1$ echo y | docker network rm ingress >/dev/null; sleep 3; docker service update -d --publish-add 90:80 web; docker service update -d --publish-add mode=host,target=80 web; docker network create -d overlay ingress; docker service update -d --publish-add 90:80 web
# moby/moby#33580
mgr1$ for round in 1 2; do docker node promote wrk1 wrk2; sleep 6; docker node demote wrk1 wrk2; sleep 12; done; docker node ls -f name=wrk --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'
# moby/moby#34835
wrk3$ iptables -I INPUT -p tcp --dport 2377 -j REJECT
mgr1$ docker node promote wrk3
sleep 45
mgr1$ docker node ls -f name=wrk3 --format '{{.Status}} {{.ManagerStatus}}' # note: it goes Down
wrk3$ docker info -f '{{.Swarm.LocalNodeState}} {{.Swarm.ControlAvailable}} {{.Swarm.Error}}'; docker node ls # note: it goes Down
# moby/moby#24972
mgr1$ docker node demote wrk3; docker node rm -f wrk3
# moby/swarmkit#1180
mgr3$ docker swarm leave --force
sleep 25
mgr1$ docker node ls -f name=mgr3 --format '{{.Status}} {{.ManagerStatus}}'; docker node rm mgr3; docker node demote mgr3; sleep 3; docker node rm mgr3
# moby/moby#23903
mgr1$ docker node demote mgr2; sleep 8; docker node demote mgr1; docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'
# moby/moby#34987
mgr1$ docker network create -d overlay --attachable inner; for node in mgr1 wrk1; do docker service create -q --name on-$node --network inner --constraint node.hostname==$node nginx; done
mgr1$ docker swarm init --force-new-cluster --advertise-addr 10.0.0.1 | head -1
sleep 45
mgr1$ docker service ps on-mgr1 on-wrk1 --format '{{.Node}} {{.DesiredState}} {{.Error}}' # note: own tasks
mgr1$ for name in on-mgr1 on-wrk1; do docker exec $(docker ps -qf name=on-mgr1) nslookup -type=a $name | grep -c ^Name; done
