import {
	BRANCHED_VERSION,
	FILES_VERSION,
	readRecording,
	RecordingError,
	type Recording
} from '../../../core/world/recording.ts';
import type { Branch, KeptBranch, KeptBranches } from './branches.svelte.ts';
import type { Moment } from './timeline.ts';

/** Of a file or a link. Each undo makes one. */
export const MOST_BRANCHES = 2000;
/** In all of them together. Each branch has its own list, also of the inputs that they have in common. */
export const MOST_INPUTS = 20_000_000;

/** A session with all of its branches. */
export interface Branched {
	/** Of the branch in view. */
	recording: Recording;
	branches?: KeptBranches | undefined;
}

/** @throws RecordingError */
export function readRecordingFile(text: string): Branched {
	const recording = readRecording(text);
	const { version, branches } = JSON.parse(text) as { version: number; branches: unknown };
	const hasBranches = version === BRANCHED_VERSION || (version === FILES_VERSION && branches !== undefined);
	return hasBranches ? { recording, branches: readBranches(branches, recording) } : { recording };
}

/** Checks every field. @param recording of the branch in view @throws RecordingError */
export function readBranches(value: unknown, recording: Recording): KeptBranches {
	const { current, others } = fields(value);
	check(Array.isArray(others));
	const inputs = others.length * recording.inputs.length;
	if (others.length > MOST_BRANCHES || inputs > MOST_INPUTS) throw new RecordingError('broken', 'many branches');
	const branches = { current: readHead(current), others: others.map((other) => readBranch(other, recording)) };
	check(new Set([branches.current, ...branches.others].map(({ id }) => id)).size === others.length + 1);
	return branches;
}

function readHead(value: unknown): Pick<Branch, 'id' | 'name' | 'from'> {
	const { id, name, from } = fields(value);
	check(isCount(id) && typeof name === 'string');
	if (from === undefined) return { id, name, from };
	const { id: parent, t, seq } = fields(from);
	// A branch is younger than the one that it has parted from, so the tree has no circles.
	check(isCount(parent) && parent < id && isCount(t) && isCount(seq));
	return { id, name, from: { t, seq, id: parent } };
}

function readBranch(value: unknown, { inputs: shown, seed, era, cluster, version }: Recording): KeptBranch {
	const { same, inputs: given, end: givenEnd, moments, clicks, stopsAt } = fields(value);
	check(isCount(same) && same <= shown.length && Array.isArray(moments));
	check(stopsAt === undefined || isCount(stopsAt));
	const { images: _, files: __, ...machines } = cluster;
	const { inputs, end } = readRecording(
		JSON.stringify({ version, seed, era, cluster: machines, inputs: given ?? null, end: givenEnd })
	);
	check((inputs[0]?.t ?? end) >= (shown[same - 1]?.t ?? 0));
	const texts = Object.entries(fields(clicks)).filter(
		(entry): entry is [string, string] => typeof entry[1] === 'string'
	);
	return {
		...readHead(value),
		moments: moments.map(readMoment),
		clicks: Object.fromEntries(texts),
		...(stopsAt !== undefined && { stopsAt }),
		same,
		inputs,
		end
	};
}

function readMoment(value: unknown): Moment {
	const { t, seq, kind, text } = fields(value);
	check(isCount(t) && isCount(seq) && typeof text === 'string');
	check(kind === 'command' || kind === 'step' || kind === 'fault');
	return { t, seq, kind, text };
}

const isCount = (value: unknown): value is number => Number.isInteger(value) && (value as number) >= 0;

function fields(value: unknown): Record<string, unknown> {
	check(typeof value === 'object' && value !== null);
	return value as Record<string, unknown>;
}

function check(isRight: boolean): asserts isRight {
	if (!isRight) throw new RecordingError('broken', 'branches');
}
