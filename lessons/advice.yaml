# Items of `else` that goals in several lessons share. See docs/lessons/goals.md.
# The page explains much of this by itself, so the course leaves some items unused.
# They stay, because lessons in forks may name them.

file-invalid:
  when: "!files['{file}'].valid"
  en: "`{file}` isn't valid YAML. Open it in the Files tab, and check the indentation and quotes."
  zh-CN: "`{file}` 不是合法的 YAML。在“文件”标签页里打开它，检查缩进和引号。"

file-missing-or-invalid:
  when: "!('{file}' in files) || !files['{file}'].valid"
  en: "`{file}` is missing or isn't valid YAML. Check it in the Files tab."
  zh-CN: "`{file}` 不存在，或者不是合法的 YAML。在“文件”标签页里检查一下。"

not-deployed:
  when: "!files['{file}'].deployed"
  en: Your change to `{file}` isn't deployed yet. Deploy it as the `{stack}` stack. If Docker rejects it, fix the key named in the error.
  zh-CN: "`{file}` 的最新内容还没有部署。用 `{stack}` 这个名字部署；如果 Docker 报错，就修改报错中提到的字段。"

edit-not-deployed:
  when: "!files['{file}'].deployed"
  en: You've changed the file, but you haven't deployed it yet.
  zh-CN: 文件已经改了，但还没有部署。

deploy-failed:
  when: lastFailed('docker stack deploy', files['{file}'].since)
  en: Your last deploy failed. Read the error in the terminal, fix the command or the file, and try again on `mgr1`.
  zh-CN: 上一次部署失败了。根据终端里的报错修改命令或文件，然后在 `mgr1` 上重新部署。

test-unmanaged:
  when: "!test.output.startsWith('managed')"
  en: Even before the reboot, no manager answered `docker node ls`.
  zh-CN: 还没关机，就已经没有管理节点能响应 `docker node ls` 了。

test-reboot-failed:
  en: The test switched the swarm's machines off and on again. Two minutes later, it still wasn't working as it should.
  zh-CN: 测试把集群的机器全部关机再开机。两分钟过去了，仍然没有恢复正常。

test-deploy-failed:
  when: test.code != 0
  en: Deploying `{file}` failed.
  zh-CN: 部署 `{file}` 失败了。

wrong-stack-name:
  en: You've deployed a stack under another name. Find it with `docker stack ls`, remove it with `docker stack rm`, and redeploy it as `{stack}`.
  zh-CN: 你用别的名字部署了 stack。用 `docker stack ls` 找到它，用 `docker stack rm` 删掉，再以 `{stack}` 为名部署。
  removes: true

stack-service-missing:
  when: "!has(services.{service})"
  en: There's no `{service}` service. Deploy `{file}` as the `{stack}` stack.
  zh-CN: "`{service}` 服务不存在。把 `{file}` 部署为 `{stack}`。"

wrong-service-name:
  en: You've created a service with a different name. Look it up with `docker service ls`, remove it with `docker service rm`, and try again.
  zh-CN: 你创建的服务名称不对。用 `docker service ls` 找到它，用 `docker service rm` 删除，再重新创建。
  removes: true

option-after-image:
  when: services.exists(s, services[s].stack == '' && !sameService(s) && services[s].args.exists(a, a.matches('^(-[dpe]$|-p[0-9=]|--(name|replicas|publish|constraint|network|mode|mount|env|secret|config|label|hostname|detach|with-registry-auth|endpoint-mode|placement-pref|log-driver|log-opt)($|=)|--(restart|update|rollback|limit|reserve|health)-)')))
  en: You've put an option after the image, so Docker passed it to the container. Options go before the image. Press Ctrl-C if the command is still waiting, remove the service with `docker service rm`, and create it again.
  zh-CN: 你把选项写在了镜像名后面，Docker 把它当成了传给容器的参数。选项要写在镜像名前面。如果命令还在等待，先按 Ctrl-C，再用 `docker service rm` 删除服务，重新创建。
  removes: true

run-option-after-image:
  when: runs('docker run').exists(p, runs('docker run', p.ended).size() == 0 && operands(p).exists(a, a.matches('^--(name|network|net|publish|volume|mount|env|detach|rm)($|=)') || a in ['-d', '-p', '-v', '-e'] && a == operands(p)[1]))
  en: You've put an option of `docker run` after the image, so Docker passed it to the container. Options go before the image. If you gave the container a name, remove it with `docker rm` before you try again.
  zh-CN: 你把 `docker run` 的选项写在了镜像名后面，Docker 把它当成了传给容器的参数。选项要写在镜像名前面。如果给容器起了名字，先用 `docker rm` 删掉它再重试。
  removes: true

ports-swapped:
  when: services['{service}'].targets['{target}'] == {published}
  en: You've swapped the ports in `{target}:{published}`. The published port comes first, and the container's port second. Run `docker service update --publish-rm {target}:{published} --publish-add {published}:{target} {service}`.
  zh-CN: "`{target}:{published}` 的两个端口写反了：发布的端口在前，容器的端口在后。执行 `docker service update --publish-rm {target}:{published} --publish-add {published}:{target} {service}` 改正。"
  removes: true

# In Docker 1.12, `--publish-rm` doesn't take a pair of ports.
ports-swapped-recreate:
  when: services['{service}'].targets['{target}'] == {published}
  en: You've swapped the ports in `{target}:{published}`. The published port comes first, and the container's port second. Run `docker service rm {service}`, and create the service again with `{published}:{target}`.
  zh-CN: "`{target}:{published}` 的两个端口写反了：发布的端口在前，容器的端口在后。执行 `docker service rm {service}`，再用 `{published}:{target}` 重新创建服务。"
  removes: true

ports-swapped-in-file:
  when: services['{service}'].targets['{target}'] == {published}
  en: You've swapped the ports in `{target}:{published}`. The published port comes first, and the container's port second. Write `{published}:{target}` in the file, and redeploy.
  zh-CN: "`{target}:{published}` 的两个端口写反了：发布的端口在前，容器的端口在后。把文件里的端口改成 `{published}:{target}`，再重新部署。"

tag-missing:
  when: "ran('docker build|buildx|tag {image}|{image}:latest') && !ran(['docker build|buildx|tag {image}:{tag}', 'docker build|buildx|tag {image}:* !{image}:latest', 'docker compose build'])"
  en: You've left out the tag, so Docker called the image `{image}:latest`. Build it again as `{image}:{tag}`.
  zh-CN: 你漏写了标签，所以 Docker 把镜像命名为 `{image}:latest`。用 `{image}:{tag}` 这个名字重新构建。

image-misnamed:
  when: "ran('docker build|buildx') && !ran(['docker build|buildx|tag {image}:{tag}', 'docker compose build'])"
  en: The image that you've built isn't called `{image}:{tag}`. Check its name and tag with `docker images`, and build it again under that name.
  zh-CN: 你构建的镜像不叫 `{image}:{tag}`。用 `docker images` 核对镜像名和标签，再用这个名字重新构建。

push-tag-missing:
  when: "runs('docker push {image}|{image}:latest !--all-tags').size() > 0 && !ran(['docker push {image}:* !{image}:latest', 'docker push --all-tags', 'docker compose push|--push'])"
  en: You've left out the tag, so `docker push` used `latest`. Push `{image}:{tag}`.
  zh-CN: 你漏写了标签，所以 `docker push` 用的是 `latest`。要推送的是 `{image}:{tag}`。

other-replica-count:
  when: services['{service}'].desired != {replicas} && services['{service}'].desired != before.services['{service}'].desired
  en: You've scaled `{service}` to another number of replicas. This step needs {replicas}.
  zh-CN: "`{service}` 的副本数不对，这一步需要 {replicas} 个。"

wrong-container:
  when: tasks.exists(t, t.service != '{service}' && t.state in ['failed', 'complete'] && before.tasks.exists(b, b.id == t.id && b.running)) && !tasksOf('{service}').exists(t, t.state in ['failed', 'complete'] && t.since >= before.time)
  en: The container that has stopped belongs to another service. You need one whose name starts with `{service}`.
  zh-CN: 停掉的那个容器属于别的服务。要找名字以 `{service}` 开头的容器。

value-split:
  when: services['{service}'].env.OPTION_A.matches('^.?{word}$')
  en: The poll only got `{word}`, because your shell split the value at the space. Run `source {file} && export TEA_A TEA_B`, which keeps quoted values together, and redeploy.
  zh-CN: 投票页只拿到了 `{word}`，因为 shell 在空格处把值拆开了。执行 `source {file} && export TEA_A TEA_B`，这样带引号的值不会被拆开，然后重新部署。

task-unschedulable:
  when: tasks.exists(t, t.service.startsWith('{stack}_') && t.desired in ['running', 'ready'] && t.state == 'pending' && t.error != '')
  en: One of the tasks can't be scheduled on any node. `docker stack ps --no-trunc {stack}` shows why. Fix the file and redeploy.
  zh-CN: 有任务找不到可用的节点。用 `docker stack ps --no-trunc {stack}` 查看原因，修改文件后重新部署。

task-rejected:
  when: tasks.exists(t, t.service.startsWith('{stack}_') && t.state == 'rejected' && t.since > time - 15.0 && t.image.startsWith(services[t.service].image))
  en: A task can't start. `docker stack ps --no-trunc {stack}` shows why. Check the image names in the file and redeploy.
  zh-CN: 有任务无法启动，可以用 `docker stack ps --no-trunc {stack}` 查看原因。检查文件里的镜像名，再重新部署。

service-failing:
  when: tasks.exists(t, t.service.startsWith('{stack}_') && t.state in ['failed', 'rejected'] && services[t.service].running == 0)
  en: A service can't start. Find out why with `docker stack ps --no-trunc {stack}` and `docker service logs`.
  zh-CN: 有服务启动不了。用 `docker stack ps --no-trunc {stack}` 和 `docker service logs` 查一下原因。

swarm-elsewhere:
  when: machines.exists(m, m != '{machine}' && machines[m].manager)
  en: You've created a swarm on another machine, but it belongs on `{machine}`. Run `docker swarm leave --force` on that other machine.
  zh-CN: 集群应该建在 `{machine}` 上，你却在另一台机器上建了一个。在那台机器上执行 `docker swarm leave --force`。
  removes: true

second-swarm:
  when: successes('docker swarm init').exists(p, p.machine != before.swarm.leader && machines[p.machine].manager && !ran(p.machine + '$ docker swarm leave', p.ended))
  en: You've run `docker swarm init` on another machine, so it has a swarm of its own. Run `docker swarm leave --force` there, and then join.
  zh-CN: 你在另一台机器上执行了 `docker swarm init`，它自己成了一个集群。在那台机器上执行 `docker swarm leave --force`，再加入。
  removes: true

join-pending:
  when: machines.exists(m, machines[m].swarm == 'pending' && programs.exists(p, p.machine == m && p.name == 'docker swarm join' && p.code != 0))
  en: A machine couldn't reach the manager, and it's still trying in the background. Run `docker swarm leave` on it, check the address, and join again.
  zh-CN: 有一台机器联系不上管理节点，还在后台重试。在它上面执行 `docker swarm leave`，检查地址，再重新加入。
  removes: true

machine-off:
  when: machines.exists(m, !machines[m].up)
  en: One of the machines is off, or Docker has stopped on it. Click it in the diagram to turn it back on.
  zh-CN: 有一台机器断电了，或者上面的 Docker 停了。在图中点击它，就可以恢复。

still-powered:
  when: machines['{machine}'].powered && !machines['{machine}'].up
  en: Docker isn't responding on `{machine}`, but the machine still has power. Cut it with `fault power off {machine}`.
  zh-CN: "`{machine}` 上的 Docker 没有响应，但机器还通着电。用 `fault power off {machine}` 切断电源。"

manager-still-powered:
  when: nodes.exists(n, nodes[n].role == 'manager' && machines[n].powered && !machines[n].up)
  en: Docker isn't responding on a manager, but the machine still has power. Cut it with `fault power off` and the machine's name.
  zh-CN: 有一个管理节点上的 Docker 没有响应，但机器还通着电。用 `fault power off` 加上机器名来切断电源。

docker-stopped:
  when: machines['{machine}'].powered && !machines['{machine}'].up
  en: "`{machine}` has power, but Docker isn't responding there. Run `fault repair` to get it going again."
  zh-CN: "`{machine}` 通着电，但上面的 Docker 没有响应。执行 `fault repair` 让它恢复运行。"

machine-restarted:
  when: tasksOf('{service}').exists(t, t.state in ['failed', 'complete'] && t.since >= before.time && machines[t.node].since > t.created)
  en: That has stopped Docker or the whole machine. Leave both running, and stop just one container of `{service}`.
  zh-CN: 刚才停掉的是 Docker 或者整台机器。让它们保持运行，只停掉 `{service}` 的一个容器。

run-failed:
  when: lastFailed('docker run') && runs('docker run').size() >= classic.placed.size()
  en: Your last `docker run` failed. Its error message says why, so correct the command and run it again.
  zh-CN: 上一条 `docker run` 失败了。根据报错信息改正命令，再执行一次。

wrong-terminal:
  when: commands.size() > 0 && commands[commands.size() - 1].machine != 'mgr1' && commands[commands.size() - 1].code != 0
  en: Your last command failed on another machine. Switch to the `mgr1` terminal.
  zh-CN: 上一条命令是在别的机器上执行的，没有成功。切换到 `mgr1` 的终端。

not-restarted:
  when: (services['{service}'].restart != 'any' || services['{service}'].maxAttempts > 0) && tasksOf('{service}').exists(t, t.state in ['failed', 'complete']) && tasksOf('{service}').filter(t, t.desired in ['ready', 'running']).size() < services['{service}'].desired
  en: A `{service}` container has stopped, and the service's restart policy doesn't allow a new one. Recreate the service without the `--restart-…` options.
  zh-CN: "`{service}` 的一个容器停止了，但服务的重启策略不允许启动新容器。去掉 `--restart-…` 选项，重新创建服务。"
  removes: true

containers-starting:
  en: The containers are still starting.
  zh-CN: 容器还在启动。
  waiting: true

tasks-starting:
  en: The tasks are still starting. Pulling the images can take up to a minute.
  zh-CN: 任务还在启动，拉取镜像可能需要一分钟。
  waiting: true

replacing-tasks:
  en: The swarm is replacing the tasks.
  zh-CN: 集群正在替换任务。
  waiting: true

watch-diagram:
  en: Keep watching the diagram.
  zh-CN: 继续观察图中的变化。
  waiting: true

requests-failing:
  when: visitors.failing
  en: Some recent requests failed. Wait until they're succeeding again.
  zh-CN: 刚才有访客遇到错误，等访问全部恢复正常。
  waiting: true

no-traffic:
  when: "!('8082' in visitors.at) || !visitors.at['8082'].on"
  en: There's no traffic. Generate some with `visitors 8082`.
  zh-CN: 当前没有模拟访客。执行 `visitors 8082` 重新开始模拟访问。

looked-too-early:
  en: You looked too early to see the result. Look again now.
  zh-CN: 你刚才看得太早，还看不到结果。现在再看一次。

output-lacks-result:
  en: The output didn't show what this step is about. Compare your command with the step's, and run it again.
  zh-CN: 刚才的输出里没有这一步要看的内容。对照这一步给出的命令，再执行一次。

look-again-later:
  en: It's too early to see the result. Finish the earlier part of this step, wait until it has taken effect, and then look again.
  zh-CN: 现在还看不到结果。先完成这一步前面的操作，等它生效之后再看一次。

other-error:
  en: Your command failed for another reason than the one this step is about. Check its spelling, and run it again.
  zh-CN: 命令失败了，但不是这一步要演示的原因。检查拼写，再执行一次。

label-constraint-misspelled:
  when: services.{service}.constraints.exists(c, c.matches('(?i)^(nodes?[.])?lab') && !c.matches('(?i)^node[.]labels[.]'))
  en: A constraint of `{service}` is misspelled, so no node can meet it. A label's key starts with `node.labels.`, with an s. Correct it, and redeploy.
  zh-CN: "`{service}` 的一条约束拼错了，没有节点能满足它。标签要以 `node.labels.` 开头，labels 带 s。改正后重新部署。"

volume-read-as-drive:
  when: services.{service}.mounts.exists(m, m.target.matches('^[a-zA-Z]:'))
  en: Docker reads a single letter before a colon as a Windows drive, so the task can't start. Give the volume a longer name, and redeploy.
  zh-CN: Docker 把冒号前的单个字母当成了 Windows 盘符，所以任务无法启动。给卷换一个长一点的名字，再重新部署。

# The course doesn't use the rest, but lessons that people keep in this folder may.

file-missing:
  when: "!('{file}' in files)"
  en: "`{file}` is missing."
  zh-CN: "`{file}` 不见了。"
  restart: true

redeploy-service:
  when: "!has(services.{service})"
  en: There's no `{service}` service. Redeploy the `{stack}` stack.
  zh-CN: "`{service}` 服务不存在。重新部署 `{stack}`。"

service-not-created:
  en: You haven't created a service called `{service}` yet.
  zh-CN: 你还没有创建名为 `{service}` 的服务。

blog-or-db-missing:
  when: "!('shop_blog' in services) || !('shop_db' in services)"
  en: The `shop` stack isn't deployed, or it's missing `blog` or `db`. If the deploy failed, read the error and try again.
  zh-CN: "`shop` 还没有部署，或者缺少 `blog` 或 `db`。如果部署失败了，看一下报错再重试。"

run-start-script:
  when: "!has(services.{service})"
  en: "`{service}` doesn't exist. Run `./start.sh` on `mgr1`."
  zh-CN: "`{service}` 不存在。在 `mgr1` 上执行 `./start.sh`。"
