firewall-off:
  when: "!nodes.all(n, machines[n].firewall)"
  en: At least one server's firewall is off, or lets everything in. Check each with `ufw status verbose`.
  zh-CN: 至少有一台服务器的防火墙没有开启，或者放行了所有流量。在每台上用 `ufw status verbose` 检查。

shop-failing:
  when: "!has(services.shop_web) || visitors.failing"
  en: Visitors aren't getting the page. The shop has to be running, with port 80 and the swarm's ports open.
  zh-CN: 访客打不开页面。茶叶店必须在运行，80 端口和集群的端口也要开放。

redis-closed-inside:
  when: "!test.output.contains('PONG')"
  en: The reports can't reach Redis at `srv1:6379` any more. Keep the port published, and leave it open to the private network.
  zh-CN: 报表程序连不上 `srv1:6379` 的 Redis 了。端口要继续发布，并且对内网保持开放。
