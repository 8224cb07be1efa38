# Patterns for what a step's text claims about the diagrams, by lesson, step and diagram. At the end of the step, each must
# match a line of the text alternative: its summary, or a row with its cells joined by " | ". Words in ⟨⟩ are translated with
# `words`. Running tasks, node states, the leader and open ports are checked in every step, and needn't be listed.
words:
  ⟨running⟩: { en: Running, zh-CN: Running }
  ⟨shutdown⟩: { en: Shutdown, zh-CN: Shutdown }
  ⟨rejected⟩: { en: Rejected, zh-CN: Rejected }
  ⟨failed⟩: { en: Failed, zh-CN: Failed }
  ⟨Leader⟩: { en: Leader, zh-CN: 领导者 }
  ⟨Follower⟩: { en: Follower, zh-CN: 跟随者 }
  ⟨locked⟩: { en: locked, zh-CN: 已锁定 }
  ⟨no power⟩: { en: '[Nn]o power', zh-CN: 断电 }
  ⟨down⟩: { en: '(stopped|Down)', zh-CN: '(已停止|Down)' }
  ⟨not in a swarm⟩: { en: not in a swarm, zh-CN: 不在集群中 }
  ⟨no task⟩: { en: no task, zh-CN: 没有任务 }
  ⟨no task here⟩: { en: no task here, zh-CN: 此节点没有任务 }
  ⟨published⟩: { en: published, zh-CN: 已发布 }
  ⟨closed⟩: { en: closed, zh-CN: 关闭 }
  ⟨this node only⟩: { en: 'open, on this node only', zh-CN: 开放，仅本节点 }
  ⟨minority⟩: { en: minority, zh-CN: 少数派 }
  ⟨no leader⟩: { en: There's no leader, zh-CN: 没有领导者 }
  ⟨paused⟩: { en: 'The update of \S+ to \S+ is paused', zh-CN: 的更新已暂停 }

lessons:
  first-swarm:
    init: { raft: ['^mgr1 \| ⟨Leader⟩'] }
    join: { replicas: ['^wrk1 \| Ready', '^wrk2 \| Ready'] }
    service: { replicas: ['^web\.1 \| \w+ \| ⟨running⟩'] }
    scale: { replicas: ['^web\.6 \| \w+ \| ⟨running⟩'] }
    lose: { replicas: ['^wrk2 \| .*(⟨no power⟩|Down)', '^web\.\d \| (mgr1|wrk1) \| ⟨running⟩.*wrk2'] }
    back: { replicas: ['^web\.\d \| wrk2 \| ⟨running⟩'] }
  pi-swarm-mode:
    init: { raft: ['^pi6 \| ⟨Leader⟩'] }
    info: { replicas: ['^pi6 \| Ready.* \| 192\.168\.178\.24$', '^pi1 \| Ready \| 192\.168\.178\.19$'] }
    service: { replicas: ['^whoami\.1 \| pi[16] \| ⟨running⟩'] }
    any-node: { ingress: ['^1 \| pi6:80 \| whoami\.1', '\| pi[16]:80 \| whoami\.1.*VXLAN.*⟨no task here⟩'] }
    five: { replicas: ['^whoami\.5 \| pi[16] \| ⟨running⟩'] }
    after: { replicas: ['^pi1 \| Down', '^whoami\.5 \| pi6 \| ⟨running⟩'] }
    back: { replicas: ['^pi1 \| Ready', '^whoami\.8 \| pi[16] \| ⟨running⟩'] }
  quick-start-swarm:
    init: { raft: ['^moby \| ⟨Leader⟩'], replicas: ['^node1 \| ⟨not in a swarm⟩'] }
    info: { replicas: ['^node1 \| Ready', '^node2 \| Ready'] }
    manager-works: { replicas: ['^web\.[123] \| moby \| ⟨running⟩'] }
    drain: { replicas: ['^moby \| .*Drain', '^web\.[123] \| moby \| ⟨shutdown⟩'] }
    leave: { raft: ['^node2 \| ⟨Leader⟩'] }
    again: { raft: ['^node1 \| ⟨Leader⟩'], replicas: ['^moby \| Ready'] }
  quick-start-services:
    login: { replicas: ['^redis\.1 \| \w+ \| ⟨rejected⟩'] }
    auth: { replicas: ['^redis\.1 \| \w+ \| ⟨running⟩'] }
    publish: { ingress: ['^node2 \| 6379 ⟨published⟩', '^redis-cli \| node1:6379 \| redis\.1'] }
    cache:
      {
        replicas: ['^cache\.1 \| \w+ \| ⟨running⟩', '^cache\.2 \| \w+ \| ⟨running⟩'],
        ingress: ['^node1 \| 7000 ⟨published⟩']
      }
  quick-start-names:
    network: { raft: ['^moby \| ⟨Leader⟩'] }
    services: { replicas: ['^redis1\.1 \| moby \| ⟨running⟩', '^redis2\.1 \| moby \| ⟨running⟩'] }
    apart: { replicas: ['^redis2\.1.* \| node1 \| ⟨running⟩', '^redis2\.1.* \| moby \| ⟨shutdown⟩'] }
    dnsrr: { replicas: ['^redis2\.1.* \| node1 \| ⟨running⟩'] }
    cure: { replicas: ['^redis2\.1 \| node1 \| ⟨running⟩'] }
  quick-start-pitfalls:
    closed: { ingress: ['^node1 \| 80 ⟨published⟩', '^suse1 \| 80 ⟨closed⟩'] }
    cures: { replicas: ['^block\.1 \| \w+ \| ⟨running⟩'] }
    app: { replicas: ['^app\.1 \| \w+ \| ⟨running⟩', '^app\.2 \| \w+ \| ⟨running⟩'] }
    tag: { replicas: ['^app\.1.* \| \w+ \| ⟨running⟩'] }
  deep-dive-build:
    list: { raft: ['^mgr1 \| ⟨Leader⟩'], replicas: ['^mgr2 \| ⟨not in a swarm⟩', '^wrk3 \| ⟨not in a swarm⟩'] }
    tokens: { replicas: ['^wrk1 \| Ready'] }
    ports: { replicas: ['^wrk3 \| Ready', '^wrk2 \| ⟨not in a swarm⟩'] }
    managers:
      {
        raft: ['^mgr2 \| ⟨Follower⟩', '^mgr3 \| ⟨Follower⟩'],
        replicas: ['^wrk1 \| Ready', '^wrk2 \| Ready', '^wrk3 \| Ready']
      }
  deep-dive-managers:
    proxy: { raft: ['^mgr1 \| ⟨Leader⟩', '^mgr3 \| ⟨Follower⟩'] }
    return: { raft: ['^mgr1 \| ⟨Follower⟩', '^mgr[234] \| ⟨Leader⟩'] }
    split: { raft: ['⟨no leader⟩.*⟨minority⟩.*⟨minority⟩'] }
    heal: { raft: ['^mgr[1-4] \| ⟨Leader⟩'], replicas: ['^web\.4 \| \w+ \| ⟨running⟩'] }
    three: { raft: ['^mgr[234] \| ⟨Leader⟩'] }
    flapping: { raft: ['^mgr[234] \| ⟨Leader⟩ \| (\d{2,}|[4-9]) '] }
    five: { raft: ['^mgr1 \| (⟨Follower⟩|⟨Leader⟩)', '^wrk1 \| (⟨Follower⟩|⟨Leader⟩)'] }
  deep-dive-lock:
    seen: { raft: ['^mgr2 \| ⟨locked⟩'], replicas: ['^mgr2 \| .*(Down|⟨down⟩|⟨locked⟩)'] }
    unlock: { raft: ['^mgr2 \| ⟨Follower⟩'] }
    worker: { replicas: ['^wrk1 \| Ready'] }
    rotate: { raft: ['^mgr3 \| (⟨Follower⟩|⟨Leader⟩)'] }
  deep-dive-services:
    look: { replicas: ['^web-fe\.5 \| \w+ \| ⟨running⟩'] }
    fail: { replicas: ['^wrk1 \| .*(⟨no power⟩|Down)', '^web-fe\.\d \| (mgr|wrk)[23] \| ⟨running⟩.*wrk1'] }
    global: { replicas: ['^wrk1 \| Ready', '^agent\S* \| mgr1 \| ⟨running⟩', '^agent\S* \| wrk3 \| ⟨running⟩'] }
    cache: { replicas: ['^cache\.2 \| \w+ \| ⟨failed⟩', '^cache\.2 \| \w+ \| ⟨running⟩'] }
  deep-dive-scale:
    ten:
      {
        replicas: ['^busy\.6 \| wrk1 \| ⟨running⟩', '^web-fe\.10 \| \w+ \| ⟨running⟩'],
        ingress: ['^wrk1 \| 8080 ⟨published⟩ \| .*web-fe']
      }
    even: { ingress: ['^wrk2 \| .*⟨no task⟩ \|', '^wrk3 \| .*⟨no task⟩ \|'] }
    down: { ingress: ['\| ⟨no task⟩ \| '] }
    shop: { replicas: ['^wrk3 \| .*(Down|⟨no power⟩)', '^shop\.12 \| '], ingress: ['^wrk3 \| .*⟨no task⟩ \|'] }
  deep-dive-networks:
    service: { replicas: ['^uber-svc\.12 \| \w+ \| ⟨running⟩'], ingress: ['^wrk3 \| 80 ⟨published⟩ \| uber-svc'] }
    ingress: { ingress: ['\| (mgr1|wrk3):80 \| uber-svc\.\d+', '⟨no task here⟩', '\| ⟨no task⟩ \| '] }
    tunnel: { replicas: ['^wrk1 \| Ready', '^mgr3 \| Ready'] }
    host: { ingress: ['^wrk1 \| 80 ⟨this node only⟩.* \| uber-svc\.\d+ \|'] }
    doors:
      { ingress: ['⟨no task here⟩'], replicas: ['^probe\S* \| mgr1 \| ⟨running⟩', '^probe\S* \| wrk3 \| ⟨running⟩'] }
  deep-dive-updates:
    before: { replicas: ['^uber-svc\.12 \| \w+ \| ⟨running⟩'], ingress: ['^1 \| (wrk1|192\.168\.1\.4):80 \| uber-svc'] }
    mixed: { replicas: ['^uber-svc\.\d+ v1 \| \w+ \| ⟨running⟩', '^uber-svc\.\d+ v2 \| \w+ \| ⟨running⟩'] }
    remember: { replicas: ['^uber-svc\.12 v2 \| \w+ \| ⟨running⟩', '^uber-svc\.12 v1 \| \w+ \| ⟨shutdown⟩'] }
    rollback: { replicas: ['^uber-svc\.\d+ v1 \| \w+ \| ⟨running⟩'] }
    quick: { replicas: ['^uber-svc\.12 v\d \| \w+ \| ⟨running⟩'] }
  access-mesh:
    again:
      replicas:
        - '^manager \| Ready.*Drain'
        - '^web-server\.\d \| docker1 \| ⟨running⟩'
        - '^web-server\.\d \| docker2 \| ⟨running⟩'
    publish:
      {
        ingress: ['^manager \| 8080 ⟨published⟩ \| ⟨no task⟩ \| web-server\.\d$', '\| manager:8080 \| .*⟨no task here⟩']
      }
    cost: { replicas: ['^web-server\.1( \S+)?( #\d)? \| docker[12] \| ⟨shutdown⟩'] }
    front:
      { ingress: ['\| manager:8080 \| web-server', '\| docker1:8080 \| web-server', '\| docker2:8080 \| web-server'] }
    close: { ingress: ['^manager \| 80 ⟨published⟩'] }
  access-discovery:
    services: { replicas: ['^manager \| Ready.*'] }
    lookup: { replicas: ['^my-web\.5 \| \w+ \| ⟨running⟩'] }
    ingress: { replicas: ['^stranger\.1 \| docker2 \| ⟨running⟩'] }
    introduce: { replicas: ['^cache\.2 \| \w+ \| ⟨running⟩'] }
  access-updates:
    start: { replicas: ['^manager \| .*Drain', '^web-update\.3 \| docker[12] \| ⟨running⟩'] }
    one:
      {
        replicas:
          ['^web-update\.3 2\.2\.32 \| docker[12] \| ⟨running⟩', '^web-update\.3 2\.2\.31 \| docker[12] \| ⟨shutdown⟩']
      }
    inspect: { replicas: ['^web-update\.6 2\.2\.32 \| docker[12] \| ⟨running⟩'] }
    fail: { replicas: ['⟨paused⟩', '^web-update\.\d 2\.4\.16 \| docker2 \| ⟨rejected⟩'] }
    rollback: { replicas: ['^web-update\.1 2\.2\.32 \| docker[12] \| ⟨running⟩'] }
  classic-swarm:
    islands: { classic: ['node-1'] }
  classic-swarm-later:
    agents: { classic: ['node-1'] }
  deep-dive-logs:
    race: { replicas: ['^svc1\.1 \| \w+ \| ⟨failed⟩', '^svc1\.1 \| \w+ \| ⟨running⟩'] }
    driver: { replicas: ['^far\.1.* \| wrk1 \| ⟨running⟩'] }
    home: { replicas: ['^far\.1 \| wrk1 \| ⟨running⟩.*wrk1'] }
  deep-dive-backup:
    backup: { raft: ['^mgr1 \| ⟨Leader⟩', '^mgr2 \| ⟨Follower⟩'] }
    end: { replicas: ['^mgr1 \| .*⟨down⟩', '^wrk2 \| .*⟨down⟩'] }
    restore: { raft: ['⟨no leader⟩'] }
    force: { raft: ['^mgr2 \| ⟨Leader⟩'] }
    address: { raft: ['^mgr2 \| ⟨Leader⟩'] }
    whole: { raft: ['^mgr1 \| ⟨Follower⟩'], replicas: ['^wrk1 \| Ready', '^wrk2 \| Ready'] }
