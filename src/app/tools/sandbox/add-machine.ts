// Adds a machine to a running sandbox, by replaying all of its branches with that machine.
import { withMachines } from '../../../core/world/added-machines.ts';
import { addressOf, type MachineShape } from '../../../core/world/cluster-shape.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import type { AddingTrial } from '../../../core/world/try-adding.ts';
import { commonPrefixLength, type Branch } from '../../simulation/session/branches.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { MANAGER_COUNTS, MAX_WORKERS } from './start-shape.ts';

/** As many machines as the set-up allows. */
export const MAX_MACHINES = Math.max(...MANAGER_COUNTS) + MAX_WORKERS;
/** The number of trace events of a machine's boot. Every later event's sequence number grows by it. */
const BOOT_EVENTS = 2;
/** The addresses above this one are left to the router, the browser and the visitors. */
const LAST_HOST = 250;

export interface Addition {
	machine: MachineShape;
	/** Inputs that have to be replaced, in each branch that has them at that index. */
	replaced: { index: number; was: Input; is: Input }[];
	/** An earlier command or fault that would turn out differently, if any. */
	changed: string | undefined;
}

/**
 * Chooses a new machine's address, and finds out what adding it would do to the session's history.
 * @param tryAdding runs `tryAdding` of core/world/try-adding.ts
 */
export async function planAddition(
	session: Session,
	wanted: MachineShape,
	tryAdding: (recording: Recording, machine: MachineShape) => Promise<AddingTrial>
): Promise<Addition> {
	const branches = await session.time.allBranches();
	const { cluster, inputs } = branches[0]!.recording;
	const everything = branches.map((branch) => textOf(branch, 0)).join('\n');
	const machine = { ...wanted, host: Math.max(...cluster.machines.map(({ host }) => host)) };
	// Skip addresses that have been used, because a command that got no answer there would get one now.
	const isFree = (): boolean =>
		cluster.machines.every(({ host }) => host !== machine.host) &&
		!new RegExp(`${addressOf(cluster, machine).replaceAll('.', '\\.')}(?!\\d)`).test(everything);
	for (let tries = 0; tries < LAST_HOST && !isFree(); tries++)
		machine.host = Math.max(2, (machine.host + 1) % LAST_HOST);

	const addition: Addition = { machine, replaced: [], changed: undefined };
	for (const [i, branch] of branches.entries()) {
		const { recording, stopsAt } = branch;
		// The current branch's trial covers the inputs that the others share with it.
		if (!mayFind(machine, textOf(branch, i === 0 ? 0 : commonPrefixLength(recording.inputs, inputs)))) continue;
		const trial = await tryAdding({ ...recording, inputs: recording.inputs.slice(0, stopsAt) }, machine);
		addition.changed ??= trial.changed;
		for (const [index, is] of trial.inputs.entries()) {
			const was = recording.inputs[index]!;
			if (!isSame(was, is)) addition.replaced.push({ index, was, is });
		}
	}
	return addition;
}

export function addMachine(session: Session, { machine, replaced }: Addition): Promise<void> {
	return session.time.rewrite((branch) => {
		const inputs = [...branch.recording.inputs];
		for (const { index, was, is } of replaced) if (isSame(inputs[index], was)) inputs[index] = is;
		return {
			...branch,
			recording: withMachines({ ...branch.recording, inputs }, [machine]),
			moments: branch.moments.map(afterBoot),
			from: branch.from && afterBoot(branch.from)
		};
	});
}

const afterBoot = <T extends { seq: number }>(point: T): T => ({ ...point, seq: point.seq + BOOT_EVENTS });
const isSame = (one: Input | undefined, other: Input): boolean => JSON.stringify(one) === JSON.stringify(other);

/** Returns what a branch has typed, run and saved, from its input `first` on. The timeline has the lines as edited. */
function textOf({ recording, moments }: Branch, first: number): string {
	const inputs = recording.inputs.slice(first);
	const lines = moments.filter(({ t }) => t >= (inputs[0]?.t ?? Infinity)).map(({ text }) => text);
	const typed = inputs.map((input) =>
		input.type === 'key' ? input.data : input.type === 'size' ? '' : JSON.stringify(input)
	);
	return [...lines, typed.join('')].join('\n');
}

/** False if the text is so unlikely to find the machine that it isn't worth two more replays. */
function mayFind({ name }: MachineShape, text: string): boolean {
	const completesNames = text.includes('\t') && /\b(fault|ssh|scp)\b/.test(text);
	// A loop or a script can put the name together, or read it from /etc/hosts.
	return (
		completesNames || text.toLowerCase().includes(name.toLowerCase()) || /\b(partition|hosts|for \w+ in)\b/.test(text)
	);
}
