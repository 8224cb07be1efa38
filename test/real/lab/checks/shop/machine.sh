#!/bin/bash
# Runs on a machine of the lab after it has started. The machines share this computer's disk, so each gets its own /srv and /etc for
# lessons to write to. It also gets an SSH server, which only the other machines can reach.
set -euo pipefail
[ ! -e /run/sshd ] || exit 0
mount -t tmpfs tmpfs /srv
mkdir -p /run/etc/{changes,work,all}
mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/etc/changes,workdir=/run/etc/work /run/etc/all
for own in docker hostname hosts resolv.conf; do mount --bind "/etc/$own" "/run/etc/all/$own"; done
mount --rbind /run/etc/all /etc

id sshd &>/dev/null || echo 'sshd:x:990:65534::/run/sshd:/usr/sbin/nologin' >>/etc/passwd
cd /root/.ssh
cp id_ed25519.pub authorized_keys
echo "* $(cat id_ed25519.pub)" >known_hosts
mkdir /run/sshd
LD_LIBRARY_PATH=/run/lab/sshd/usr/lib/x86_64-linux-gnu /run/lab/sshd/usr/sbin/sshd -f /dev/null -h "$PWD/id_ed25519" \
	-o PasswordAuthentication=no -o 'Subsystem sftp internal-sftp' -o SetEnv=PATH=/run/lab:/usr/sbin:/usr/bin
