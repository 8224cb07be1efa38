no-shared-network:
  when: "!services.shop_blog.networks.exists(n, n in services.shop_db.networks)"
  en: "`blog` and `db` don't share a network, so `blog` can't find its database."
  zh-CN: "`blog` 和 `db` 不在同一个网络里，所以 `blog` 找不到数据库。"
