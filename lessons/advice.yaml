# Items of `else` that goals in several lessons share. See docs/lessons/goals.md.

file-invalid:
  when: "!files['{file}'].valid"
  en: "`{file}` isn't valid YAML. Open it in the Files tab, and check the indentation and quotes."
  zh-CN: "`{file}` 不是合法的 YAML。在“文件”标签页里打开它，检查缩进和引号。"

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

wrong-container:
  when: tasks.exists(t, t.service != '{service}' && t.state in ['failed', 'complete'] && before.tasks.exists(b, b.id == t.id && b.running)) && !tasksOf('{service}').exists(t, t.state in ['failed', 'complete'] && t.since >= before.time)
  en: The container that has stopped belongs to another service. You need one whose name starts with `{service}`.
  zh-CN: 停掉的那个容器属于别的服务。要找名字以 `{service}` 开头的容器。

value-split:
  when: services['{service}'].env.OPTION_A.matches('^.?{word}$')
  en: The poll only got `{word}`, because your shell split the value at the space. Run `source {file} && export TEA_A TEA_B`, which keeps quoted values together, and redeploy.
  zh-CN: 投票页只拿到了 `{word}`，因为 shell 在空格处把值拆开了。执行 `source {file} && export TEA_A TEA_B`，这样带引号的值不会被拆开，然后重新部署。

manager-still-powered:
  when: nodes.exists(n, nodes[n].role == 'manager' && machines[n].powered && !machines[n].up)
  en: Docker isn't responding on a manager, but the machine still has power. Cut it with `fault power off` and the machine's name.
  zh-CN: 有一个管理节点上的 Docker 没有响应，但机器还通着电。用 `fault power off` 加上机器名来切断电源。

machine-restarted:
  when: tasksOf('{service}').exists(t, t.state in ['failed', 'complete'] && t.since >= before.time && machines[t.node].since > t.created)
  en: That has stopped Docker or the whole machine. Leave both running, and stop just one container of `{service}`.
  zh-CN: 刚才停掉的是 Docker 或者整台机器。让它们保持运行，只停掉 `{service}` 的一个容器。

not-restarted:
  when: (services['{service}'].restart != 'any' || services['{service}'].maxAttempts > 0) && tasksOf('{service}').exists(t, t.state in ['failed', 'complete']) && tasksOf('{service}').filter(t, t.desired in ['ready', 'running']).size() < services['{service}'].desired
  en: A `{service}` container has stopped, and the service's restart policy doesn't allow a new one. Recreate the service without the `--restart-…` options.
  zh-CN: "`{service}` 的一个容器停止了，但服务的重启策略不允许启动新容器。去掉 `--restart-…` 选项，重新创建服务。"
  removes: true

tasks-starting:
  en: The tasks are still starting. Pulling the images can take up to a minute.
  zh-CN: 任务还在启动，拉取镜像可能需要一分钟。
  waiting: true

watch-diagram:
  en: Keep watching the diagram.
  zh-CN: 继续观察图中的变化。
  waiting: true

looked-too-early:
  en: You looked too early to see the result. Look again now.
  zh-CN: 你刚才看得太早，还看不到结果。现在再看一次。

output-lacks-result:
  en: The output didn't show what this step is about. Compare your command with the step's, and run it again.
  zh-CN: 刚才的输出里没有这一步要看的内容。对照这一步给出的命令，再执行一次。

look-again-later:
  en: It's too early to see the result. Finish the earlier part of this step, wait until it has taken effect, and then look again.
  zh-CN: 现在还看不到结果。先完成这一步前面的操作，等它生效之后再看一次。

label-constraint-misspelled:
  when: services.{service}.constraints.exists(c, c.matches('(?i)^(nodes?[.])?lab') && !c.matches('(?i)^node[.]labels[.]'))
  en: A constraint of `{service}` is misspelled, so no node can meet it. A label's key starts with `node.labels.`, with an s. Correct it, and redeploy.
  zh-CN: "`{service}` 的一条约束拼错了，没有节点能满足它。标签要以 `node.labels.` 开头，labels 带 s。改正后重新部署。"

volume-read-as-drive:
  when: services.{service}.mounts.exists(m, m.target.matches('^[a-zA-Z]:'))
  en: Docker reads a single letter before a colon as a Windows drive, so the task can't start. Give the volume a longer name, and redeploy.
  zh-CN: Docker 把冒号前的单个字母当成了 Windows 盘符，所以任务无法启动。给卷换一个长一点的名字，再重新部署。
