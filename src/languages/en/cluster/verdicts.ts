import type { NodeFinding, Refusal, SchedulerChoice } from '../../../core/trace-events.ts';
import { aroundChoice, groupCount, isTieBroken, refusalsIn, resourceText } from '../../../core/view/text/findings.ts';
import { count } from './phrases.ts';

function refused(refusal: Refusal): string[] {
	switch (refusal.filter) {
		case 'available':
			return [{ down: 'Down', drain: 'drained', pause: 'paused' }[refusal.state]];
		case 'resources': {
			if (refusal.lacks === 'generic') return [`not enough ${refusal.kind}`];
			const left = resourceText(refusal.lacks, refusal.left);
			const what = refusal.lacks === 'cpus' ? 'CPU' : 'memory';
			if (parseFloat(left) === 0) return [`no ${what} left to reserve`, `no ${what} left`];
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
	const [first, second] = refusalsIn(finding);
	if (first) {
		const own = refused(first);
		return second && first.filter !== 'available' ? [`${own[0]}, and ${refused(second)[0]}`, ...own] : own;
	}
	const own = suitable(finding, choice, service);
	const inGroup = choice && finding.failures === 0 && groupCount(finding, choice);
	if (!inGroup) return own;
	const { group } = finding;
	const has = `${group} has ${count(inGroup.tasks, 'task')} of ${service}`;
	if (finding.nodeId === choice.nodeId) {
		const why = inGroup.wentToFewest
			? [`${has}, and no group has fewer`, `${group} has ${inGroup.tasks}: the fewest`]
			: [`${group} is getting its share of ${service}`];
		return [`${why[0]}; ${own[0]}`, ...why, ...own];
	}
	if (group === aroundChoice(choice).group) return own;
	return inGroup.wentToFewest
		? [has, `${group} has ${inGroup.tasks}`, ...own.slice(-1)]
		: [`${group} gets its share separately`, 'other group'];
}

function suitable(finding: NodeFinding, choice: SchedulerChoice | undefined, service: string): string[] {
	const { failures, ofService, inAll, nodeId } = finding;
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
	if (!isChosen) return numbers;
	// Unless the node has the fewest tasks, its number doesn't explain the choice, so the reason stays longest.
	if (choice.kind === 'random')
		return [`${numbers[0]}: a tie, drawn at random`, `${numbers[1]}: drawn at random`, 'drawn at random', 'random'];
	if (choice.kind === 'turn') return [`${numbers[0]}: next in turn`, `${numbers[1]}: next in turn`, 'next in turn'];
	return [`${numbers[0]}: the fewest`, `${numbers[1]}: the fewest`, ...numbers.slice(1)];
}

/** Says why the scheduler has just chosen a node, longest first. */
export function chosen(task: string, { kind }: SchedulerChoice): string[] {
	const why = {
		only: 'the only suitable node',
		global: 'one task on every node',
		random: 'a tie, drawn at random',
		turn: 'next in turn',
		fewest: 'it had the fewest replicas',
		'fewest in all': 'it had the fewest tasks'
	}[kind];
	return [`chosen for ${task}: ${why}`, `chosen for ${task}`, 'chosen'];
}
