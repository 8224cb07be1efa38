id: additional-property
messages: |
  Additional property <key> is not allowed
  additional properties <…> not allowed
  Compose file contains unsupported options
  Configuration contains forbidden properties
source: https://github.com/docker/docs/issues/4303
setup: |
  # create compose.yaml
  +name: shop
  +services:
  +  web:
  +    image: nginx
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ cat -n compose.yaml
fix: |
  # change compose.yaml
  -name: shop
   services:
en:
  title: The stack file has a key that isn't allowed there
  causes:
    - The key is misspelt, or indented under the wrong parent.
    - Only `docker compose` knows the key, such as `name`, `profiles` or `pull_policy`.
    - The file's `version` is older than the key.
  first: Find the key from the message, and check its parent. `(root)` means the top level.
  fix: Correct, move or remove the key. Without `profiles`, a service always runs, so remove such services too. To keep Compose's volumes, stop its containers, tie the services to that node, and deploy under the old `name`.
zh-CN:
  title: stack 文件里有不允许的键
  causes:
    - 键名拼错了，或者缩进到了别的层级。
    - 这个键只有 `docker compose` 支持，例如 `name`、`profiles`、`pull_policy`。
    - 文件的 `version` 太旧，还没有这个键。
  first: 找到报错里的键，看它属于哪一层。`(root)` 指最外层。
  fix: 改正、移动或删除这个键。去掉 `profiles` 后服务就会一直运行，所以不需要的服务要一并删掉。要继续使用 Compose 的卷，先停掉它的容器，把服务限定在那个节点上，再沿用原来的 `name` 部署。
---
id: value-type
messages: |
  services.<name>.depends_on must be a list
  <key> must be a list
  <key> must be a integer
  <key> must be an integer
  <key> must be a string
  <key> must be a mapping
  <key> must be a number
  <key> must be a boolean
source: https://github.com/docker/cli/issues/3880
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  +    depends_on:
  +      cache:
  +        condition: service_started
  +  cache:
  +    image: redis
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ cat -n compose.yaml
fix: |
  # change compose.yaml
     web:
  -    depends_on:
  -      cache:
  -        condition: service_started
  +    depends_on: [cache]
en:
  title: A value in the stack file has the wrong type
  causes:
    - '`depends_on` has conditions, which only `docker compose` supports.'
    - 'A value has quotes that it shouldn''t have, or lacks them: `published` is a number, while `cpus` and a variable''s `"true"` are strings.'
    - A dash is missing, or the space after it.
  first: The message has the path to the value. List items are counted from 0.
  fix: Write the value as the message says. Swarm accepts `depends_on` as a list, but ignores it.
zh-CN:
  title: stack 文件里的值类型不对
  causes:
    - '`depends_on` 带了 condition，这种写法只有 `docker compose` 支持。'
    - 引号多了或少了：`published` 要写数字，`cpus` 和环境变量里的 `"true"` 要写成字符串。
    - 列表项少了短横线，或者短横线后面少了空格。
  first: 报错给出了这个值的路径，列表项从 0 开始数。
  fix: 按报错要求的类型改写。`depends_on` 写成列表就能通过，不过 Swarm 会忽略它。
---
id: yaml-syntax
messages: |
  yaml: line <n>: mapping values are not allowed in this context
  yaml: line <n>: did not find expected <…>
  yaml: line <n>: could not find expected ':'
  yaml: line <n>: found character that cannot start any token
  yaml: unmarshal errors
  yaml: invalid map key
  top-level object must be a mapping
source: https://github.com/danmalczyk/kdoc/issues/7
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  +      hostname: shop
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ cat -n compose.yaml
fix: |
  # change compose.yaml
     web:
  -    image: nginx
  -      hostname: shop
  +    image: nginx
  +    hostname: shop
en:
  title: The file isn't valid YAML
  causes:
    - A line is indented too much or too little, or with a tab.
    - A value has no quotes, but contains a colon and a space, or begins with a template such as `{{.Node.Hostname}}`.
    - The file is empty, or you've downloaded a web page in its place.
  first: Look at the line from the message, and at those around it.
  fix: Indent keys of the same level with the same number of spaces, and put such values in quotes.
zh-CN:
  title: 文件不是合法的 YAML
  causes:
    - 某一行缩进多了、少了，或者用了制表符。
    - 值没有加引号，却含有冒号加空格，或者以 `{{.Node.Hostname}}` 这样的模板开头。
    - 文件是空的，或者下载到的其实是网页。
  first: 查看报错指出的那一行及其前后几行。
  fix: 同一层级的键，用同样数量的空格缩进，上面这类值要加引号。
---
id: compose-version
messages: |
  unsupported Compose file version: <version>
source: https://github.com/docker/cli/issues/2475
setup: |
  # create compose.yaml
  +version: "2.4"
  +services:
  +  web:
  +    image: nginx
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ grep -n version compose.yaml
fix: |
  # change compose.yaml
  -version: "2.4"
  +version: "3.8"
en:
  title: Stacks need version 3 of the file format
  causes:
    - The file has version 2, or a version that's newer than your Docker client.
    - The file has no `version`, which older clients take for 1.0. `docker compose config` removes that line.
  first: See which version the file names, if any.
  fix: 'Write `version: "3.8"`. Move settings such as `mem_limit` to `deploy.resources`.'
zh-CN:
  title: stack 需要第 3 版文件格式
  causes:
    - 文件是第 2 版，或者版本比 Docker 客户端支持的还新。
    - 文件没写 `version`，旧客户端会当成 1.0。`docker compose config` 的输出就不带这一行。
  first: 看看文件有没有写版本，写的是多少。
  fix: '改成 `version: "3.8"`，并把 `mem_limit` 这类设置移到 `deploy.resources` 下。'
---
id: interpolation
messages: |
  invalid interpolation format for <key>: <…>; you may need to escape any $ with another $
  invalid interpolation format
  required variable <name> is missing a value
  error while interpolating <key>
source: https://github.com/fastapi/full-stack-fastapi-template/issues/272
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx:${TAG:?}
  mgr1$ echo TAG=alpine > .env
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ grep -nF '$' compose.yaml
fix: |
  mgr1$ set -a; . ./.env; set +a
en:
  title: A variable in the stack file can't be filled in
  causes:
    - A required variable isn't exported. Unlike Compose, `docker stack deploy` doesn't read `.env`.
    - A password hash, a pattern or a shell command contains a `$`.
  first: Docker reads each single `$` as the start of a variable.
  fix: Export the variables before you deploy. Our example runs `.env` as a script, which only works if values with spaces or `$` are in single quotes. In the stack file, write `$$` where you mean a dollar sign.
zh-CN:
  title: stack 文件里的变量无法替换
  causes:
    - 必填的变量没有导出。和 Compose 不同，`docker stack deploy` 不会读取 `.env`。
    - 密码哈希、正则表达式或 shell 命令里含有 `$`。
  first: 每个单独的 `$` 都会被 Docker 当成变量的开头。
  fix: 部署前先导出变量。示例把 `.env` 当作脚本执行，这要求带空格或 `$` 的值都加了单引号。stack 文件里需要美元符号本身时写成 `$$`。
---
id: ignored-options
messages: |
  Ignoring unsupported options: <keys>
  Ignoring deprecated options
  container_name: Setting the container name is not supported.
priority: -2
source: https://github.com/moby/moby/issues/29940
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  +    restart: always
  +  migrate:
  +    image: alpine
  +    command: echo migrated
  +    restart: on-failure
  +    deploy:
  +      replicas: 1
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ grep -nE 'build|restart|links|network_mode|privileged|devices|container_name' compose.yaml
fix: |
  # change compose.yaml
     web:
       image: nginx
  -    restart: always
  @@
     migrate:
  -    restart: on-failure
       deploy:
         replicas: 1
  +      restart_policy:
  +        condition: on-failure
en:
  title: Swarm ignores some keys of the file
  causes:
    - The file was written for `docker compose`. This is only a warning, and the stack is deployed without most of those settings.
  first: Decide for each key whether your app depends on it.
  fix: 'Swarm restarts tasks by default, so `restart: always` can go. A one-off job needs `restart_policy` with `on-failure` or `none`, or it runs every five seconds. Put that under the service''s existing `deploy`, because a second one can replace the first. Use service names in place of `links` and `container_name`, and push an image in place of `build`. Services can''t have `privileged` or `devices`.'
zh-CN:
  title: Swarm 忽略了文件里的一些键
  causes:
    - 文件原本是给 `docker compose` 用的。这只是警告，stack 照常部署，但这些设置大多不生效。
  first: 逐个判断应用是否依赖这些键。
  fix: 'Swarm 默认就会重启任务，`restart: always` 可以删掉。一次性任务要把 `restart_policy` 设为 `on-failure` 或 `none`，否则每五秒就重跑一遍。它要写在服务已有的 `deploy` 下，再写一个 `deploy` 可能覆盖前一个。`links` 和 `container_name` 改用服务名，`build` 改成事先推送镜像。服务不支持 `privileged` 和 `devices`。'
---
id: image-reference
messages: |
  invalid image reference for service <name>: invalid reference format
  invalid reference format
  ContainerSpec: image reference must be provided
  ContainerSpec: <image> is not a valid repository/tag
  invalid image reference for service <name>
source: https://github.com/getsentry/self-hosted/issues/264
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: "nginx:${TAG}"
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ grep -nE 'image|build' compose.yaml; echo "TAG=$TAG"
fix: |
  mgr1$ export TAG=alpine
en:
  title: The image's name is missing or invalid
  causes:
    - The service only has `build`. A stack never builds images.
    - A variable in the name is empty, because `docker stack deploy` doesn't read `.env`.
    - The name has capital letters, or a mistyped option was taken for the image.
  first: Each service needs an `image`, and each variable in it needs a value.
  fix: Build and push the image, name it under `image`, and export its variables.
zh-CN:
  title: 镜像名缺失或不合法
  causes:
    - 服务只写了 `build`，而 stack 不会构建镜像。
    - 镜像名里的变量是空的，因为 `docker stack deploy` 不读取 `.env`。
    - 镜像名含有大写字母，或者写错的选项被当成了镜像名。
  first: 每个服务都要有 `image`，其中的变量都要有值。
  fix: 先构建并推送镜像，写到 `image` 里，再导出用到的变量。
---
id: invalid-name
messages: |
  Error response from daemon: rpc error: code = InvalidArgument desc = name must be valid as a DNS name component
  name must be 63 characters or fewer
source: https://github.com/moby/moby/issues/31564
setup: |
  # create compose.yaml
  +services:
  +  web.example:
  +    image: nginx
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ docker stack config -c compose.yaml
fix: |
  # change compose.yaml
   services:
  -  web.example:
  +  web:
en:
  title: The name can't be used in DNS
  causes:
    - The name of a service, a network or the stack contains a dot or another special character.
    - Together with the stack's name, it's longer than 63 characters.
  first: Check the names under `services` and `networks`.
  fix: Use letters, digits, hyphens and underscores, and put names with dots into the network's `aliases`. Don't rename a stack that's running, because that starts a second copy.
zh-CN:
  title: 名称不符合 DNS 规则
  causes:
    - 服务、网络或 stack 的名称里有点号等特殊字符。
    - 加上 stack 名之后，长度超过了 63 个字符。
  first: 检查 `services` 和 `networks` 下的名称。
  fix: 只用字母、数字、连字符和下划线，带点的名称放到网络的 `aliases` 里。不要给运行中的 stack 改名，那样会再启动一份。
---
id: secret-not-found
messages: |
  secret not found: <name>
  config not found: <name>
  undefined secret "<name>"
  undefined config "<name>"
source: https://github.com/moby/moby/issues/32822
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  +    secrets: [password]
  +secrets:
  +  password:
  +    external: true
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ docker secret ls
fix: |
  mgr1$ openssl rand -hex 16 | docker secret create password -
en:
  title: A secret or config doesn't exist
  causes:
    - It's `external`, but you haven't created it in this swarm, or it has another stack's prefix.
    - '`undefined`: a service uses it, but the file''s top-level `secrets` or `configs` doesn''t list it.'
  first: The name must match exactly. For configs, run `docker config ls`.
  fix: 'Create it before you deploy, and list it at the top level of the file. A random value only suits a new app: an existing database still expects its old password.'
zh-CN:
  title: secret 或 config 不存在
  causes:
    - 它声明为 `external`，但还没在这个集群里创建，或者名称带着别的 stack 的前缀。
    - '`undefined`：服务用到了它，但文件最外层的 `secrets` 或 `configs` 里没有声明。'
  first: 名称必须完全一致。config 用 `docker config ls` 查看。
  fix: 部署前先创建，并在文件最外层声明。随机值只适合新应用，已有的数据库认的还是原来的密码。
---
id: secret-cannot-change
messages: |
  Error response from daemon: rpc error: code = InvalidArgument desc = only updates to Labels are allowed
  secret '<name>' is in use by the following service: <name>
  config '<name>' is in use by the following service: <name>
source: https://github.com/ansible-collections/community.docker/issues/246
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
  +    configs: [menu]
  +configs:
  +  menu:
  +    name: menu-v1
  +    file: menu.txt
  mgr1$ echo Sencha > menu.txt
  mgr1$ docker stack deploy -d -c compose.yaml shop
  mgr1$ echo Oolong >> menu.txt
probe: mgr1$ docker stack deploy -d -c compose.yaml shop
first: mgr1$ docker config inspect --pretty menu-v1
fix: |
  # change compose.yaml
   configs:
     menu:
  -    name: menu-v1
  +    name: menu-v2
en:
  title: A secret or config can't be changed or removed
  causes:
    - You've edited its file and deployed again, but the contents of secrets and configs never change.
    - You've tried to remove it while a service is using it.
  first: Compare the stored config with your file. A secret's contents aren't shown.
  fix: Give the new contents a new `name`, and deploy. Keep the old one while you might roll back, because you can't read a secret back. A database doesn't take its password from a new secret, so change it there too.
zh-CN:
  title: secret 或 config 不能修改或删除
  causes:
    - 你改了文件后重新部署，但 secret 和 config 创建后内容就不能再改。
    - 还有服务在使用，你就想删除它。
  first: 把集群里的 config 和文件对比一下。secret 的内容是看不到的。
  fix: 给新内容换一个 `name` 再部署。只要还可能回滚，就先留着旧的，因为 secret 的内容读不回来。数据库不会因为换了 secret 就改密码，还要到数据库里改一次。
---
id: usage
messages: |
  docker: '<…>' requires <n> argument
  requires exactly <n> argument
  requires at least <n> argument
  accepts no arguments
  unknown shorthand flag: <…>
  unknown flag: <flag>
source: https://github.com/moby/moby/issues/29350
setup: |
  # create compose.yaml
  +services:
  +  web:
  +    image: nginx
probe: mgr1$ docker stack deploy -d -c compose.yaml $STACK
first: mgr1$ echo docker stack deploy -d -c compose.yaml $STACK
fix: |
  mgr1$ export STACK=shop
en:
  title: The command's arguments or options don't fit
  causes:
    - The stack's name is missing, or a variable is empty. An empty token makes `--token` take the manager's address instead.
    - A value with spaces has no quotes, or a copied command has lost a backslash or has typographic dashes.
    - The option belongs to `docker run` or Compose, such as `-v` or `-f`, or to another version of Docker.
  first: With `echo` in front, you see what's left after the shell has filled in the variables.
  fix: Compare that with the command's `--help`.
zh-CN:
  title: 命令的参数或选项不对
  causes:
    - 漏写了 stack 的名字，或者变量是空的。令牌为空时，`--token` 会把后面的管理节点地址当成自己的值。
    - 带空格的值没加引号，或者复制来的命令丢了反斜杠、混入了全角横线。
    - 这个选项属于 `docker run` 或 Compose（例如 `-v`、`-f`），或者属于别的 Docker 版本。
  first: 在命令前面加上 `echo`，就能看到变量展开后的样子。
  fix: 对照命令的 `--help` 检查。
