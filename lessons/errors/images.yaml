id: no-such-image
messages: |
  No such image: <image>
  pull access denied for <image>, repository does not exist or may require <…>
  manifest for <image> not found
  failed to resolve reference "<image>"
  pulling image failed
  no basic auth credentials
  toomanyrequests: You have reached your <…>
source: https://github.com/moby/moby/issues/34351
setup: |
  mgr1$ docker service create -d --restart-condition none --name web nginx:nosuchtag
  # until tasks.exists(t, t.error != '')
probe: mgr1$ docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' web | head -n 1
first: mgr1$ journalctl -u docker -g pull -n 5 --no-pager
fix: |
  mgr1$ docker service update -d --image nginx:alpine web
  # wait 20s
works: Running
en:
  title: The node can't pull the image
  causes:
    - The image is private, and you deployed without `--with-registry-auth`, or that login has expired.
    - You built the image on one machine, and haven't pushed it.
    - The name or tag is misspelt, the registry can't be reached or limits your pulls, or the disk is full.
  first: On the node that rejected the task, Docker's log has the reason. From Docker 29.7, the task reports that reason in place of `No such image`.
  fix: Use a tag that's in a registry. For a private one, run `docker login`, and deploy with `--with-registry-auth`. Logging in on the workers doesn't help.
zh-CN:
  title: 节点拉取不到镜像
  causes:
    - 镜像是私有的，部署时没加 `--with-registry-auth`，或者当时的登录凭据已过期。
    - 镜像只在一台机器上构建过，还没有推送。
    - 名称或标签写错了、镜像仓库连不上或限流了，或者磁盘满了。
  first: 在拒绝任务的节点上，Docker 的日志里有具体原因。从 Docker 29.7 起，任务会直接报告这个原因，而不是 `No such image`。
  fix: 使用镜像仓库里确实存在的标签。私有仓库要先 `docker login`，再带上 `--with-registry-auth` 部署。在工作节点上登录没有用。
---
id: no-digest
messages: |
  image <image> could not be accessed on a registry to record its digest.
  Each node will access <image> independently, possibly leading to different nodes running different versions of the image.
  unable to pin image <image> to digest
priority: -2
source: https://github.com/moby/moby/issues/34640
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: 127.0.0.1:5000/web:1
  mgr1$ docker service create -q --name registry -p 5000:5000 registry:3
  mgr1$ docker pull -q nginx && docker tag nginx 127.0.0.1:5000/web:1
  mgr1$ docker stack deploy -d -c compose.yaml shop
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ curl -i http://127.0.0.1:5000/v2/web/tags/list
fix: |
  mgr1$ docker push -q 127.0.0.1:5000/web:1
en:
  title: The manager can't find the image in a registry
  causes:
    - The image only exists on this machine, or its name is misspelt.
    - The registry needs a login, or can't be reached.
  first: Ask your registry for the image's tags. 404 means that it doesn't have the image, and 401 that it needs a login. The message is only a warning, but nodes without the image will reject their tasks.
  fix: If the registry needs a login, deploy with `--with-registry-auth`. Only push if the tag is missing there, because a push replaces it.
zh-CN:
  title: 管理节点在镜像仓库里查不到镜像
  causes:
    - 镜像只存在于本机，或者名称写错了。
    - 镜像仓库需要登录，或者连不上。
  first: 向镜像仓库查询这个镜像的标签：404 表示没有这个镜像，401 表示需要登录。这条报错只是警告，但没有该镜像的节点会拒绝任务。
  fix: 镜像仓库需要登录的话，部署时加上 `--with-registry-auth`。推送会覆盖同名标签，所以只在仓库里没有它时才推送。
---
id: insecure-registry
messages: |
  http: server gave HTTP response to HTTPS client
  /v2/": tls: failed to verify certificate: x509: certificate signed by unknown authority
  /v2/: x509: certificate signed by unknown authority
source: https://github.com/docker/docs/issues/7607
cluster: { managers: 1, workers: 1 }
setup: |
  # create wrk1:/etc/docker/daemon.json
  +{
  +  "log-driver": "json-file"
  +}
  mgr1$ docker service create -q --name registry --constraint node.role==manager -p 5000:5000 registry:3
  wrk1$ docker pull -q alpine && docker tag alpine mgr1:5000/app:1
probe: wrk1$ docker push mgr1:5000/app:1
first: wrk1$ curl -i http://mgr1:5000/v2/
fix: |
  # change wrk1:/etc/docker/daemon.json
   {
  +  "insecure-registries": ["mgr1:5000"],
     "log-driver": "json-file"
   }
  wrk1$ systemctl reload docker
en:
  title: Docker doesn't trust the registry
  causes:
    - The registry has no TLS. By default, Docker only accepts that on the loopback address.
    - Its certificate comes from a CA that the node doesn't know.
  first: If the status is 200 or 401, the registry uses plain HTTP.
  fix: Give the registry a certificate, and put your own CA into `/etc/docker/certs.d/HOST:PORT/ca.crt`. On a network that you trust, you can add it to `insecure-registries` on every node instead. Extend any list that's there, and mind the commas, because Docker can't start with invalid JSON. A reload leaves your containers running.
zh-CN:
  title: Docker 不信任这个镜像仓库
  causes:
    - 镜像仓库没有启用 TLS，而 Docker 默认只对本机回环地址允许这样做。
    - 仓库证书的签发机构不被节点信任。
  first: 返回 200 或 401，说明仓库用的是明文 HTTP。
  fix: 给仓库配置证书，自建 CA 放到 `/etc/docker/certs.d/HOST:PORT/ca.crt`。在可信的网络里，也可以在每个节点上把它加入 `insecure-registries`。已有这个列表就往里追加，并注意逗号：JSON 不合法，Docker 就无法启动。重新加载配置即可，容器不受影响。
