#!/bin/bash
# images.sh CACHE DOCKER_HOST: gives an engine the images of "Ship your app". The lab can't reach Docker Hub, so they're made from
# Debian's and conda-forge's builds of the same programs, on top of busybox. The scripts in entrypoints/ start them.
set -euo pipefail
cache=$1
export DOCKER_HOST=$2
entrypoints=$(dirname "$(readlink -f "$0")")/entrypoints
debian=$cache/root
docker image inspect traefik:v3.7 >/dev/null 2>&1 && exit

[ -x "$debian/usr/sbin/haproxy" ] || {
	rm -rf "$debian"
	command -v mmdebstrap >/dev/null || apt-get install -y -qq mmdebstrap
	mmdebstrap --quiet --variant=essential bookworm "$debian" \
		--dpkgopt=force-unsafe-io --include=nginx,haproxy,redis-server,docker-registry,mariadb-server,wordpress,wordpress-theme-twentytwentythree,libapache2-mod-php,curl
}
[ -d "$cache/conda" ] || micromamba create -y -q -p "$cache/conda" -c conda-forge traefik docker-compose docker-cli=29.5.2
[ -d "$cache/sshd" ] || (cd "$cache" && apt-get download -qq openssh-server openssh-sftp-server libwrap0 && for deb in *.deb; do dpkg -x "$deb" sshd; done)

files=$cache/image
begin() {
	rm -rf "$files"
	mkdir -p "$files"/{bin,etc,run,root,data,usr/local/bin,var/log,var/lib} && mkdir -m 1777 "$files/tmp"
	cp /usr/bin/busybox "$files/bin"
	for name in $(busybox --list); do [ "$name" = busybox ] || ln -s busybox "$files/bin/$name"; done
	cp "$debian"/etc/{passwd,group} "$files/etc"
}
# Copies files from Debian, with the libraries that they need.
take() {
	local libraries
	libraries=$(chroot "$debian" sh -c "ldd $* 2>/dev/null" | grep -o '/[^ ]*\.so[^ :]*' | sort -u || true)
	chroot "$debian" sh -c "tar -ch --hard-dereference --ignore-failed-read $* $(echo $libraries) 2>/dev/null || true" | tar -x -C "$files"
}
# finish NAME:TAG ENTRYPOINT [INSTRUCTION…]
finish() {
	local changes=(-c 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin:/bin' -c 'ENTRYPOINT ["entrypoint"]')
	for change in "${@:3}"; do changes+=(-c "$change"); done
	install "$entrypoints/$2" "$files/usr/local/bin/entrypoint"
	tar -C "$files" -c . | docker import "${changes[@]}" - "$1" >/dev/null
}
# `docker import` can't set this.
stop_signal() {
	printf 'FROM %s\nSTOPSIGNAL %s\n' "$1" "$2" | DOCKER_BUILDKIT=0 docker build -q -t "$1" - >/dev/null 2>&1
}

begin
take /usr/sbin/nginx /etc/nginx/mime.types /usr/bin/curl
mkdir -p "$files"/{etc/nginx/conf.d,usr/share/nginx/html,var/lib/nginx,var/log/nginx,docker-entrypoint.d}
echo '<h1>Welcome to nginx!</h1>' >"$files/usr/share/nginx/html/index.html"
echo 'error_log stderr; events {} http { include mime.types; access_log /dev/stdout; include conf.d/*.conf; }' >"$files/etc/nginx/nginx.conf"
echo 'server { listen 80; root /usr/share/nginx/html; }' >"$files/etc/nginx/conf.d/default.conf"
finish nginx:1.30-alpine nginx 'CMD ["nginx", "-g", "daemon off;"]' 'EXPOSE 80'
stop_signal nginx:1.30-alpine SIGQUIT
# This version of whoami is nginx, which keeps connections open as the real one does.
echo 'server { listen 80; return 200 "Hostname: $hostname\nRemoteAddr: $remote_addr:$remote_port\n"; }' >"$files/etc/nginx/conf.d/default.conf"
finish traefik/whoami:latest nginx 'CMD ["nginx", "-g", "daemon off;"]' 'EXPOSE 80'

begin
take /usr/sbin/haproxy
finish haproxy:latest haproxy

begin
take /usr/bin/redis-server /usr/bin/redis-cli
finish redis:8-alpine redis 'CMD ["redis-server"]' 'EXPOSE 6379' 'VOLUME /data' 'WORKDIR /data'

begin
# Debian's registry 2.8 stands in for version 3.
take /usr/bin/docker-registry
finish registry:3 registry 'EXPOSE 5000' 'VOLUME /var/lib/registry'

begin
take '/usr/bin/mariadb /usr/bin/mariadb-admin /usr/bin/mariadb-install-db /usr/bin/my_print_defaults /usr/sbin/mariadbd /usr/share/mysql'
finish mariadb:11.4 mariadb 'CMD ["mariadbd"]' 'EXPOSE 3306' 'VOLUME /var/lib/mysql'

begin
take '/usr/bin/php /usr/lib/php/*/*.so /etc/php /usr/share/zoneinfo /usr/share/wordpress /var/lib/wordpress/wp-content /usr/bin/curl /usr/bin/getent'
finish wordpress:6.8 wordpress 'EXPOSE 80'

begin
finish dockersamples/examplevotingapp_vote:latest vote 'EXPOSE 80'

begin
finish traefik/whoami:v1.11 whoami 'EXPOSE 80'

begin
take '/usr/sbin/apache2 /usr/lib/apache2/modules/mod_mpm_event.so /usr/lib/apache2/modules/mod_authz_core.so /usr/lib/apache2/modules/mod_dir.so /lib/x86_64-linux-gnu/libgcc_s.so.1'
mkdir -p "$files/usr/local/apache2/htdocs"
echo '<html><body><h1>It works!</h1></body></html>' >"$files/usr/local/apache2/htdocs/index.html"
install "$entrypoints/httpd" "$files/usr/local/bin/httpd-foreground"
finish httpd:2.4-alpine httpd 'ENTRYPOINT []' 'CMD ["httpd-foreground"]' 'EXPOSE 80'
stop_signal httpd:2.4-alpine SIGWINCH

begin
cp "$cache/conda/bin/traefik" "$files/usr/local/bin"
take /bin/true /lib/x86_64-linux-gnu/lib{resolv.so.2,pthread.so.0,dl.so.2}
# In the emulated lab, Traefik has to trust the stand-in for Let's Encrypt.
[ -z "${LAB_CA:-}" ] || install -D -m 644 "$LAB_CA" "$files/etc/ssl/certs/ca-certificates.crt"
finish traefik:v3.7 traefik 'EXPOSE 80'
