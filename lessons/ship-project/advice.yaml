# Reasons that several goals share, because the last step repeats the earlier tests.

bind-source-missing:
  when: recentTasks.exists(t, t.error.contains('bind source path'))
  en: A task was rejected, because it mounts a path that its node doesn't have.
  zh-CN: 有任务被拒绝了：它要挂载的路径在所在节点上不存在。

image-out-of-reach:
  when: recentTasks.exists(t, t.error.contains('No such image'))
  en: A node can't pull an image. Every node has to be able to get what you've built.
  zh-CN: 有节点拉取不到镜像。你构建的镜像必须让每个节点都能获取。

task-unhealthy:
  when: recentTasks.exists(t, t.error.contains('unhealthy'))
  en: A task has failed its health check. Check the command, the port, and how long the app takes to start.
  zh-CN: 有任务没通过健康检查。核对一下检查命令、端口，以及应用启动需要多久。

task-pending:
  when: tasks.exists(t, t.desired in ['ready', 'running'] && t.state == 'pending' && t.error != '')
  en: A task is pending, because no node meets its requirements.
  zh-CN: 有任务一直在等待，因为没有节点满足它的要求。

item-not-saved:
  when: "!saw('Saved.')"
  en: Adding an item didn't work. If the app can't reach the database or log in to it, the app's logs say why.
  zh-CN: 物品没能添加成功。如果是应用连不上数据库或者登录失败，应用的日志里会有原因。

database-open:
  when: isDatabaseOpen
  en: The database's port is published, so anyone who reaches a node can try passwords.
  zh-CN: 数据库的端口被发布了，任何能访问节点的人都可以来猜密码。

secret-unused:
  when: "!usesSecrets"
  en: The app and the database both have to get the password from a secret.
  zh-CN: 应用和数据库都必须从 secret 读取密码。

password-in-settings:
  when: saw('Found in the settings')
  en: Anyone who inspects a service or its containers can read the password.
  zh-CN: 任何人只要查看服务或容器的详情，就能看到密码。

password-in-config:
  when: saw('Found in a config')
  en: The password is in a config, whose content Docker shows to anyone who inspects it.
  zh-CN: 密码写在了 config 里，而 config 的内容是可以直接查看的。

password-in-file:
  when: saw('Found in a file')
  en: The password is in a script, a stack file, a Dockerfile or the `app` folder. From there, it ends up in Git or in an image. `grep -rl plum-kayak-71 ~/lostfound` lists the files that contain it.
  zh-CN: 脚本、stack 文件、Dockerfile 或 `app` 目录里有密码，它会跟着进入 Git 或镜像。用 `grep -rl plum-kayak-71 ~/lostfound` 可以找出这些文件。

path-as-password:
  when: services.exists(s, 'STORE_PASSWORD' in services[s].env && services[s].env.STORE_PASSWORD.startsWith('/') && !('STORE_PASSWORD_FILE' in services[s].env))
  en: "`STORE_PASSWORD` is set to a file's path, so the path itself is the password. Check which variable makes `start.sh` read a file."
  zh-CN: "`STORE_PASSWORD` 的值是文件路径，结果路径本身成了密码。看看 `start.sh` 是通过哪个变量读取文件的。"

other-password:
  en: The database doesn't require the production password, `plum-kayak-71`. Check that it reads the secret, and what the secret contains. To correct a secret, create one with a new name.
  zh-CN: 数据库要求的不是生产环境的密码 `plum-kayak-71`。确认它读取了 secret，再核对 secret 的内容。要改内容，得换个名字新建一个 secret。

two-writers:
  when: "!hasOneWriter"
  en: Two database tasks could run at once, as replicas or during a `start-first` update. Each would miss what the other one saves.
  zh-CN: 可能有两个数据库任务同时运行：要么有多个副本，要么更新顺序是 `start-first`。它们看不到对方保存的数据。

temporary-folder:
  when: "!isOnDisk"
  en: A real server may empty the database's folder when it restarts. Choose a permanent place.
  zh-CN: 真实的服务器重启时可能清空数据库所在的目录，换一个能长期保存的位置。

list-empty:
  when: saw('started again')
  en: The database started on another node with an empty list.
  zh-CN: 数据库在另一个节点上启动了，清单是空的。

item-lost:
  when: "!saw('Pages with the item: 8')"
  en: Afterwards, the last item was missing. The services have to restart by themselves, and the database has to write every change to disk.
  zh-CN: 之后，最后添加的物品没有回来。服务必须能自动重启，数据库必须把每次修改都写入磁盘。

data-elsewhere:
  en: The new item wasn't on the disk of `mgr2`, so no backup would have it.
  zh-CN: 新添加的物品不在 `mgr2` 的磁盘上，备份里不会有它。

script-hangs:
  when: "saw('Exit code: 124.')"
  en: "`deploy.sh` was still running after eight minutes. It may be waiting for a task that can't be placed, or that never gets healthy."
  zh-CN: 八分钟过去了，`deploy.sh` 还没结束。它等待的任务可能无法调度，或者一直不健康。

good-release-refused:
  when: services.exists(s, rolledBack(s) || services[s].update == 'paused') && tasks.exists(t, t.created >= test.since && t.state in ['failed', 'rejected'])
  en: The release was fine, but its tasks failed. Check that the image gets pushed, and that the health check works in it and gives the app time to start.
  zh-CN: 这个版本没有问题，它的任务却失败了。确认镜像已经推送、健康检查在镜像里能执行，并且给应用留足了启动时间。

script-fails:
  when: "!saw('Exit code: 0.')"
  en: "`deploy.sh` failed for a good version. The test runs it in a new shell, where only `TAG` is set."
  zh-CN: 这个版本没有问题，`deploy.sh` 却失败了。测试是在一个新 shell 里执行它的，那里只设置了 `TAG`。

old-version:
  when: "!saw('new version: 8') || !isSettled"
  en: The new code didn't go live everywhere. It has to get into an image that every node can pull, and no mount may hide it.
  zh-CN: 新代码没有全部上线。它必须进入每个节点都能拉取的镜像，而且不能被挂载盖住。

release-loses-visitors:
  when: test.failed > 0
  en: During a release, visitors must only reach tasks that are ready, there always has to be one, and the database has to keep running.
  zh-CN: 发布期间，请求只能交给已经就绪的任务，这样的任务要始终存在，数据库也不能中断。

broken-live:
  when: "!saw('previous version: 8')"
  en: The broken release went live. Swarm can only stop it if something notices that the home page fails.
  zh-CN: 有问题的版本上线了。只有发现首页出错，Swarm 才能拦住它。

broken-stays:
  when: "!isSettled || services.exists(s, services[s].outdated > 0 || services[s].image.endsWith(':test-3'))"
  en: The update didn't roll back, so every task that's replaced from now on gets the broken version.
  zh-CN: 更新没有回滚，之后每个被替换的任务都会用上有问题的版本。

script-hides-failure:
  when: "saw('Exit code: 0.')"
  en: The broken release didn't go live, but `deploy.sh` reported success.
  zh-CN: 有问题的版本没有上线，`deploy.sh` 却报告了成功。

registry-lost-images:
  when: saw('registry has lost')
  en: Your registry no longer had the live image, which a node needs to start a replacement. Like the database, it has to find its files again.
  zh-CN: 镜像仓库里已经没有线上版本的镜像了，节点要靠它启动替补任务。和数据库一样，镜像仓库重启后也必须找得到原来的文件。

page-down:
  when: "saw('right after the cut: 0')"
  en: All running tasks of the app were on one node, and Swarm doesn't move tasks back. Check that other nodes may start replacements, and can pull the image.
  zh-CN: 应用的任务全在一个节点上，而 Swarm 不会把任务迁回去。确认其他节点可以启动替补任务，也能从镜像仓库拉取到镜像。
