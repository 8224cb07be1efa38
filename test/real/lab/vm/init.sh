#!/bin/bash
# PID 1 of the guest. The guest is its machines' router and name server, and takes commands over SSH.
export PATH=/usr/sbin:/usr/bin
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t devtmpfs devices /dev
mount -t cgroup2 cgroups /sys/fs/cgroup
mount -t tmpfs -o mode=755 run /run
mount -t tmpfs tmp /tmp
ln -s /proc/self/fd /dev/fd
echo +cpu +cpuset +io +memory +pids >/sys/fs/cgroup/cgroup.subtree_control
# Emulated interrupts and context switches are expensive, so timers fire together and processes keep the processor longer.
mount -t debugfs debug /sys/kernel/debug
echo 10000000 >/proc/1/timerslack_ns
echo 10000000 >/sys/kernel/debug/sched/base_slice_ns
echo NO_WAKEUP_PREEMPTION >/sys/kernel/debug/sched/features
modprobe -a virtio_blk virtio_net overlay veth bridge vxlan
mount -o noatime,nobarrier /dev/vda /data

ip -batch - <<END
link set lo up
addr add 198.18.0.2/24 dev eth0
link set eth0 up
END
# Docker's ingress sandbox inherits ip_forward from the first network namespace, and the mesh never answers without it.
sysctl -qw net.ipv4.ip_forward=1 fs.inotify.max_user_instances=1024

mkdir /run/sshd /run/names
dnsmasq --no-resolv --no-hosts --hostsdir=/run/names --local=/#/
exec tini-static -- /usr/sbin/sshd -D -e -f /dev/null -o MaxSessions=200 -o PasswordAuthentication=no
