#!/bin/bash
# Reserved and predefined names of networks, on a manager and on a worker.
mgr1$ for name in default none host bridge ingress docker_gwbridge; do for flags in '' '-d overlay' '-d overlay --ingress' '--scope swarm' '-d macvlan' '-d host' --config-only; do echo "$name $flags: $(docker network create $flags $name 2>&1)"; done; done
wrk1$ for name in default none host bridge ingress docker_gwbridge; do for flags in '' '-d overlay' '--scope swarm' '-d null' --config-only; do echo "$name $flags: $(docker network create $flags $name 2>&1)"; done; done
mgr1$ for name in Default NONE Host Bridge Ingress null overlay container container:a; do for driver in overlay bridge; do echo "$name $driver"; docker network create -d $driver $name 2>&1 && docker network rm $name; done; done
mgr1$ docker network create -d odd default; docker network create -d overlay --subnet 10.9.0.0/24 --scope local none; docker network create -d overlay --label com.docker.swarm.predefined=true mine
mgr1$ for flags in '-d host --scope swarm' '-d null --scope swarm' '-d bridge --scope swarm --ingress' '-d overlay --ingress'; do echo $flags; docker network create $flags other 2>&1 && docker network rm other; done
mgr1$ docker network rm default none host bridge; docker network rm -f default none; docker network inspect default
wrk1$ docker network rm default none host bridge; echo y | docker network rm ingress
mgr1$ for name in default none host bridge ingress docker_gwbridge container:a Host; do echo $name; docker service create -d --replicas 0 --name one --network $name nginx 2>&1 && docker service rm one; done
mgr1$ docker service create -d --replicas 0 --name one nginx; for name in default none host bridge ingress docker_gwbridge; do echo $name; docker service update -d --network-add $name one 2>&1; docker service update -d --network-rm $name one 2>&1; done
mgr1$ docker service update -d --network-add host one; id=$(docker service inspect -f '{{(index .Spec.TaskTemplate.Networks 0).Target}}' one); docker service rm one; docker network rm $id
mgr1$ for name in default none host bridge ingress docker_gwbridge; do for external in true false; do echo $name $external; echo "{services: {a: {image: nginx, networks: [net], deploy: {replicas: 0}}}, networks: {net: {name: $name, external: $external}}}" | docker stack deploy -d -c - s 2>&1 && docker stack rm s; done; done
mgr1$ docker run -d --name box nginx; for name in default none host bridge ingress container:box; do echo $name; docker network connect $name box 2>&1; docker network disconnect $name box 2>&1; done; docker rm -f box
mgr1$ for name in default ingress Host; do echo $name; docker run --rm --network $name busybox true 2>&1; done; for name in default bridge host none; do docker run --rm --network $name --network-alias a busybox true 2>&1; done
