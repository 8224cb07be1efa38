import type { Recording } from '../world/recording.ts';
import type { World } from '../world/world.ts';
import { Cells, Writing, type Entry, type Traced } from './entry.ts';
import { Keyboard } from './keyboard.ts';
import { MIN_BROUGHT_LENGTH, Saves } from './saves.ts';
import type { Supplies } from './supplies.ts';
import { Typing } from './typing.ts';
import { watchReplay, type Replay, type Session } from './watch-replay.ts';

/** What the learner has written in some sessions, and what came of it. */
export interface Reading {
	writing: Writing;
	/** The virtual time of each cell. */
	times: readonly number[];
	/** For each session and each of its inputs, the input's texts. */
	texts: (readonly Traced[])[][];
	/** The versions of saved files that are among the entries, by the text of their input. */
	versions: Map<Traced, Entry>;
	replays: Replay[];
}

/** Replays sessions to find out what their keystrokes, saves and requests have written. */
export function readSessions(
	sessions: readonly Session[],
	createWorld: (beginning: Recording) => World,
	supplies: Supplies
): Reading {
	const cells = new Cells();
	const reading: Reading = { writing: new Writing(), times: cells.times, texts: [], versions: new Map(), replays: [] };
	const { writing } = reading;
	for (const session of sessions) {
		const { recording } = session;
		const texts = cells.of(
			recording.inputs,
			JSON.stringify([recording.lesson, recording.seed, recording.cluster.files])
		);
		const world = createWorld({ ...recording, inputs: [] });
		const keyboard = new Keyboard(world.sim);
		const typing = (world.sim.typingObserver = new Typing(keyboard, writing));
		const saves = new Saves(recording, writing, reading.versions, (text) => supplies.hasMostOf(text));
		const add = (text: Traced, kind: Entry['kind']): unknown =>
			writing.entries.push({ ...text, kind, name: '', isDraft: false });
		const replay = watchReplay({ ...session, needsHash: false }, world, (input, index) => {
			const [first, ...rest] = texts[index]!;
			saves.add(input, texts[index]!, ({ machine, path }) => world.readFile(machine, path) ?? '');
			if (input.type === 'key') keyboard.press(world.machine(input.machine).isOn ? input.machine : 'off', first!);
			else if (input.type === 'browse') {
				add(first!, 'address');
				add(rest[0]!, 'form');
			} else if (input.type === 'run') {
				add(first!, 'command');
				typing.command = input.command;
				for (const line of rest) keyboard.press(input, line);
			}
		});
		typing.finish();
		saves.finish();
		reading.texts.push(texts);
		reading.replays.push(replay);
	}
	for (const entry of writing.entries)
		if (entry.kind === 'nano') entry.isBrought = isPasted(entry, cells.times) && !supplies.hasMostOf(entry.text);
	return reading;
}

/** Returns true if at least half of a text has arrived at one time. */
function isPasted({ cells }: Traced, times: readonly number[]): boolean {
	const groups = Map.groupBy(cells, (cell) => times[cell]);
	groups.delete(undefined);
	return [...groups.values()].some(({ length }) => length >= Math.max(MIN_BROUGHT_LENGTH, cells.length / 2));
}
