import { markOfMachine, type MachineMark } from '../../../core/view/machine-mark.ts';
import type { PageTexts } from '../../../languages/en/page.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

export function markOf(session: Session, machine: string): MachineMark {
	return markOfMachine(session.facts.cluster, machine, session.shapeOf(machine));
}

/** Returns a label for a machine that's down, off or paused, or undefined if it's running normally. */
export function conditionLabel({ condition }: MachineMark, t: PageTexts['terminal']): string | undefined {
	return condition === 'down'
		? t.down
		: condition === 'off'
			? t.noPower
			: condition === 'paused'
				? t.paused
				: undefined;
}
