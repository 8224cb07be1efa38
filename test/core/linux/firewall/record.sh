#!/bin/bash
# record.sh FILE…  runs the lines that begin with "$ " with the real tools, and writes their output between them.
# Needs root, and Debian 12's ufw, iptables and netcat-openbsd. Each file gets a network and an /etc of its own.
set -eu
if [ "$$" != 1 ]; then
	for file; do unshare --net --mount --pid --fork --mount-proc bash "$0" "$(realpath "$file")"; done
	exit
fi
mount -t tmpfs none /run
for folder in ufw default; do
	cp -a "/etc/$folder" "/run/$folder"
	mount --bind "/run/$folder" "/etc/$folder"
done
sed -i '/^IPT_SYSCTL/d' /etc/default/ufw
printf '[OpenSSH]\ntitle=ssh\ndescription=ssh\nports=22/tcp\n' >/etc/ufw/applications.d/openssh-server
ip link set lo up
cd /run
sed -n 's/^\$ //p' "$1" >commands
while IFS= read -r line; do
	echo "\$ $line"
	PYTHONUNBUFFERED=1 bash -c "$line" </dev/null 2>&1 || echo "[exit $?]"
done <commands | cat >"$1"
