import { wrapName } from '../../diagrams/layout/text.ts';
import type { Moment } from '../../../simulation/session/timeline.ts';
import { actsOf, editedIn, isAct, type Branch } from '../../../simulation/session/branches.svelte.ts';

/** Of a branch's name in the tree. */
const MOST_LINES = 4;

/** A branch as a line from top to bottom. Times are virtual milliseconds. */
export interface TreeLine {
	id: number;
	letter: string;
	/** What the learner calls it, or the first thing that was done in it, or the file that was edited; '' for the first branch if nothing was. */
	name: string;
	/** Its place from left to right, from 0. */
	column: number;
	from: number;
	to: number;
	/** Column of the branch that it parted from. */
	parent: number | undefined;
	/** Commands and faults that only this branch has. */
	marks: Moment[];
	commands: number;
}

/** The tree of a session's branches. A branch stands right of the one that it parted from. */
export function treeOf(branches: readonly Branch[]): TreeLine[] {
	const lines: TreeLine[] = [];
	for (const branch of branches.toSorted((a, b) => a.id - b.id)) {
		const from = branch.from?.t ?? 0;
		lines.push({
			id: branch.id,
			letter: letterOf(lines.length),
			name: branch.name || shortened(ownAct(branch, branches)) || editedIn(branch).replace(/.*\//, ''),
			column: lines.length,
			from,
			to: Math.max(from, branch.recording.end),
			parent: branch.from && lines.find(({ id }) => id === branch.from?.id)?.column,
			marks: actsOf(branch),
			commands: branch.moments.filter((moment) => moment.kind === 'command' && isAct(moment)).length
		});
	}
	return lines;
}

/** A to Z, then AA, AB … */
const letterOf = (n: number): string =>
	(n < 26 ? '' : letterOf(Math.floor(n / 26) - 1)) + String.fromCharCode(65 + (n % 26));

/** The first thing that only this branch has: others may have parted from it later than it began. */
function ownAct(branch: Branch, all: readonly Branch[]): string {
	const since = Math.min(...all.flatMap(({ from }) => (from?.id === branch.id ? from.seq : [])));
	const acts = actsOf(branch);
	return (acts.find(({ seq }) => seq > since) ?? acts[0])?.text ?? '';
}

/** 'service scale web=5' out of 'mgr1$ docker service scale web=5'. A command of several lines becomes one. */
const shortened = (act: string): string => act.replace(/^\S+\$ (?:docker )?/, '').replace(/\s*\\\s+/g, ' ');

/** A branch's name in a few lines of the typewriter face. The end of a very long one is only in its heading. */
export function nameLines(name: string, width: number, px: number): string[] {
	const lines = wrapName(name, width, px);
	return lines.length <= MOST_LINES ? lines : [...lines.slice(0, MOST_LINES - 1), '…'];
}

/** When two branches have parted. */
export function partedAt(one: Branch, other: Branch, all: readonly Branch[]): number {
	const way = (branch: Branch | undefined): { id: number; until: number }[] => {
		const steps: { id: number; until: number }[] = [];
		for (let until = Infinity; branch;) {
			steps.push({ id: branch.id, until });
			const { from }: Branch = branch;
			until = Math.min(until, from?.t ?? 0);
			branch = all.find(({ id }) => id === from?.id);
		}
		return steps;
	};
	const others = way(other);
	for (const { id, until } of way(one)) {
		const common = others.find((step) => step.id === id);
		if (common) return Math.min(until, common.until);
	}
	return 0;
}
