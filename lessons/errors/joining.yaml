id: not-a-manager
messages: |
  Error response from daemon: This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager.
  This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.
  This node is not a swarm manager
  This node is not participating as a Swarm manager
  This node is not part of a swarm
  datastore for scope "global" is not initialized
source: https://github.com/docker/docs/issues/7034
cluster: { managers: 1, workers: 1 }
probe: wrk1$ docker node ls
first: wrk1$ docker info | grep -E 'Swarm:|Is Manager'; ls "$(docker info -f '{{.DockerRootDir}}')/swarm"
retry: mgr1$ docker node ls
en:
  title: The command needs a manager
  causes:
    - You're on a worker, or a tool such as Traefik or Portainer is running on one.
    - The machine isn't in a swarm, or your Docker context points to another machine.
    - This is a manager that couldn't start, or that a failed `--force-new-cluster` has stopped.
  first: '`Is Manager: false` doesn''t prove that this is a worker, because a stopped manager says so too. If the list has `raft` and you haven''t demoted the machine, it holds a manager''s data, and `docker swarm leave` would erase it without asking.'
  fix: On a worker, switch to a manager, and give such tools the constraint `node.role==manager`.
zh-CN:
  title: 这条命令只能在管理节点上执行
  causes:
    - 当前机器是工作节点，或者 Traefik、Portainer 这类工具被调度到了工作节点上。
    - 这台机器还没加入集群，或者 Docker context 指向了别的机器。
    - 这其实是管理节点，只是没能启动，或者被执行失败的 `--force-new-cluster` 停掉了。
  first: '`Is Manager: false` 不能证明这是工作节点，停止运行的管理节点也这样显示。如果列出了 `raft`，而你没有降级过它，本机就存有管理节点的数据，`docker swarm leave` 会不加确认地把它清空。'
  fix: 如果是工作节点，换到管理节点上执行，并给这类工具加上约束 `node.role==manager`。
cases:
  - en: 'It says `error` or `pending`, or it lists `raft` but isn''t a manager:'
    zh-CN: 显示 `error` 或 `pending`，或者列出了 `raft` 却不是管理节点：
    see: swarm-error
  - en: It says `inactive` and lists no files, and you want a new swarm.
    zh-CN: 显示 `inactive`，没有列出任何文件，你想新建一个集群。
    checks:
      - en: Make sure that no swarm has left its data here, because a failed `init` or `join` would erase it.
        zh-CN: 确认本机没有遗留的集群数据，因为 `init` 或 `join` 失败时会把它清空。
        run: |
          mgr1$ echo "files: $(ls -A "$(docker info -f '{{.DockerRootDir}}')/swarm" 2>&1 | wc -l)"
        shows: 'files: 0'
    advice:
      en: The machine is free for a new swarm, which `docker swarm init` creates.
      zh-CN: 这台机器可以用来新建集群，命令是 `docker swarm init`。
---
id: already-in-a-swarm
messages: |
  Error response from daemon: This node is already part of a swarm. Use "docker swarm leave" to leave this swarm and join another one.
  This node is already part of a swarm
source: https://github.com/docker-archive/classicswarm/issues/2884
cluster: { managers: 1, workers: 1, formed: false }
setup: |
  mgr1$ docker swarm init
  wrk1$ TOKEN={{worker-token}}
  wrk1$ docker swarm init
probe: wrk1$ docker swarm join --token $TOKEN mgr1:2377
first: wrk1$ docker info | grep -E 'Swarm:|Is Manager|Nodes:'; ls "$(docker info -f '{{.DockerRootDir}}')/swarm"
fix: |
  wrk1$ docker swarm leave --force
en:
  title: The machine is in a swarm already
  causes:
    - You've run `docker swarm init` on every machine, or a script has run twice.
    - An earlier join timed out, and Docker is still trying in the background.
    - This is a manager that couldn't start, and you've tried `init` or `join` to repair it.
  first: If the list has `raft` and you haven't demoted the machine, it holds a manager's data, whatever `Is Manager` says. That may be the only copy of your services and secrets.
  fix: 'Don''t leave just because the message says so: Docker doesn''t warn you if the manager isn''t running. If this is the swarm that you want, there''s nothing to do.'
zh-CN:
  title: 这台机器已经在集群里了
  causes:
    - 每台机器都执行了 `docker swarm init`，或者脚本重复执行了。
    - 上一次加入超时了，Docker 还在后台重试。
    - 这是一个没能启动的管理节点，你想用 `init` 或 `join` 来修复它。
  first: 如果列出了 `raft`，而你没有降级过它，那么不管 `Is Manager` 显示什么，本机都存有管理节点的数据，而且可能是服务和 secret 仅有的一份。
  fix: 不要照着报错直接退出：管理节点没在运行时，Docker 不会给出任何警告。如果这就是你要的集群，什么都不用做。
cases:
  - en: 'You''re replacing a broken manager, and the other managers are working:'
    zh-CN: 你在替换一个故障的管理节点，而其他管理节点都正常：
    see: damaged-raft-log
  - en: 'It lists `raft` but isn''t a working manager, or it says `error` or `locked`:'
    zh-CN: 列出了 `raft` 却不是正常的管理节点，或者显示 `error`、`locked`：
    see: swarm-error
  - en: 'It''s a manager, and its swarm has other nodes:'
    zh-CN: 它是管理节点，而且集群里还有其他节点：
    see: manager-cannot-leave
  - en: It's the only node of a swarm that you don't need.
    zh-CN: 它自己成了一个集群，而你不需要这个集群。
    example: true
    checks:
      - en: Make sure that no other node depends on it.
        zh-CN: 确认没有其他节点依赖它。
        run: |
          wrk1$ docker info --format 'nodes: {{.Swarm.Nodes}}'
        shows: 'nodes: 1'
      - en: Make sure that the swarm has no services, secrets or configs. If it has, move them to the other swarm first.
        zh-CN: 确认集群里没有服务、secret 和 config。如果有，先把它们迁到另一个集群。
        run: |
          wrk1$ echo "objects: $({ docker service ls -q; docker secret ls -q; docker config ls -q; } 2>&1 | wc -l)"
        shows: 'objects: 0'
    copy: running
    advice:
      en: A machine can only join another swarm once it has given up its own.
      zh-CN: 机器要先放弃自己的集群，才能加入另一个。
    warning:
      en: When the last manager leaves, Docker erases the whole swarm, including its overlay networks and join tokens.
      zh-CN: 最后一个管理节点退出时，Docker 会清空整个集群，包括它的覆盖网络和加入令牌。
    guide: https://docs.docker.com/engine/swarm/manage-nodes/#leave-the-swarm
    lesson: quick-start-swarm/leave
  - en: It says `pending`, because a join has timed out.
    zh-CN: 上一次加入超时了，现在显示 `pending`。
    checks:
      - en: Make sure that it has never finished joining. A manager without a quorum says `pending` too.
        zh-CN: 确认它从未完成加入。达不到法定人数的管理节点也会显示 `pending`。
        run: wrk1$ grep -o 'JoinInProgress[^,}]*' "$(docker info -f '{{.DockerRootDir}}')/swarm/docker-state.json"
        shows: 'true'
    advice:
      en: If the address was right, the node joins by itself once it can reach the manager. Otherwise, run `docker swarm leave` to stop Docker from trying, and join with the right address.
      zh-CN: 如果地址没写错，一旦连得上管理节点，它就会自动加入。否则就执行 `docker swarm leave`，让 Docker 不再重试，再用正确的地址加入。
    warning:
      en: Leaving deletes everything in Docker's `swarm` folder.
      zh-CN: 退出会清空 `swarm` 目录。
    guide: https://docs.docker.com/engine/swarm/manage-nodes/#leave-the-swarm
    lesson: quick-start-swarm/leave
  - en: It's a worker in another swarm.
    zh-CN: 它是另一个集群的工作节点。
    checks:
      - en: Make sure that the node holds no manager's data.
        zh-CN: 确认节点上没有管理节点的数据。
        run: |
          wrk1$ ls -R "$(docker info -f '{{.DockerRootDir}}')/swarm" 2>&1 | grep -E '\.wal$|^ls:' || echo no Raft log
        shows: no Raft log
    advice:
      en: A machine can only be in one swarm. On the other swarm's manager, find out which tasks depend on this node, drain it with `docker node update --availability drain NODE`, and wait until they're running on other nodes. Then run `docker swarm leave` here.
      zh-CN: 一台机器只能属于一个集群。先到那个集群的管理节点上，查清哪些任务依赖这个节点，用 `docker node update --availability drain NODE` 排空它，等任务都在别的节点上运行起来，再回到本机执行 `docker swarm leave`。
    warning:
      en: Draining briefly stops a service that has all its replicas here. Leaving deletes the node's identity and its tasks' containers, with their anonymous volumes. Named volumes stay on its disk, so a database stops, or starts empty on another node.
      zh-CN: 排空时，副本全在本机的服务会短暂中断。退出集群会删除节点的身份，以及它上面的任务容器和匿名卷。具名卷还留在本机，所以数据库要么中断，要么在别的节点上从空库启动。
    guide: https://docs.docker.com/engine/swarm/swarm-tutorial/drain-node/
    lesson: quick-start-swarm/drain
---
id: advertise-address
messages: |
  Error response from daemon: could not choose an IP address to advertise since this system has multiple addresses on different interfaces (<…>) - specify one with --advertise-addr
  could not choose an IP address to advertise
  must specify a listening address because the address to advertise is not recognized as a system address
  advertise address must be a non-zero IP address or network interface
  could not find the system's IP address
  failed to listen on remote API address: <…> bind: cannot assign requested address
  failed to listen on remote API address
  interface <name> has more than one <IPv4/IPv6> address
source: https://github.com/appcelerator-archive/amp/issues/348
cluster: { machines: { mgr1: { host: 11, public: 203.0.113.11 } } }
probe: mgr1$ docker swarm init
first: mgr1$ ip -brief address
fix: |
  mgr1$ docker swarm init --advertise-addr eth1
retry: mgr1$ docker node ls
en:
  title: Docker doesn't know which address to advertise
  causes:
    - The machine has several addresses, such as a public and a private one.
    - The address that you gave isn't on any interface, because it has changed or the machine is behind NAT.
    - With any other `bind` error, port 2377 is taken or reserved. Free it, or choose another one with `--listen-addr`.
  first: Find the address at which the other nodes can reach this one.
  fix: Name that address or its interface, and prefer a private one that never changes. Behind NAT, also give a local address with `--listen-addr`. If an existing manager reports this after its address has changed, give the machine its old address back.
zh-CN:
  title: Docker 不知道该通告哪个地址
  causes:
    - 机器有多个地址，例如一个公网地址和一个内网地址。
    - 机器的地址变了，或者在 NAT 后面，你指定的地址不在任何网卡上。
    - 其他 `bind` 报错说明 2377 端口被占用或保留了。释放它，或者用 `--listen-addr` 换一个端口。
  first: 找出其他节点能访问到的那个地址。
  fix: 明确指定地址或网卡，优先选固定不变的内网地址。在 NAT 后面时，还要用 `--listen-addr` 指定本机地址。如果是已有的管理节点换了地址后报这个错，把原来的地址改回来。
cases:
  - en: 'The command had `--force-new-cluster`, or the machine already belongs to a swarm:'
    zh-CN: 命令里带了 `--force-new-cluster`，或者这台机器本来就属于某个集群：
    see: swarm-error
  - en: You're creating a new swarm.
    zh-CN: 你要新建一个集群。
    example: true
    checks:
      - en: Make sure that no swarm has left its data here, because a failed `init` or `join` would erase it.
        zh-CN: 确认本机没有遗留的集群数据，因为 `init` 或 `join` 失败时会把它清空。
        run: |
          mgr1$ echo "files: $(ls -A "$(docker info -f '{{.DockerRootDir}}')/swarm" 2>&1 | wc -l)"
        shows: 'files: 0'
    advice:
      en: Give `--advertise-addr` the address that you found.
      zh-CN: 把刚才找到的地址传给 `--advertise-addr`。
---
id: join-timeout
messages: |
  Error response from daemon: Timeout was reached before node joined. The attempt to join the swarm will continue in the background. Use the "docker info" command to see the current swarm status of your node.
  Timeout was reached before node was joined
source: https://github.com/moby/moby/issues/36382
cluster: { managers: 1, workers: 1, formed: false }
setup: |
  mgr1$ docker swarm init
  mgr1$ ufw allow 22/tcp && ufw --force enable
probe: wrk1$ docker swarm join --token {{worker-token}} mgr1:2377
first: wrk1$ nc -zv -w 3 mgr1 2377
fix: |
  mgr1$ ufw allow from {{node-address wrk1}}
  # wait 30s
retry: wrk1$ docker info | grep 'Swarm:'
works: 'Swarm: active'
en:
  title: Joining times out
  causes:
    - A firewall or a cloud security group drops packets to port 2377.
    - The manager's address can't be reached from this machine, or Docker sends the request to an HTTP proxy.
  first: If this times out too, the problem is in the network.
  fix: Open 2377/tcp, 7946/tcp, 7946/udp and 4789/udp, but only between your nodes. Docker is still trying, so the node then joins by itself.
zh-CN:
  title: 加入集群超时
  causes:
    - 防火墙或云平台的安全组丢弃了发往 2377 端口的数据包。
    - 这台机器访问不到管理节点的地址，或者 Docker 把请求发给了 HTTP 代理。
  first: 如果这条命令也超时，问题就出在网络上。
  fix: 放行 2377/tcp、7946/tcp、7946/udp 和 4789/udp（只对自己的节点开放）。Docker 还在后台重试，端口一通，节点就会自动加入。
cases:
  - en: 'The address was wrong, so you have to cancel this join:'
    zh-CN: 地址写错了，需要取消这次加入：
    see: already-in-a-swarm
---
id: join-refused
messages: |
  Error response from daemon: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: <…>"
  all SubConns are in TransientFailure
  grpc: the connection is unavailable
  <address>:2377: connect: connection refused
  <address>:2377: connect: no route to host
  <address>:2377: getsockopt: <reason>
source: https://github.com/docker-archive-public/docker.machine/issues/4655
cluster: { managers: 1, workers: 1, formed: false }
setup: |
  mgr1$ docker swarm init
  mgr1$ systemctl stop docker.socket docker
probe: wrk1$ docker swarm join --token {{worker-token}} mgr1:2377
first: wrk1$ nc -zv -w 3 mgr1 2377
fix: |
  mgr1$ systemctl start docker
  # until swarm.quorum
en:
  title: The node can't connect to a manager
  causes:
    - '`connection refused`: Docker isn''t running there, or that isn''t a manager''s address and port.'
    - '`no route to host`: the machine is off, or a firewall such as firewalld rejects port 2377.'
    - The manager is in Docker Desktop, whose virtual machine other computers can't reach.
  first: This tries the same connection without Docker.
  fix: Start Docker on the manager, open the port, and use the address that `docker swarm join-token worker` prints.
zh-CN:
  title: 节点连不上管理节点
  causes:
    - '`connection refused`：对方的 Docker 没有运行，或者这个地址和端口不属于管理节点。'
    - '`no route to host`：对方关机了，或者 firewalld 等防火墙拒绝了 2377 端口。'
    - 管理节点运行在 Docker Desktop 里，其他电脑访问不到它的虚拟机。
  first: 绕开 Docker，直接测试同一个连接。
  fix: 启动管理节点上的 Docker，放行端口，并使用 `docker swarm join-token worker` 给出的地址。
---
id: join-token
messages: |
  Error response from daemon: rpc error: code = InvalidArgument desc = A valid join token is necessary to join this cluster
  remote CA does not match fingerprint
  invalid join token
source: https://github.com/moby/moby/issues/30584
cluster: { managers: 1, workers: 1, formed: false }
setup: |
  mgr1$ docker swarm init
  wrk1$ TOKEN={{worker-token}}
  mgr1$ docker swarm join-token --rotate -q worker
probe: wrk1$ docker swarm join --token $TOKEN mgr1:2377
first: mgr1$ docker swarm join-token worker
fix: |
  wrk1$ TOKEN={{worker-token}}
en:
  title: The join token isn't accepted
  causes:
    - The token has been rotated, or a part of it got lost when you copied it.
    - If the fingerprint doesn't match, the token is from another swarm, or from before the CA was rotated.
  first: Compare the current token with the one that you used.
  fix: Copy the whole token again, and join with it.
zh-CN:
  title: 加入令牌无效
  causes:
    - 令牌已经轮换过，或者复制时漏了一部分。
    - 提示指纹不匹配，说明令牌来自另一个集群，或者是轮换 CA 之前的。
  first: 把当前的令牌和你用的那个对比一下。
  fix: 重新复制完整的令牌，再加入一次。
---
id: new-manager-unreachable
messages: |
  Error response from daemon: manager stopped: can't initialize raft node: rpc error: code = Unknown desc = could not connect to prospective new cluster member using its advertised address: <reason>
  could not connect to prospective new cluster member
source: https://github.com/moby/swarmkit/issues/2441
cluster: { managers: 2, workers: 0, formed: false }
setup: |
  mgr1$ docker swarm init
  mgr2$ ufw allow 22/tcp && ufw --force enable
probe: mgr2$ docker swarm join --token {{manager-token}} mgr1:2377
first: mgr1$ nc -zv -w 3 mgr2 2377
fix: |
  mgr2$ ufw allow from {{node-address mgr1}}
en:
  title: The leader can't connect to a new manager
  causes:
    - Port 2377 is closed on the machine that's joining. Managers connect in both directions.
    - The new manager advertises an address that the others can't reach.
  first: Run this on the leader. A timeout points to a firewall. "Connection refused" is normal until the machine has joined.
  fix: Let the other managers through the new one's firewall. If it has several addresses, join with `--advertise-addr`.
zh-CN:
  title: 领导者连不上新的管理节点
  causes:
    - 新机器的 2377 端口没有放行。管理节点之间需要双向连接。
    - 新管理节点通告的地址，其他节点访问不到。
  first: 在领导者上执行。超时多半是防火墙的问题；对方还没加入时，出现 Connection refused 是正常的。
  fix: 在新机器的防火墙上放行其他管理节点。它有多个地址的话，加入时带上 `--advertise-addr`。
---
id: clocks-differ
messages: |
  error while validating Root CA Certificate: x509: certificate has expired or is not yet valid
  x509: certificate has expired or is not yet valid
priority: -1
source: https://github.com/docker/for-linux/issues/400
cluster: { managers: 1, workers: 1, formed: false }
setup: |
  mgr1$ docker swarm init
  wrk1$ timedatectl set-ntp false; date -s '2 days ago'
probe: wrk1$ docker swarm join --token {{worker-token}} mgr1:2377
first: wrk1$ date -u
fix: |
  wrk1$ timedatectl set-ntp true
  # wait 5s
en:
  title: A certificate isn't valid by this machine's clock
  causes:
    - The machines' clocks disagree, so a new certificate seems to come from the future.
    - If the message names a registry, its certificate may really have expired.
  first: Run this on the manager too, and compare both with the real time.
  fix: Find out whose clock is wrong. Don't correct a manager's before you've read your case below. A swarm's certificates follow the manager's clock, so the right time can make them invalid, and the manager then fails at Docker's next restart. A new token won't help.
zh-CN:
  title: 按本机时间，证书不在有效期内
  causes:
    - 机器之间的时钟不一致，刚签发的证书看起来还没生效。
    - 如果报错里提到的是镜像仓库，也可能是它的证书真的过期了。
  first: 在管理节点上也执行一次，把两边都和真实时间对一下。
  fix: 先弄清是谁的时钟不准。看完下面对应的情况之前，不要校准管理节点的时钟。集群的证书是按管理节点的时间签发的，时间一校准，证书反而可能失效，Docker 下次重启时管理节点就起不来了。换令牌没有用。
cases:
  - en: Only the machine that's joining has the wrong time.
    zh-CN: 只有要加入的那台机器时间不对。
    example: true
    checks:
      - en: Make sure that it has no certificates from a swarm yet.
        zh-CN: 确认它还没有任何集群的证书。
        run: |
          wrk1$ echo "files: $(ls -A "$(docker info -f '{{.DockerRootDir}}')/swarm" 2>&1 | wc -l)"
        shows: 'files: 0'
      - en: Make sure that the manager's clock is synchronized.
        zh-CN: 确认管理节点的时钟已经同步。
        run: |
          mgr1$ timedatectl
        shows: 'synchronized: yes'
    advice:
      en: Turn on NTP on the new machine, and join again. If that fails although both clocks are right, the manager's clock was wrong when it issued the certificates.
      zh-CN: 在新机器上开启 NTP，再加入一次。如果两边时钟都准了还是失败，说明管理节点签发证书时时钟不准。
  - en: A node of the swarm has the wrong time, but its certificates fit the real time.
    zh-CN: 集群里有节点时间不对，但按真实时间，它的证书是有效的。
    checks:
      - en: Make sure that nothing is correcting its clock.
        zh-CN: 确认它的时钟没有在同步。
        run: |
          mgr1$ timedatectl
        shows: 'synchronized: no'
      - en: Read the dates, which are in UTC. The real time must be after both `notBefore` and before both `notAfter`.
        zh-CN: 查看证书的日期（UTC）。真实时间必须晚于两个 `notBefore`，并且早于两个 `notAfter`。
        run: |
          mgr1$ openssl x509 -noout -dates -in "$(docker info -f '{{.DockerRootDir}}')/swarm/certificates/swarm-root-ca.crt"; openssl x509 -noout -dates -in "$(docker info -f '{{.DockerRootDir}}')/swarm/certificates/swarm-node.crt"
        shows: notAfter
    advice:
      en: Turn on NTP on that node. Its certificates stay valid.
      zh-CN: 在这个节点上开启 NTP 即可，证书仍然有效。
  - en: The manager's clock is ahead, or was when it issued the certificates.
    zh-CN: 管理节点的时钟偏快，或者签发证书时偏快。
    checks:
      - en: On the manager, read the dates, which are in UTC. In this case, a `notBefore` is later than the real time.
        zh-CN: 在管理节点上查看证书的日期（UTC）。这种情况下，至少有一个 `notBefore` 晚于真实时间。
        run: |
          mgr1$ openssl x509 -noout -dates -in "$(docker info -f '{{.DockerRootDir}}')/swarm/certificates/swarm-root-ca.crt"; openssl x509 -noout -dates -in "$(docker info -f '{{.DockerRootDir}}')/swarm/certificates/swarm-node.crt"
        shows: notBefore
    advice:
      en: 'Wait until the real time has passed both `notBefore` dates, and only then turn on NTP. After that, new machines can join. If you''ve corrected the clock already, keep Docker running until then. If the manager says `Swarm: error` by now, set its clock ahead as it was, and restart Docker. If the wait is too long, only a new swarm helps.'
      zh-CN: '等真实时间过了两个 `notBefore`，再开启 NTP，之后新机器就能加入了。如果时钟已经校准，在那之前不要让 Docker 停止。如果管理节点已经显示 `Swarm: error`，把时钟调回原来偏快的时间，再重启 Docker。实在等不了那么久，就只能新建集群。'
    warning:
      en: With the right time, the manager can't start before those dates, even if you've rotated the CA. A restart of Docker stops the machine's containers.
      zh-CN: 时间校准后，不到这两个日期管理节点就启动不了，轮换 CA 也没有用。重启 Docker 会停止本机的容器。
  - en: The manager's clock is so far behind that its certificate has really expired.
    zh-CN: 管理节点的时钟慢了太多，按真实时间，证书已经过期了。
    checks:
      - en: On the manager, read the dates. In this case, the last `notAfter` is earlier than the real time.
        zh-CN: 在管理节点上查看证书的日期。这种情况下，最后一个 `notAfter` 早于真实时间。
        run: |
          mgr1$ openssl x509 -noout -dates -in "$(docker info -f '{{.DockerRootDir}}')/swarm/certificates/swarm-root-ca.crt"; openssl x509 -noout -dates -in "$(docker info -f '{{.DockerRootDir}}')/swarm/certificates/swarm-node.crt"
        shows: notAfter
      - en: Make sure that the swarm is still working, and that all nodes are ready.
        zh-CN: 确认集群还在正常工作，而且所有节点都是 Ready。
        run: |
          mgr1$ docker node ls --format '{{.Status}}' 2>&1 | grep -v '^Ready$' || echo all ready
        shows: all ready
    advice:
      en: While the clock is still wrong, rotate the CA with a `--cert-expiry` that reaches well past the real date. Check the new `notAfter` on every node, and only then turn on NTP. If you've corrected the clock already, turn NTP off and set it back first.
      zh-CN: 趁时钟还没校准，先轮换 CA，并用 `--cert-expiry` 让有效期远远超过真实的日期。在每个节点上确认新的 `notAfter`，然后再开启 NTP。如果时钟已经校准了，先关闭 NTP，把它调回去。
    warning:
      en: Rotating the CA waits for every node, and replaces both join tokens and the root certificate, even one that you provided.
      zh-CN: 轮换 CA 要等所有节点响应，还会更换两个加入令牌和根证书（包括你自己提供的）。
    guide: https://docs.docker.com/engine/swarm/how-swarm-mode-works/pki/#rotating-the-ca-certificate
    lesson: incident-out-of-the-crate/incident
  - en: 'The clocks are right, and a node''s certificate has expired:'
    zh-CN: 时钟是准的，而某个节点的证书已经过期：
    see: certificate-expired
  - en: 'The clock is right and the certificates are valid, but `docker info` still says `Swarm: error`:'
    zh-CN: '时钟已经校准，证书也有效，但 `docker info` 仍然显示 `Swarm: error`：'
    see: swarm-error
---
id: live-restore
messages: |
  Error response from daemon: --live-restore daemon configuration is incompatible with swarm mode
source: https://github.com/docker-archive/classicswarm/issues/2510
cluster: { managers: 1, workers: 0, formed: false }
setup: |
  mgr1$ echo '{ "live-restore": true }' > /etc/docker/daemon.json; systemctl restart docker
probe: mgr1$ docker swarm init
first: mgr1$ cat /etc/docker/daemon.json
fix: |
  # change /etc/docker/daemon.json
  -{ "live-restore": true }
  +{ "live-restore": false }
  mgr1$ systemctl reload-or-restart docker
en:
  title: Live restore is turned on
  causes:
    - Your distribution or a hardening script has turned on `live-restore`, which only works for standalone containers.
  first: If the setting isn't here, look for the flag in `systemctl cat docker`.
  fix: Change only this setting, and reload Docker's configuration, which leaves your containers running. From then on, they stop whenever Docker does. If it's a flag, you have to restart Docker, which restarts them too.
zh-CN:
  title: 开启了 live restore
  causes:
    - 发行版或安全加固脚本开启了 `live-restore`，而它只适用于独立容器。
  first: 如果文件里没有这一项，再用 `systemctl cat docker` 查启动参数。
  fix: 只改这一项设置，再让 Docker 重新加载配置，正在运行的容器不受影响。此后 Docker 一停，容器也会跟着停。如果它写在启动参数里，就只能重启 Docker，容器也会随之重启。
