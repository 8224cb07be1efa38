import type { ActiveFault } from '../../../core/view/diagnosis/active-faults.ts';
import { clockError } from '../../../core/view/text/faults.ts';
import { percent, THIN_SPACE } from '../../../core/view/text/common.ts';

/** Describes an active fault in a short sentence without a full stop. */
export function brokenText(broken: ActiveFault): string {
	switch (broken.kind) {
		case 'power':
			return `${broken.machine} has no power`;
		case 'daemon':
			return `Docker isn't running on ${broken.machine}`;
		case 'paused':
			return `${broken.machine} is paused`;
		case 'disk':
			return `${broken.machine}'s disk is full`;
		case 'swarm':
			return `Docker on ${broken.machine} has to be restarted to return to the swarm`;
		case 'clock': {
			const { n, unit } = clockError(broken.aheadMs);
			const length = unit === 'd' ? `${n} ${n === 1 ? 'day' : 'days'}` : `${n}${THIN_SPACE}${unit}`;
			return `${broken.machine}'s clock is ${length} ${broken.aheadMs < 0 ? 'behind' : 'ahead'}`;
		}
		case 'port':
			return `Port ${broken.port} on ${broken.machine} is blocked`;
		case 'partition':
			return `The network is split: ${broken.sides.map((side) => side.join(', ')).join(' | ')}`;
		case 'link': {
			const { a, b, delayMs, loss, isCut } = broken;
			if (isCut) return `${a} and ${b} can't reach each other`;
			const parts = [
				...(delayMs > 0 ? [`is ${delayMs}${THIN_SPACE}ms slower`] : []),
				...(loss > 0 ? [`loses ${percent(loss)} of its messages`] : [])
			];
			return `The connection between ${a} and ${b} ${parts.join(' and ')}`;
		}
		case 'loss':
			return `${broken.of === 'raft' ? 'Managers lose' : 'The network loses'} ${percent(broken.loss)} of ${broken.of === 'raft' ? 'the messages they send each other' : 'all requests between nodes'}`;
		case 'registry':
			if (broken.slowness !== undefined) return `Image downloads take ${broken.slowness} times as long`;
			return broken.state === 'slow'
				? 'The image registries are answering slowly'
				: "The image registries aren't answering";
		case 'internet':
			return "The cluster can't reach the internet";
	}
}
