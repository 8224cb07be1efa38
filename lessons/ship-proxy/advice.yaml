wrong-stack-for-file:
  when: services.exists(s, services[s].stack != '' && !(s in ['shop_web', 'proxy_traefik', 'poll_poll', 'poll_redis']))
  en: You've deployed a file under the wrong stack name. Find that stack with `docker service ls`, remove it with `docker stack rm`, and redeploy as `shop`, `proxy` or `poll`.
  zh-CN: 部署时写错了 stack 名称。用 `docker service ls` 找出这个 stack，用 `docker stack rm` 删除，再以 `shop`、`proxy` 或 `poll` 为名重新部署。
  removes: true

version-not-deployed:
  when: "!files['{file}'].deployed"
  en: You haven't deployed this version of `{file}` as `{stack}` yet.
  zh-CN: 还没有把当前的 `{file}` 部署为 `{stack}`。
