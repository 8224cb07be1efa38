deployed-locally:
  when: lastDeploySaid('not a swarm manager')
  en: That deploy didn't go to one of the swarm's managers. Run it on `laptop` with `--context live`.
  zh-CN: 这次部署没有发给集群的管理节点。要在 `laptop` 上加 `--context live` 执行。

content-changed:
  when: lastDeploySaid('only updates to Labels')
  en: A secret or config can't be changed. To deploy its new content, give it a new `name` in the file.
  zh-CN: secret 和 config 不能修改。要部署新的内容，就在文件里给它指定新的 `name`。

network-going:
  when: lastDeploySaid('network*_default not found')
  en: Docker was still removing the old stack's network. Wait a few seconds, and deploy again.
  zh-CN: 刚才 Docker 还在删除旧 stack 的网络。等几秒再部署一次。
