#!/bin/bash
# Makes small stand-ins for public images out of busybox, and loads them on all machines of a lab.
#   images.sh NAME
set -e
name=$1
labs=${LABDIR:-${TMPDIR:-/tmp}/swarm-lab}
base=$labs/img/base
files=$labs/img/files
on() { docker -H "unix://$labs/$name/$1/run/docker.sock" "${@:2}"; }

# image FOLDER TAG INSTRUCTION…
image() {
	local instruction changes=(-c 'ENV PATH=/usr/local/bin:/bin')
	for instruction in "${@:3}"; do changes+=(-c "$instruction"); done
	tar -C "$1" -c . | on mgr1 import "${changes[@]}" - "$2" >/dev/null
}

program() {
	cat >"$files/usr/local/bin/$1"
	chmod 755 "$files/usr/local/bin/$1"
}

# server PROGRAM PORT GREETING
server() {
	program "$1" <<-END
		#!/bin/sh
		trap 'echo "stopping"; exit 0' TERM INT WINCH
		echo "$3"
		echo "listening on port $2"
		mkdir -p /www; echo "$3 on \$(hostname)" > /www/index.html
		httpd -f -p $2 -h /www & wait
	END
}

# server_image TAG PROGRAM PORT GREETING
server_image() {
	rm -rf "$files"
	cp -a "$base" "$files"
	server "${@:2}"
	image "$files" "$1" "EXPOSE $3" "CMD [\"$2\"]"
}

build() {
	rm -rf "$labs/img"
	mkdir -p "$base"/{bin,etc,tmp,www,usr/local/bin,proc,sys,dev,root,run,var/log,data}
	install /bin/busybox "$base/bin/busybox"
	for tool in $(/bin/busybox --list); do [ "$tool" = busybox ] || ln -sf busybox "$base/bin/$tool"; done
	echo 'root:x:0:0:root:/root:/bin/sh' >"$base/etc/passwd"
	echo 'root:x:0:' >"$base/etc/group"
	image "$base" busybox:latest 'CMD ["sh"]'
	image "$base" alpine:latest 'CMD ["/bin/sh"]'

	for version in 2.2.31 2.2.32; do
		server_image "httpd:$version" httpd-foreground 80 "Apache/$version (Unix) configured -- resuming normal operations"
	done
	server_image nginx:latest nginx 80 'nginx start worker processes'
	server_image nigelpoulton/tu-demo:v1 tu-demo 80 'tu-demo v1'
	server_image nigelpoulton/tu-demo:v2 tu-demo 80 'tu-demo v2'
	server_image redis:latest redis-server 6379 'Ready to accept connections'
	server_image hypriot/rpi-whoami:latest http 8000 'Listening on :8000'
	server_image nigelpoulton/pluralsight-docker-ci:latest node 8080 pluralsight-docker-ci
	server_image lab/notonwrk3:latest web 80 'not on wrk3'

	program crash <<-'END'
		#!/bin/sh
		echo "starting"; echo "fatal: cannot open database" >&2; exit 3
	END
	program crashlater <<-'END'
		#!/bin/sh
		trap 'exit 0' TERM
		echo "starting"; sleep ${1:-3} & wait; echo "fatal: lost connection" >&2; exit 1
	END
	image "$files" lab/crash:latest 'CMD ["crash"]'
	image "$files" lab/crashlater:latest 'CMD ["crashlater"]'

	local check='HEALTHCHECK --interval=1s --timeout=1s --retries=3 CMD'
	server web 80 'health demo'
	image "$files" lab/unhealthy:latest 'CMD ["web"]' "$check echo \"not ok\"; exit 1"
	image "$files" lab/healthy:latest 'CMD ["web"]' "$check echo ok"

	mapfile -t tags < <(on mgr1 images --format '{{.Repository}}:{{.Tag}}')
	on mgr1 save -o "$labs/bundle.tar" "${tags[@]}"
}

[ -f "$labs/bundle.tar" ] || build
for machine in mgr1 mgr2 mgr3 wrk1 wrk2 wrk3; do on "$machine" load -q -i "$labs/bundle.tar" >/dev/null; done
on wrk3 rmi lab/notonwrk3:latest >/dev/null
