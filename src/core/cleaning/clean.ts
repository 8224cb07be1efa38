import type { Hidden } from '../redaction/hidden.ts';
import type { Recording } from '../world/recording.ts';
import type { World } from '../world/world.ts';
import { chooseReplacements } from './placeholders.ts';
import { readSessions, type Reading } from './read-sessions.ts';
import { rewrite } from './rewrite.ts';
import { Supplies } from './supplies.ts';
import { takeInventory, type Inventory, type Value } from './values.ts';
import { watchReplay, type Replay, type Session } from './watch-replay.ts';

export type { Session };

/** One of the learner's own values. */
export interface OwnValue extends Hidden {
	/** True if `value` is the path of a brought file, and stands for its parts that can't be checked. */
	isFile?: true;
}

export interface Cleaned {
	/** The recordings, in the order of the sessions. One without a replacement is the same object as before. */
	recordings: Recording[];
	/** For each changed recording, its trace's hash if that was asked for, and its commands by their events' numbers. */
	traces: ({ hash: string | undefined; commands: ReadonlyMap<number, string> } | undefined)[];
	/** The values that were replaced or kept. */
	values: OwnValue[];
	/** The replaced values without which a session turns out differently. */
	needed: OwnValue[];
}

export interface CleanOptions {
	createWorld(beginning: Recording): World;
	/** The values that the learner has chosen to leave in. */
	kept?: readonly string[];
	/** Any further data whose texts aren't the learner's own, such as the sandbox's examples. */
	supplied?: unknown;
	/** Returns true if cleaned recordings earn what the originals do. */
	hasSameMarks?(recordings: readonly Recording[]): boolean;
}

/** After this many replays in search of the needed values, all that are left count as needed. */
const MAX_TRIALS = 24;

/** Replaces the learner's own passwords in sessions, and checks that they still turn out the same. */
export function cleanSessions(sessions: readonly Session[], options: CleanOptions): Cleaned {
	const cleaner = new Cleaner(sessions, options);
	const kept = new Set(options.kept);
	const { recordings, replays, values, isSame } = cleaner.tryWithout(kept, true);
	const replaced = values.filter(({ value }) => !kept.has(value));
	return {
		recordings,
		traces: replays.map((replay) => replay && { hash: replay.end?.hash, commands: replay.commands }),
		values,
		needed: isSame ? [] : neededOf(replaced, (left) => cleaner.tryWithout(new Set([...kept, ...left]), false).isSame)
	};
}

/**
 * Finds the values that have to stay, by hiding as many at once as possible.
 * @param isSameWith tries the sessions with only these values left in
 */
function neededOf(values: readonly OwnValue[], isSameWith: (left: readonly string[]) => boolean): OwnValue[] {
	let needed = [...values];
	let trials = 0;
	const narrow = (group: readonly OwnValue[]): void => {
		if (group.length < 2) return;
		const middle = Math.ceil(group.length / 2);
		for (const half of [group.slice(0, middle), group.slice(middle)]) {
			const left = needed.filter((one) => !half.includes(one));
			if (trials++ >= MAX_TRIALS) return;
			if (left.length > 0 && isSameWith(left.map(({ value }) => value))) needed = left;
			else narrow(half);
		}
	};
	narrow(values);
	return needed;
}

interface CleaningAttempt {
	recordings: Recording[];
	/** Undefined for a recording that hasn't changed. */
	replays: (Replay | undefined)[];
	values: OwnValue[];
	isSame: boolean;
}

class Cleaner {
	private readonly supplies: Supplies;
	private readonly reading: Reading;
	private readonly inventory: Inventory;

	constructor(
		private readonly sessions: readonly Session[],
		private readonly options: CleanOptions
	) {
		const starts = sessions.flatMap(({ recording, lesson }) => [recording.cluster, lesson]);
		this.supplies = new Supplies([...new Set(starts), options.supplied]);
		this.reading = readSessions(sessions, (beginning) => options.createWorld(beginning), this.supplies);
		this.inventory = takeInventory(this.reading, this.supplies);
	}

	/**
	 * Cleans the sessions, and replays those that have changed.
	 * @param withHash false if the result is only compared, so that no replay has to run to its end
	 */
	tryWithout(kept: ReadonlySet<string>, withHash: boolean): CleaningAttempt {
		let trial = this.replace(kept, new Map(), withHash);
		const reprinted = this.reprinted(trial.replays);
		if (reprinted.size > 0) trial = this.replace(kept, reprinted, withHash);
		const { recordings, replays } = trial;
		const isSame =
			replays.every((replay) => !replay) ||
			(replays.every((replay, i) => !replay || replay.results === this.reading.replays[i]!.results) &&
				(this.options.hasSameMarks?.(recordings) ?? true));
		return { ...trial, isSame };
	}

	private replace(
		kept: ReadonlySet<string>,
		reprinted: Map<Value, string | undefined>,
		withHash: boolean
	): Omit<CleaningAttempt, 'isSame'> {
		const { reading, inventory } = this;
		const replacements = chooseReplacements(inventory, reading.writing, this.supplies, kept, reprinted);
		const results = this.sessions.map((session, i) => {
			const inputs = rewrite(session.recording, reading.texts[i]!, reading.versions, replacements);
			if (JSON.stringify(inputs) === JSON.stringify(session.recording.inputs)) return session;
			// The outcome has the names of services, and a password can end up as a name.
			const { outcome, ...recording } = { ...session.recording, inputs };
			const world = this.options.createWorld({ ...recording, inputs: [] });
			const replay = watchReplay({ ...session, recording, needsHash: withHash && session.needsHash === true }, world);
			return { recording: { ...recording, ...(outcome && replay.end && { outcome: replay.end.outcome }) }, replay };
		});
		return {
			recordings: results.map(({ recording }) => recording),
			replays: results.map((result) => ('replay' in result ? result.replay : undefined)),
			values: [
				...replacements.values.map(({ text, label }) => ({ value: text, label })),
				...[...inventory.unchecked.keys()].map((path) => ({ value: path, label: '', isFile: true as const }))
			]
		};
	}

	/**
	 * Finds what the learner copied from an output that the cleaned session no longer has, such as their password's hash.
	 * It's replaced by what the same program prints now.
	 */
	private reprinted(replays: CleaningAttempt['replays']): Map<Value, string | undefined> {
		const reprinted = new Map<Value, string | undefined>();
		for (const value of this.inventory.values) {
			const { text, printed } = value;
			const outputs = printed && replays[printed.session]?.outputs;
			if (!outputs || outputs.some((output) => output.index <= printed.index && output.text.includes(text))) continue;
			const now = outputs
				.find(({ index }) => index === printed.index)
				?.text.slice(printed.at, printed.at + text.length);
			reprinted.set(value, now?.length === text.length && !/\s/.test(now) ? now : undefined);
		}
		return reprinted;
	}
}
