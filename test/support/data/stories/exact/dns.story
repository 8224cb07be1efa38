#!/bin/bash
# Which names resolve, and when. `count NAME…` prints how many addresses each has, and `back ADDRESS` looks up a name.
mgr1< "count() { docker exec probe sh -c 'for name; do echo $name $(nslookup -type=a $name 2>&1 | grep -c ^Name); done' - \"$@\"; }\nback() { docker exec probe nslookup $1 2>&1 | grep -o \"name = .*\" || echo nameless; }\n" cat > ~/dns
wrk1< "count() { docker exec probe sh -c 'for name; do echo $name $(nslookup -type=a $name 2>&1 | grep -c ^Name); done' - \"$@\"; }\nback() { docker exec probe nslookup $1 2>&1 | grep -o \"name = .*\" || echo nameless; }\n" cat > ~/dns
mgr1$ docker network create -d overlay --attachable --subnet 10.8.0.0/24 inner; docker network create -d overlay --attachable --subnet 10.7.0.0/24 early; docker network create --subnet 10.6.0.0/24 a-bridge; docker run -d --name probe --network inner busybox sleep 9999
wrk1$ docker run -d --name probe --network inner busybox sleep 9999
# A task that's starting, healthy, and unhealthy but still stopping.
mgr1$ docker service create -d --name db --hostname first --network name=inner,alias=store --constraint node.hostname==mgr1 --health-cmd 'test -f /tmp/ok' --health-interval 2s --health-retries 1 --health-start-period 10m --stop-grace-period 40s --restart-condition none busybox sleep 9999
sleep 6
mgr1< "id=$(docker ps -qf name=db.1)\ncount db store tasks.db tasks.store first first.inner $id $(docker ps -f name=db.1 --format '{{.Names}}')\nback $(docker inspect -f '{{.NetworkSettings.Networks.inner.IPAddress}}' $id)\n" cat > ~/task
mgr1$ . ~/dns; . ~/task; docker exec $id nslookup -type=a first | grep -c ^Name; docker exec $id ping -c1 first | grep -c 'bytes from'; docker exec $id touch /tmp/ok
sleep 8
mgr1$ . ~/dns; . ~/task; count DB db.inner db.INNER tasks.db.inner tasks.first db.1 inner-endpoint; back $(docker service inspect -f '{{(index .Endpoint.VirtualIPs 0).Addr}}' db | cut -d/ -f1)
wrk1$ . ~/dns; count db store tasks.db first
mgr1$ docker exec $(docker ps -qf name=db.1) rm /tmp/ok
sleep 6
mgr1$ . ~/dns; . ~/task
wrk1$ . ~/dns; count db store tasks.db first
mgr1$ docker kill $(docker ps -qf name=db.1)
sleep 4
wrk1$ . ~/dns; count db store
# A single container's names don't depend on its health, and each alias belongs to one network.
mgr1$ docker run -d --name box --hostname crate --network inner --network-alias chest --health-cmd false --health-interval 5s nginx; docker network connect --alias trunk early box; docker network connect a-bridge box
sleep 2
wrk1$ . ~/dns; count box crate chest trunk tasks.chest tasks.box
mgr1$ docker restart box
sleep 3
wrk1$ . ~/dns; count box chest trunk
mgr1$ . ~/dns; count box; back $(docker inspect -f '{{.NetworkSettings.Networks.inner.IPAddress}}' box)
# Overlays answer first, in the order of their names.
mgr1$ for net in a-bridge early; do docker network connect $net probe; docker exec probe nslookup -type=a box | grep -o ' 10\..'; done
mgr1$ docker network disconnect inner box
sleep 2
wrk1$ . ~/dns; count box chest
mgr1$ docker rm -f box; docker run --rm --network inner --add-host extra:10.1.1.1 busybox nslookup -type=a extra | grep -c ^Name
# Changes to a service with one replica, and with two.
mgr1$ for n in 1 2; do docker service create -d --name to-vip$n --replicas $n --endpoint-mode dnsrr --network inner --constraint node.hostname==wrk2 nginx; for name in to-rr alias move; do docker service create -d --name $name$n --replicas $n --network name=inner,alias=old-$name$n --constraint node.hostname==wrk2 nginx; done; done >/dev/null
wait move2 2
sleep 20
mgr1$ for n in 1 2; do docker service update -d --endpoint-mode vip to-vip$n; docker service update -d --endpoint-mode dnsrr to-rr$n; docker service update -d --network-rm inner --network-add name=inner,alias=new$n alias$n; docker service update -d --network-rm inner --network-add early move$n; done
sleep 90
wrk1$ . ~/dns; count {to-vip,to-rr,old-alias,new}1 {tasks.to-vip,tasks.to-rr,tasks.old-alias,tasks.new,move}{1,2}
wrk1$ . ~/dns; count to-vip2 # note: to-vip2 changes from dnsrr to vip
wrk1$ . ~/dns; count to-rr2 # note: to-rr2 changes from vip to dnsrr
wrk1$ . ~/dns; count old-alias2 new2 # note: aliases of alias2
mgr1$ . ~/dns; count move1 move2; docker service inspect -f '{{len .Endpoint.VirtualIPs}}' to-vip2 to-rr2
wrk3$ docker run --rm --network inner busybox sh -c 'sleep 2; for name in to-vip2 to-rr2 old-alias2 new2; do nslookup -type=a $name | grep -c ^Name; done'
mgr1$ docker service scale -d to-vip2=0 to-rr2=0 alias2=0
sleep 25
wrk1$ . ~/dns; count to-vip2 alias2 new2
mgr1$ docker service scale -d to-vip2=2 to-rr2=2 alias2=2
wait to-rr2 2
wait alias2 2
sleep 10
wrk1$ . ~/dns; count to-vip2 alias2 new2
wrk1$ . ~/dns; count to-rr2 old-alias2 # note: scale the service to 0 before
wrk1$ docker rename probe other # note: rename
