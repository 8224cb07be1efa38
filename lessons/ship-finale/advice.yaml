# Notes that several steps share, because each step can break what the earlier ones have built.

file-empty:
  when: "!('compose.yaml' in files) || files['compose.yaml'].text.trim() == ''"
  en: "`compose.yaml` is still empty. Open it in the Files tab."
  zh-CN: "`compose.yaml` 还是空的，在“文件”标签页里打开它。"

local-network:
  when: runs('docker stack deploy').exists(p, printed(p, 'cannot be used with services') && !ran('docker stack|network rm', p.ended) && !ran('docker stack deploy', p.ended))
  en: Services can only use overlay networks, and a deploy never changes a network that exists. Make sure that the file sets no other `driver`, run `docker stack rm tasting`, and deploy again.
  zh-CN: 服务只能使用覆盖网络，而部署不会修改已有的网络。确认文件里没有指定别的 `driver`，执行 `docker stack rm tasting`，再重新部署。
  removes: true

other-names:
  when: services.exists(s, services[s].stack == 'tasting' && !(s in ['tasting_web', 'tasting_db'])) && !(has(services.tasting_web) && has(services.tasting_db))
  en: The services have to be called `web` and `db`. Rename them in the file, run `docker stack rm tasting`, and deploy again.
  zh-CN: 两个服务必须叫 `web` 和 `db`。在文件里改名，执行 `docker stack rm tasting`，再重新部署。
  removes: true

host-missing:
  when: "isDeployed && !('DB_HOST' in web.env)"
  en: "`web` exits as soon as it starts. `docker service logs tasting_web` says what it's missing."
  zh-CN: "`web` 一启动就退出了。用 `docker service logs tasting_web` 看看它缺什么。"

task-unhealthy:
  when: isDeployed && recentTasks.exists(t, t.error.contains('unhealthy'))
  en: A task has failed its health check. The check runs inside the container, where the page is on port 3000. The image has `wget` but no `curl`, and it needs eight seconds to start.
  zh-CN: 有任务没通过健康检查。检查是在容器里执行的，页面在容器的 3000 端口。镜像里有 `wget`，没有 `curl`，启动需要八秒。

no-workers:
  when: nodes.all(n, nodes[n].role == 'manager') && [web, db].exists(s, s.constraints.exists(c, c.matches('(?i)role(==worker|!=manager)')))
  en: A constraint only allows workers, but all three nodes are managers now. Change it in the file, and redeploy.
  zh-CN: 有一条约束只允许工作节点，可现在三个节点都是管理节点了。修改文件里的这条约束，再重新部署。

database-open:
  when: isDeployed && db.ports.size() > 0
  en: "`db` publishes a port, so anybody could read the guest list. `web` reaches it without one."
  zh-CN: "`db` 发布了端口，谁都能来读宾客名单。不发布端口，`web` 也能连上它。"

host-wrong:
  when: "isUp && !isHostQuoted && (!(web.env.DB_HOST in ['db', 'tasting_db', 'tasks.db', 'tasks.tasting_db']) || !connected('tasting_web', 'tasting_db'))"
  en: "`web` can't find its database. `DB_HOST` has to be that service's name, without a port, and both have to share a network."
  zh-CN: "`web` 找不到数据库。`DB_HOST` 要写数据库的服务名，不带端口，而且两个服务要在同一个网络里。"

two-writers:
  when: "isDeployed && !hasOneWriter"
  en: Two `db` tasks could run at once, as replicas or during a `start-first` update. Each would miss what the other one saves.
  zh-CN: 可能有两个 `db` 任务同时运行：要么有多个副本，要么更新顺序是 `start-first`。它们看不到对方保存的数据。

no-volume:
  when: "isDeployed && !hasVolume"
  en: Each new `db` task would start with an empty `/data`.
  zh-CN: "`db` 每换一个任务，`/data` 都会是空的。"

guest-not-saved:
  when: "!saw('Saved.')"
  en: Signing up a guest didn't work. If `web` can't reach `db`, its logs say why.
  zh-CN: 宾客没能报上名。如果是 `web` 连不上 `db`，它的日志里会有原因。

broken-live:
  when: "!saw('Working pages: 8') && web.update == 'completed'"
  en: "`v3` went live. Swarm can only stop a release if something notices that the home page fails."
  zh-CN: "`v3` 上线了。只有发现首页出错，Swarm 才能拦住这个版本。"

broken-undecided:
  when: web.update in ['updating', 'rollback_started']
  en: Swarm was still waiting for `v3` after four minutes. Either your health check takes too long to give up, or no node has room for a new task.
  zh-CN: "`v3` 发布四分钟后，Swarm 还在等它。要么是健康检查太久才判定失败，要么是没有节点放得下新任务。"

broken-stays:
  when: "!web.image.endsWith(':v2')"
  en: The update wasn't rolled back, so every task that's replaced from then on gets the broken version.
  zh-CN: 更新失败后没有回滚，之后每个被替换的任务都会用上这个有问题的版本。

broken-seen:
  when: test.failed > 0
  en: A working task has to be running the whole time, until `v3` has been rolled back.
  zh-CN: 在 `v3` 回滚完成之前，必须始终有正常的任务在运行。

workers-only:
  when: "saw('right after the cut: 0') && web.desired > 1 && web.constraints.exists(c, c.matches('(?i)role(==worker|!=manager)|hostname!=mgr1'))"
  en: "`web` may only run on the two workers, so its tasks pile up on one. Allow `mgr1` too, with three replicas, and spread them with `docker service update --force tasting_web`."
  zh-CN: "`web` 只能在两个工作节点上运行，任务会全部挤到其中一台上。允许它也在 `mgr1` 上运行，设三个副本，再用 `docker service update --force tasting_web` 把它们分散开。"

page-down:
  when: "saw('right after the cut: 0')"
  en: No other machine had a working task of `web`. Run it on several `active` nodes, and remember that tasks don't move back by themselves.
  zh-CN: 其他机器上都没有可用的 `web` 任务。要让它在多个 `active` 状态的节点上运行；别忘了，任务不会自己迁回去。

page-stays-down:
  when: test.output.matches('once Swarm has reacted. [0-7]')
  en: The page stayed down even after Swarm had reacted. `web` has to be able to run on the other machines, and its health check mustn't need the guest list.
  zh-CN: Swarm 作出反应之后，页面仍然出错。`web` 必须能在其他机器上运行，它的健康检查也不能依赖宾客名单。

list-empty:
  when: saw('started again')
  en: "`db` started on another node with an empty list."
  zh-CN: "`db` 在另一个节点上启动了，名单是空的。"

own-guest-lost:
  when: "saw('with the guest: 8')"
  en: Your settings keep new guests now, but the list is empty, so your own guest was lost along the way. Sign one up again, cut the power to `wrk1`, and turn it back on.
  zh-CN: 现在的配置能保住新报名的宾客了，但名单是空的，你之前登记的宾客已经丢了。重新帮一位宾客报名，切断 `wrk1` 的电源，再恢复供电。

guest-lost:
  when: "test.output.matches('with the guest: [0-7]|at the end: [0-2]')"
  en: Afterwards, the last guest was missing. `db` has to restart by itself, and Redis only saves every change with `--appendonly yes`.
  zh-CN: 之后，最后报名的宾客不见了。`db` 必须能自动重启，而且 Redis 要加上 `--appendonly yes` 才会保存每一次修改。
