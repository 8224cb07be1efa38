shop:1:
  port: 80
  starts: 8s
  replies:
    /: Shop 1
shop:2:
  port: 80
  starts: 8s
  replies:
    /: Shop 2
