#!/bin/bash
# Builds the emulated lab's kernel, disks and stand-in for Docker's apt repository. Delete a result to have it built again.
#   build.sh CACHE
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cache=$1
root=$cache/system

# Only the lab's machines trust this certificate.
certificate() {
	mkdir -p "$cache/cert"
	openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -keyout "$cache/cert/key.pem" -out "$cache/cert/cert.pem" -subj /CN=lab \
		-addext subjectAltName=DNS:registry-1.docker.io,DNS:download.docker.com,DNS:acme-v02.api.letsencrypt.org 2>/dev/null
}

# Debian 13, with Docker from sid. This is the root folder of the guest, and each machine has a writable layer on top of it.
system() {
	# The mirror is this computer's, and so is the setting that says whether it may be an older snapshot.
	local mirror kernel check_age=true
	eval "$(apt-config shell check_age Acquire::Check-Valid-Until/b)"
	mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Identifier: Packages' | sed -n 1p)
	local packages=(systemd-sysv dbus kmod procps iproute2 iptables ethtool ipvsadm ufw nfs-kernel-server dnsmasq-base pebble
		openssh-server ca-certificates curl wget netcat-openbsd iputils-ping redis-tools apache2-utils unzip netbase
		{docker.io,docker-cli,docker-compose,docker-buildx,containerd,runc}/sid)
	rm -rf "$root"
	mmdebstrap --quiet --variant=apt --include="${packages[*]}" --aptopt='APT::Default-Release "trixie"' --dpkgopt=force-unsafe-io \
		--aptopt="Acquire::Check-Valid-Until $check_age" \
		--chrooted-customize-hook='cd /mnt && apt-get -qq download $(apt-cache depends linux-image-cloud-amd64 | sed -n "s/.*Depends: //p")' \
		trixie "$root" "deb $mirror trixie main" "deb $mirror sid main"
	# The kernel is only unpacked, because it boots without an initrd.
	for kernel in "$root"/mnt/*.deb; do dpkg-deb -x "$kernel" "$root" && rm "$kernel"; done
	mv "$root"/boot/vmlinuz-* "$cache/kernel"
	chroot "$root" depmod "$(ls "$root/usr/lib/modules")"
}

system_disk() {
	rm -f "$root"/etc/apt/{sources.list,apt.conf.d/99mmdebstrap} "$root"/etc/ssh/ssh_host_{rsa,ecdsa}_key* "$root"/root/.ssh/*
	mkdir -p "$root"/{data,lab,var/lib/docker,root/.ssh}
	ssh-keygen -q -t ed25519 -N '' -C lab -f "$root/root/.ssh/id_ed25519"
	cp "$root"/root/.ssh/{id_ed25519.pub,authorized_keys}
	echo "* $(cat "$root/etc/ssh/ssh_host_ed25519_key.pub")" >"$root/root/.ssh/known_hosts"
	# Loading all public authorities would take each program a second.
	rm -f "$root"/etc/ssl/certs/*
	cp "$cache/cert/cert.pem" "$root/etc/ssl/certs/ca-certificates.crt"
	ln -s ca-certificates.crt "$root/etc/ssl/certs/$(openssl x509 -noout -hash -in "$cache/cert/cert.pem").0"
	# Tests watch the engine on a second socket, because a request to systemd's socket would start a stopped Docker.
	echo 'DOCKER_OPTS="-H unix:///lab/docker.sock"' >"$root/etc/default/docker"
	# Machines boot faster without these. A script that needs NFS starts it.
	rm -rf "$root"/etc/systemd/system/{timers.target.wants,*.wants/{nfs-*,rpcbind*}}
	chroot "$root" systemctl -q mask getty.target systemd-logind ldconfig systemd-binfmt systemd-journal-catalog-update \
		{dev-hugepages,dev-mqueue,sys-kernel-{debug,tracing,config},sys-fs-fuse-connections}.mount systemd-journal-flush e2scrub_reap 2>/dev/null
	install "$here/init.sh" "$root/init"
	mke2fs -q -t ext4 -O ^has_journal,^metadata_csum -d "$root" "$cache/system.disk" 2G
}

# The ordinary lab makes the images at full speed. Machines start with its image store, and the registry serves the same images.
data_disk() (
	export LABDIR=$cache/builder
	local name=build$$
	export DOCKER_HOST=unix://$LABDIR/$name/mgr1/run/docker.sock
	trap '"$here/../lab.sh" "$name" down; rm -rf "$LABDIR"' EXIT
	"$here/../start" "$name" --no-swarm
	LAB_CA=$cache/cert/cert.pem "$here/../checks/shop/images.sh" "$cache" "$DOCKER_HOST"
	docker tag httpd:2.2.32 httpd:latest
	docker rmi wordpress:6.8 mariadb:11.4 >/dev/null
	docker images --format '{{.Repository}}:{{.Tag}}' | xargs docker save -o "$cache/bundle.tar"
	mkdir -p "$LABDIR/data/images"
	cp -al "$LABDIR/$name"/mgr1/vld/{image,overlay2} "$LABDIR/data/images"
	mke2fs -q -t ext4 -O ^has_journal,^metadata_csum -d "$LABDIR/data" "$cache/data.disk" 8G
)

# Empty packages with the names of Docker's own. Installing docker-ce uncovers Debian's Docker, which guest.sh has hidden.
repository() (
	local package index=dists/trixie/stable/binary-amd64 work
	work=$(mktemp -d)
	export GNUPGHOME=$work
	trap 'gpgconf --kill all; rm -rf "$work"' EXIT
	mkdir -p "$cache/www/linux/debian/$index" "$work/package/DEBIAN"
	cd "$cache/www/linux/debian"
	for package in containerd.io docker-{ce-cli,buildx-plugin,compose-plugin,ce}; do
		printf '%s\n' "Package: $package" 'Version: 1' 'Architecture: all' 'Maintainer: Swarmlab' 'Description: a stand-in' >"$work/package/DEBIAN/control"
		[ "$package" != docker-ce ] || install /dev/stdin "$work/package/DEBIAN/postinst" <<-'END'
			#!/bin/sh -e
			mv /usr/bin/docker.hidden /usr/bin/docker
			systemctl -q unmask containerd docker docker.socket
			systemctl start docker
		END
		dpkg-deb -b "$work/package" "$package.deb" >/dev/null
	done
	apt-ftparchive packages . >"$index/Packages"
	gpg -q --batch --passphrase '' --quick-gen-key lab ed25519 sign never
	apt-ftparchive -o APT::FTPArchive::Release::Codename=trixie release dists/trixie >"$work/Release"
	gpg -q --clearsign -o dists/trixie/InRelease "$work/Release"
	gpg --armor --export >gpg
)

[ -f "$cache/cert/cert.pem" ] || certificate
[ -f "$cache/kernel" ] || system
[ -f "$cache/system.disk" ] || system_disk
[ -f "$cache/www/linux/debian/gpg" ] || repository
[ -f "$cache/data.disk" ] || data_disk
