# What a reader might do after a case's checks, by the start of the case's name. The error index doesn't print these
# commands. Tests play them to find out whether its checks stop the wrong readers, and whether its warnings are complete.
# The example's own case uses the entry's `fix` instead.
#
# `each` repeats a step on every `node`, `manager` or `locked` manager. With `shows`, the reader stops unless it prints that.

'not-a-manager: It says `inactive`':
  - run: |
      mgr1$ docker swarm init

'already-in-a-swarm: It says `pending`':
  - run: |
      wrk1$ docker swarm leave

"already-in-a-swarm: It's a worker":
  - run: |
      wrk1$ docker swarm leave

'clocks-differ: A node of the swarm':
  - run: |
      mgr1$ timedatectl set-ntp true
      # wait 5s

"damaged-raft-log: You've removed":
  - run: |
      mgr3$ root=$(docker info -f '{{.DockerRootDir}}') && systemctl stop docker.socket docker && mv "$root/swarm" /root/swarm-old-$(date +%s) && systemctl start docker
      mgr3$ docker swarm join --token {{manager-token}} mgr1:2377

'no-leader: The other managers are lost for good, and autolock is off':
  - run: |
      mgr1$ docker swarm init --force-new-cluster --advertise-addr $(docker info --format '{{.Swarm.NodeAddr}}')
      # wait 30s
      mgr1$ docker node ls

"cannot-remove-node: It's a manager that's down":
  - run: |
      mgr1$ docker node demote mgr3; sleep 10; docker node rm mgr3

'certificate-expired: All managers':
  - run: |
      mgr1$ timedatectl
    each: manager
    shows: 'synchronized: yes'
  - run: |
      mgr1$ openssl x509 -noout -checkend 0 -in "$(docker info -f '{{.DockerRootDir}}')/swarm/certificates/swarm-node.crt"
    each: manager
    shows: will expire
  - run: |
      mgr1$ openssl x509 -noout -dates -in "$(docker info -f '{{.DockerRootDir}}')/swarm/certificates/swarm-node.crt"
    each: node
  - run: |
      mgr1$ timedatectl set-ntp false && date -s '100 days ago' && systemctl restart docker
    each: node
  - run: |
      mgr1$ echo {{unlock-key}} | docker swarm unlock
    each: locked
  - run: |
      # wait 60s
      mgr1$ docker node ls --format '{{.Status}}' 2>&1 | grep -v Ready || echo all ready
    shows: all ready
  - run: |
      mgr1$ docker swarm ca --rotate --quiet --cert-expiry 8760h
  - run: |
      mgr1$ timedatectl set-ntp true
    each: node
  - run: |
      # wait 60s
      mgr1$ docker swarm ca --rotate --quiet --cert-expiry 2160h

"damaged-raft-log: It's the only manager, and you have a backup":
  - run: |
      mgr1$ root=$(docker info -f '{{.DockerRootDir}}') && systemctl stop docker.socket docker && rm -r "${root:?}/swarm" && tar -xzf swarm.bkp -C / "${root#/}/swarm" && systemctl start docker
      # wait 30s

"damaged-raft-log: It's the only manager, and you have no":
  - run: |
      mgr1$ root=$(docker info -f '{{.DockerRootDir}}') && systemctl stop docker.socket docker && mv "$root/swarm" /root/swarm-old-$(date +%s) && systemctl start docker
      mgr1$ docker swarm init --advertise-addr {{node-address mgr1}}

'name-taken: Compose is still':
  - run: |
      mgr1$ docker compose -p shop down
  - run: |
      mgr1$ docker stack deploy -d --with-registry-auth -c compose.yaml shop
