# The route through the course. Chapters come in the order in which the page shows them, and newcomers begin with the first
# lesson of the first one. Chapters that follow one another can share a stage; any other chapter is a stage of its own.
# The core takes two and a half hours at most. Lessons that repeat its topics or go further are optional.
core:
  - first-swarm
  - swarm-replicas
  - swarm-mesh
  - swarm-managers
  - ship-stack
  - ship-images
  - ship-database
  - ship-data
  - ship-secrets
  - ship-updates
  - ship-compose
  - ship-finale
# Whoever has finished one of these earlier cores has also finished the core.
former-core:
  - - first-swarm
    - ship-stack
    - ship-changes
    - ship-images
    - ship-database
    - ship-secrets
    - ship-data
    - ship-resources
    - ship-updates
    - deep-dive-managers
    - deep-dive-services
    - access-mesh
  - - first-swarm
    - swarm-replicas
    - swarm-mesh
    - swarm-managers
    - ship-stack
    - ship-images
    - ship-database
    - ship-data
    - ship-secrets
    - ship-updates
    - ship-finale
# The lesson to recommend once the core is finished.
after-core: live-servers
browser: keep-alive
stages:
  production:
    title:
      en: Go to production
      zh-CN: 走向生产环境
    summary:
      en: Add HTTPS and a deploy script, set up real servers, and do two projects on your own.
      zh-CN: 加上 HTTPS 和部署脚本，搭建自己的服务器，再独立完成两个项目。
  run:
    title:
      en: Run the cluster
      zh-CN: 运维集群
    summary:
      en: Keep the managers healthy, route traffic to your services, and restore the swarm from a backup.
      zh-CN: 维护管理节点，把流量送到服务，出事之后用备份恢复集群。
  history:
    title:
      en: History
      zh-CN: Swarm 的历史
    summary:
      en: Try Swarm as it was in 2014 and 2016. You don't need these old versions to use it today.
      zh-CN: 体验 2014 年和 2016 年的 Swarm。跳过这些旧版本，不影响你使用今天的 Swarm。
    optional: true
# The incidents that learners can solve after each lesson. Its ending offers the first one that they haven't solved yet, if
# they've also finished the lessons that teach its causes. Incidents that aren't listed need a command that those lessons lack.
incidents:
  first-swarm: [incident-every-power-cut]
  ship-stack: [incident-never-came-back]
  ship-changes: [incident-fine-on-the-laptop]
  ship-images: [incident-two-phone-numbers]
  ship-secrets: [incident-red-pipeline, incident-dark-screens]
  ship-resources: [incident-empty-log, incident-search-keeps-dying, incident-old-prices]
  ship-updates: [incident-complaints-at-every-release, incident-nothing-changed]
  ship-proxy: [incident-gateway-timeout, incident-other-shops-page]
  ship-script: [incident-launch-day-404]
  ship-drill: [incident-old-prices, incident-search-keeps-dying]
  ship-project: [incident-launch-day-404, incident-old-prices]
  live-servers: [incident-only-short-pages]
  live-firewall: [incident-reload-until-it-works]
  live-registry: [incident-lost-on-the-new-worker]
  live-domain: [incident-other-shops-page, incident-gateway-timeout]
  live-running: [incident-all-sites-gone]
  live-project: [incident-reload-until-it-works, incident-only-short-pages]
  deep-dive-build: [incident-missing-worker, incident-reload-until-it-works]
  deep-dive-managers: [incident-half-moved]
  deep-dive-lock: [incident-half-moved]
  deep-dive-services: [incident-every-power-cut, incident-never-came-back]
  deep-dive-scale: [incident-every-power-cut, incident-empty-log]
  deep-dive-networks: [incident-reload-until-it-works, incident-only-short-pages]
  deep-dive-updates: [incident-old-prices, incident-nothing-changed]
  deep-dive-logs: [incident-fine-on-the-laptop, incident-all-sites-gone]
  deep-dive-backup: [incident-no-leader, incident-half-moved]
  access-mesh: [incident-reload-until-it-works]
  access-discovery: [incident-other-shops-page]
  access-updates: [incident-nothing-changed, incident-launch-day-404]
  classic-swarm: [incident-every-power-cut]
  classic-swarm-later: [incident-every-power-cut]
  pi-swarm-mode: [incident-every-power-cut]
  quick-start-swarm: [incident-every-power-cut, incident-half-moved]
  quick-start-services: [incident-lost-on-the-new-worker]
  quick-start-names: [incident-other-shops-page]
  quick-start-pitfalls: [incident-two-phone-numbers, incident-never-came-back]
# The section of an article that each lesson's ending links to, as CHAPTER/SECTION.
deeper:
  first-swarm: deep-dive/build
  swarm-replicas: deep-dive/services
  swarm-mesh: accessing-services/outside
  swarm-managers: deep-dive/availability
  ship-stack: deep-dive/inspect
  ship-images: quick-start/service
  ship-database: accessing-services/discovery
  ship-data: deep-dive/backup
  ship-secrets: deep-dive/lock
  ship-updates: deep-dive/updates
  ship-compose: deep-dive/troubleshooting
  ship-finale: accessing-services/rollback
chapters:
  - id: first-steps
    title:
      en: First steps
      zh-CN: 入门
    summary:
      en: Create a swarm, run a web server on it, and cut the power to a machine.
      zh-CN: 创建集群，运行 Web 服务器，再切断一台机器的电源。
    source:
      title:
        en: Docker's Swarm tutorial
        zh-CN: Docker 官方的 Swarm 教程
      url: https://docs.docker.com/engine/swarm/swarm-tutorial/
    lessons: [first-swarm]
    defaults:
      era: "29"
  - id: how-it-works
    title:
      en: How a swarm works
      zh-CN: 集群的工作原理
    summary:
      en: Solve short puzzles about where replicas run, how requests reach them, and which managers may decide.
      zh-CN: 通过一组小谜题，弄清副本在哪里运行、请求怎样到达副本、哪些管理节点说了算。
    lessons: [swarm-replicas, swarm-mesh, swarm-managers]
    defaults:
      era: "29"
  - id: ship-your-app
    stage: production
    title:
      en: Ship your app
      zh-CN: 部署你的应用
    summary:
      en: Take a tea shop's website from a Compose file to production, with its own image, a database, secrets and HTTPS.
      zh-CN: 从一个 Compose 文件出发，把茶叶店的网站部署到生产环境：构建镜像、连接数据库、保管密码、启用 HTTPS。
    lessons:
      - ship-stack
      - ship-images
      - ship-database
      - ship-data
      - ship-secrets
      - ship-updates
      - ship-compose
      - ship-finale
      - ship-changes
      - ship-resources
      - ship-proxy
      - ship-script
      - ship-drill
      - ship-project
    defaults:
      era: "29"
  - id: go-live
    stage: production
    title:
      en: Go live
      zh-CN: 搭建生产集群
    summary:
      en: Turn three rented servers into a safe swarm, with a firewall, a private registry and real certificates.
      zh-CN: 把三台租来的服务器搭成安全的集群：配好防火墙、私有镜像仓库和正式的证书。
    lessons:
      - live-servers
      - live-firewall
      - live-registry
      - live-domain
      - live-running
      - live-project
    defaults:
      era: "29"
  - id: deep-dive
    stage: run
    title:
      en: Deep dive
      zh-CN: 深入 Swarm
    summary:
      en: Run a swarm in production, from the first manager to the backup.
      zh-CN: 从第一个管理节点到备份恢复，学会在生产环境中使用集群。
    source:
      title:
        en: chapter 10 of Docker Deep Dive by Nigel Poulton
        zh-CN: Nigel Poulton《Docker Deep Dive》第 10 章
      name:
        en: Docker Deep Dive, chapter 10
        zh-CN: Docker Deep Dive 第 10 章
      url: https://leanpub.com/dockerdeepdive
      sections:
        primer: { en: Swarm primer, zh-CN: Swarm 入门 }
        build: { en: Build a secure swarm, zh-CN: 构建安全的集群 }
        availability: { en: Manager high availability, zh-CN: 管理节点的高可用 }
        lock: { en: Security and locking, zh-CN: 内置安全与锁定集群 }
        services: { en: Swarm services, zh-CN: 集群服务 }
        inspect: { en: Viewing and inspecting services, zh-CN: 查看和检查服务 }
        global: { en: Replicated and global services, zh-CN: 副本服务与全局服务 }
        scale: { en: Scaling a service, zh-CN: 服务扩缩容 }
        remove: { en: Removing a service, zh-CN: 删除服务 }
        updates: { en: Rolling updates, zh-CN: 滚动更新 }
        troubleshooting: { en: Troubleshooting, zh-CN: 排查故障 }
        backup: { en: Backing up a swarm, zh-CN: 备份集群 }
    lessons:
      - deep-dive-build
      - deep-dive-managers
      - deep-dive-lock
      - deep-dive-services
      - deep-dive-scale
      - deep-dive-networks
      - deep-dive-updates
      - deep-dive-logs
      - deep-dive-backup
    defaults:
      era: "29"
  - id: accessing-services
    stage: run
    title:
      en: Accessing services
      zh-CN: 访问服务
    summary:
      en: Make a service available to its users, and update it while they're using it.
      zh-CN: 让用户能访问你的服务，并在使用过程中更新它。
    source:
      title:
        en: “docker-swarm之如何访问service” by 无踪无影 (in Chinese)
        zh-CN: 无踪无影《docker-swarm之如何访问service》
      name:
        en: How to reach a service in Docker Swarm
        zh-CN: docker-swarm之如何访问service
      sections:
        access: { en: Reaching a service, zh-CN: 访问 service }
        outside: { en: Reaching it from outside, zh-CN: 从外部访问 service }
        ingress: { en: The ingress network, zh-CN: ingress 网络 }
        discovery: { en: Service discovery, zh-CN: 服务发现 }
        overlay: { en: Services on an overlay network, zh-CN: 创建 overlay 网络并部署 service }
        verify: { en: Checking the names, zh-CN: 验证 }
        updates: { en: Rolling updates, zh-CN: 滚动更新 service }
        rollback: { en: Rollback, zh-CN: rollback（回滚） }
    lessons:
      - access-mesh
      - access-discovery
      - access-updates
    defaults:
      era: "29"
  - id: on-call
    title:
      en: On call
      zh-CN: 值班
    summary:
      en: Something is broken, and users have noticed. Find the cause, and repair it your own way.
      zh-CN: 集群出了故障，用户已经受到影响。找出原因，用你自己的办法修好它。
    lessons:
      - incident-every-power-cut
      - incident-all-sites-gone
      - incident-dark-screens
      - incident-empty-log
      - incident-fine-on-the-laptop
      - incident-red-pipeline
      - incident-after-patch-night
      - incident-complaints-at-every-release
      - incident-gateway-timeout
      - incident-half-moved
      - incident-launch-day-404
      - incident-lost-on-the-new-worker
      - incident-missing-worker
      - incident-never-came-back
      - incident-no-leader
      - incident-old-prices
      - incident-right-password
      - incident-search-keeps-dying
      - incident-two-phone-numbers
      - incident-after-full-disk
      - incident-missing-uploads
      - incident-no-votes
      - incident-nothing-changed
      - incident-only-short-pages
      - incident-other-shops-page
      - incident-out-of-the-crate
      - incident-reload-until-it-works
      - incident-three-of-five
    defaults:
      era: "29"
  - id: classic-swarm
    stage: history
    title:
      en: Classic Swarm (2014)
      zh-CN: 经典 Swarm（2014）
    summary:
      en: Find out how Swarm began, as a separate program.
      zh-CN: 看看 Swarm 刚诞生时的样子，那时它还是一个独立的程序。
    source:
      title:
        en: “深入浅出Swarm” by Sun Hongliang (in Chinese)
        zh-CN: 孙宏亮《深入浅出Swarm》
      name:
        en: Swarm in plain terms
        zh-CN: 深入浅出Swarm
      url: http://blog.daocloud.io/swarm_analysis_part1/
      sections:
        introduction: { en: 1. Introduction, zh-CN: 1. Swarm 简介 }
        architecture: { en: 2. Architecture, zh-CN: 2. Swarm 架构 }
        commands: { en: 3. Commands, zh-CN: 3. Swarm 命令 }
        create: { en: 3.1 swarm create, zh-CN: 3.1 swarm create }
        manage: { en: 3.2 swarm manage, zh-CN: 3.2 swarm manage }
        join: { en: 3.3 swarm join, zh-CN: 3.3 swarm join }
        list: { en: 3.4 swarm list, zh-CN: 3.4 swarm list }
    lessons: [classic-swarm, classic-swarm-later]
    defaults:
      era: "1.12.0-rc1"
  - id: pi-swarm-mode
    stage: history
    title:
      en: Swarm mode preview (2016)
      zh-CN: swarm 模式预览版（2016）
    summary:
      en: Try out swarm mode on two Raspberry Pis, just before its release.
      zh-CN: 回到 swarm 模式发布前夕，在两台树莓派上试用它。
    source:
      title:
        en: “More Microservices Bliss with Docker 1.12 and Swarm only” by Hypriot
        zh-CN: Hypriot《More Microservices Bliss with Docker 1.12 and Swarm only》
      name:
        en: More Microservices Bliss with Docker 1.12 and Swarm only
        zh-CN: 只用 Docker 1.12 和 Swarm 玩转微服务
      url: https://blog.hypriot.com/post/more-microservice-bliss-with-docker-1-12/
      sections:
        proxy: { en: With and without a proxy, zh-CN: 有代理与没有代理 }
        version: { en: The new commands, zh-CN: 新增的命令 }
        swarm: { en: Forming the swarm, zh-CN: 组建集群 }
        service: { en: The first service, zh-CN: 第一个服务 }
        scale: { en: Scaling, zh-CN: 扩容 }
        leave: { en: A node leaves, zh-CN: 节点离开集群 }
    lessons: [pi-swarm-mode]
    defaults:
      era: "1.12.0-rc1"
  - id: quick-start
    stage: history
    title:
      en: The first release (2016)
      zh-CN: 第一个正式版（2016）
    summary:
      en: Set up a swarm for a small company with Docker 1.12, and run into its pitfalls.
      zh-CN: 用 Docker 1.12 为一家小公司搭建集群，踩一踩早期版本的坑。
    source:
      title:
        en: “小试 Docker swarm mode” (in Chinese)
        zh-CN: 《小试 Docker swarm mode》
      name:
        en: A first try of Docker swarm mode
        zh-CN: 小试 Docker swarm mode
      sections:
        background: { en: Background, zh-CN: 背景 }
        concepts: { en: Concepts, zh-CN: 概念 }
        init: { en: Setting up a swarm, zh-CN: 初始化 swarm 集群 }
        service: { en: Creating a service, zh-CN: 创建一个 service }
        network: { en: Calls between services, zh-CN: Service 间网络调用 }
        pitfalls: { en: Pitfalls, zh-CN: 一些坑点 }
    lessons: [quick-start-swarm, quick-start-services, quick-start-names, quick-start-pitfalls]
    defaults:
      era: "1.12.3"
