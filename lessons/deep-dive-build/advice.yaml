other-port:
  en: One of your addresses doesn't end with `:2377`, which is the port that this lesson uses. Restart this step from the “Stuck?” menu.
  zh-CN: 有一个地址的端口不是本课使用的 `:2377`。在“卡住了？”菜单里重做这一步。
