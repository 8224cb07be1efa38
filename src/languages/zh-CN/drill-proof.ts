import type { Proof } from '../../core/drill/patches/patch.ts';

export function proof({ finding: { kind, service }, before, after }: Proof): string {
	const { served, failed } = after.visits;
	const { how, seconds = 0 } = after.outcome ?? {};
	if (how === 'rolledBack') return `修改后，Swarm 在 ${seconds} 秒后回滚了有问题的版本。`;
	if (kind === 'update-stuck') return '修改后，更新顺利完成了。';
	if (kind === 'never-starts') return `修改后，\`${service}\` 启动成功了。`;
	if (kind === 'needs-manager') return `修改后，\`${service}\` 只在管理节点上运行。`;
	if (how === 'keptRunning') return `修改后，少了一个节点，\`${service}\` 也照常运行。`;
	if (failed < before.visits.failed)
		return `修改后，${served + failed} 个请求中有 ${failed} 个失败，之前是 ${before.visits.failed} 个。`;
	return '修改后，同一项测试没有再发现这个问题。';
}
