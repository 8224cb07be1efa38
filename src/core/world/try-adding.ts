// An added machine exists from the start of a replay, so earlier inputs can find it. This file works out which do.
import { isAuxiliary } from '../trace-events.ts';
import { withMachines } from './added-machines.ts';
import type { MachineShape } from './cluster-shape.ts';
import type { Input, Recording } from './recording.ts';
import type { World } from './world.ts';

/** What it takes to replay a recording with one more machine. */
export interface AddingTrial {
	/** The recording's inputs. Where Tab would now complete something else, they have the text that it inserted. */
	inputs: Input[];
	/** The first command or fault that turns out differently, if any. */
	changed?: string;
}

interface Replay {
	events: { t: number; summary: string; action: string }[];
	/** What each Tab inserted, by its index among the inputs. */
	completions: Map<number, string>;
}

/** How long to watch for differences after the last input, in virtual ms. */
const AFTER_LAST_MS = 60_000;

/** Replays a recording with and without a new machine, and compares the two. */
export function tryAdding(recording: Recording, machine: MachineShape, create: (of: Recording) => World): AddingTrial {
	const end = Math.min(recording.end, (recording.inputs.at(-1)?.t ?? 0) + AFTER_LAST_MS);
	const before = replay(create({ ...recording, inputs: [] }), recording.inputs, end, machine.name);
	const grown = withMachines({ ...recording, inputs: [] }, [machine]);
	const inputs = [...recording.inputs];
	for (;;) {
		const after = replay(create(grown), inputs, end, machine.name);
		const [index = -1, text] =
			[...before.completions].find(([at, was]) => (after.completions.get(at) ?? was) !== was) ?? [];
		const input = inputs[index];
		if (input?.type !== 'key') {
			const changed = firstChange(before, after);
			return { inputs, ...(changed !== undefined && { changed }) };
		}
		// Ctrl+G changes nothing, so it takes the place of a Tab that didn't insert anything.
		inputs[index] = { ...input, data: text || '\x07' };
	}
}

function replay(world: World, inputs: readonly Input[], end: number, added: string): Replay {
	const { sim } = world;
	const found: Replay = { events: [], completions: new Map() };
	let action = '';
	sim.trace.listen((event) => {
		if (event.type === 'command') action = event.line;
		else if (event.type === 'fault' && !action.startsWith('fault ')) action = `fault ${event.text}`;
		// A firewall's report also covers the new machine, and nothing depends on it.
		if (isAuxiliary(event) || event.type === 'net.access') return;
		const where = 'where' in event ? event.where : '';
		if (where === added || event.type === 'net.send' || event.type === 'net.recv') return;
		const detail = event.type === 'command.end' ? `${event.line} ${event.code}` : '';
		found.events.push({ t: event.t, summary: `${event.type} ${where} ${detail}`, action });
	});
	const cursors = new Map<object, number>();
	sim.typingObserver = {
		edited(editor, { key, text, cursor }) {
			const last = world.inputs.at(-1);
			if (key === 'tab' && last?.type === 'key' && last.data === '\t')
				found.completions.set(world.inputs.length - 1, text.slice(cursors.get(editor), cursor));
			cursors.set(editor, cursor);
		},
		entered() {},
		read() {}
	};
	for (const input of inputs) world.plan(input);
	sim.runUntil(end);
	return found;
}

function firstChange({ events: before }: Replay, { events: after }: Replay): string | undefined {
	for (let i = 0; i < Math.max(before.length, after.length); i++) {
		const [was, is] = [before[i], after[i]];
		if (was?.t !== is?.t || was?.summary !== is?.summary) return (is && (!was || is.t <= was.t) ? is : was)!.action;
	}
	return undefined;
}
