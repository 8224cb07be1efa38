import { noteTranslator } from '../note-translator.ts';

const sentences = {
	"Swarmlab doesn't simulate {what}, so it has no effect here.": 'Swarmlab 没有模拟这一项，它在这里不起作用：{what}。',
	"Swarmlab doesn't simulate {what}, so they have no effect here.":
		'Swarmlab 没有模拟这几项，它们在这里不起作用：{what}。',
	'[{machine}: no power]': '[{machine}：已断电]',

	// The routing mesh
	'Swarmlab lets a request wait for its task, even after the routing mesh has dropped that task. On real Docker, such a request sometimes gets through to another task.':
		'即使路由网格已经移除了某个任务，Swarmlab 里发给它的请求也会一直等下去。在真实的 Docker 上，这样的请求有时会转给另一个任务。',
	"Swarmlab's routing mesh recovers as soon as the network does. On real Docker, some requests through a node that was cut off can still time out for several seconds.":
		'网络一恢复，Swarmlab 的路由网格就恢复正常。在真实的 Docker 上，经过刚才失联的节点的请求，在之后几秒内仍然可能超时。',
	"Swarmlab ignores that the ingress network's subnet {subnet} overlaps the machines' addresses. On real Docker, requests to the routing mesh from other machines in that subnet time out. To avoid that, choose an unused range with: docker swarm init --default-addr-pool":
		'ingress 网络的子网 {subnet} 和机器的地址重叠了，Swarmlab 会忽略这个问题。在真实的 Docker 上，这个子网里的其他机器访问路由网格会超时。创建集群时指定一个没有用到的网段就能避免：docker swarm init --default-addr-pool',
	'Swarmlab treats ::1 like 127.0.0.1 here. On a real machine, this only works if the server also listens on IPv6.':
		'Swarmlab 在这里把 ::1 当作 127.0.0.1。在真实的机器上，服务器程序必须同时监听 IPv6 才能连上。',
	"Swarmlab's machines and containers have no IPv6 addresses except ::1.":
		'除了 ::1，Swarmlab 的机器和容器没有其他 IPv6 地址。',
	"Swarmlab lets {machine} answer, but on real Docker, the port is closed there: this node hasn't joined the new ingress network. It joins when it gets a new task, or when you run this on a manager: docker node update NODE":
		'在 Swarmlab 里 {machine} 会响应，但在真实的 Docker 上，它的这个端口是关闭的：这个节点还没有加入新的 ingress 网络。它分到新任务时才会加入，你也可以在管理节点上执行：docker node update NODE',
	'Swarmlab connects {name} without its published ports, because one of them is in use. Real Docker refuses to connect it.':
		'{name} 发布的端口里有一个已被占用，所以 Swarmlab 只把它接入网络，不发布端口。真实的 Docker 会拒绝接入。',
	'Swarmlab sends localhost to the routing mesh, which has taken this port from another program. On real Docker, clients that try the IPv6 address ::1 first can still reach that program.':
		'路由网格抢走了另一个程序的端口，Swarmlab 会把访问 localhost 的请求交给路由网格。在真实的 Docker 上，先连接 IPv6 地址 ::1 的客户端仍然可能连到那个程序。',
	'Swarmlab answers on localhost, but on real Docker, this can hang: many clients try the IPv6 address ::1 first, and the routing mesh only serves IPv4. Use 127.0.0.1 instead.':
		'在 Swarmlab 里访问 localhost 会有响应，但在真实的 Docker 上可能一直卡住：很多客户端会先连接 IPv6 地址 ::1，而路由网格只支持 IPv4。请改用 127.0.0.1。',

	"Swarmlab still passes traffic without the endpoint {name}. On a real node, that traffic stops, so restart Docker when you're done.":
		'删除端点 {name} 之后，Swarmlab 仍然会转发流量。在真实的节点上，这部分流量会中断，所以改完之后要重启 Docker。',
	"Swarmlab lets other nodes reach this one, but on real Docker, {address} only works for a swarm of one machine. A second manager would cost the swarm its leader, and tasks on different nodes couldn't find each other. Use the machine's own address.":
		'在 Swarmlab 里，其他节点仍然连得上这个节点。但在真实的 Docker 上，{address} 只适用于单机集群：再加入一个管理节点，集群就会失去领导者，不同节点上的任务也互相找不到。应该改用这台机器自己的地址。',

	// Time zones
	"Swarmlab shows UTC for the time zone {name}, and only knows fixed ones such as TZ=CST-8. On real Docker, a zone's name works if the image has the package tzdata.":
		'Swarmlab 只支持 TZ=CST-8 这样的固定时区，所以 {name} 会按 UTC 显示。在真实的 Docker 上，镜像里装了 tzdata 才能使用时区名。',

	// Packages and systemd units
	"Swarmlab's machines need this repository for Docker: {url} {suite} stable":
		'Swarmlab 的机器要用这个软件源安装 Docker：{url} {suite} stable',
	"Swarmlab's machines already have Docker. The package docker.io replaces it with Debian's version, 20.10.":
		'Swarmlab 的机器已经装好了 Docker。软件包 docker.io 会把它换成 Debian 自带的 20.10 版。',
	'Swarmlab only has the versions of Docker that it simulates. To list them, use: apt-cache madison docker-ce':
		'Swarmlab 只提供它模拟的 Docker 版本。列出这些版本：apt-cache madison docker-ce',
	"Swarmlab skips the packages that it doesn't simulate: {names}": 'Swarmlab 会跳过没有模拟的软件包：{names}',
	"Swarmlab only lists Docker's packages and those that you've installed.":
		'Swarmlab 只列出 Docker 的软件包和你自己安装的软件包。',
	"Swarmlab's machines only have the user root, who can already use Docker.":
		'Swarmlab 的机器上只有 root 用户，它已经可以使用 Docker。',
	"Swarmlab's docker.service can only run /usr/bin/dockerd.": 'Swarmlab 的 docker.service 只能运行 /usr/bin/dockerd。',
	"Swarmlab's systemd doesn't warn about this, but newer versions do: docker.socket can still start a disabled Docker. To keep Docker off, also use: systemctl disable --now docker.socket":
		'Swarmlab 的 systemd 在这里不会警告，较新的版本会：禁用 Docker 之后，docker.socket 仍然可以启动它。要让 Docker 保持关闭，还要执行：systemctl disable --now docker.socket',
	"Swarmlab's systemctl only lists Docker's units.": 'Swarmlab 的 systemctl 只列出 Docker 的单元。',
	"Swarmlab's units only have a few of systemd's properties.": 'Swarmlab 的单元只有 systemd 的一小部分属性。',
	'Swarmlab stops docker.socket together with Docker. On a real machine, it stays open, and the next docker command starts Docker again.':
		'Swarmlab 停止 Docker 时会一并停止 docker.socket。在真实的机器上，它会继续监听，下一条 docker 命令会再次启动 Docker。',
	"Swarmlab boots without {path}. If a line of /etc/fstab fails on a real machine and doesn't say nofail, the machine stops in emergency mode.":
		'Swarmlab 跳过 {path} 继续启动。在真实的机器上，如果 /etc/fstab 的某一行挂载失败，又没有写 nofail，机器会停在紧急模式。',

	// Commands copied from guides for other machines
	"Swarmlab has no machine with the address {address}. If it's from a guide, use one of these instead: {choices}":
		'Swarmlab 里没有地址为 {address} 的机器。如果这个地址来自教程，请换成这里的地址：{choices}',
	"Swarmlab has no machine with the address {address}. If it's from a guide, use one of these instead: {choices}. To undo this attempt first, use: docker swarm leave --force":
		'Swarmlab 里没有地址为 {address} 的机器。如果这个地址来自教程，请换成这里的地址：{choices}。重试之前，可以先撤销这次操作：docker swarm leave --force',
	"Swarmlab updates DNS when {service} changes from dnsrr to vip. Real Docker has a bug: after this rolling update, the service's name no longer resolves on nodes that already use the network. To fix that, scale the service to 0 and back.":
		'{service} 从 dnsrr 改为 vip 时，Swarmlab 会更新 DNS。真实的 Docker 在这里有缺陷：滚动更新之后，已经在使用这个网络的节点解析不了服务名。把服务缩容到 0 再扩容回来就能恢复。',
	"Swarmlab updates DNS when {service} changes from vip to dnsrr. Real Docker has a bug: after this rolling update, the service's name also returns the old virtual IP. To avoid that, scale the service to 0 before you change the mode.":
		'{service} 从 vip 改为 dnsrr 时，Swarmlab 会更新 DNS。真实的 Docker 在这里有缺陷：滚动更新之后，服务名的解析结果里还留着旧的虚拟 IP。先把服务缩容到 0 再改模式就能避免。',
	"Swarmlab updates DNS when the aliases of {service} change. This version of Docker has a bug: after a rolling update, old aliases still resolve, and new ones don't. To avoid that, scale the service to 0 before you change them.":
		'修改 {service} 的别名时，Swarmlab 会更新 DNS。这个版本的 Docker 在这里有缺陷：滚动更新之后，旧别名仍然能解析，新别名却解析不了。先把服务缩容到 0 再改别名就能避免。',
	'Swarmlab renames this container, but other nodes only know its old name. On real Docker, renaming can fail while a container is running on an overlay network, so stop it first.':
		'Swarmlab 会给这个容器改名，但其他节点只认得旧名字。在真实的 Docker 上，给覆盖网络里正在运行的容器改名可能会失败，所以要先停止容器。',
	"Swarmlab keeps {node} running as a worker, because the leader can't reach its port 2377. On real Docker, it goes Down after such a promotion, so open the port first.":
		'领导者连不上 {node} 的 2377 端口，所以 Swarmlab 让它继续作为工作节点运行。在真实的 Docker 上，这样提升的节点会变成 Down，所以要先开放端口。',
	'Swarmlab keeps {node} running without its manager, because its node was removed from the swarm. On real Docker, docker info reports an error there.':
		'{node} 已经从集群里删除，所以 Swarmlab 不再启动它的管理功能，节点本身继续运行。在真实的 Docker 上，这台机器的 docker info 会报错。',
	'Swarmlab now has two swarms with the same ID, as real Docker would: the managers that --force-new-cluster dropped have a quorum of their own, and {old} leads them. The diagrams show the swarm of {new}.':
		'现在有两个 ID 相同的集群，真实的 Docker 也会这样：被 --force-new-cluster 剔除的管理节点自己凑够了法定人数，由 {old} 领导。Swarmlab 的图里显示的是 {new} 所在的集群。',
	"Swarmlab keeps this manager's own tasks running. On real Docker, --force-new-cluster stops them, and the swarm starts new ones.":
		'Swarmlab 会让这个管理节点上的任务继续运行。在真实的 Docker 上，--force-new-cluster 会停掉这些任务，集群随后再启动新任务。',
	'Swarmlab updates the routing mesh when the ports of {service} change. Real Docker has a bug: if old and new tasks overlap, as with start-first, the ports can stop answering. To avoid that, scale the service to 0 before you change them.':
		'修改 {service} 的端口时，Swarmlab 会更新路由网格。真实的 Docker 在这里有缺陷：如果新旧任务同时运行（比如使用 start-first），这些端口可能不再响应。先把服务缩容到 0 再改端口就能避免。',
	'Swarmlab moves this manager to its new address. Real Docker keeps the old one in its list of managers and in the join command, so restore a real swarm at the address that it had.':
		'Swarmlab 会让这个管理节点改用新地址。真实的 Docker 在管理节点列表和加入命令里仍然保留旧地址，所以恢复真实的集群时，要使用原来的地址。',
	"Swarmlab's managers always listen on port 2377, so use that port to join this swarm.":
		'Swarmlab 的管理节点固定监听 2377 端口，加入这个集群时要用这个端口。',
	"Swarmlab's machine {machine} has no interface {name}. To list its interfaces, use: ip addr":
		'Swarmlab 的机器 {machine} 没有网卡 {name}。查看它的网卡：ip addr',
	"Swarmlab's tabs, diagrams and faults still call this machine {machine}. Docker will call it {name}.":
		'Swarmlab 的标签页、图和故障命令仍然把这台机器叫作 {machine}，Docker 会使用新名字 {name}。',
	"Swarmlab's machines run Docker with systemd. Use systemctl, for example: systemctl restart docker":
		'Swarmlab 的机器用 systemd 管理 Docker。请使用 systemctl，例如：systemctl restart docker',
	"Swarmlab only simulates registries, so don't enter a real password or token. Everything you type is saved with your work, including in links and recordings that you share.":
		'Swarmlab 里的镜像仓库都是模拟的，请不要输入真实的密码或令牌。你输入的所有内容都会被保存，也会包含在你分享的链接和录制文件里。',
	'Swarmlab has no accounts on public registries, so every login fails there. You can pull without one. To practise, log in to registry:5000 as learner, with the password swarmlab.':
		'Swarmlab 里没有公共镜像仓库的账号，所以登录总会失败，但不登录也能拉取镜像。想练习登录，可以使用 registry:5000，用户名是 learner，密码是 swarmlab。',

	// Building and moving images
	"Swarmlab doesn't simulate building for other platforms, so the image is for {platform}.":
		'Swarmlab 不模拟跨平台构建，所以这个镜像的平台是 {platform}。',
	"Swarmlab couldn't make {path} in this build, so it's missing from the image.":
		'Swarmlab 在这次构建中无法生成 {path}，所以镜像里没有它。',
	"Swarmlab doesn't keep what is in a cache mount, so each RUN finds it empty.":
		'Swarmlab 不保留缓存挂载里的内容，所以每条 RUN 看到的缓存都是空的。',
	"Swarmlab goes on with this build without {commands}, which it can't simulate. The image will be a stand-in: it has your files and settings, but in the place of a missing program, it only answers HTTP requests with one line.":
		'Swarmlab 无法模拟 {commands}，会跳过并继续构建。得到的是一个替身镜像：你的文件和设置都在，但缺少的程序不会运行，只会用一行文字响应 HTTP 请求。',
	"Swarmlab doesn't know the image {name} and can't run its program, so you get a stand-in. It has a shell and the usual commands, ignores its settings, and answers HTTP requests on its published ports with one line.":
		'Swarmlab 不认识镜像 {name}，无法运行其中的程序，所以换成了一个替身。它有 shell 和常用命令，会忽略各项设置，并在发布的端口上用一行文字响应 HTTP 请求。',
	'Swarmlab assumes that your program takes {seconds} seconds to start, as the fire drill does. Its stand-in refuses requests until then.':
		'Swarmlab 和故障演练一样，假定你的程序需要 {seconds} 秒才能启动。在这之前，替身会拒绝请求。',
	"Swarmlab can't reach the author's registry, so {original} stands in for {name}.":
		'Swarmlab 访问不到作者的镜像仓库，所以用 {original} 作为 {name} 的替身。',
	'Swarmlab uses a stand-in for the registry {domain}. It accepts any login, and what you push stays in the simulation.':
		'Swarmlab 把镜像仓库 {domain} 换成了替身：任何账号都能登录，推送的镜像只保存在模拟环境里。',
	'Swarmlab has no accounts on Docker Hub or other public registries. Push to registry:5004, which is open to everyone, or run your own with the image registry:3.':
		'Swarmlab 里没有 Docker Hub 等公共镜像仓库的账号。可以推送到对所有人开放的 registry:5004，或者用 registry:3 镜像自己搭一个。',

	// Containers, networks and volumes
	"Swarmlab lets this task take port 22. On a real machine, you'd have to move sshd to another port first.":
		'Swarmlab 允许这个任务占用 22 端口。在真实的机器上，需要先把 sshd 改到其他端口。',
	'Swarmlab only publishes TCP. Ports for UDP and SCTP are listed, but nothing travels through them.':
		'Swarmlab 只能发布 TCP 端口。UDP 和 SCTP 端口会显示在列表里，但不会传输数据。',
	'Swarmlab ignores the MTU {mtu}. On a real swarm, no container could join this network.':
		'Swarmlab 忽略了 MTU {mtu}。在真实的集群里，任何容器都无法加入这个网络。',
	"Swarmlab doesn't simulate the size of packets. Between real machines with an MTU of {mtu}, large packets would get lost on this network.":
		'Swarmlab 不模拟数据包的大小。如果真实机器之间的 MTU 是 {mtu}，这个网络会丢失较大的数据包。',
	"Swarmlab's containers take {count} connections at once on a port, and close further ones. Is a proxy passing requests to itself?":
		'Swarmlab 的容器在一个端口上最多同时接受 {count} 个连接，超出的会被关闭。是不是有代理把请求转发给了自己？',
	"Swarmlab can only give a process {size} MB, so it assumes that this one would have outgrown its container's memory limit.":
		'Swarmlab 最多只能给一个进程 {size} MB 内存，因此假定这个进程会超出容器的内存上限。',
	"Swarmlab doesn't simulate SMB servers, so a cifs volume can't be mounted here. NFS works.":
		'Swarmlab 不模拟 SMB 服务器，所以无法挂载 cifs 卷。可以改用 NFS。',
	"Swarmlab can't mount a directory above an NFS export. Mount the export itself.":
		'Swarmlab 无法挂载 NFS 导出目录的上级目录。直接挂载导出的目录即可。',

	// Applications
	"Swarmlab can't run `{command}`. A stand-in answers on the published ports instead.":
		'Swarmlab 无法运行 `{command}`，改由替身在发布的端口上响应。',
	"Swarmlab only simulates how {name} starts and stops. It doesn't use its database here, so a page that loads or a task that runs doesn't show that the connection works.":
		'Swarmlab 只模拟 {name} 的启动和停止。它在这里不会访问数据库，所以即使页面能打开、任务在运行，也不能说明连接正常。',
	'Swarmlab only simulates how {name} starts and stops. It answers every request with a placeholder.':
		'Swarmlab 只模拟 {name} 的启动和停止。它对所有请求都返回占位内容。',
	"Swarmlab doesn't simulate how {name} uses {list}, so it has no effect here.":
		'Swarmlab 不模拟 {name} 如何使用 {list}，所以它在这里不起作用。',
	"Swarmlab doesn't simulate how {name} uses {list}, so they have no effect here.":
		'Swarmlab 不模拟 {name} 如何使用 {list}，所以它们在这里不起作用。',
	"Swarmlab doesn't simulate `{command}`. It succeeds whenever {name} is up.":
		'Swarmlab 不模拟 `{command}`。只要 {name} 在运行，这条命令就会成功。',
	"Swarmlab only prints the image's version for `{command}`, not the program's own text.":
		'Swarmlab 执行 `{command}` 时只显示镜像的版本，这不是程序本身的输出。',
	"Swarmlab couldn't run all of {path}, and went on without those statements. The container's log has them.":
		'Swarmlab 无法执行 {path} 里的部分语句，已经跳过。容器的日志里列出了这些语句。',
	'Swarmlab starts {name} in a read-only container, but the real one also has to write to {list}.':
		'Swarmlab 能在只读容器里启动 {name}，但真实的程序还需要写入 {list}。',
	"Swarmlab can't check passwords whose hash begins with {start}, so nobody can log in with them.":
		'Swarmlab 无法校验哈希值以 {start} 开头的密码，所以不能用它们登录。',
	"Swarmlab's {name} isn't compiled, so {command} has no options to show.":
		'Swarmlab 的 {name} 不是编译出来的，所以 {command} 没有编译选项可以显示。',
	"Swarmlab's {name} listens on all addresses of its container, and not only on {address}.":
		'Swarmlab 的 {name} 会监听容器的所有地址，而不只是 {address}。',
	"Swarmlab's httpd doesn't read or check your configuration, except for its keep-alive settings. It always serves {path} on port 80.":
		'除了 keep-alive 的设置，Swarmlab 的 httpd 不读取也不检查你的配置，始终在 80 端口上提供 {path} 里的内容。',
	"Swarmlab doesn't simulate nginx's variable {name}, so it's empty here.":
		'Swarmlab 不模拟 nginx 的变量 {name}，所以它的值为空。',
	'Swarmlab starts {image} as if its entrypoint script had run. Your command skips that script, so the real server may fail or ignore its variables.':
		'Swarmlab 启动 {image} 时，会当作它的入口脚本已经执行过。你的命令跳过了这个脚本，所以真实的服务器程序可能启动失败，也可能不理会环境变量。',
	"Swarmlab's Redis still takes writes after a snapshot has failed. The real one then refuses them with MISCONF.":
		'Swarmlab 的 Redis 在快照失败后仍然接受写入。真实的 Redis 会拒绝写入，并报 MISCONF 错误。',
	"Swarmlab doesn't fill in the Go templates in Traefik's file {path}.":
		'Swarmlab 不会渲染 Traefik 配置文件 {path} 里的 Go 模板。',
	"Swarmlab simulates Traefik 2 and 3. Version 1 starts here, but it doesn't route anything.":
		'Swarmlab 模拟的是 Traefik 2 和 3。版本 1 可以启动，但不会转发任何请求。',
	"Swarmlab doesn't simulate Let's Encrypt (ACME) for machines without a public address, so Traefik shows its default certificate unless you give it one of your own. You can try it in the chapter “Go live”.":
		"Swarmlab 不为没有公网地址的机器模拟 Let's Encrypt（ACME）。如果你没有提供证书，Traefik 会使用默认证书。可以在“搭建生产集群”一章里试用。",
	"Swarmlab's Traefik only has a few of the real one's debug lines.": 'Swarmlab 的 Traefik 只会输出一小部分调试日志。',
	"Swarmlab doesn't simulate FastCGI, so wordpress:fpm serves no pages. The tags with Apache do.":
		'Swarmlab 不模拟 FastCGI，所以 wordpress:fpm 无法提供页面。可以改用带 Apache 的标签。',
	"Swarmlab doesn't run PHP. In {name}, it only follows define() with a plain value.":
		'Swarmlab 不运行 PHP。在 {name} 里，只有值为字面量的 define() 会生效。',
	"Swarmlab starts WordPress {version} as today's image does. The real one connects as root by default, creates its database, and ends if it can't connect.":
		'Swarmlab 按新版镜像的方式启动 WordPress {version}。真实的旧版镜像默认以 root 身份连接并创建数据库，连不上就会退出。',
	"Swarmlab doesn't simulate {what}. In WordPress, you can install, log in, and write and read posts.":
		'Swarmlab 没有模拟这一项：{what}。在这里，你可以安装和登录 WordPress，也可以写文章、读文章。',

	// The machines and their tools
	"Swarmlab doesn't have {name}, so whatever runs it gets exit code 127.":
		'Swarmlab 里没有 {name}，调用它会得到退出码 127。',
	'Swarmlab only simulates the name server in /etc/resolv.conf, so the answer comes from there and not from the one you named.':
		'Swarmlab 只模拟 /etc/resolv.conf 里的域名服务器，所以结果来自它，而不是你指定的那台。',
	'Swarmlab only lists the ports that are listening in ss and netstat, not the connections. Add -l to see them.':
		'Swarmlab 的 ss 和 netstat 不显示连接，只显示正在监听的端口。加上 -l 就能看到。',
	"Swarmlab doesn't keep images and containers as files in /var/lib/docker, so du doesn't count them. Use: docker system df":
		'Swarmlab 没有把镜像和容器存成 /var/lib/docker 里的文件，所以 du 统计不到。可以用：docker system df',
	"Swarmlab's machines only have the user root, and only accept each other's keys. From a machine, use: ssh MACHINE":
		'Swarmlab 的机器上只有 root 用户，而且只接受彼此的密钥。在任意一台机器上执行：ssh 机器名',
	"Swarmlab's machines take {count} SSH sessions at once, and close further ones.":
		'Swarmlab 的机器最多同时接受 {count} 个 SSH 会话，超出的会被关闭。',
	"Swarmlab's kernel only logs the processes that it kills when memory runs out.":
		'Swarmlab 的内核日志只记录因内存不足而被杀掉的进程。',

	// Alternatives to tools that aren't simulated
	"Swarmlab's cluster runs Docker Swarm, not Kubernetes. Try: docker node ls, docker service ls":
		'Swarmlab 的集群运行的是 Docker Swarm，不是 Kubernetes。试试：docker node ls、docker service ls',
	"Swarmlab doesn't run cron jobs. To see what one does, run its command yourself.":
		'Swarmlab 不会运行 cron 任务。想知道某个任务做什么，可以自己运行它的命令。',
	"Swarmlab only keeps Docker's whole log in the journal. To read it, use: journalctl -u docker":
		'Swarmlab 只在 journal 里保存 Docker 的完整日志。查看可以用：journalctl -u docker',
	"Swarmlab doesn't simulate TLS for other clients on port 2377. A real manager shows this certificate: /var/lib/docker/swarm/certificates/swarm-node.crt":
		'Swarmlab 没有为其他客户端模拟 2377 端口的 TLS。真实的管理节点会出示这张证书：/var/lib/docker/swarm/certificates/swarm-node.crt',
	"Swarmlab's curl only supports HTTP and HTTPS. To test a port, use: nc -zv HOST PORT":
		'Swarmlab 的 curl 只支持 HTTP 和 HTTPS。测试端口可以用：nc -zv 主机 端口',
	"Swarmlab's journal has Docker's log, but not those of other services.":
		'Swarmlab 的系统日志里有 Docker 的日志，但没有其他服务的。',
	"Swarmlab doesn't have zsh, so you get bash instead.": 'Swarmlab 里没有 zsh，这里改用 bash。',
	"Swarmlab's nodes don't have real keys, so openssl can't read swarm-node.key.":
		'Swarmlab 的节点没有真正的密钥，所以 openssl 读不了 swarm-node.key。',
	'Swarmlab has two editors. In the terminal, use: nano FILE. On the page, open the Files tab.':
		'Swarmlab 有两个编辑器。可以打开页面上的“文件”标签页，也可以在终端里用：nano 文件名',
	"Swarmlab doesn't simulate most of the files in /proc and /sys.": 'Swarmlab 没有模拟 /proc 和 /sys 里的大部分文件。',
	'Swarmlab has one pager. To read a file, use: less FILE': 'Swarmlab 里只有一个分页程序。查看文件可以用：less 文件名',
	"Swarmlab opens the file in its editor, with Vim's keys. Type :wq there to save it and come back.":
		'Swarmlab 会在编辑器里打开这个文件，按键和 Vim 一样。在那里输入 :wq，即可保存并回到终端。',
	"Swarmlab's vi only takes one file and +LINE, so its other arguments have no effect here.":
		'Swarmlab 的 vi 只接受一个文件和“+行号”，其他参数在这里不起作用。',
	"Swarmlab's vi needs the name of a file, and doesn't work in containers. Press Enter to use nano instead: Ctrl+O saves, and Ctrl+X exits.":
		'Swarmlab 的 vi 需要指定文件名，而且不能在容器里使用。按回车改用 nano：Ctrl+O 保存，Ctrl+X 退出。',
	"Swarmlab's programs take no processor time, so the load is always 0.":
		'Swarmlab 里的程序不占用处理器时间，所以负载总是 0。',
	"Swarmlab's tcpdump shows one line per packet, without its contents. It leaves out DNS, ARP, ICMP errors, image downloads, and most of TCP's acknowledgements and retries.":
		'Swarmlab 的 tcpdump 每个数据包显示一行，不显示内容。DNS、ARP、ICMP 错误、镜像下载，以及 TCP 的大部分确认和重传都不会出现。',
	"Swarmlab's Docker, like the real one, logs everything with the priority info. To find its errors, use: journalctl -u docker -g level=error":
		'Swarmlab 的 Docker 和真实的一样，所有日志的优先级都是 info。查找错误可以用：journalctl -u docker -g level=error',
	"Swarmlab can show you what's running with: ps aux, docker stats":
		'Swarmlab 里可以这样查看正在运行的程序：ps aux、docker stats',
	'Swarmlab has no manual pages. Add --help to a command instead, for example: docker service --help':
		'Swarmlab 里没有 man 手册。可以在命令后面加上 --help，比如：docker service --help',
	"Swarmlab's machines have a firewall for IPv4. Try: ufw status, iptables -S":
		'Swarmlab 的机器有 IPv4 防火墙。可以试试：ufw status、iptables -S',
	"Swarmlab's machines show and set their clocks with: timedatectl, date":
		'Swarmlab 的机器用这两条命令查看和设置时间：timedatectl、date',
	"Swarmlab's machines already have each other's keys. Try: ssh MACHINE":
		'Swarmlab 的机器之间已经配好了密钥。试试：ssh 机器名',
	"Swarmlab can only install programs that it simulates. On the machines, they're already there: curl, jq, openssl and many others.":
		'Swarmlab 只能安装它模拟的程序，而这些程序在机器上都已经装好了，比如 curl、jq 和 openssl。',
	'Swarmlab breaks and repairs things with the fault command. Use: fault {words}':
		'Swarmlab 用 fault 命令制造和修复故障。请执行：fault {words}',
	"Swarmlab runs Docker {version} here, which doesn't have this yet: {syntax}":
		'Swarmlab 在这里运行的是 Docker {version}，这个版本还不支持：{syntax}',
	'Swarmlab has more: docker --help lists the docker commands, fault lists what you can break, and visitors sends requests to a port.':
		'Swarmlab 还有更多命令：docker --help 列出 docker 的命令，fault 列出可以制造的故障，visitors 向端口发送请求。',
	"Swarmlab's machines already exist, so skip creating them. To log in to one, use: ssh MACHINE. For its address, use: hostname -I":
		'Swarmlab 的机器已经建好了，可以跳过创建这一步。登录一台机器：ssh MACHINE。查看它的地址：hostname -I',
	'Swarmlab has its own way to create a machine: choose "Add a machine" below the diagram (on a phone, enlarge it first). To log in to one, use: ssh MACHINE. For its address, use: hostname -I':
		'Swarmlab 里要新建机器，可以点击图示下方的“添加机器”（手机上要先放大图示）。登录一台机器：ssh MACHINE。查看它的地址：hostname -I',
	"Swarmlab doesn't have Red Hat's tools or SELinux. If docker version works, skip this step. Otherwise, follow the steps for Debian.":
		'Swarmlab 没有 Red Hat 系的工具，也没有 SELinux。如果 docker version 能运行，就跳过这一步；否则按 Debian 的步骤来做。',
	"Swarmlab can't build from the real internet. Download the files on your computer, drop their folder on this terminal, and use its path.":
		'Swarmlab 构建时连不上真实的互联网。先在你的电脑上下载这些文件，把文件夹拖到这个终端上，再改用它的路径。',
	"Swarmlab's machines show their addresses and routes with: ip addr, ip route":
		'Swarmlab 的机器用这些命令显示地址和路由：ip addr、ip route',
	"Swarmlab lets this encrypted network work, but real nodes with Docker 28.2.2 can't exchange encrypted traffic with most other versions, including 29.5.2. Give all nodes the same version.":
		'Swarmlab 里这个加密网络可以正常通信，但真实的 Docker 28.2.2 节点与包括 29.5.2 在内的大多数版本之间，加密流量是不通的。请让所有节点使用同一个版本。',
	'Swarmlab upgrades Docker as if nftables were installed. On a server without it, apt-get upgrade holds Docker 29 back. This works on both: apt-get install docker-ce docker-ce-cli containerd.io':
		'Swarmlab 按已安装 nftables 的情况升级 Docker。服务器上没有它时，apt-get upgrade 会跳过 Docker 29。这条命令在两种情况下都有效：apt-get install docker-ce docker-ce-cli containerd.io',
	"Swarmlab can't trace routes. To see the next hop, use: ip route get ADDRESS. To try a packet size, use: ping -M do -s BYTES HOST":
		'Swarmlab 不能跟踪路由。查看下一跳：ip route get ADDRESS。测试数据包大小：ping -M do -s BYTES HOST',
	"Swarmlab's machines show their interfaces and bridges with: ip link, docker network ls":
		'在 Swarmlab 的机器上查看网卡和网桥：ip link、docker network ls',
	"Swarmlab's machines show which program has which port with: ss -tulnp":
		'在 Swarmlab 的机器上查看哪个程序占用了哪个端口：ss -tulnp',
	'Swarmlab can test a connection with: nc -zv HOST PORT, ping HOST':
		'在 Swarmlab 里测试连接：nc -zv HOST PORT、ping HOST',
	'Swarmlab can show you where packets go with: tcpdump -ni any': '在 Swarmlab 里查看数据包的去向：tcpdump -ni any',
	'Swarmlab can send a stream of requests with: visitors PORT': '在 Swarmlab 里持续发送请求：visitors PORT',
	"Swarmlab's machines show their resources with: df -h, free -m, nproc, ps aux, docker stats":
		'在 Swarmlab 的机器上查看资源：df -h、free -m、nproc、ps aux、docker stats',
	'apt ignores {path}. The name must end in .pref, or have no extension.':
		'apt 会忽略 {path}。文件名必须以 .pref 结尾，或者不带扩展名。',
	'Swarmlab skips a pin in {path}. It only simulates "Pin: origin HOST" and, for named packages, "Pin: version PATTERN", without regular expressions.':
		'Swarmlab 跳过了 {path} 里的一条 pin。它只模拟“Pin: origin HOST”和针对具体软件包的“Pin: version PATTERN”，不支持正则表达式。',
	"Swarmlab has no nmap. List a machine's ports with ss -tuln, and try them from another one with: nc -zv -w 1 ADDRESS PORT…":
		'Swarmlab 没有 nmap。先用 ss -tuln 列出机器的端口，再从另一台机器连接：nc -zv -w 1 ADDRESS PORT…',
	"Swarmlab's machines always have ufw. To turn it off, use: ufw disable":
		'Swarmlab 的机器始终带有 ufw。要关闭它，运行：ufw disable',
	"Swarmlab has no git, and can't reach the real internet. Clone the repository on your computer, and drop its folder on this terminal.":
		'Swarmlab 没有 git，也连不上真实的互联网。先在你的电脑上克隆仓库，再把整个文件夹拖到这个终端上。',
	"Swarmlab can't reach the real internet, so you got a placeholder instead of {name}. Download it on your computer, and drop the file or its folder on this terminal.":
		'Swarmlab 连不上真实的互联网，所以你拿到的不是 {name}，只是一个占位页面。先在你的电脑上下载，再把文件或它所在的文件夹拖到这个终端上。',
	'Swarmlab only has one version of Compose, so this download is a script that runs: docker compose':
		'Swarmlab 只有一个版本的 Compose，所以下载到的是一个脚本，它会运行：docker compose',
	"Swarmlab doesn't have Compose in this version of Docker. To run a Compose file on the swarm, use: docker stack deploy -c FILE NAME":
		'Swarmlab 的这个 Docker 版本没有 Compose。在集群上运行 Compose 文件可以用：docker stack deploy -c 文件名 名称',
	"Swarmlab doesn't have Compose in this version of Docker. To run an image on the swarm, use: docker service create IMAGE":
		'Swarmlab 的这个 Docker 版本没有 Compose。在集群上运行镜像可以用：docker service create 镜像'
};

const things = {
	'the package repository {url}': '软件源 {url}',
	"dockerd's variable {name}": 'dockerd 的变量 {name}',
	"dockerd's option --{name}": 'dockerd 的选项 --{name}',
	"dockerd's address {address}": 'dockerd 的地址 {address}',
	"the unit's setting {name}": '单元的设置 {name}',
	'stopping containerd while Docker is running': '在 Docker 运行时停止 containerd',
	"a firewall's log": '防火墙日志',
	"{program}'s option {name}": '{program} 的选项 {name}',
	"{program}'s options {list}": '{program} 的选项 {list}',
	"{program}'s variable {name}": '{program} 的变量 {name}',
	"{program}'s variables {list}": '{program} 的变量 {list}',
	"{program}'s directive {name}": '{program} 的指令 {name}',
	"{program}'s directives {list}": '{program} 的指令 {list}',
	'the option {name} of {program}': '{program} 的选项 {name}',

	// Docker
	'--{flag}': '--{flag}',
	'--{flag} of docker build': 'docker build 的 --{flag}',
	'FROM --{flag}': 'FROM --{flag}',
	'RUN --{flag}': 'RUN --{flag}',
	"Compose's menu of keys": 'Compose 的快捷键菜单',
	"Compose's pull_policy {name}": 'Compose 的 pull_policy {name}',
	"Compose's key {name}": 'Compose 的键 {name}',
	'a CPU limit': 'CPU 上限',
	'a limit on the number of processes': '进程数上限',
	'a limit on disk speed': '磁盘限速',
	'a seccomp or AppArmor profile': 'seccomp 或 AppArmor 配置',
	'dropping capabilities for unknown programs': '对未知程序移除 capability',
	'sharing processes with --pid': '用 --pid 共享进程',
	'sharing memory with --ipc': '用 --ipc 共享内存',
	'sharing the host name with --uts': '用 --uts 共享主机名',
	'sending this signal to this process': '向这个进程发送这个信号',
	'swap (--memory-swap)': '交换空间（--memory-swap）',
	'the sysctl {name}': '内核参数 {name}',
	'the setting {name} in daemon.json': 'daemon.json 里的设置 {name}',
	"the build cache's filter {name}": '构建缓存的过滤条件 {name}',
	'IPv6 on networks': '网络的 IPv6',
	'the network option {name}': '网络选项 {name}',

	// Proxies
	"patterns in nginx's proxy_redirect": 'nginx 的 proxy_redirect 里的正则表达式',
	"{word} in nginx's {directive}": 'nginx 的 {directive} 里的 {word}',
	"nginx's logging to syslog": 'nginx 向 syslog 写日志',
	"nginx's listen {words}": 'nginx 的 listen {words}',
	"nginx's expires {value}": 'nginx 的 expires {value}',
	'sourcing {path} when nginx starts': 'nginx 启动时用 source 加载 {path}',
	"HAProxy's {words}": 'HAProxy 的 {words}',
	"HAProxy's keyword {name}": 'HAProxy 的关键字 {name}',
	"HAProxy's cookie without insert": 'HAProxy 不带 insert 的 cookie',
	"HAProxy's use_backend with a computed name": 'HAProxy 使用动态名称的 use_backend',
	"HAProxy's bind to the single address {address}": 'HAProxy 只绑定地址 {address}',
	"HAProxy's {keyword} option {name}": 'HAProxy 的 {keyword} 选项 {name}',
	"HAProxy's {rule} with {value}": 'HAProxy 在 {rule} 里使用 {value}',
	"HAProxy's {rule} with a file": 'HAProxy 在 {rule} 里使用文件',
	"HAProxy's {rule} with {value} with a file": 'HAProxy 在 {rule} 里使用 {value} 和文件',
	"HAProxy's server at {address}": 'HAProxy 的服务器地址 {address}',
	"Traefik's setting {name}": 'Traefik 的设置 {name}',
	"Traefik's strategy {name}": 'Traefik 的策略 {name}',
	"the format {name} of Traefik's access log": 'Traefik 访问日志的 {name} 格式',

	// Other applications
	'the init script {name}': '初始化脚本 {name}',
	'the init scripts {list}': '初始化脚本 {list}',
	"the MySQL client's option {name}": 'MySQL 客户端的选项 {name}',
	"the MySQL client's options {list}": 'MySQL 客户端的选项 {list}',
	"PostgreSQL's file {name}": 'PostgreSQL 的文件 {name}',
	"PostgreSQL's files {list}": 'PostgreSQL 的文件 {list}',
	"Redis' setting {name}": 'Redis 的设置 {name}',
	"Redis' settings {list}": 'Redis 的设置 {list}',
	"this Redis image's variable {name}": '这个 Redis 镜像的变量 {name}',
	"this Redis image's variables {list}": '这个 Redis 镜像的变量 {list}',
	"the host in the registry's address {address}": '镜像仓库地址 {address} 里的主机名',
	"the registry's setting {name}": '镜像仓库的设置 {name}',
	'TLS in traefik/whoami': 'traefik/whoami 的 TLS',
	"Apache's and PHP's configuration file {name}": 'Apache 和 PHP 的配置文件 {name}',
	"Apache's and PHP's configuration files {list}": 'Apache 和 PHP 的配置文件 {list}',
	"WordPress's constant {name}": 'WordPress 的常量 {name}',
	"WordPress's constants {list}": 'WordPress 的常量 {list}',
	"WordPress's action {name}": 'WordPress 的操作 {name}',
	"WordPress's {path}": 'WordPress 的 {path}',
	'PHP of your own, such as {path}': '你自己的 PHP 代码，比如 {path}',

	// The machines and their tools
	'stopping a process with {signal}': '用 {signal} 暂停进程',
	"the address in httpd's option -p": 'httpd 的 -p 选项里的地址',
	"the httpd.conf of busybox's httpd": 'busybox httpd 的 httpd.conf',
	"ssh's configuration file": 'ssh 的配置文件',
	'the export option {name}': '导出选项 {name}'
};

const lists = {
	'{name}': '{name}',
	'{name}, {list}': '{name}、{list}',
	'{list} and {name}': '{list} 和 {name}',
	'{list} and {count} more': '{list} 以及另外 {count} 项'
};

export const notes = noteTranslator({ sentences, things, lists });
