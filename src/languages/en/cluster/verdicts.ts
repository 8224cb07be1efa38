import type { NodeFinding, Refusal, SchedulerChoice } from '../../../core/trace-events.ts';
import { isTieBroken, resourceText } from '../../../core/view/text/findings.ts';
import { count } from './phrases.ts';

function refused(refusal: Refusal): string[] {
	switch (refusal.filter) {
		case 'available':
			return [{ down: 'Down', drain: 'drained', pause: 'paused' }[refusal.state]];
		case 'resources': {
			if (refusal.lacks === 'generic') return [`not enough ${refusal.kind}`];
			const left = resourceText(refusal.lacks, refusal.left);
			return [`only ${left} left to reserve`, `${left} left`];
		}
		case 'plugin':
			return [`no ${refusal.name} plugin`, 'no plugin'];
		case 'constraint':
			return [
				`needs ${refusal.constraint}`,
				`needs ${refusal.constraint.replace(/^node\.(?:labels\.)?/, '')}`,
				'constraint'
			];
		case 'platform':
			return [`no image for ${refusal.platform}`, 'platform'];
		case 'port':
			return [`port ${refusal.port} is already in use`, 'port in use'];
		case 'max replicas':
			return [`at its limit of ${count(refusal.max, 'replica')}`, 'at its limit'];
		case 'volume':
			return ["can't provide the volume", 'no volume'];
	}
}

/** Says what the scheduler found on one node, longest first. */
export function verdict(finding: NodeFinding, choice: SchedulerChoice | undefined, service: string): string[] {
	const { refusal, failures, ofService, inAll, nodeId } = finding;
	if (refusal) return refused(refusal);
	const isChosen = choice?.nodeId === nodeId;
	if (isChosen && choice.kind === 'global') return ['one task on every node', 'global'];
	if (isChosen && choice.kind === 'only')
		return [finding.group ? 'the only suitable node of its group' : 'the only suitable node', 'suitable'];
	if (failures > 0) return [`${service} has failed here ${failures} times`, `${failures} failures`];
	const total = choice && isTieBroken(choice) ? `, ${inAll} in all` : '';
	const numbers = [
		`has ${count(ofService, 'task')} of ${service}${total}`,
		`has ${ofService}${total}`,
		String(ofService)
	];
	const reason =
		isChosen &&
		{
			fewest: 'the fewest',
			'fewest in all': 'the fewest',
			random: 'a tie, so drawn at random',
			turn: 'next in turn',
			global: '',
			only: ''
		}[choice.kind];
	return reason ? [`${numbers[0]}: ${reason}`, `${numbers[1]}: ${reason}`, ...numbers.slice(1)] : numbers;
}
