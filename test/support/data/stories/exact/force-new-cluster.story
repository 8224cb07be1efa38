#!/bin/bash
# The flags of `swarm init` together with --force-new-cluster, on a swarm of one.
wrk3$ echo key | docker swarm unlock; docker swarm unlock-key; docker swarm init --force-new-cluster; docker swarm leave
wrk3$ docker swarm init --force-new-cluster --advertise-addr 10.0.0.6 --task-history-limit 9 --max-snapshots 2 | head -1
wrk3< "docker info -f '{{.Swarm.LocalNodeState}}{{with .Swarm.Cluster}} {{json .Spec}} {{.DataPathPort}}{{end}}'\n" cat > ~/state
wrk3$ docker swarm init --force-new-cluster --advertise-addr 10.0.0.6 --dispatcher-heartbeat 7s --cert-expiry 48h --snapshot-interval 500 --availability drain --data-path-port 5000 | head -1; . ~/state; docker node ls --format '{{.Availability}}'
wrk3$ docker swarm init --force-new-cluster --advertise-addr 10.0.0.6 --cert-expiry 1s; . ~/state
wrk3$ docker swarm init --force-new-cluster --advertise-addr 10.0.0.6 --autolock | grep -c SWMKEY; . ~/state; docker swarm unlock-key -q > ~/key
sleep 5
restart wrk3
sleep 3
wrk3$ . ~/state; docker swarm init --force-new-cluster --advertise-addr 10.0.0.6; docker swarm init; docker swarm unlock < ~/key
sleep 3
wrk3$ docker swarm init --force-new-cluster --advertise-addr 10.0.0.6 --autolock=false; . ~/state
restart wrk3
sleep 3
wrk3$ . ~/state; docker swarm unlock < ~/key; docker swarm update --autolock=false
sleep 5
wrk3$ docker swarm init --force-new-cluster --advertise-addr 10.0.0.6 | head -1; . ~/state
