#!/bin/bash
# Controls a lab. Each machine is a set of namespaces, and their switch is a bridge in one more. README.md lists the commands.
#   lab.sh NAME COMMAND [MACHINE…]
here=$(cd "$(dirname "$0")" && pwd)
usage() {
	echo 'Usage: lab.sh NAME COMMAND [MACHINE…]. README.md lists the commands.' >&2
	exit 2
}
# `down` removes the folder with this name.
[[ $# -ge 2 && $1 =~ ^[A-Za-z0-9][A-Za-z0-9_-]*$ ]] || usage
name=$1 command=$2
shift 2
labs=${LABDIR:-${TMPDIR:-/tmp}/swarm-lab}
folder=$labs/$name
switch=rl-$name-sw
machines=(mgr1 mgr2 mgr3 wrk1 wrk2 wrk3)
declare -A number=([mgr1]=1 [mgr2]=2 [mgr3]=3 [wrk1]=4 [wrk2]=5 [wrk3]=6)
registry=("$labs/bundle.tar" "$labs/cert" 10.0.0.254)

plug_in() {
	local space=rl-$name-$1 port=p${number[$1]}
	ip netns add "$space"
	ip -n "$space" link set lo up
	ip -n "$switch" link add "$port" type veth peer name eth0 netns "$space"
	ip -n "$switch" link set "$port" master br0 up
	ip -n "$space" addr add "10.0.0.${number[$1]}/24" dev eth0
	ip -n "$space" link set eth0 up
}

boot() {
	local home=$folder/$1 other parent init
	mkdir -p "$home"/{vld,root,etcdocker,run}
	rm -rf "$home"/run/*
	mkdir -p "$home"/run/{px,lock}
	echo "$1" >"$home/hostname"
	echo 'nameserver 10.0.0.254' >"$home/resolv.conf"
	{
		printf '127.0.0.1\tlocalhost\n'
		for other in "${machines[@]}"; do printf '10.0.0.%s\t%s\n' "${number[$other]}" "$other"; done
		printf '10.0.0.254\tregistry-1.docker.io\n'
	} >"$home/hosts"
	cp "$labs/cert/cert.pem" "$home/etcdocker/hub-ca.pem"
	setsid nsenter "--net=/run/netns/rl-$name-$1" unshare -m -u -p -i -f --kill-child=KILL \
		bash "$here/node-init.sh" "$home" "$1" </dev/null >>"$home/init.log" 2>&1 &
	parent=$!
	echo "$parent" >"$home/unshare.pid"
	for _ in $(seq 300); do
		init=$(awk '{print $1}' "/proc/$parent/task/$parent/children" 2>/dev/null)
		if [ -n "$init" ] && [ "$(cat "/proc/$init/comm" 2>/dev/null)" = docker-init ]; then
			echo "$init" >"$home/init.pid"
			return
		fi
		sleep 0.05
	done
	echo "$1 didn't boot. See $home/init.log." >&2
	return 1
}

poweroff() {
	kill -KILL "$(cat "$folder/$1/init.pid")"
	for _ in $(seq 50); do
		[ -d "/proc/$(cat "$folder/$1/unshare.pid")" ] || break
		sleep 0.1
	done
}

# Replaces this shell with a command on the machine.
enter() {
	exec nsenter -t "$(cat "$folder/$1/init.pid")" -m -u -n -p -i \
		env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root "${@:2}"
}

dstart() {
	# shellcheck disable=SC2086
	enter "$1" SSL_CERT_FILE=/etc/docker/hub-ca.pem \
		setsid dockerd --host unix:///var/run/docker.sock --storage-driver overlay2 $DOCKERD_OPTS \
		</dev/null >>"$folder/$1/dockerd.log" 2>&1 &
	disown
}

# The PID of a machine's dockerd, as this computer sees it.
dpid() {
	local space process
	[ -f "$folder/$1/run/docker.pid" ] || return 1
	space=$(readlink "/proc/$(cat "$folder/$1/init.pid")/ns/pid")
	for process in /proc/[0-9]*; do
		if [ "$(cat "$process/comm" 2>/dev/null)" = dockerd ] && [ "$(readlink "$process/ns/pid")" = "$space" ]; then
			echo "${process#/proc/}"
			return
		fi
	done
	return 1
}

dwait() {
	for _ in $(seq 300); do
		curl -s -m 2 --unix-socket "$folder/$1/run/docker.sock" http://docker/_ping >/dev/null && return
		sleep 0.1
	done
	echo "Docker didn't start on $1. See $folder/$1/dockerd.log." >&2
	return 1
}

dkill() { kill -KILL "$(dpid "$1")"; }
dterm() { kill -TERM "$(dpid "$1")"; }
linkdown() { ip -n "$switch" link set "p${number[$1]}" down; }
linkup() { ip -n "$switch" link set "p${number[$1]}" up; }
wipe() { rm -rf "$folder/$1/vld/swarm"; }

up() {
	mkdir -p "$folder"
	ip netns add "$switch" || return
	ip -n "$switch" link add br0 type bridge
	ip -n "$switch" link set br0 up
	ip -n "$switch" addr add 10.0.0.254/24 dev br0
	ip -n "$switch" link set lo up
	for step in plug_in boot dstart dwait; do
		for machine in "${machines[@]}"; do "$step" "$machine" || return; done
	done
}

regup() {
	setsid nsenter "--net=/run/netns/$switch" node "$here/registry.mjs" "${registry[@]}" \
		</dev/null >>"$folder/registry.log" 2>&1 &
	echo $! >"$folder/registry.pid"
}

regdown() { kill "$(cat "$folder/registry.pid")"; }

down() {
	{
		regdown
		for machine in "${machines[@]}"; do kill -KILL "$(cat "$folder/$machine/init.pid")"; done
		sleep 1
		for machine in "${machines[@]}"; do
			ip netns del "rl-$name-$machine"
			umount -l "$folder/$machine/cg"
		done
		ip netns del "$switch"
	} 2>/dev/null
	rm -rf "$folder"
}

on_machine() { "$@"; }
reset() { usage; }
# shellcheck source=vm/host.sh
[ ! -e "$folder/vm" ] || . "$here/vm/host.sh"

case $command in
up | down | regup | regdown | reset | enter) "$command" "$@" ;;
boot | poweroff | dstart | dwait | dpid | dkill | dterm | linkdown | linkup | wipe)
	for machine; do on_machine "$command" "$machine"; done
	;;
sh) (enter "$1" LANG=C.UTF-8 sh -c "cd /root; ${*:2}") ;;
*) usage ;;
esac
