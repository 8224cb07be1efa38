update-paused:
  when: services.shop_web.update == 'paused'
  en: A new task has died, so the update is paused. Run `docker service ps --no-trunc shop_web`. If the task is Complete with no error, it probably failed its health check. Fix the file and redeploy.
  zh-CN: 有新任务退出，更新已暂停。执行 `docker service ps --no-trunc shop_web`：如果任务是 Complete 且没有报错，多半是没通过健康检查。改好文件后重新部署。

stack-name-required:
  when: programs.exists(p, p.name == 'docker stack deploy' && p.code != 0 && !('shop' in p.args) && !programs.exists(q, q.name == p.name && q.started > p.started))
  en: That deployment failed. The stack must be named `shop`.
  zh-CN: 这次部署失败了。stack 的名字必须是 `shop`。

update-running:
  when: services.shop_web.desired > 0 && (!runningFor('shop_web', 4) || tasksOf('shop_web').exists(t, t.state == 'running' && !t.running))
  en: The update hasn't finished yet. Keep watching the visitors.
  zh-CN: 更新还没有结束，继续观察访客。
  waiting: true
