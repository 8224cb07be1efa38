other-port:
  en: One of your addresses doesn't end with `:2377`, which is the port that this lesson uses.
  zh-CN: 有一个地址的端口不是本课使用的 `:2377`。
  restart: true

other-address:
  en: You've given a machine an address that isn't its own in `--advertise-addr`.
  zh-CN: 你用 `--advertise-addr` 给一台机器指定的地址不是它自己的。
  restart: true
