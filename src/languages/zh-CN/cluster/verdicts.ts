import type { NodeFinding, Refusal, SchedulerChoice } from '../../../core/trace-events.ts';
import { aroundChoice, groupCount, isTieBroken, refusalsIn, resourceText } from '../../../core/view/text/findings.ts';
import { pad } from './phrases.ts';

function refused(refusal: Refusal): string[] {
	switch (refusal.filter) {
		case 'available':
			return [{ down: 'Down', drain: '已设为 Drain', pause: '已设为 Pause' }[refusal.state]];
		case 'resources': {
			if (refusal.lacks === 'generic') return [`${refusal.kind} 不够`];
			const left = resourceText(refusal.lacks, refusal.left);
			const what = refusal.lacks === 'cpus' ? 'CPU ' : '内存';
			if (parseFloat(left) === 0) return [`${what}已经全部被预留`, `${what}已满`];
			return [`只剩 ${left} 可以预留`, `只剩 ${left}`];
		}
		case 'plugin':
			return [`缺少 ${refusal.name} 插件`, '缺少插件'];
		case 'constraint':
			return [
				`不满足 ${refusal.constraint}`,
				`不满足 ${refusal.constraint.replace(/^node\.(?:labels\.)?/, '')}`,
				'不满足约束'
			];
		case 'platform':
			return [`镜像不支持 ${refusal.platform}`, '平台不符'];
		case 'port':
			return [`${refusal.port} 端口已被占用`, '端口被占用'];
		case 'max replicas':
			return [`已达到 ${refusal.max} 个副本的上限`, '已达上限'];
		case 'volume':
			return ['无法提供需要的卷', '没有卷'];
	}
}

export function verdict(finding: NodeFinding, choice: SchedulerChoice | undefined, service: string): string[] {
	const [first, second] = refusalsIn(finding);
	if (first) {
		const own = refused(first);
		return second && first.filter !== 'available'
			? [`${own[0]}，而且${pad(refused(second)[0]!).trimEnd()}`, ...own]
			: own;
	}
	const own = suitable(finding, choice, service);
	const inGroup = choice && finding.failures === 0 && groupCount(finding, choice);
	if (!inGroup) return own;
	const { group } = finding;
	const has = `${group} 已有 ${inGroup.tasks} 个 ${service} 任务`;
	if (finding.nodeId === choice.nodeId) {
		const why = inGroup.wentToFewest
			? [`${has}，是最少的一组`, `${group} 已有 ${inGroup.tasks} 个任务：最少`]
			: [`${group} 这一组还没分够`];
		return [`${why[0]}；${own[0]}`, ...why, ...own];
	}
	if (group === aroundChoice(choice).group) return own;
	return inGroup.wentToFewest
		? [has, `${group} 已有 ${inGroup.tasks} 个任务`, ...own.slice(-1)]
		: [`${group} 这一组另外分配`, '另一组'];
}

function suitable(finding: NodeFinding, choice: SchedulerChoice | undefined, service: string): string[] {
	const { failures, ofService, inAll, nodeId } = finding;
	const isChosen = choice?.nodeId === nodeId;
	if (isChosen && choice.kind === 'global') return ['每个节点一个任务', '全局服务'];
	if (isChosen && choice.kind === 'only') return [finding.group ? '这一组里唯一合适的节点' : '唯一合适的节点', '合适'];
	if (failures > 0) return [`${service} 在这里失败了 ${failures} 次`, `失败 ${failures} 次`];
	const total = choice && isTieBroken(choice) ? `，总共 ${inAll} 个` : '';
	const numbers = [
		`已有 ${ofService} 个 ${service} 任务${total}`,
		`已有 ${ofService} 个任务${total}`,
		String(ofService)
	];
	if (!isChosen) return numbers;
	if (choice.kind === 'random') return [`${numbers[0]}：并列，随机选中`, `${numbers[1]}：随机选中`, '随机选中', '随机'];
	if (choice.kind === 'turn') return [`${numbers[0]}：轮到它了`, `${numbers[1]}：轮到它了`, '轮到它了'];
	return [`${numbers[0]}：最少`, `${numbers[1]}：最少`, ...numbers.slice(1)];
}

export function chosen(task: string, { kind }: SchedulerChoice): string[] {
	const why = {
		only: '只有它合适',
		global: '每个节点一个任务',
		random: '并列，随机选中',
		turn: '轮到它了',
		fewest: '原有的副本最少',
		'fewest in all': '原有的任务总数最少'
	}[kind];
	return [`${task} 分到这里：${why}`, `${task} 分到这里`, '选中'];
}
