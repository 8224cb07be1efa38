#!/bin/sh
# Has ufw load our rule for published ports at every boot.
set -e
grep -q DOCKER-USER /etc/ufw/after.rules || cat >> /etc/ufw/after.rules <<'EOF'
*filter
:DOCKER-USER - [0:0]
-A DOCKER-USER -i eth0 -p tcp -m conntrack --ctorigdstport 6379 --ctdir ORIGINAL -j DROP
COMMIT
EOF
ufw reload
