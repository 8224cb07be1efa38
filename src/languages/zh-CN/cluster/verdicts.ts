import type { NodeFinding, Refusal, SchedulerChoice } from '../../../core/trace-events.ts';
import { isTieBroken, resourceText } from '../../../core/view/text/findings.ts';

function refused(refusal: Refusal): string[] {
	switch (refusal.filter) {
		case 'available':
			return [{ down: 'Down', drain: '已设为 Drain', pause: '已设为 Pause' }[refusal.state]];
		case 'resources': {
			if (refusal.lacks === 'generic') return [`${refusal.kind} 不够`];
			const left = resourceText(refusal.lacks, refusal.left);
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
	const { refusal, failures, ofService, inAll, nodeId } = finding;
	if (refusal) return refused(refusal);
	const isChosen = choice?.nodeId === nodeId;
	if (isChosen && choice.kind === 'global') return ['每个节点一个任务', '全局服务'];
	if (isChosen && choice.kind === 'only') return [finding.group ? '这一组里唯一合适的节点' : '唯一合适的节点', '合适'];
	if (failures > 0) return [`${service} 在这里失败了 ${failures} 次`, `失败 ${failures} 次`];
	const total = choice && isTieBroken(choice) ? `，总共 ${inAll} 个` : '';
	const numbers = [`已有 ${ofService} 个 ${service} 任务${total}`, `已有 ${ofService} 个${total}`, String(ofService)];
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
