import type { DrillReportTexts } from '../../core/drill/english/texts.ts';
import type { RouteCause } from '../../core/drill/report.ts';

type Message = DrillReportTexts['findings'][RouteCause];

const headline = (service: string): string => `代理没能把访客转发给 \`${service}\`。`;
const unrouted =
	(advice: string): Message =>
	({ service, name, detail }) => [headline(service), `发往 ${name} 的请求失败了${detail && `：“${detail}”`}。`, advice];

export const routeFindings: Record<RouteCause, Message> = {
	noEntryPoint: unrouted('给 Traefik 配置一个监听该端口的入口点，或者改为发布现有入口点的端口。'),
	noSwarmProvider: unrouted(
		'Traefik 3 要启用 `providers.swarm` 才会读取服务的标签，`providers.docker` 只能看到本节点的容器。'
	),
	noSwarmMode: unrouted('把 `providers.docker.swarmMode` 设为 `true`，Traefik 2 才会读取服务的标签。'),
	settingsIgnored: unrouted(
		'你的 provider 设置没有生效：Traefik 依次查找配置文件、命令行参数和环境变量，只采用最先找到的一种。把所有设置写在同一处。'
	),
	noSocket: unrouted('Traefik 连不上 Docker。把 `/var/run/docker.sock` 挂载到它的容器里。'),
	proxyTooOld: unrouted('这个 Traefik 使用的 API 版本太旧，Docker 不再接受。至少升级到 3.6.1 或 2.11.31。'),
	containerLabels: unrouted('在集群里，Traefik 不读取容器的标签。把 `traefik` 开头的标签移到 `deploy` 下面。'),
	notEnabled: unrouted('你关闭了 `exposedByDefault`，所以要给服务加上 `traefik.enable=true` 标签。'),
	filteredOut: unrouted('Traefik 的 provider 设置了 `constraints`，把这个服务过滤掉了。给服务加上它要求的标签。'),
	noPortLabel: unrouted(
		'Traefik 无法自动识别集群服务的端口。加上 `traefik.http.services.NAME.loadbalancer.server.port` 标签。'
	),
	noSharedNetwork: unrouted('这个服务和 Traefik 没有共同的网络。把它们接入同一个覆盖网络。'),
	wrongNetwork: unrouted(
		'Traefik 可能选中自己没有接入的网络。用 `traefik.swarm.network` 标签（3.2.2 之前是 `traefik.docker.network`）指定共同的网络，要写 `docker network ls` 显示的全名。'
	),
	proxyError: ({ service, name, detail }) => [
		headline(service),
		`发往 ${name} 的请求失败了，Traefik 的日志里写着：“${detail}”。`,
		''
	],
	noRoute: unrouted('检查路由的规则、入口点和 TLS 设置是否与这个地址相符。')
};
