id: name-taken
messages: |
  Error response from daemon: rpc error: code = AlreadyExists desc = name conflicts with an existing object: service <name> already exists
  name conflicts with an existing object
  network with name <name> already exists
  secret <name> already exists
  config <name> already exists
  network <name> is ambiguous
source: https://github.com/moby/moby/pull/38142
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  mgr1$ docker service create -d --name shop_web nginx
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ docker service ls
fix: |
  mgr1$ docker service update -d --label-add com.docker.stack.namespace=shop shop_web
  mgr1$ docker stack deploy -d --with-registry-auth -c compose.yaml shop
retry: mgr1$ docker stack services shop
en:
  title: The name is taken
  causes:
    - You've run a `create` command twice. Ctrl-C only stops the waiting, and the service stays.
    - A stack needs the name of something that was created by hand or by `docker compose up`.
  first: Find what has the name. Networks, secrets and configs have their own `ls`.
  fix: 'Update what''s there, or mark a shared secret or overlay network as `external`. Don''t deploy the same app under another name: its database would start empty, or share a volume with the old one, which can corrupt it.'
zh-CN:
  title: 名称已被占用
  causes:
    - '`create` 命令执行了两次。按 Ctrl-C 只是不再等待，服务仍然存在。'
    - stack 要用的名称，已经被手动创建或 `docker compose up` 创建的对象占用了。
  first: 找出是谁占用了名称。网络、secret 和 config 各有自己的 `ls` 命令。
  fix: 更新已有的对象，或者把共用的 secret、覆盖网络声明为 `external`。不要换个名称再部署同一个应用：数据库要么是空的，要么和旧实例共用一个卷，导致数据损坏。
cases:
  - en: Compose is still running the app.
    zh-CN: 应用还在用 Compose 运行。
    checks:
      - en: Make sure that the network belongs to Compose.
        zh-CN: 确认这个网络属于 Compose。
        run: mgr1$ docker network inspect --format '{{json .Labels}}' shop_default
        shows: com.docker.compose.project
    advice:
      en: The stack can only have these names once Compose has given them up. It finds Compose's named volumes under the same project name, and only on this node, so each service with data needs a constraint.
      zh-CN: Compose 让出这些名称之后，stack 才能使用。stack 名和项目名相同，才能找到 Compose 的具名卷，而且卷只在本节点上，所以每个有数据的服务都要加约束。
    warning:
      en: Taking a Compose app down deletes its containers, and the stack only gets what's in named volumes and bind mounts. With `-v`, Compose deletes the volumes too. The app is down until you deploy.
      zh-CN: 撤下 Compose 应用会删除它的容器，stack 只能拿到具名卷和绑定挂载里的数据。带上 `-v` 时，卷也会被删除。部署之前应用会一直中断。
    guide: https://docs.docker.com/reference/cli/docker/compose/down/
    lesson: ship-stack/deploy
  - en: The stack should take over a service that you created by hand.
    zh-CN: 你想让 stack 接管一个手动创建的服务。
    example: true
    advice:
      en: A service belongs to the stack that its label `com.docker.stack.namespace` names. Save the output of `docker service inspect` first, and compare it with your file.
      zh-CN: 服务属于哪个 stack，由标签 `com.docker.stack.namespace` 决定。先保存 `docker service inspect` 的输出，并和你的文件对比。
    warning:
      en: The next deploy drops every setting that isn't in the file. Mark the service's volumes as `external` there, or it gets empty ones.
      zh-CN: 下次部署会丢掉文件里没写的所有设置。服务的卷要声明为 `external`，否则会换成空卷。
---
id: update-paused
messages: |
  update paused due to failure or early termination of task <id>
  update rolled back due to failure or early termination of task <id>
  rollback paused due to failure or early termination of task <id>
  service rolled back: rollback completed
priority: -1
source: https://github.com/moby/moby/issues/34245
setup: |
  mgr1$ docker service create -q --name web nginx
  mgr1$ docker service update -q --image nginx:nosuchtag web
probe: mgr1$ docker service inspect --format '{{.UpdateStatus.Message}}' web
first: mgr1$ docker service ps --no-trunc --format '{{.Image}} {{.CurrentState}} {{.Error}}' web
fix: |
  mgr1$ docker service update -q --image nginx:alpine web
works: update completed
en:
  title: An update has stopped because a new task failed
  causes:
    - A new task couldn't start, exited, or failed its health check.
  first: The failed task has the real error, which you can look up here too.
  fix: 'Deploy a corrected version, or the last one that worked. Don''t run `docker service rollback` before you''ve read `PreviousSpec` in `docker service inspect`: after two failed deploys or a rollback, that version is broken too.'
zh-CN:
  title: 新任务失败，更新中止了
  causes:
    - 新任务没能启动、中途退出，或者没通过健康检查。
  first: 真正的错误在失败的任务上，可以接着查那一条。
  fix: 部署改好的版本，或者最后一个正常的版本。没看过 `docker service inspect` 里的 `PreviousSpec`，就不要执行 `docker service rollback`：连续两次部署失败或者回滚过之后，那个版本也是坏的。
---
id: out-of-sequence
messages: |
  Error response from daemon: rpc error: code = Unknown desc = update out of sequence
source: https://github.com/moby/moby/issues/39891
setup: |
  mgr1$ docker service create -q --name web nginx
  # create release.sh
  +docker service update -d --image nginx:alpine web &
  +docker service update -d --replicas 2 web
  +wait
probe: mgr1$ bash release.sh
first: mgr1$ docker service inspect --format '{{.Version.Index}} {{.UpdatedAt}}' web
retry: mgr1$ docker service update -d --image nginx:alpine --replicas 2 web
en:
  title: Something else changed the service at the same time
  causes:
    - Two deployments overlapped, or a tool or a running update changed the service in between.
    - Your program sent an old version number to the API.
  first: If the number keeps growing, something is still changing the service.
  fix: The refused update changed nothing. Repeat it, unless that would undo a newer release. Deploy one thing at a time, or combine the changes.
zh-CN:
  title: 服务同时被别处修改了
  causes:
    - 两次部署撞在了一起，或者某个工具、正在进行的更新恰好修改了服务。
    - 你的程序调用 API 时带的是旧版本号。
  first: 如果版本号还在增长，说明仍有别处在修改服务。
  fix: 被拒绝的更新没有生效，只要不会覆盖更新的版本，重试即可。部署要逐个进行，或者把修改合并成一条命令。
---
id: mode-change
messages: |
  Error response from daemon: rpc error: code = Unimplemented desc = service mode change is not allowed
  scale can only be used with replicated <…>
  replicas can only be used with replicated <…>
source: https://github.com/docker/hub-feedback/issues/1220
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  +    deploy:
  +      mode: replicated
  mgr1$ docker stack deploy -d -c compose.yaml shop
  # change compose.yaml
  -      mode: replicated
  +      mode: global
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ docker service ls
fix: |
  mgr1$ docker service rm shop_web
  # wait 20s
  mgr1$ docker stack deploy -d --with-registry-auth -c compose.yaml shop
retry: mgr1$ docker stack services shop
en:
  title: A service can't switch between replicated and global
  causes:
    - You've changed the `mode` of an existing service, or left it out in an API request.
    - You've given a global service a number of replicas. It always has one task per node.
  first: The column MODE has the current mode.
  fix: If you didn't mean to change the mode, put the old one back, and don't give a global service replicas. An existing service can't get another mode.
zh-CN:
  title: 服务不能在 replicated 和 global 之间切换
  causes:
    - 你修改了已有服务的 `mode`，或者调用 API 时漏了这一项。
    - 你给 global 服务指定了副本数，而它固定是每个节点一个任务。
  first: MODE 列是服务当前的模式。
  fix: 如果不是有意修改模式，就改回原来的，也不要给 global 服务指定副本数。已有的服务换不了模式。
cases:
  - en: You want to make a replicated service global, or the other way round.
    zh-CN: 你要把 replicated 服务改成 global，或者反过来。
    example: true
    checks:
      - en: Make sure that your file is valid, and has the service with the new mode. For the other direction, swap the modes in both checks.
        zh-CN: 确认文件合法，而且这个服务写的是新模式。反方向修改时，两项检查里的模式对调。
        run: mgr1$ docker stack config -c compose.yaml | awk '/^  [^ ]/ { name = $1 } name == "web:" && /^      mode:/'
        shows: 'mode: global'
      - en: Make sure that the running service has the old one.
        zh-CN: 确认正在运行的服务还是旧模式。
        run: mgr1$ docker service ls --filter name=shop_web --format '{{.Name}} {{.Mode}}'
        shows: shop_web replicated
      - en: Make sure that its last deploy worked, and change nothing but the mode, because you can't roll this back.
        zh-CN: 确认上次部署是成功的，而且这次只改模式，因为替换之后无法回滚。
        run: mgr1$ docker service inspect --format '{{json .UpdateStatus}}' shop_web | grep -E 'updating|paused|rollback' || echo settled
        shows: settled
    advice:
      en: Only a new service can have another mode, and the stack only creates one when the name is free. Save the output of `docker service inspect` first.
      zh-CN: 只有新建的服务才能换模式，而名称空出来以后，stack 才会新建服务。先保存 `docker service inspect` 的输出。
    warning:
      en: Removing a service deletes its logs, anonymous volumes and registry login, and it's down until you deploy. Each node has its own named volumes, so keep a database tied to one.
      zh-CN: 删除服务后，它的日志、匿名卷和镜像仓库凭据都会丢失，部署之前服务会一直中断。具名卷每个节点各有一份，所以数据库要限定在一个节点上。
    guide: https://docs.docker.com/reference/cli/docker/service/rm/
    lesson: deep-dive-scale/rm
---
id: incomplete-logs
messages: |
  incomplete log stream. some logs could not be retrieved for the following reasons: <…>
source: https://github.com/moby/moby/issues/37336
cluster: { managers: 1, workers: 1 }
setup: |
  mgr1$ docker service create -q --name web --mode global nginx
  wrk1$ systemctl stop docker.socket docker
  # until nodes.wrk1.state == 'down'
probe: mgr1$ docker service logs --tail 1 web
first: mgr1$ docker node ls
fix: |
  wrk1$ systemctl start docker
  # wait 20s
en:
  title: Some of a service's logs can't be read
  causes:
    - Logs stay on the node that ran the task, and that node is down or has left.
    - A task hasn't been scheduled yet, so it has no log.
  first: Look for the node ID from the message.
  fix: Bring the node back. Meanwhile, give `docker service logs` the ID of a running task.
zh-CN:
  title: 服务的部分日志读不到
  causes:
    - 日志保存在运行任务的节点上，而那个节点已经宕机或退出。
    - 有任务还没被调度，自然没有日志。
  first: 找到报错里的节点 ID。
  fix: 恢复该节点。在此之前，可以把运行中任务的 ID 传给 `docker service logs`。
cases:
  - en: 'The node is gone for good, and you want to remove it:'
    zh-CN: 节点不会再恢复，你想删除它：
    see: cannot-remove-node
---
id: no-such-service
messages: |
  no such task or service: <name>
  no such service: <name>
  service <name> not found
  nothing found in stack: <name>
source: https://github.com/tiangolo/full-stack/issues/19
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  mgr1$ docker stack deploy -d -c compose.yaml shop
probe: mgr1$ docker service logs web
first: mgr1$ docker service ls
retry: mgr1$ docker service logs shop_web
en:
  title: No service or stack has this name
  causes:
    - A stack's services have its name as a prefix, so `web` becomes `shop_web`.
    - The deploy failed before it created the service, or you're connected to another swarm.
  first: The column NAME has the full names. If the list isn't what you expect, check `docker context ls`.
  fix: Use the full name.
zh-CN:
  title: 没有这个名字的服务或 stack
  causes:
    - stack 里的服务名带有前缀，`web` 实际叫 `shop_web`。
    - 部署在创建这个服务之前就失败了，或者你连接的是另一个集群。
  first: NAME 列是完整的名字。列表和预想的不一样时，检查 `docker context ls`。
  fix: 使用完整的名字。
---
id: no-such-container
messages: |
  No such container: <name>
priority: -1
source: https://github.com/aelsabbahy/miniswarm/issues/2
cluster: { managers: 1, workers: 1 }
setup: |
  mgr1$ docker service create -q --name web --constraint node.role==worker nginx
probe: mgr1$ docker exec web.1 hostname
first: mgr1$ docker service ps web
retry: wrk1$ docker exec $(docker ps -q --filter label=com.docker.swarm.service.name=web | head -n 1) hostname
en:
  title: The container isn't on this machine
  causes:
    - The task is on another node. `docker exec` and `docker logs` only see their own machine's containers.
    - You used a task's name or ID, and its container has different ones.
    - The task has ended, and its container has been removed.
  first: The column NODE shows where each task is running.
  fix: On that node, look the container up with `docker ps`. To read logs from a manager, use `docker service logs`.
zh-CN:
  title: 这台机器上没有这个容器
  causes:
    - 任务在别的节点上。`docker exec` 和 `docker logs` 只能看到本机的容器。
    - 你用的是任务的名字或 ID，它们和容器的不一样。
    - 任务已经结束，容器也被删除了。
  first: NODE 列是每个任务所在的节点。
  fix: 到那个节点上用 `docker ps` 查出容器。只想看日志的话，在管理节点上用 `docker service logs`。
