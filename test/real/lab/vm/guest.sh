#!/bin/bash
# Controls the machines from inside the guest. Each has its own namespaces, root folder and systemd. host.sh calls this script.
#   guest.sh COMMAND [ARGUMENT…]
machines=/data/machines
cgroups=/sys/fs/cgroup

# Gives a machine a network card. The card at the other end of its cable goes into the bridge of the address's /24 network.
#   connect MACHINE INTERFACE ADDRESS
connect() {
	local bridge=b${3%.*} cable
	[ -d "/sys/class/net/$bridge" ] || ip -batch - <<-END
		link add $bridge address 02:00:00:00:00:fe up type bridge
		addr add ${3%.*}.254/24 dev $bridge
	END
	cable=$(cable_of "$3")
	ip link set "eth$((2 * cable))" master "$bridge" up
	# The index puts the card before Docker's bridges, as `hostname -I` shows it on a server.
	ip link set "eth$((2 * cable - 1))" netns "$1" name "$2" index $((${2#eth} + 2)) || return
	ip -n "$1" -batch - <<-END
		addr add $3/24 dev $2
		link set $2 up
	END
}

cable_of() { sed -n "/^$1\$/=" /run/addresses; }

# Makes a link drop large packets and adjust ordinary TCP connections, as a provider's tunnel does.
#   narrow ADDRESS MTU
narrow() {
	local way
	modprobe br_netfilter
	for way in -s -d; do
		iptables -A FORWARD "$way" "$1" -m length --length "$(($2 + 1)):65535" -j DROP || return
		iptables -A FORWARD "$way" "$1" -p tcp --tcp-flags SYN SYN -j TCPMSS --set-mss "$(($2 - 40))" || return
	done
}

boot() {
	local home=$machines/$1 private public address card=0
	ison "$1" && return
	IFS=, read -r _ private public _ <"$home/spec"
	ip netns add "$1"
	for address in $public $private; do connect "$1" "eth$((card++))" "$address" || return; done
	address=${public:-$private}
	ip -n "$1" route add default via "${address%.*}.254"
	mkdir "$cgroups/$1"
	(
		echo 0 >"$cgroups/$1/cgroup.procs"
		exec setsid nsenter "--net=/run/netns/$1" unshare --mount --uts --ipc --pid --cgroup --fork "$0" become_init "$home"
	) </dev/null &>"$home/init.log" &
	until [ -s "$home/init.pid" ]; do
		kill -0 $! || { cat "$home/init.log" >&2 && return 1; }
		sleep 0.3
	done
}

become_init() {
	set -e
	local pid
	read -r pid _ </proc/self/stat
	cd "$1/root"
	# As on a fresh server, Docker has to turn forwarding on, and so it sets the FORWARD policy to DROP.
	echo 0 >/proc/sys/net/ipv4/ip_forward
	# Docker's data, NFS exports and the engine's second socket stay on the guest's own disk.
	mount --bind ../docker var/lib/docker
	mount --bind ../srv srv
	mount --bind ../lab lab
	mount -t proc proc proc
	mount -t sysfs sysfs sys
	mount -t cgroup2 cgroups sys/fs/cgroup
	mount -t tmpfs -o mode=755 devices dev
	cp -a /dev/{full,null,ptmx,random,tty,urandom,zero} dev
	exec 3>../init.pid
	pivot_root . mnt
	umount -l /mnt
	mount --make-rshared /
	echo "$pid" >&3
	exec env -i container=other /sbin/init 3>&-
}

ison() { [ -s "$machines/$1/init.pid" ]; }

poweroff() {
	ison "$1" || return 0
	# The cards go first, so that the other machines don't see connections close.
	local cable card=0
	for cable in $(cables "$1"); do ip -n "$1" link set "eth$((card++))" netns 1 name "eth$((2 * cable - 1))"; done
	echo 1 >"$cgroups/$1/cgroup.kill"
	until grep -q 'populated 0' "$cgroups/$1/cgroup.events"; do sleep 0.2; done
	find "$cgroups/$1" -depth -type d -delete
	ip netns del "$1"
	rm "$machines/$1/init.pid"
}

cables() {
	local private public address
	IFS=, read -r _ private public _ <"$machines/$1/spec"
	for address in $public $private; do cable_of "$address"; done
}

# links MACHINE up|down
links() {
	local cable
	for cable in $(cables "$1"); do ip link set "eth$((2 * cable))" "$2"; done
}

create() {
	local name private public mtu docker names domain
	IFS=, read -r name private public mtu docker names <<<"$1"
	mkdir -p "$machines/$name"/{root,changes,work,srv,lab}
	cd "$machines/$name" || return
	echo "$1" >spec
	cp -al /data/images docker
	# NFS 4 finds its exports from the root folder, so that has to be exportable, too.
	mount -t overlay -o "lowerdir=/,upperdir=$PWD/changes,workdir=$PWD/work,index=on,nfs_export=on" overlay root
	echo "$name" >root/etc/hostname
	echo 'nameserver 198.18.0.2' >root/etc/resolv.conf
	tr -d - </proc/sys/kernel/random/uuid >root/etc/machine-id
	printf '127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n' >root/etc/hosts
	[ -z "$private" ] || cat /run/neighbours >>root/etc/hosts
	# shellcheck disable=SC2086
	printf '%s\n' $public $private >>/run/addresses
	[ -z "$mtu" ] || narrow "$private" "$mtu" || return
	# The router doesn't lead to private networks.
	[ -n "$private" ] || iptables -A FORWARD -s "$public" -d 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16 -j DROP
	for domain in $names; do echo "$public $domain"; done >>/run/names/all
	[ "$docker" = no ] || return 0
	mv root/usr/bin/docker{,.hidden}
	# Otherwise, apt would remove Debian's packages when it installs their stand-ins.
	sed -i -E '/^(Conflicts|Breaks|Replaces):.*(docker-(ce|.*-plugin)|containerd.io)/d' root/var/lib/dpkg/status
	systemctl -q --root=root mask containerd docker docker.socket
}

# Replaces all machines with fresh ones. README.md describes the arguments.
reset() {
	local home spec card
	shopt -s nullglob
	for home in "$machines"/*; do
		poweroff "${home##*/}"
		umount -l "$home/root"
	done
	rm -rf "$machines" /run/addresses
	iptables -F
	printf '%s\n' '198.18.0.1 registry-1.docker.io' '198.18.0.3 download.docker.com acme-v02.api.letsencrypt.org' >/run/names/all
	printf '%s\n' "$@" | awk -F, '$2 { print $2, $1 }' >/run/neighbours
	# Without this, the guest's cards would merge packets, and a narrow link would drop them.
	for card in /sys/class/net/eth*; do ethtool -K "${card##*/}" gro off; done
	for spec; do create "$spec" || return; done
	pkill -HUP dnsmasq
	# Machines boot in turn, because together they'd exceed Docker's and systemd's time limits.
	for spec; do boot "${spec%%,*}" && dwait "${spec%%,*}" || return; done
}

enter() {
	local pid
	read -r pid <"$machines/$1/init.pid" || exit
	echo 0 2>/dev/null >"$cgroups/$1/init.scope/cgroup.procs"
	exec nsenter -a -t "$pid" env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin HOME=/root "${@:2}"
}

dstart() { enter "$1" systemctl start docker; }
dterm() { enter "$1" systemctl stop docker docker.socket; }
dkill() { enter "$1" pkill -KILL dockerd; }
dwait() (enter "$1" timeout 600 sh -c 'until [ -S /run/systemd/private ]; do sleep 1; done; systemctl start multi-user.target')
wipe() { rm -rf "$machines/$1/docker/swarm"; }
linkdown() { links "$1" down; }
linkup() { links "$1" up; }

"$@"
