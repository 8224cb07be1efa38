#!/bin/bash
# PID 1 of a machine, in its own namespaces. It ends after four hours, in case nobody takes the lab down.
#   node-init.sh FOLDER MACHINE
set -e
home=$1
hostname "$2"
mount --make-rprivate /
mount -t proc proc /proc
mkdir -p "$home"/{vld,run,root,etcdocker,cg} /var/lib/docker /etc/docker
mount --rbind /sys/fs/cgroup "$home/cg"
mount -t sysfs sysfs /sys
mount --rbind "$home/cg" /sys/fs/cgroup
umount -l "$home/cg"
mount --bind "$home/run" /run
mount --bind "$home/root" /root
mount --bind "$home/vld" /var/lib/docker
mount --bind "$home/etcdocker" /etc/docker
for f in resolv.conf hosts hostname; do mount --bind "$home/$f" /etc/$f; done
mount -t tmpfs tmpfs /tmp
exec /usr/bin/docker-init -- sleep 14400
