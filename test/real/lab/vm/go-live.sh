#!/bin/bash
# Follows the README of live-project's download on fresh servers, checks them from outside, reboots them, and checks again.
# The servers' domain, addresses and MTU differ from the lesson's. It needs nmap, and a lab that was started with --vm.
#   go-live.sh NAME live-project.zip
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
name=$1
folder=${LABDIR:-${TMPDIR:-/tmp}/swarm-lab}/$name
addresses=(192.0.2.{31..33})
domain=cinema.test
lab() { "$here/../lab.sh" "$name" "$@"; }
outside() { nsenter "--net=/run/netns/rl-$name-sw" env -i PATH="$PATH" "$@"; }

set_up() {
	local names="tickets.$domain registry.$domain admin.$domain" i
	lab reset laptop,,198.51.100.20 "srv1,10.7.0.1,${addresses[0]},,no,$names" "srv2,10.7.0.2,${addresses[1]},,no,$names" \
		"srv3,10.7.0.3,${addresses[2]},1380,no,$names"
	lab sh laptop 'cat >download.zip && unzip -q download.zip' <"$1"
	{
		for i in 1 2 3; do echo "SSH_SRV$i=root@${addresses[i - 1]} PUBLIC_SRV$i=${addresses[i - 1]} ADDRESS_SRV$i=10.7.0.$i"; done
		echo "NETWORK=10.7.0.0/24 PUBLIC_INTERFACE=eth0 PRIVATE_INTERFACE=eth1 MTU=1380 DOMAIN=$domain EMAIL=me@$domain"
		for i in 1 2 3; do echo "PASSWORD_$i=$(openssl rand -hex 16)"; done
	} | lab sh laptop 'cd live-project && cat >>settings.sh && bash setup.sh'
}

check() {
	local address ports
	outside curl -fsS --cacert "$folder/vm/cert/cert.pem" --connect-to ::198.18.0.3:15000 \
		-o "$folder/pebble.pem" https://acme-v02.api.letsencrypt.org/roots/0
	for address in "${addresses[@]}"; do
		echo "== $address"
		outside curl -fsL -m 10 --retry 40 --retry-delay 10 --retry-all-errors --cacert "$folder/pebble.pem" \
			--connect-to "::$address:" "http://tickets.$domain/seats" | grep 'Row 24'
		outside openssl s_client -connect "$address:443" -servername "tickets.$domain" </dev/null 2>/dev/null | openssl x509 -noout -serial
		outside nmap -n -Pn -p- --min-rate 2000 --max-retries 0 "$address" | grep '/tcp *open' | tee "$folder/open"
		# That fast scan can lose a packet, so try the ports that are listening again.
		ports=$(lab sh "srv${address: -1}" ss -Htln | awk '{ sub(/.*:/, "", $4); print $4 }' | sort -un | paste -sd,)
		outside nmap -n -Pn -p "$ports" "$address" | grep /tcp | tee -a "$folder/open"
		if grep ' open ' "$folder/open" | grep -Ev '^(22|80|443|5000)/'; then return 1; fi
	done
}

set_up "$2"
check
for step in poweroff boot dwait; do lab "$step" srv1 srv2 srv3; done
check
echo 'The site works, and no other TCP port is open, before and after a reboot.'
