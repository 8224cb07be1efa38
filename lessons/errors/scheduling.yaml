id: constraints
messages: |
  no suitable node (scheduling constraints not satisfied on <n> nodes)
  scheduling constraints not satisfied on <n> nodes
  no suitable node (<n> nodes not available for new tasks)
  <n> nodes not available for new tasks
  assigned node no longer meets constraints
priority: -1
source: https://github.com/portainer/portainer/issues/2260
setup: |
  mgr1$ docker service create -d --name web --constraint node.labels.disk==ssd nginx
  # until tasks.exists(t, t.error != '')
probe: mgr1$ docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' web | head -n 1
first: mgr1$ docker node inspect --format '{{.Description.Hostname}} {{.Status.State}} {{.Spec.Availability}} {{.Spec.Labels}}' $(docker node ls -q)
fix: |
  mgr1$ docker node update --label-add disk=ssd mgr1
  # wait 20s
works: Running
en:
  title: No available node meets the constraints
  causes:
    - No node has the label, or the constraint is misspelt. Node labels need the prefix `node.labels.`.
    - The service asks for a worker, but the swarm only has managers.
    - '`not available for new tasks`: the nodes that would fit are down, drained or paused.'
  first: One node must be ready and active, and meet all constraints at once.
  fix: 'Add the label, correct the constraint, or set the node to `--availability active`. The task then starts by itself. Check the node''s labels first: `--label-add` replaces the value of a key that''s already there, and tasks that need the old value stop. If the constraint keeps a database with its volume, bring that node back instead, because the volume is empty on any other.'
zh-CN:
  title: 没有满足约束的可用节点
  causes:
    - 没有节点带这个标签，或者约束写错了。节点标签要加前缀 `node.labels.`。
    - 服务要求工作节点，而集群里只有管理节点。
    - '`not available for new tasks`：符合条件的节点宕机了，或者处于 drain、pause 状态。'
  first: 至少要有一个节点处于 ready 和 active 状态，并且同时满足所有约束。
  fix: 补上标签、改正约束，或者把节点设回 `--availability active`，任务随后会自动启动。加标签前先看节点已有的标签：键已经存在时，`--label-add` 会替换它的值，依赖旧值的任务就会停止。如果这条约束是为了让数据库留在卷所在的节点上，就应该恢复那个节点，换到别处卷是空的。
---
id: insufficient-resources
messages: |
  no suitable node (insufficient resources on <n> nodes)
  insufficient resources on <n> nodes
source: https://github.com/moby/moby/issues/36699
setup: |
  mgr1$ docker service create -d --name web --reserve-memory 64G nginx
  # until tasks.exists(t, t.error != '')
probe: mgr1$ docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' web | head -n 1
first: mgr1$ docker service inspect --format '{{json .Spec.TaskTemplate.Resources}}' web
fix: |
  mgr1$ docker service update -d --reserve-memory 64M web
  # wait 20s
works: Running
en:
  title: No node has room for the reservation
  causes:
    - The task reserves more memory, CPUs or GPUs than any node has left. Only reservations count, not actual use.
    - With `start-first`, the old and the new task need room at the same time.
  first: Compare this with `docker node inspect --pretty`, minus what other tasks reserve there.
  fix: Add a node, or lower the reservation to what the program really uses. Changing the limit doesn't help.
zh-CN:
  title: 没有节点能满足资源预留
  causes:
    - 任务预留的内存、CPU 或 GPU 超过了任何节点的余量。调度只看预留量，不看实际用量。
    - 使用 `start-first` 时，新旧任务要同时占用资源。
  first: 用 `docker node inspect --pretty` 查出节点总量，减去其他任务的预留，再和这里比较。
  fix: 增加节点，或者把预留量调低到程序的实际用量。修改 limit 没有用。
---
id: unsupported-platform
messages: |
  no suitable node (unsupported platform on <n> nodes)
  unsupported platform on <n> nodes
  no matching manifest for <…> in the manifest list entries
  exec format error
source: https://github.com/moby/swarmkit/issues/2294
setup: |
  mgr1$ docker service create -q --name registry -p 5000:5000 registry:3
  mgr1$ docker export $(docker create -q alpine) | docker import --platform linux/arm64 - 127.0.0.1:5000/app:1
  mgr1$ docker push -q 127.0.0.1:5000/app:1
  mgr1$ docker service create -d --name web 127.0.0.1:5000/app:1 sleep 1d
  # until tasks.exists(t, t.error != '')
probe: mgr1$ docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' web | head -n 1
first: mgr1$ docker service inspect --format '{{json .Spec.TaskTemplate.Placement.Platforms}}' web; uname -m
fix: |
  mgr1$ docker service rm web && docker service create -d --name web alpine sleep 1d
  # wait 20s
works: Running
en:
  title: The image is for another kind of processor
  causes:
    - The image was built for ARM and the nodes are x86, or the other way round.
    - The image's metadata doesn't match the platform that the node reports.
    - '`exec format error` can also mean that a script has no `#!` line.'
  first: Compare the image's platforms with the machine's. `x86_64` is `amd64`, and `aarch64` is `arm64`.
  fix: Use an image for your nodes, or build one with `--platform`, and deploy the stack again. `docker service update` can keep the old platforms. If the image does work with `docker run`, deploy with `--resolve-image never`.
zh-CN:
  title: 镜像和节点的处理器架构不符
  causes:
    - 镜像是为 ARM 构建的而节点是 x86，或者正好相反。
    - 镜像元数据里的平台和节点上报的不一致。
    - '`exec format error` 也可能是脚本缺少 `#!` 行。'
  first: 对比镜像和机器的平台。`x86_64` 就是 `amd64`，`aarch64` 就是 `arm64`。
  fix: 换用适合节点的镜像，或者用 `--platform` 构建，然后重新部署 stack。`docker service update` 可能沿用旧的平台信息。如果 `docker run` 能正常运行，部署时加上 `--resolve-image never`。
cases:
  - en: The service isn't in a stack, and has never started.
    zh-CN: 服务不属于 stack，而且从未启动过。
    example: true
    checks:
      - en: Make sure that none of its tasks has run.
        zh-CN: 确认它的任务都没有运行过。
        run: mgr1$ docker service ps --format '{{.CurrentState}}' web 2>&1 | grep -v Pending || echo all pending
        shows: all pending
    advice:
      en: Only a new service is sure to get the new image's platforms. Save the output of `docker service inspect` first.
      zh-CN: 只有新建的服务才一定会采用新镜像的平台信息。先保存 `docker service inspect` 的输出。
    warning:
      en: Removing a service deletes its settings and its registry login.
      zh-CN: 删除服务后，它的设置和镜像仓库凭据都会丢失。
    guide: https://docs.docker.com/reference/cli/docker/service/rm/
    lesson: deep-dive-scale/rm
---
id: host-port-in-use
messages: |
  no suitable node (host-mode port already in use on <n> nodes)
  host-mode port already in use on <n> nodes
source: https://github.com/docker/cli/issues/6604
setup: |
  mgr1$ docker service create -q --name web --publish mode=host,published=80,target=80 --update-order start-first nginx
  mgr1$ docker service update -d --image nginx:alpine web
  # until tasks.exists(t, t.error != '')
probe: mgr1$ docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' web | head -n 1
first: mgr1$ docker service inspect --format '{{.Spec.UpdateConfig.Order}} {{json .Endpoint.Spec.Ports}}' web
fix: |
  mgr1$ docker service update -d --image "$(docker service ps --no-trunc --format '{{.Image}} {{.CurrentState}}' web | awk '/ Running/ { print $1; exit }')" --update-order stop-first web
  # wait 20s
  mgr1$ docker pull -q nginx:alpine && docker service update -d --image nginx:alpine web
  # wait 20s
works: Running
en:
  title: Another task has the host-mode port
  causes:
    - With `start-first`, the new task waits for a port that the old one still has.
    - There are more replicas than suitable nodes, or another service has the port.
  first: In host mode, only one task per node can have a port.
  fix: Run at most one replica per node, and switch to `stop-first`, so that each update briefly closes a node's port. First go back to the image and settings that are still running, or the waiting task can block the update again. The new image hasn't run yet, so try it elsewhere first. If it's missing or broken, the replicas that have stopped for it stay down.
zh-CN:
  title: host 模式的端口被其他任务占用
  causes:
    - 使用 `start-first` 时，旧任务还占着端口，新任务只能一直等。
    - 副本数多于可用节点数，或者端口被别的服务占用了。
  first: host 模式下，一个端口在每个节点上只能给一个任务用。
  fix: 每个节点最多运行一个副本，并改用 `stop-first`，此后每次更新，各节点的端口都会短暂中断。要先退回仍在运行的镜像和设置，否则等待中的任务可能再次卡住更新。新镜像还没运行过，要先在别处试一试：如果它不存在或者有问题，为它停掉的副本就起不来了。
---
id: max-replicas
messages: |
  no suitable node (max replicas per node limit exceed)
  max replicas per node limit exceed
source: https://github.com/docker-archive/classicswarm/issues/2979
setup: |
  mgr1$ docker service create -q --name web --replicas-max-per-node 1 --update-order start-first nginx
  mgr1$ docker service update -d --image nginx:alpine web
  # until tasks.exists(t, t.error != '')
probe: mgr1$ docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' web | head -n 1
first: mgr1$ docker service ls; docker node ls
fix: |
  mgr1$ docker service update -d --image "$(docker service ps --no-trunc --format '{{.Image}} {{.CurrentState}}' web | awk '/ Running/ { print $1; exit }')" --update-order stop-first web
  # wait 20s
  mgr1$ docker pull -q nginx:alpine && docker service update -d --image nginx:alpine web
  # wait 20s
works: Running
en:
  title: Every node has reached its limit of replicas
  causes:
    - With `start-first`, an update needs a free place, and `max_replicas_per_node` leaves none.
    - A node is down or drained, and the others are at their limit.
  first: Multiply the limit by the number of available nodes, and compare that with the replicas.
  fix: 'Add a node, or switch to `stop-first`, so that each update briefly stops each replica. First go back to the exact version that''s still running, or the waiting task can block the update again. The new image hasn''t run yet, so try it elsewhere first. If it''s missing or broken, the replicas that have stopped for it stay down. Don''t raise a database''s limit: two on one volume can corrupt it.'
zh-CN:
  title: 每个节点的副本数都到了上限
  causes:
    - '`start-first` 更新需要一个空位，而 `max_replicas_per_node` 没留余地。'
    - 有节点宕机或被 drain，其余节点又都满了。
  first: 用上限乘以可用节点数，再和副本数比较。
  fix: 增加节点，或者改用 `stop-first`，此后每个副本更新时都会短暂停止。要先退回仍在运行的镜像和设置，否则等待中的任务可能再次卡住更新。新镜像还没运行过，要先在别处试一试：如果它不存在或者有问题，为它停掉的副本就起不来了。不要调高数据库的上限：两个数据库共用一个卷会损坏数据。
