#!/bin/sh
url=http://192.168.1.1:8082/wp-admin/install.php
echo "Waiting for the blog and its database..."
for try in $(seq 60); do
  if curl -fs -m 5 "$url?step=2" -d weblog_title="The Tea Blog" -d user_name=admin \
    -d admin_password=oolong -d admin_password2=oolong -d admin_email=admin@shop.test >/dev/null; then
    echo "The blog is installed."
    exit 0
  fi
  sleep 2
done
echo "The blog isn't answering. Check: docker stack ps shop" >&2
exit 1
