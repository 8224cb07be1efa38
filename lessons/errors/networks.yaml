id: network-not-found
messages: |
  network "<name>" is declared as external, but could not be found. You need to create a swarm-scoped network before the stack is deployed
  network <name> declared as external, but could not be found
  network <name> not found
  No such network: <name>
  undefined network "<name>"
source: https://github.com/moby/moby/issues/29293
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  +    networks: [proxy]
  +networks:
  +  proxy:
  +    external: true
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ docker network ls
fix: |
  mgr1$ docker network create --driver overlay proxy
en:
  title: The network doesn't exist
  causes:
    - You haven't created an `external` network yet, or its real name has a stack's prefix.
    - You deployed right after `docker stack rm`, while the old network was still being removed.
    - '`undefined`: the file''s top-level `networks` doesn''t list it.'
  first: Run this on a manager. Workers only list the overlay networks that their containers use.
  fix: Correct the name, or create the network if it really is missing. After removing a stack, wait until its networks have disappeared.
zh-CN:
  title: 网络不存在
  causes:
    - '`external` 网络还没有创建，或者它的实际名称带有 stack 前缀。'
    - 刚执行完 `docker stack rm` 就重新部署，旧网络还没删完。
    - '`undefined`：文件最外层的 `networks` 里没有声明它。'
  first: 在管理节点上执行。工作节点只会列出本机容器用到的覆盖网络。
  fix: 改正名称；确实没有这个网络时再创建。删除 stack 之后，等它的网络消失了再部署。
---
id: network-scope
messages: |
  network "<name>" is declared as external, but it is not in the right scope: "local" instead of "swarm"
  The network <name> cannot be used with services. Only networks scoped to the swarm can be used, such as those created with the overlay driver.
  network <name> is not eligible for docker services
source: https://github.com/moby/moby/issues/35262
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  +    networks: [proxy]
  +networks:
  +  proxy:
  +    external: true
  mgr1$ docker network create proxy
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ docker network ls
fix: |
  mgr1$ docker network rm proxy && docker network create --driver overlay proxy
en:
  title: The network only exists on one machine
  causes:
    - It was created without `--driver overlay`, or by `docker compose up`.
    - 'The stack file says `driver: bridge`.'
  first: Services need a network whose SCOPE is `swarm`.
  fix: You can't change a network's driver, so create an overlay network. If Compose is still running the app, stop it before you deploy, or two databases can share a volume.
zh-CN:
  title: 这个网络只在单机上有效
  causes:
    - 创建时没加 `--driver overlay`，或者它是 `docker compose up` 创建的。
    - 'stack 文件里写了 `driver: bridge`。'
  first: 服务要用 SCOPE 为 `swarm` 的网络。
  fix: 网络的驱动不能修改，所以要新建一个覆盖网络。如果应用还在用 Compose 运行，部署前先停掉它，否则两个数据库可能共用一个卷。
cases:
  - en: No container is using the old network.
    zh-CN: 已经没有容器在用旧网络。
    example: true
    checks:
      - en: Make sure of that, including stopped containers.
        zh-CN: 先确认这一点，已停止的容器也算。
        run: |
          mgr1$ echo "containers: $(docker ps -aq --filter network=proxy 2>&1 | wc -l)"
        shows: 'containers: 0'
      - en: Make sure that it only exists on this machine.
        zh-CN: 确认它只存在于本机。
        run: mgr1$ docker network inspect --format '{{.Scope}}' proxy
        shows: local
    advice:
      en: An overlay network with another name needs no other change to the machine. The old name is only free once the old network is gone.
      zh-CN: 给覆盖网络换个名称，机器上的其他东西就都不用动。想沿用原来的名称，就得等旧网络不存在了才行。
    warning:
      en: Removing a network deletes its subnet and options.
      zh-CN: 删除网络后，它原有的子网和选项都会丢失。
    guide: https://docs.docker.com/reference/cli/docker/network/rm/
    lesson: deep-dive-networks/overlay
---
id: not-attachable
messages: |
  Could not attach to network <name>: rpc error: code = PermissionDenied desc = network <name> not manually attachable
  not manually attachable
  swarm-scoped network (<name>) is not compatible with <…>
source: https://github.com/moby/moby/issues/27064
setup: |
  mgr1$ docker network create --driver overlay backend
probe: mgr1$ docker run --rm --network backend alpine echo connected
first: mgr1$ docker network inspect --format '{{.Attachable}}' backend
fix: |
  mgr1$ docker network create --driver overlay --attachable shared
retry: mgr1$ docker run --rm --network shared alpine echo connected
en:
  title: Only services can use this network
  causes:
    - '`docker run` or `docker compose up` uses an overlay network that was created without `--attachable`.'
  first: '`false` means that standalone containers can''t join.'
  fix: 'You can''t change a network, so create an attachable one beside it. Connect the services that your container needs with `--network-add`, which replaces their tasks. The new ones get empty anonymous volumes. In a stack file, write `attachable: true`.'
zh-CN:
  title: 这个网络只允许服务接入
  causes:
    - '`docker run` 或 `docker compose up` 要用的覆盖网络，创建时没加 `--attachable`。'
  first: '`false` 表示独立容器不能接入。'
  fix: '网络创建后不能修改，所以另建一个允许接入的网络，再用 `--network-add` 把容器要访问的服务接进来（它们的任务会被替换，新任务的匿名卷是空的）。在 stack 文件里写 `attachable: true`。'
---
id: attach-timeout
messages: |
  attaching to network failed, make sure your network options are correct and check manager logs: context deadline exceeded
  Could not attach to network <name>: context deadline exceeded
source: https://github.com/docker/docs/issues/10110
setup: |
  mgr1$ docker network create --driver overlay --attachable --subnet 10.9.0.0/24 backend
  mgr1$ docker run -d --name old --network backend --ip 10.9.0.50 nginx
probe: mgr1$ docker run --rm --network backend --ip 10.9.0.50 alpine echo connected
first: mgr1$ docker network inspect --format '{{range .Containers}}{{.Name}} {{.IPv4Address}} {{end}}' backend
retry: mgr1$ docker run --rm --network backend alpine echo connected
en:
  title: A container gets no address on an overlay network
  causes:
    - Its fixed address is taken or outside the subnet, or the network is full.
    - The node is drained, or can't reach the managers.
  first: This lists the addresses in use on this node. For other causes, read `journalctl -u docker` on the leader.
  fix: Let Docker choose the address, or take a free one. Make sure that the node is ready and active.
zh-CN:
  title: 容器在覆盖网络上分配不到地址
  causes:
    - 指定的固定地址已被占用或不在子网内，或者网络的地址用完了。
    - 节点处于 drain 状态，或者连不上管理节点。
  first: 这里列出的是本节点已用的地址。其他原因要到领导者上看 `journalctl -u docker`。
  fix: 让 Docker 自动分配地址，或者换一个空闲的。同时确认节点处于 ready 和 active 状态。
---
id: network-in-use
messages: |
  Error response from daemon: rpc error: code = FailedPrecondition desc = network <id> is in use by service <id>
  network <id> is in use by task <id>
  network <…> has active endpoints
  ingress network cannot be removed because service <id> depends on it
source: https://github.com/moby/moby/issues/31068
setup: |
  mgr1$ docker network create --driver overlay backend
  mgr1$ docker service create -q --name web --network backend nginx
probe: mgr1$ docker network rm backend
first: mgr1$ docker service inspect --format '{{.Spec.Name}} {{json .Spec.TaskTemplate.Networks}}' $(docker service ls -q)
fix: |
  mgr1$ docker service update -q --network-rm backend web
en:
  title: The network is still in use
  causes:
    - A service is connected to it, perhaps from another stack.
    - Tasks are still stopping, or a standalone container is attached on some node.
  first: Look for the network's ID. If the message names a task, `docker inspect` with its ID shows the node.
  fix: If those services still need the network, keep it. Otherwise, disconnect them and wait until the old containers have stopped. `ingress` carries all published ports, so your sites are offline without it.
zh-CN:
  title: 网络仍在使用中
  causes:
    - 还有服务连着它，可能来自另一个 stack。
    - 任务还没停完，或者某个节点上有独立容器连着它。
  first: 在输出里找这个网络的 ID。如果报错提到任务，用 `docker inspect` 加任务 ID 可以查到所在节点。
  fix: 如果这些服务还需要这个网络，就不要删。否则先断开它们，等旧容器停止后再删除。`ingress` 承载着所有发布的端口，没有它，网站就访问不了。
---
id: pool-overlaps
messages: |
  Pool overlaps with other one on this address space
  invalid pool request: Pool overlaps with other one on this address space
  could not find an available, non-overlapping IPv4 address pool among the defaults to assign to the network
  all predefined address pools have been fully subnetted
  networks have overlapping IPv4
source: https://github.com/moby/moby/issues/50011
setup: |
  mgr1$ docker network create --subnet 10.9.0.0/24 old
probe: mgr1$ docker network create --subnet 10.9.0.0/16 backend
first: mgr1$ docker network inspect --format '{{.Name}} {{json .IPAM.Config}}' $(docker network ls -q)
retry: mgr1$ docker network create --subnet 10.10.0.0/24 backend
en:
  title: Two networks have overlapping subnets
  causes:
    - The subnet that you asked for overlaps with that of another network.
    - If tasks are rejected, their node has a local or leftover network in the overlay network's range.
    - If Docker finds no pool at all, old networks or a VPN's routes have taken them all.
  first: Compare the subnets on the node that reports the error.
  fix: Choose another subnet. Don't remove a network just because it looks unused. Stopped containers can't start without it, and `docker ps -a --filter network=NAME` lists them. Keep the swarm's address pool apart from those in `daemon.json`.
zh-CN:
  title: 两个网络的子网重叠了
  causes:
    - 你指定的子网和已有网络重叠。
    - 如果是任务被拒绝，说明节点上有本地网络或残留网络占用了覆盖网络的网段。
    - 如果完全找不到可用的地址池，说明它们都被旧网络或 VPN 的路由占满了。
  first: 在报错的节点上比较各个网络的子网。
  fix: 换一个子网。不要因为网络看起来没人用就删除它：已停止的容器没有它就启动不了，用 `docker ps -a --filter network=NAME` 可以查到这些容器。集群的地址池不要和 `daemon.json` 里的地址池重叠。
---
id: no-available-ip
messages: |
  could not find an available IP
  task allocation failure
  node is missing network attachments, ip addresses may be exhausted
  Failed allocation for service <id>
  no available IPv4 addresses on this network's address pools
source: https://github.com/docker-archive/for-aws/issues/104
setup: |
  mgr1$ docker network create --driver overlay --subnet 10.9.0.0/29 small
  mgr1$ docker service create -q --name web --network small nginx
  mgr1$ docker service scale -d web=6
  # wait 5s
probe: mgr1$ docker service ls | grep 6/6 || journalctl -u docker -o cat -g allocat | tail -n 1
first: mgr1$ docker network inspect --format '{{json .IPAM.Config}}' small
fix: |
  mgr1$ docker network create --driver overlay second
  mgr1$ docker service update -q --network-rm small --network-add second web
works: 6/6
en:
  title: The network has run out of addresses
  causes:
    - Each task, service and node takes an address on an overlay network. When none is left, tasks stay `New`, and only the leader's log says why.
    - The full network can also be `ingress`, which all services with published ports share.
  first: A /24 has about 250 addresses, and a /29 only five besides its gateway.
  fix: Scale down to free some addresses, or move services to a new network. Docker advises against one that's larger than /24. A service that has moved can't reach those that haven't, such as its database, so move them together.
zh-CN:
  title: 网络的地址用完了
  causes:
    - 每个任务、服务和节点都要占用覆盖网络的一个地址。地址用完后，任务会停在 `New` 状态，原因只写在领导者的日志里。
    - 用完的也可能是 `ingress`，所有发布端口的服务都共用它。
  first: /24 大约有 250 个地址，/29 除去网关只有 5 个。
  fix: 先缩容腾出地址，或者把服务迁到新网络（Docker 不建议大于 /24）。迁走的服务访问不到还没迁的服务，例如它的数据库，所以要一起迁。
---
id: leftover-overlay
messages: |
  network sandbox join failed: subnet sandbox join failed for "<subnet>": error creating vxlan interface: file exists
  starting container failed: subnet sandbox join failed
  subnet sandbox join failed
  error creating vxlan interface
  starting container failed: Address already in use
  failed to allocate gateway (<address>): Address already in use
source: https://github.com/moby/libnetwork/issues/1765
first: mgr1$ ip -d link show type vxlan
en:
  title: A node can't set up its part of an overlay network
  causes:
    - '`file exists`: Docker has left a VXLAN interface behind.'
    - '`Address already in use`: an old endpoint still has the task''s IP address. Most reports are about Docker 17.06 and earlier.'
    - '`operation not supported`: the kernel has no `vxlan` module.'
  first: Run this on the task's node. Docker keeps working interfaces in other namespaces, so a `vx-…` here is a leftover.
  fix: For a missing module, install your kernel's extra modules. A leftover `vx-…` stays until `ip link delete` or a reboot clears it. A reboot stops the node's tasks, and their replacements get empty anonymous volumes. Local volumes don't move, so a database would start empty on another node. Only reboot a manager if the others keep their quorum, and you have any unlock key.
zh-CN:
  title: 节点无法建立本机的覆盖网络
  causes:
    - '`file exists`：Docker 残留了一个 VXLAN 接口。'
    - '`Address already in use`：旧的端点还占着任务的 IP 地址，多见于 Docker 17.06 及更早的版本。'
    - '`operation not supported`：内核缺少 `vxlan` 模块。'
  first: 在任务所在的节点上执行。正常的接口位于别的命名空间，所以这里出现的 `vx-…` 就是残留。
  fix: 缺少模块时，安装内核的附加模块包。残留的 `vx-…` 接口不会自己消失，`ip link delete` 或重启机器才能清除。重启会停止节点上的任务，新任务的匿名卷是空的。本地卷不会跟着迁移，数据库到了别的节点上会是空的。重启管理节点前，要确认其余节点仍够法定人数，开启了自动锁定还要备好密钥。
---
id: port-in-use
messages: |
  Error response from daemon: rpc error: code = InvalidArgument desc = port '<port>' is already in use by service '<name>' (<id>) as an ingress port
  port '<port>' is already in use by service
source: https://github.com/traefik/traefik/issues/1888
setup: |
  mgr1$ docker service create -d --name old -p 80:80 nginx
probe: mgr1$ docker service create -d --name web -p 80:80 nginx
first: mgr1$ docker service ls
fix: |
  mgr1$ docker service update -d --publish-rm target=80 old
en:
  title: Another service has published the port
  causes:
    - The routing mesh opens a port on all nodes, so only one service can have it, whatever its constraints.
    - You've deployed the same file under a second stack name.
  first: The column PORTS shows who has it. `*:80->8080` means that the published port 80 leads to port 8080 in the container.
  fix: If it's the same app, deploy under its old stack name, because two copies can corrupt a shared volume. Otherwise, publish another port, free this one, or share it through a reverse proxy.
zh-CN:
  title: 端口已被其他服务发布
  causes:
    - 路由网格会在所有节点上打开端口，所以不管怎么设置约束，一个端口只能属于一个服务。
    - 同一个文件换了 stack 名又部署了一次。
  first: 从 PORTS 列可以看出是谁占用的。`*:80->8080` 表示发布的 80 端口通往容器里的 8080 端口。
  fix: 如果是同一个应用，就沿用原来的 stack 名部署，两份同时运行可能损坏共用的卷。否则换一个端口、释放这个端口，或者通过反向代理共用它。
cases:
  - en: The other service no longer needs the port.
    zh-CN: 那个服务已经不需要这个端口了。
    example: true
    checks:
      - en: Look up the port after the arrow. If yours is another one, such as 8080, expect that here.
        zh-CN: 查看箭头后面的端口。如果你的不一样（例如 8080），这里就以它为准。
        run: mgr1$ docker service ls --filter name=old --format '{{.Name}} {{.Ports}}' | grep '^old '
        shows: '*:80->80/tcp'
    advice:
      en: '`--publish-rm` takes the container''s port as its `target`, and silently does nothing with the published one.'
      zh-CN: '`--publish-rm` 的 `target` 认的是容器里的端口，写成发布的端口不会报错，但也不起作用。'
    warning:
      en: It closes every published port that leads to that target.
      zh-CN: 所有通往这个目标端口的发布端口都会关闭。
---
id: port-allocated
messages: |
  Bind for <address> failed: port is already allocated
  port is already allocated
  bind: address already in use
  failed to bind host port <…>: address already in use
source: https://github.com/moby/moby/issues/34824
setup: |
  mgr1$ docker run -d --name old -p 80:80 nginx
  mgr1$ docker service create -d --restart-condition none --name web --publish mode=host,published=80,target=80 nginx
  # until tasks.exists(t, t.error != '')
probe: mgr1$ docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' web | head -n 1
first: mgr1$ ss -ltnp; docker ps
fix: |
  mgr1$ docker service update -d --publish-rm mode=host,target=80 --publish-add mode=host,published=8080,target=80 web
  # wait 20s
works: Running
en:
  title: Something on the machine is using the port
  causes:
    - A standalone container or another program is listening there, which the scheduler doesn't know.
    - A service has published the port through the routing mesh, so it's taken on every node.
  first: On that node, `dockerd` stands for the swarm. `docker-proxy` stands for a container, or from Docker 29.8 also for a service.
  fix: If it's an old copy of the same app, stop it first, because two databases on one volume can corrupt it. Stopping deletes a container that has `--rm`. Otherwise, you can choose another port. That moves it on every node, so the old port also closes where it has been working.
zh-CN:
  title: 端口被本机的其他程序占用
  causes:
    - 有独立容器或其他程序在监听这个端口，而调度器并不知情。
    - 有服务通过路由网格发布了这个端口，所以每个节点上它都被占用。
  first: 在该节点上查看：`dockerd` 代表集群本身；`docker-proxy` 代表某个容器，从 Docker 29.8 起也可能是服务。
  fix: 如果占用端口的是同一个应用的旧实例，先停掉它，两个数据库共用一个卷会损坏数据（带 `--rm` 的容器一停止就会被删除）。否则可以换一个端口，但所有节点都会跟着换，原本正常的节点上，旧端口也会关闭。
---
id: dnsrr-with-ingress
messages: |
  Error response from daemon: rpc error: code = InvalidArgument desc = EndpointSpec: port published with ingress mode can't be used with dnsrr mode
  EndpointSpec: ports can't be used with dnsrr mode
source: https://github.com/moby/swarmkit/pull/1693
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  +    ports: ["8080:80"]
  +    deploy:
  +      endpoint_mode: dnsrr
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ docker stack config -c compose.yaml
fix: |
  # change compose.yaml
     web:
       deploy:
  -      endpoint_mode: dnsrr
  +      endpoint_mode: vip
en:
  title: A service with dnsrr can't use the routing mesh
  causes:
    - 'The routing mesh needs a virtual IP, and `endpoint_mode: dnsrr` turns that off.'
  first: 'Ports have `mode: ingress` unless you say otherwise.'
  fix: Use `vip`, and look up `tasks.SERVICE` to get the tasks' addresses. Or publish the port in host mode, which allows one replica per node, and only opens the port there.
zh-CN:
  title: dnsrr 模式的服务不能使用路由网格
  causes:
    - '路由网格依赖虚拟 IP，而 `endpoint_mode: dnsrr` 不分配虚拟 IP。'
  first: '端口默认都是 `mode: ingress`。'
  fix: 改用 `vip`，通过解析 `tasks.SERVICE` 获取各任务的地址。也可以用 host 模式发布端口，但每个节点只能有一个副本，端口也只在这些节点上开放。
---
id: name-not-resolved
messages: |
  bad address '<name>'
  host not found in upstream "<name>"
  lookup <name> on 127.0.0.11:53: no such host
  lookup tasks.<…> no such host
  could not translate host name "<name>" to address
  getaddrinfo ENOTFOUND <name>
source: https://github.com/eclipse-ditto/ditto/issues/1969
setup: |
  mgr1$ docker network create --driver overlay backend
  mgr1$ docker service create -q --name api traefik/whoami
  mgr1$ docker service create -q --name web --network backend nginx:alpine
probe: mgr1$ docker exec $(docker ps -q --filter label=com.docker.swarm.service.name=web | head -n 1) wget -qO- api
first: mgr1$ docker service inspect --format '{{.Spec.Name}} {{json .Spec.TaskTemplate.Networks}}' web api
fix: |
  mgr1$ docker service update -q --network-add backend api
en:
  title: A container can't resolve a service's name
  causes:
    - The two services share no overlay network. `ingress` doesn't count.
    - The other service has no healthy task yet, or its name is misspelt.
    - If it only fails across nodes, port 7946 is closed between them.
  first: Both services must list the same network.
  fix: Connect both to one overlay network. Swarm starts services in any order, so let your app try again.
zh-CN:
  title: 容器解析不了服务名
  causes:
    - 两个服务没有共同的覆盖网络，`ingress` 不算。
    - 对方还没有健康的任务，或者服务名写错了。
    - 如果只在跨节点时失败，说明节点之间的 7946 端口不通。
  first: 两个服务必须连着同一个网络。
  fix: 把两个服务接入同一个覆盖网络。Swarm 不保证启动顺序，应用要能自己重试。
---
id: localhost-hangs
messages: |
  Connected to localhost (::1) port <port>
  Connecting to localhost (localhost)|::1|:<port>
  curl: (28) Operation timed out after <number> milliseconds with 0 bytes received
source: https://github.com/moby/moby/issues/31818
setup: |
  mgr1$ docker service create -q --name web -p 8080:80 nginx
probe: mgr1$ curl -6 -v -m 3 localhost:8080
first: mgr1$ curl -4 -I -m 3 localhost:8080
retry: mgr1$ curl -m 3 127.0.0.1:8080
en:
  title: curl localhost hangs on a published port
  causes:
    - Many clients try the IPv6 address `::1` first. Before version 29.8, Docker accepts the connection, but the routing mesh only forwards IPv4. In Swarmlab, it only hangs with `curl -6`.
    - If `127.0.0.1` hangs too, the cause is elsewhere. Check the app's log, and whether port 4789/udp is open between the nodes.
  first: If this request over IPv4 gets an answer, your service is fine.
  fix: Use `127.0.0.1` instead of `localhost`. Do the same in a proxy's settings, and in image names if your registry is a service.
zh-CN:
  title: 用 curl 访问 localhost 上发布的端口时卡住
  causes:
    - 很多客户端会先连接 IPv6 地址 `::1`。29.8 之前的 Docker 会接受连接，但路由网格只转发 IPv4 流量。在 Swarmlab 里，要用 `curl -6` 才能重现。
    - 如果访问 `127.0.0.1` 也会卡住，就另有原因。查看应用的日志，并检查节点之间的 4789/udp 端口是否畅通。
  first: 这个请求走的是 IPv4，只要有响应，就说明服务本身正常。
  fix: 把 `localhost` 换成 `127.0.0.1`，代理的配置里也一样。如果镜像仓库是集群里的服务，镜像名也要这样写。
---
id: connection-refused
messages: |
  curl: (7) Failed to connect to <host> port <port>
source: https://github.com/moby/moby/issues/25445
setup: |
  mgr1$ docker service create -q --name web -p 8080:80 nginx
probe: mgr1$ curl -I 127.0.0.1
first: mgr1$ docker service ls
retry: mgr1$ curl -I 127.0.0.1:8080
en:
  title: A port refuses connections
  causes:
    - No service publishes this port, or the service has no healthy task.
    - The app listens on another port than the target, or only on 127.0.0.1.
    - A firewall rejects the port, or it's in host mode and the task is on another node.
  first: '`*:8080->80` means that you connect to port 8080, and the app must listen on port 80.'
  fix: Use the published port. If no replica is running, look up the error from `docker service ps --no-trunc`.
zh-CN:
  title: 端口拒绝连接
  causes:
    - 没有服务发布这个端口，或者服务没有健康的任务。
    - 应用监听的不是目标端口，或者只监听了 127.0.0.1。
    - 防火墙拒绝了这个端口，或者端口是 host 模式，而任务在别的节点上。
  first: '`*:8080->80` 表示你要访问 8080 端口，而应用要监听 80 端口。'
  fix: 访问发布的那个端口。如果没有副本在运行，用 `docker service ps --no-trunc` 找到报错再查。
cases:
  - en: 'Only some nodes refuse, and you''ve replaced the ingress network:'
    zh-CN: 只有部分节点拒绝连接，而且你重建过 ingress 网络：
    see: ingress-replaced
---
id: ingress-replaced
messages: |
  Error response from daemon: network ingress not found
source: https://github.com/moby/moby/issues/40184
cluster: { managers: 1, workers: 1 }
setup: |
  mgr1$ echo y | docker network rm ingress
  # wait 5s
  mgr1$ docker network create --driver overlay --ingress --subnet 10.30.0.0/24 ingress
  mgr1$ docker service create -q --name web -p 8080:80 --constraint node.role==manager nginx
probe: wrk1$ docker network inspect ingress
first: wrk1$ docker network ls --filter driver=overlay
fix: |
  mgr1$ docker node update wrk1
  # wait 5s
en:
  title: A node refuses connections after you've replaced the ingress network
  causes:
    - A node doesn't join a new ingress network until it gets a new task or is updated. Until then, the published ports are closed there. Swarmlab lets the node answer, and shows a note.
    - If the managers don't list an ingress network either, you haven't created the new one yet.
  first: Run this on the node that doesn't answer. An affected worker lists no ingress network. A manager lists it even if it hasn't joined.
  fix: Update each node, including the managers. That restarts no tasks.
zh-CN:
  title: 重建 ingress 网络后，有的节点拒绝连接
  causes:
    - 节点要等到分配了新任务或者被更新，才会加入新的 ingress 网络。在此之前，发布的端口在这个节点上是关闭的。Swarmlab 里的节点仍会响应，同时给出提示。
    - 如果管理节点上也看不到 ingress 网络，说明你还没有创建新的。
  first: 在没有响应的节点上执行。受影响的工作节点不会列出 ingress 网络；管理节点即使没有加入，也会列出它。
  fix: 把每个节点都更新一次，包括管理节点。这条命令不会重启任务。
