import type { Wording } from '../../../core/lesson/explain/observation.ts';
import type { PortRepair, Slip } from '../../../core/lesson/explain/slip.ts';
import { code, quotedError } from '../../../core/view/text/code.ts';

const AFTER_IMAGE = '写在了镜像名后面，Docker 把它当成了传给容器的参数。选项要写在镜像名前面。';
const OBJECTS = { service: '服务', network: '网络', secret: ' secret', config: ' config' };
const ROLES = { manager: '管理节点', worker: '工作节点' };

function portRepair(repair: PortRepair, wanted: string): string {
	if (repair.by === 'command') return `执行 \`${repair.command}\` 改正。`;
	if (repair.by === 'recreating') return `执行 \`${repair.command}\`，再用 \`${wanted}\` 重新创建。`;
	return repair.by === 'file' ? `把文件里的端口改成 \`${wanted}\`，再重新部署。` : `应该发布的是 \`${wanted}\`。`;
}

export const slips: Wording<Slip> = {
	failed: ({ program, code: status, error }) =>
		`上一条${program ? ` ${code(program)} ` : '命令'}失败了${error ? `：${quotedError(error)}` : `，退出码是 ${status}。`}`,
	notManager: ({ program, machine, isWorker, manager }) =>
		`\`${machine}\` ${isWorker ? '是工作节点' : '不在集群里'}，而 \`${program}\` 只能在管理节点上执行。切换到 \`${manager}\` 的终端再试一次。`,
	wrongMachine: ({ program, machine, wanted }) =>
		`你在 \`${machine}\` 上执行了 \`${program}\`，但这一步要在 \`${wanted}\` 上执行。切换到 \`${wanted}\` 的终端再试一次。`,
	containerElsewhere: ({ program, machine, host }) =>
		`这个容器不在 \`${machine}\` 上，而 \`${program}\` 只能操作本机的容器。` +
		(host ? `切换到 \`${host}\` 的终端再试一次。` : '到容器所在的机器上执行。'),
	notContainerName: ({ name, of, host }) =>
		`\`${name}\` 是${of === 'task' ? '任务' : '服务'}的名字。容器的名字更长，以 \`${name}.\` 开头。在${host ? ` \`${host}\` ` : '运行它的机器'}上用 \`docker ps\` 查到完整的名字或 ID，再在那里执行。`,
	swarmElsewhere: ({ machine, wanted }) =>
		`集群应该建在 \`${wanted}\` 上，你却建在了 \`${machine}\` 上。先在 \`${machine}\` 上执行 \`docker swarm leave --force\`，再到 \`${wanted}\` 上重新创建。`,
	secondSwarm: ({ machine, shouldJoin }) =>
		`你在 \`${machine}\` 上执行了 \`docker swarm init\`，它自己成了一个集群。在它上面执行 \`docker swarm leave --force\`${shouldJoin ? '，再加入' : ''}。`,
	joinOnMember: ({ machine, wanted }) =>
		`你在 \`${machine}\` 上执行了加入命令，但它已经在集群里了。这条命令要在准备加入的机器${wanted ? ` \`${wanted}\` ` : ''}上执行。`,
	joinPending: ({ machine }) =>
		`\`${machine}\` 联系不上管理节点，还在后台重试。在它上面执行 \`docker swarm leave\`，检查地址，再重新加入。`,
	wrongToken: ({ machine, role, repair }) =>
		`\`${machine}\` 加入时用的是${ROLES[role]}的令牌，所以成了${ROLES[role]}，而这一步需要它当${ROLES[role === 'manager' ? 'worker' : 'manager']}。` +
		(repair ? `在管理节点上执行 \`${repair}\`。` : ''),
	wrongName: ({ of, name, wanted }) =>
		`你创建的${OBJECTS[of]}${OBJECTS[of].startsWith(' ') ? ' ' : ''}叫 \`${name}\`，但这一步需要的${wanted ? `名字是 \`${wanted}\`` : '是另一个名字'}。用 \`docker ${of} rm ${name}\` 删掉它，再${of === 'service' && wanted ? `用 \`--name ${wanted}\` ` : ''}重新创建。`,
	wrongStack: ({ name, wanted }) =>
		`你部署的 stack 叫 \`${name}\`，但这一步需要的${wanted ? `名字是 \`${wanted}\`` : '是另一个名字'}。用 \`docker stack rm ${name}\` 删掉它，再${wanted ? `以 \`${wanted}\` 为名` : ''}重新部署。`,
	wrongTag({ action, name, isTagMissing, wanted }) {
		const verb = { build: '构建', tag: '打标签', push: '推送' }[action];
		const repair = wanted ? `用 \`${wanted}\` 这个名字重新${verb}。` : '这一步需要别的镜像名或标签。';
		if (isTagMissing) return `你漏写了标签，所以 Docker 用的是 \`${name}:latest\`。${repair}`;
		if (name === '') return `你构建镜像时没有用 \`-t\` 给它起名字。${repair}`;
		return `${action === 'push' ? '你让 `docker push` 推送的是' : '你把镜像命名成了'} \`${name}\`。${repair}`;
	},
	splitConstraint: ({ joined }) =>
		`shell 在空格处把约束拆开了，Docker 只收到其中一部分。去掉空格，写成 \`${joined}\`。`,
	serviceOptionAfterImage: ({ option, service, isWaiting }) =>
		`你把 \`${option}\` ${AFTER_IMAGE}${isWaiting ? '先按 Ctrl-C，然后' : ''}用 \`docker service rm ${service}\` 删除服务，再重新创建。`,
	runOptionAfterImage: ({ option, container }) =>
		`你把 \`${option}\` ${AFTER_IMAGE}${container ? `用 \`docker rm -f ${container}\` 删掉容器，再重新执行。` : '调整顺序后再执行一次。'}`,
	swappedPorts: ({ given, wanted, repair }) =>
		`\`${given}\` 的两个端口写反了：发布的端口在前，容器的端口在后。${portRepair(repair, wanted)}`,
	notDeployed: ({ file, command }) => `\`${file}\` 已经改了，但还没有部署。${command ? `执行 \`${command}\`。` : ''}`,
	unreadEnv: ({ variable, hasFailed, command }) =>
		`和 Compose 不同，\`docker stack deploy\` 不读取 \`.env\`，所以 \`${variable}\` 是空的${hasFailed ? '，部署也因此失败' : ''}。` +
		(command ? `先用 \`${command}\` 导出变量，再重新部署。` : '它只认 shell 里已经导出的变量。'),
	quotedEnv: ({ variable, file }) =>
		`和 Compose 不同，\`docker stack deploy\` 会保留 \`env_file\` 里的引号，所以引号成了 \`${variable}\` 的值的一部分。去掉 \`${file}\` 里的引号，再重新部署。`
};
