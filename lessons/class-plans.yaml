# The ready plans on the class page (docs/lessons/course.md). Each has to print on one page.
# A lesson's slot has its own minutes, plus 2.5 for each poll, 0.5 for each run of a figure, and 1 for the discussion.
# Only the first plan has no more than that. The others allow about twice a lesson's minutes, for slower learners.
# The projector shows `discuss`, and its answer in brackets after another click. It never shows `stuck`.
plans:
  how-it-works:
    title: { en: Swarm puzzles in 90 minutes, zh-CN: 90 分钟解谜学 Swarm }
    summary:
      en: Vote on what a swarm will do, and solve puzzles about replicas, the routing mesh and Raft.
      zh-CN: 先投票预测，再动手解谜，弄懂副本、路由网格和 Raft。
    objectives:
      - en: Predict where replicas run, and steer them
        zh-CN: 能预测副本会在哪里运行，并加以控制
      - en: Follow a request through the routing mesh
        zh-CN: 能说清请求怎样经过路由网格
      - en: Choose the number of managers, and rescue a swarm without a quorum
        zh-CN: 会规划管理节点数量，能抢救失去法定人数的集群
    days:
      - [_join: 5, first-swarm: 15, swarm-replicas: 20, swarm-mesh: 20, swarm-managers: 20, free-play: 10]
    homework: [incident-every-power-cut, ship-stack, ship-images]
  90-minutes:
    title: { en: Swarm in 90 minutes, zh-CN: 90 分钟 Swarm 入门 }
    summary:
      en: Build a swarm, cut its power, and deploy a Compose file on it.
      zh-CN: 动手搭建集群，模拟断电故障，再用 Compose 文件部署应用。
    objectives:
      - en: Create a swarm, and tell a service from its tasks
        zh-CN: 会搭建集群，能区分服务和任务
      - en: Predict what happens when a container or a machine dies
        zh-CN: 理解容器崩溃、机器宕机后集群如何恢复
      - en: Deploy a Compose file as a stack, and see what's running
        zh-CN: 会用 Compose 文件部署 stack，并查看运行状态
      - en: Say when Swarm is the right tool
        zh-CN: 了解 Swarm 的适用场景
    days:
      - [welcome: 10, first-swarm: 20, ship-stack: 40, quorum: 10, choice: 10]
    homework: [incident-every-power-cut, ship-changes, incident-fine-on-the-laptop]
  half-day:
    title: { en: Swarm in half a day, zh-CN: 半天上手 Swarm }
    summary:
      en: Ship your own image, update it without downtime, and repair an outage.
      zh-CN: 发布自己的镜像，实现不停机更新，再排查一次故障。
    objectives:
      - en: Create a swarm, deploy a stack, and change it
        zh-CN: 会搭建集群，会部署和修改 stack
      - en: Get an image of their own to every node
        zh-CN: 会构建镜像并分发到各个节点
      - en: Release without losing visitors, and survive a broken release
        zh-CN: 掌握不停机发布和自动回滚
      - en: Find the cause of an outage without instructions
        zh-CN: 能独立排查故障
    days:
      - - welcome: 10
        - first-swarm: 20
        - ship-stack: 40
        - break: 10
        - ship-changes: 35
        - ship-images: 35
        - break: 15
        - ship-updates: 40
        - incident-complaints-at-every-release: 25
        - choice: 10
    homework: [ship-database, ship-secrets, ship-data]
  two-days:
    title: { en: Swarm in two days, zh-CN: 两天学会 Swarm }
    summary:
      en: Make an unfamiliar app ready for production, set up servers, and rescue a swarm.
      zh-CN: 接手一个应用并完成上线改造，配置服务器，恢复故障集群。
    objectives:
      - en: Turn a developer's Compose file into a production stack
        zh-CN: 能把开发环境的 Compose 文件改造成生产可用的 stack
      - en: Keep an app and its data through releases and a dead node
        zh-CN: 能在版本发布、节点宕机时保障服务和数据
      - en: Build a swarm on rented servers, behind a firewall
        zh-CN: 会在云服务器上搭建集群、配置防火墙
      - en: Choose the number of managers, and recover a lost quorum
        zh-CN: 会规划管理节点数量，能恢复失去法定人数的集群
    days:
      - - welcome: 10
        - first-swarm: 20
        - ship-stack: 40
        - ship-changes: 35
        - break: 15
        - ship-images: 35
        - ship-database: 40
        - lunch: 60
        - ship-secrets: 40
        - ship-data: 40
        - break: 15
        - ship-updates: 40
        - incident-complaints-at-every-release: 30
      - - ship-drill: 30
        - break: 10
        - ship-project: 120
        - lunch: 60
        - live-servers: 40
        - live-firewall: 40
        - break: 15
        - deep-dive-managers: 35
        - deep-dive-backup: 30
        - incident-no-leader: 30
        - choice: 10
    homework: [ship-resources, ship-proxy, ship-script, live-registry, live-domain, live-running, live-project]

activities:
  _join:
    title: { en: Join the class, zh-CN: 加入课堂 }
    stuck:
      en: The link doesn't open. Check that everybody is on the same network.
      zh-CN: 链接打不开。先确认大家连的是同一个网络。
  free-play:
    title: { en: Free play, zh-CN: 自由探索 }
    sandbox:
      en: Run a website in the sandbox, and let a neighbour break it while you look away. Can you find the fault and repair it?
      zh-CN: 在沙盒里运行一个网站，请旁边的同学趁你不看时制造故障。你能找出原因并修好吗？
    stuck:
      en: If somebody has no idea, point them to the sandbox's suggestions, or to a challenge that they haven't finished.
      zh-CN: 不知从何下手。可以试试沙盒给出的建议，或接着做没完成的挑战题。
  break:
    title: { en: Break, zh-CN: 课间休息 }
  lunch:
    title: { en: Lunch, zh-CN: 午休 }
  welcome:
    title: { en: Why a cluster?, zh-CN: 为什么需要集群 }
    figures:
      - figure: how-swarm-works/container
        vary: trouble
        ask:
          en: This container has a restart policy. Will the site come back?
          zh-CN: 容器设置了重启策略。出了下面的故障，网站能自己恢复吗？
    discuss:
      en: What can't a restart policy repair? (A dead machine.)
      zh-CN: 重启策略解决不了哪种故障？（整台机器宕机。）
    stuck:
      en: Learners need to know images and containers. Pair up those who don't.
      zh-CN: 缺少镜像和容器基础。可安排与有基础的学员同组。
  quorum:
    title: { en: What if the manager dies?, zh-CN: 管理节点宕机了怎么办 }
    figures:
      - figure: how-swarm-works/playground
        vary: managers
        ask:
          en: node1 is a manager, and loses power. Will its replica be replaced?
          zh-CN: 管理节点 node1 断电后，它上面的副本能补回来吗？
    discuss:
      en: Would you run one, two or three managers? (Only three can lose one.)
      zh-CN: 管理节点该设一个、两个还是三个？（三个才能容忍一个宕机。）
    stuck:
      en: Two sound safer than one, but a majority of two is both of them.
      zh-CN: 误以为两个比一个可靠。其实要过半数，两个缺一不可。
  choice:
    title: { en: When to use Swarm, zh-CN: Compose、Swarm 还是 Kubernetes }
    discuss:
      en: Compose, Swarm or Kubernetes for your app? (See “How Swarm works”.)
      zh-CN: 这三种方案，你的应用适合哪种？（参见《Swarm 工作原理》。）
    stuck:
      en: If nobody can decide, ask what an hour of downtime would cost.
      zh-CN: 不知如何取舍。可以追问：停机一小时损失有多大？
  first-swarm:
    vote: [lose, back]
    figures:
      - figure: how-swarm-works/dead-node
        ask:
          en: wrk2 loses power. What happens to its two tasks, and how soon?
          zh-CN: wrk2 断电后，它上面的两个任务会怎样？要等多久？
    discuss:
      en: Why does the machine stay empty when it's back? (Swarm doesn't move healthy tasks.)
      zh-CN: 机器恢复后为什么分不到任务？（Swarm 不会迁移正常运行的任务。）
    stuck:
      en: Typing in a worker's terminal. `docker service` only works on a manager.
      zh-CN: 把命令错输到了工作节点上。`docker service` 只能在管理节点上执行。
  swarm-replicas:
    vote: [constraints, memory]
    figures:
      - figure: how-swarm-works/spread
        optional: true
        vary: where
        ask:
          en: Each node has two CPUs, and each task reserves one. How many of five replicas will run?
          zh-CN: 每个节点有两个 CPU，每个任务预留一个。五个副本中有几个能运行？
    discuss:
      en: Does Swarm look at how busy a machine is? (No. It counts tasks and reservations.)
      zh-CN: Swarm 会看机器的实际负载吗？（不会，它只看任务数和预留的资源。）
    stuck:
      en: A new constraint doesn't replace the old ones. Have them read `docker service ps`.
      zh-CN: 误以为新约束会替换旧约束。提醒学员看 `docker service ps`。
  swarm-mesh:
    vote: [who, share]
    figures:
      - figure: how-swarm-works/mesh
        optional: true
        vary: mode
        ask:
          en: The only replica is on wrk1. Will a request to wrk2 get an answer?
          zh-CN: 唯一的副本在 wrk1 上，访问 wrk2 能得到响应吗？
    discuss:
      en: What does the mesh cost you? (Every node opens the port, and apps don't see their visitors' addresses.)
      zh-CN: 路由网格有什么代价？（每个节点都会开放端口，应用也看不到访客的地址。）
    stuck:
      en: Opening the firewall for TCP only. Traffic between containers uses UDP.
      zh-CN: 防火墙只放行了 TCP。容器之间的流量走的是 UDP。
  swarm-managers:
    vote: [spare, split]
    figures:
      - figure: how-swarm-works/quorum
        optional: true
        vary: lost
        ask:
          en: There are four managers. Will they have a leader after this?
          zh-CN: 一共四个管理节点。像下面这样断电后，集群还有领导者吗？
    discuss:
      en: You have two data centres. Where do three managers go? (Whichever has two is a risk, so you need a third place.)
      zh-CN: 只有两个机房，三个管理节点怎么放？（放了两个的机房一出事就不行，所以还需要第三个地点。）
    stuck:
      en: Without a quorum, commands hang and then fail. The page isn't broken.
      zh-CN: 误以为页面卡死。失去法定人数后，命令要等超时才报错。
  ship-stack:
    review: [compose, crash, replicas]
    figures:
      - figure: how-swarm-works/repair
        ask:
          en: One of three containers is killed. What does Swarm do?
          zh-CN: 三个容器被杀掉一个，Swarm 会怎么处理？
    discuss:
      en: Swarm ignores `restart`, so what brings the poll back? (The manager starts a new task.)
      zh-CN: Swarm 会忽略 `restart`，那应用是怎么恢复的？（管理节点创建了新任务。）
    stuck:
      en: Editing the file without deploying it, or deploying it under another name.
      zh-CN: 改完文件忘了重新部署，或部署时写错 stack 名称。
  ship-changes:
    review: [edit, prune, variables]
    discuss:
      en: Does deleting a service from the file stop it? (Only with `--prune`.)
      zh-CN: 从文件里删掉服务，它就会停止吗？（部署时加 `--prune` 才会。）
    stuck:
      en: Stacks don't read `.env`. Export the variables in the terminal that deploys.
      zh-CN: 误以为 stack 会读取 `.env`。应先在部署用的终端里导出变量。
  ship-images:
    review: [deploy, build, offer]
    discuss:
      en: Why a new tag for each release? (You can see what's running.)
      zh-CN: 为什么每次发布都换新标签？（便于确认线上版本。）
    stuck:
      en: Deploying before pushing. The order is build, push, deploy.
      zh-CN: 忘了推送镜像就部署。正确顺序是构建、推送、部署。
  ship-database:
    review: [deploy, client]
    figures:
      - figure: how-swarm-works/networks
        vary: network
        ask:
          en: shop is on the network front. Can it reach api?
          zh-CN: shop 在 front 网络里，它能访问到 api 吗？
    discuss:
      en: Why does the database need no published port? (The app shares a network with it.)
      zh-CN: 数据库为什么不用发布端口？（应用和它在同一个网络里。）
    stuck:
      en: The host is the service's name, not `localhost`. Have them read the logs.
      zh-CN: 主机名误写成 `localhost`，应写服务名。提醒学员看日志。
  ship-secrets:
    review: [rotate]
    discuss:
      en: Who can still read a secret? (Whoever controls a manager or the task's node.)
      zh-CN: 谁仍然能读到 secret？（能控制管理节点或任务所在节点的人。）
    stuck:
      en: A new secret doesn't change the password inside the database.
      zh-CN: 误以为换了 secret，数据库里的密码也会跟着变。
  ship-data:
    review: [replace, move, bind]
    figures:
      - figure: how-swarm-works/left-behind
        vary: pin
        ask:
          en: wrk1 is drained. What happens to the database and its orders?
          zh-CN: 排空 wrk1 后，数据库和里面的订单会怎样？
    discuss:
      en: Pin the database, or use NFS? (Both depend on one machine, and need a backup.)
      zh-CN: 数据库固定在一个节点上，还是用 NFS？（都有单点，都要备份。）
    stuck:
      en: A volume keeps its old options. To move to NFS, give it a new name.
      zh-CN: 改用 NFS 时忘了换卷名，结果仍沿用旧卷的选项。
  ship-updates:
    review: [release, single]
    figures:
      - figure: how-swarm-works/ready
        vary: health
        ask:
          en: The app needs eight seconds to start. Will this update lose requests?
          zh-CN: 应用启动要八秒。这样更新，会有请求失败吗？
    discuss:
      en: Why isn't `start-first` enough? (Only a health check says when a task is ready.)
      zh-CN: 为什么光有 `start-first` 不够？（任务是否就绪，要靠健康检查判断。）
    stuck:
      en: Old tasks stop with their old settings, so a longer grace period only helps next time.
      zh-CN: 误以为延长宽限期马上生效。旧任务仍按旧配置停止。
  incident-complaints-at-every-release:
    discuss:
      en: The cause varies. Who had which one, and what gave it away?
      zh-CN: 故障原因不止一种。你遇到的是哪种？是怎么查出来的？
    stuck:
      en: Between releases, all is well. Have them start an update and watch the visitors.
      zh-CN: 不发布就看不到故障。提示学员触发一次更新，观察访问情况。
  ship-drill:
    review: [drill]
    figures:
      - figure: how-swarm-works/rollback
        vary: action
        ask:
          en: The new version keeps crashing. How many replicas will still work?
          zh-CN: 新版本启动后就崩溃，最后还剩几个副本能用？
    discuss:
      en: Which of these findings could you live with in your own app?
      zh-CN: 换成你自己的应用，演练发现的哪些问题可以接受？
    stuck:
      en: Changing everything at once. Fix one finding, and run the drill again.
      zh-CN: 一次改动太多。应每修复一个问题就重新演练。
  ship-project:
    discuss:
      en: Compare two designs that passed. Which failure would still take each one down?
      zh-CN: 对比两个通过测试的方案：各自还应对不了哪种故障？
    stuck:
      en: There are no commands to click. Point to the cheat sheet, and get the app running first.
      zh-CN: 没有现成命令，无从下手。提示学员看速查表，先让应用跑起来。
  live-servers:
    review: [advertise, measure]
    discuss:
      en: What should you settle before `swarm init`? (The addresses to use.)
      zh-CN: 执行 `swarm init` 前要先定好什么？（通告地址和地址池。）
    stuck:
      en: Joining with the public address instead of the private one.
      zh-CN: 加入集群时误用公网地址，应使用内网地址。
  live-firewall:
    review: [enable, bypass]
    figures:
      - figure: how-swarm-works/mesh
        vary: mode
        ask:
          en: The only replica is on wrk1. Will a request to wrk2 get an answer?
          zh-CN: 唯一的副本在 wrk1 上，访问 wrk2 能得到响应吗？
    discuss:
      en: Why scan when ufw says that a port is closed? (Published ports bypass ufw.)
      zh-CN: ufw 显示端口已关闭，为什么还要扫描？（发布的端口会绕过 ufw。）
    stuck:
      en: Forgetting UDP, or one of the servers. Each has its own rules.
      zh-CN: 忘了放行 UDP，或漏配某台服务器。每台都要单独配置。
  deep-dive-managers:
    review: [proxy, return, split, heal]
    figures:
      - figure: how-swarm-works/quorum
        vary: lost
        ask:
          en: There are four managers. Will they have a leader after this?
          zh-CN: 一共四个管理节点。像下面这样断电后，集群还有领导者吗？
    discuss:
      en: Are four managers safer than three? (No. Either way, you can only lose one.)
      zh-CN: 四个管理节点比三个可靠吗？（不会更可靠，都只能容忍一个宕机。）
    stuck:
      en: Without a quorum, commands hang and then fail. The page isn't broken.
      zh-CN: 误以为页面卡死。失去法定人数后，命令要等超时才报错。
  deep-dive-backup:
    review: [backup, mistake, end, restore]
    discuss:
      en: What isn't in the swarm's backup? (Volumes and images.)
      zh-CN: 集群备份不包含哪些内容？（卷和镜像。）
    stuck:
      en: Docker has to be stopped before its files are copied or restored.
      zh-CN: 复制或恢复文件前，忘了先停止 Docker。
  incident-no-leader:
    figures:
      - figure: how-swarm-works/no-leader
        ask:
          en: Two of three managers are off. What happens when a container dies?
          zh-CN: 三个管理节点停了两个，这时再有容器退出会怎样？
    discuss:
      en: What still works without a leader? (Running tasks. Nothing replaces them.)
      zh-CN: 没有领导者时，哪些功能不受影响？（现有任务照常运行，但不再补建。）
    stuck:
      en: Leaving the swarm on the last manager destroys the secret. Undo brings it back.
      zh-CN: 误让最后一个管理节点退出集群，导致 secret 丢失。可撤销重来。
