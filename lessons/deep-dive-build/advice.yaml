other-port:
  en: One of your addresses doesn't end with `:2377`, which is the port that this lesson uses. Restart this step from the “Stuck?” menu.
  zh-CN: 有一个地址的端口不是本课使用的 `:2377`。在“卡住了？”菜单里重做这一步。

other-address:
  en: You've given a machine an address that isn't its own. Restart this step from the “Stuck?” menu, and check `--advertise-addr`.
  zh-CN: 你给一台机器指定的地址不是它自己的。在“卡住了？”菜单里重做这一步，并检查 `--advertise-addr`。
