import type { Rng } from '../../../../src/core/sim/rng.ts';
import { FAULT_PORTS } from '../../../../src/core/world/fault.ts';

interface Dice {
	readonly rng: Rng;
	readonly names: readonly string[];
	readonly node: string;
	/** A second machine, for faults that involve two. */
	readonly other: string;
}

const link = ({ node, other }: Dice): string => `${node}-${other}`;
const port = ({ node, rng }: Dice): string => `${node} ${FAULT_PORTS[rng.int(FAULT_PORTS.length)]}`;

/** Generators for the arguments of the `fault` command. About a third of them repair something. */
const FAULTS: Readonly<Record<string, (dice: Dice) => string>> = {
	stop: ({ node }) => node,
	start: ({ node }) => node,
	kill: ({ node }) => node,
	'power off': ({ node }) => node,
	'power on': ({ node }) => node,
	pause: ({ node }) => node,
	resume: ({ node }) => node,
	partition({ names, rng }) {
		const shuffled = rng.shuffle([...names]);
		const cut = 1 + rng.int(names.length - 1);
		return `${shuffled.slice(0, cut).join(' ')} | ${shuffled.slice(cut).join(' ')}`;
	},
	heal: () => '',
	'heal partition': () => '',
	'heal link': link,
	cut: link,
	'drop raft': ({ rng }) => `${5 * rng.int(8)}%`,
	'drop call': ({ rng }) => `${5 * rng.int(6)}%`,
	'drop link': (dice) => `${link(dice)} ${10 * dice.rng.int(11)}%`,
	delay: (dice) => `${link(dice)} ${50 * dice.rng.int(10)}ms`,
	block: port,
	unblock: port,
	'internet off': () => '',
	'internet on': () => '',
	'registry slow': () => '',
	'registry off': () => '',
	'registry on': () => '',
	'fill disk': ({ node }) => node,
	'empty disk': ({ node }) => node,
	clock: ({ node, rng }) => `${node} ${['+2h', '-2h', '+1d', '-30s', 'sync'][rng.int(5)]}`,
	repair: () => '',
	'kill task': ({ rng }) => `${['web', 'app'][rng.int(2)]}.${1 + rng.int(3)}`
};

export const FAULT_NAMES = Object.keys(FAULTS);

/** Faults that need two machines. */
const BETWEEN = ['partition', 'heal link', 'cut', 'drop link', 'delay'];

/** Repairs get extra weight, so that the cluster isn't broken all the time. */
const WEIGHTED = [...FAULT_NAMES, 'start', 'start', 'power on', 'resume', 'heal', 'heal', 'partition', 'kill', 'pause'];

export function randomFault(names: readonly string[], rng: Rng): { name: string; fault: string } {
	const [node = '', other = ''] = rng.shuffle([...names]);
	let name = WEIGHTED[rng.int(WEIGHTED.length)]!;
	if (other === '' && BETWEEN.includes(name)) name = 'heal';
	return { name, fault: `${name.replace(' link', '')} ${FAULTS[name]!({ rng, names, node, other })}`.trimEnd() };
}
