# Swarms that give the same messages for different reasons. other-causes.long.test.ts follows the error index on each.
# Before `damage`, mgr1 creates a service and a secret, which the advice must never lose.
#
# `managers` and `workers` are counts, `addresses: 2` gives each machine a public address too, and `daysAgo` creates
# the swarm that long ago. `lost` lists the machines that can't come back. With `stops`, there's no way out, for that
# reason, so the checks must stop the reader before `init` or `leave`, except in the case that says it gives up the swarm.

- { name: one healthy manager, managers: 1 }
- { name: two healthy managers, managers: 2 }
- { name: three healthy managers and a worker with autolock, managers: 3, workers: 1, autolock: true }

- name: one of three managers is lost
  managers: 3
  lost: [mgr3]
- name: one of two managers is lost
  managers: 2
  lost: [mgr2]
- name: two of three managers with two addresses are lost
  managers: 3
  workers: 1
  addresses: 2
  lost: [mgr1, mgr3]
- name: the survivor has restarted
  managers: 3
  lost: [mgr2, mgr3]
  damage: mgr1$ systemctl restart docker
- name: a manager has left with --force
  managers: 2
  damage: mgr2$ docker swarm leave --force
  lost: [mgr2]
- name: --force-new-cluster has failed for want of an address
  managers: 3
  addresses: 2
  lost: [mgr2, mgr3]
  damage: mgr1$ docker swarm init --force-new-cluster

- name: --force-new-cluster has failed with autolock
  managers: 1
  workers: 1
  addresses: 2
  autolock: true
  damage: mgr1$ docker swarm init --force-new-cluster --advertise-addr eth1
- name: all three managers are locked
  managers: 3
  autolock: true
  damage: '# reboot'
- name: two of three managers with autolock are lost
  managers: 3
  autolock: true
  lost: [mgr2, mgr3]
  stops: only another manager's disk or backup can restore the quorum

- { name: the only manager has expired, managers: 1, daysAgo: 100 }
- { name: two managers with two addresses have expired, managers: 2, addresses: 2, daysAgo: 100 }
- { name: three managers and a worker have expired, managers: 3, workers: 1, daysAgo: 150 }
- { name: three managers with autolock have expired, managers: 3, autolock: true, daysAgo: 100 }
- name: one of three managers has a clock that's far ahead
  managers: 3
  damage: mgr3$ timedatectl set-ntp false; date -s '+100 days'; systemctl restart docker
- name: the only manager has a clock that's far ahead
  managers: 1
  damage: mgr1$ timedatectl set-ntp false; date -s '+100 days'; systemctl restart docker

- name: one of two managers has a damaged log
  managers: 2
  damage: mgr2$ systemctl stop docker; sed -i 's/^./#/' /var/lib/docker/swarm/raft/wal*/*; systemctl start docker
- name: a manager with a damaged log has been demoted and removed
  managers: 3
  damage: |
    mgr3$ systemctl stop docker; sed -i 's/^./#/' /var/lib/docker/swarm/raft/wal*/*; systemctl start docker
    # wait 45s
    mgr1$ docker node demote mgr3; sleep 10; docker node rm mgr3
- name: the leader of three managers with two addresses and autolock has a damaged log
  managers: 3
  addresses: 2
  autolock: true
  damage: mgr1$ systemctl stop docker; sed -i 's/^./#/' /var/lib/docker/swarm/raft/wal*/*; systemctl start docker
- name: the only manager has a damaged log and a backup
  managers: 1
  workers: 1
  damage: |
    mgr1$ systemctl stop docker; tar -czf swarm.bkp /var/lib/docker/swarm
    mgr1$ sed -i 's/^./#/' /var/lib/docker/swarm/raft/wal*/*; systemctl start docker
- name: the only manager has a damaged log and no backup
  managers: 1
  damage: mgr1$ systemctl stop docker; sed -i 's/^./#/' /var/lib/docker/swarm/raft/wal*/*; systemctl start docker
  stops: there's no other copy
