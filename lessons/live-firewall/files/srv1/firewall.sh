#!/bin/sh
# A first attempt, with gaps. For your own servers, take the finished
# script from the step "Close everything else", or from "Keep it running".
set -e
command -v ufw >/dev/null ||
  { apt-get update; apt-get install -y --no-remove ufw; } </dev/null
ssh_ports=$({
  ss -Htlnp | awk '/"sshd"/ && $4 !~ /^127|::1]/ {print $4}'
  echo "$SSH_CONNECTION"
} | grep -Eo '[0-9]+$' | sort -u)
for port in ${ssh_ports:?not found}; do ufw allow "$port/tcp"; done
ufw default deny incoming
ufw allow 80/tcp
ufw --force enable
