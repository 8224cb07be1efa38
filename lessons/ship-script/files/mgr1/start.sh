#!/bin/sh
set -e
if ! docker service inspect registry >/dev/null 2>&1; then
  docker service create -q --name registry -p 5000:5000 \
    --mount src=images,dst=/var/lib/registry \
    --constraint node.role==manager registry:3
fi
for tag in v1 v2 v3; do
  docker build -q -t 127.0.0.1:5000/shop-web:$tag releases/$tag
  docker push -q 127.0.0.1:5000/shop-web:$tag
done
TAG=v1 ./deploy.sh
