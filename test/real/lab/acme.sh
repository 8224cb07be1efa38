#!/bin/bash
# Records what Traefik does with a certificate resolver, against Pebble, Let's Encrypt's test authority (Debian: pebble).
# Everything runs in a network namespace that only has loopback. As root, with traefik on the path:
#   test/real/lab/acme.sh > test/support/data/acme/traefik.txt
[ "$1" = inside ] || exec unshare --net "$0" inside
ip link set lo up || exit
folder=$(mktemp -d) && cd "$folder" || exit
trap 'kill $(jobs -p); rm -r "$folder"' EXIT
openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -subj /CN=pebble -addext subjectAltName=IP:127.0.0.1 2>/dev/null
echo '{"pebble":{"listenAddress":"127.0.0.1:14000","certificate":"ca.crt","privateKey":"ca.key","httpPort":80,"tlsPort":443}}' >pebble.json
pebble-challtestsrv -defaultIPv6 '' -http01 '' -https01 '' -tlsalpn01 '' >/dev/null &
PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json -dnsserver 127.0.0.1:8053 >/dev/null &
echo 'http: {routers: {shop: {rule: "Host(`shop.example.com`)", service: noop@internal, tls: {certResolver: le}}}}' >routes.yml
sleep 2
echo "# Traefik $(traefik version | awk '/^Version/ {print $2}') and Pebble. @ stands for --certificatesresolvers.le.acme."

# Seconds, a command that prepares the folder, and flags.
record() {
	printf '$ %s\n> %s\n' "$2" "$3"
	eval "$2"
	local flags="@caserver=https://127.0.0.1:14000/dir @email=ada@mail.org @keytype=EC256 $3"
	LEGO_CA_CERTIFICATES=ca.crt traefik --global.checknewversion=false --log.level=info --log.nocolor --providers.file.filename=routes.yml \
		--entrypoints.web.address=:80 --entrypoints.secure.address=:443 $(sed -E 's/(^| )@/ --certificatesresolvers.le.acme./g' <<<"$flags") >log 2>&1 &
	sleep "$1"
	local status=$(curl --noproxy '*' -so /dev/null -w '%{http_code}' -H 'Host: shop.example.com' 127.0.0.1/.well-known/acme-challenge/other)
	local name=$(openssl s_client -connect 127.0.0.1:443 -servername shop.example.com </dev/null 2>/dev/null | grep -c '^issuer.*Pebble')
	grep -iE 'acme|resolver| ERR ' log | sed -E 's/^[0-9T:-]+Z //; s/^/| /'
	echo "= status $status, certificates $name, mode $(stat -c %a acme.json 2>/dev/null)"
	kill $! 2>/dev/null
	wait $!
}

record 12 'true' '@httpchallenge.entrypoint=web --entrypoints.web.http.redirections.entrypoint.to=secure'
sed -E 's/"[A-Za-z0-9+\/=]{60,}"/"…"/; s/^/# /' acme.json
echo
record 4 'true' '@tlschallenge'
record 4 'chmod 644 acme.json' '@httpchallenge.entrypoint=web'
record 12 'rm acme.json' '@tlschallenge'
record 4 'echo { > acme.json' '@tlschallenge'
record 4 'rm acme.json; mkdir acme.json' '@tlschallenge'
record 4 'rmdir acme.json' '@tlschallenge @storage=/nowhere/acme.json'
record 5 'true' ''
record 5 'rm acme.json' '@httpchallenge'
record 12 'rm acme.json' '@httpchallenge.entrypoint=http'
record 3 'rm acme.json' '@tlschalenge=true'
