script-running:
  when: services.shop_web.update in ['updating', 'rollback_started']
  en: The swarm is replacing tasks. Let the script finish.
  zh-CN: 集群正在替换任务，等脚本结束。
  waiting: true
