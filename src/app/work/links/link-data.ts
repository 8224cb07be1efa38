import { ERA_IDS } from '../../../core/era/era.ts';
import { diagramsOf, type DiagramName } from '../../../core/lesson/lesson-types.ts';
import { isFileInput, isSameLocation, type FileLocation } from '../../../core/world/file-inputs.ts';
import type { Outcome } from '../../../core/world/outcome.ts';
import { readRecording, RecordingError, type Input, type Recording } from '../../../core/world/recording.ts';
import {
	DEFAULT_NETWORK,
	MANAGERS_MAX,
	numberedMachines,
	WORKERS_MAX,
	type ClusterShape,
	type StartFile
} from '../../../core/world/cluster-shape.ts';
import { readBranches, type BranchedRecording } from '../../simulation/session/branched-recording.ts';
import type { SavedBranch, SavedBranches } from '../../simulation/session/branches.svelte.ts';
import type { TimelineEntry } from '../../simulation/session/timeline.ts';
import { shortChecksum } from '../../storage/checksum.ts';

/** The decoded contents of a shared link. */
export interface SharedSession extends BranchedRecording {
	/** The trace's hash at the end of the recording (see `Trace.hash`). */
	hash: string;
	/** The sender's message, or ''. */
	note: string;
	/** Machines whose terminals were shown, the active one first. */
	terminals: string[];
	/** The time to display when the link is opened, by default the end. */
	moment?: SharedMoment;
	/** The diagram to display when the link is opened. */
	diagram?: DiagramName;
}

/** A virtual time, with the sequence number of the event to show in the explanation line. */
export interface SharedMoment {
	t: number;
	seq: number;
}

/** A cluster's encoding in a link. Clusters with default names and addresses use the short tuple form. */
type PackedCluster = [managers: number, workers: number, formed: 0 | 1, standInStartMs?: number] | ClusterShape;

/**
 * An input's encoding in a link. `ms` is the time since the previous input, and `machine` is an index.
 * - Keys: `[ms, machine, text]`, plus the delay until Enter if Enter follows
 * - Terminal size: `[ms, machine, columns, rows]`
 * - Lesson step: `[ms, ID]`
 * - Edit of the last saved file: `[ms, [at, remove, insert]]`
 * - Anything else: `[ms, input]`
 */
type PackedInput =
	| [number, number, string]
	| [number, number, string, number]
	| [number, number, number, number]
	| [number, string]
	| [number, PackedEdit]
	| [number, Omit<Input, 't'>];

type PackedEdit = [at: number, remove: number, insert: string];

/** An inactive branch's encoding in a link. The time of its first input is relative to the start of the session. */
type PackedBranch = Omit<SavedBranch, 'inputs' | 'moments'> & {
	inputs: PackedInput[];
	moments: [t: number, seq: number, kind: TimelineEntry['kind'], text: string][];
};

/** The maximum length of a sender's message when reading a link. The UI only allows 300 characters. */
const MAX_NOTE_LENGTH = 2000;

/**
 * The JSON payload of a link. The keys are short to keep links small. New fields can be added, because older versions
 * ignore unknown fields.
 */
interface LinkData {
	/** The Swarmlab version that created the link. */
	v: string;
	/** The lesson's ID. If set, the cluster is taken from the lesson. Older links also take the seed from there. */
	l?: string;
	/** The `startChecksum` of the lesson's cluster. It's also used to recover the Docker version. */
	m?: string;
	/** The lesson's initial files, in case its author changes them later. Added in link version 3. */
	f?: StartFile[];
	seed?: number;
	era?: string;
	client?: string;
	cluster?: PackedCluster;
	/** The recording's `commandsTakeTimeFrom`. */
	c?: number;
	/** The recording's `missingImages`. */
	x?: string[];
	/** Inputs. */
	i: PackedInput[];
	/** Virtual milliseconds from the last input to the end. */
	e: number;
	/** Hash of the trace. */
	h: string;
	/** The recording's `outcome`. */
	o?: Outcome;
	/** Indexes of the machines whose terminals were shown, the active one first. */
	t: number[];
	/** The sender's note. */
	n?: string;
	/** The virtual time and the event to open at. Versions before 0.2 ignore this, and open at the end. */
	a?: [t: number, seq: number];
	/** The diagram to display. */
	d?: string;
	/** The session's branches. Added in link version 2. */
	b?: [current: SavedBranches['current'], ...others: PackedBranch[]];
}

/** Thrown if the lesson's cluster has changed since the link was created. */
export class LessonChangedError extends Error {
	override name = 'LessonChangedError';
}

/** Thrown if a link refers to a lesson that this site doesn't have. */
export class LessonMissingError extends Error {
	override name = 'LessonMissingError';
	constructor(readonly lesson: string) {
		super(`no such lesson: ${lesson}`);
	}
}

/**
 * Encodes a session as the JSON payload of a link.
 * @param usesLessonCluster true if the cluster matches the lesson's, and can be omitted
 */
export function packSession(session: SharedSession, usesLessonCluster: boolean): string {
	const { recording, branches, hash, note, terminals, moment, diagram } = session;
	const { seed, era, client, cluster, lesson, commandsTakeTimeFrom, inputs, end, outcome } = recording;
	const names = cluster.machines.map(({ name }) => name);
	const start = usesLessonCluster
		? {
				l: lesson,
				m: startChecksum(recording),
				seed,
				...(cluster.files && { f: cluster.files })
			}
		: { seed, era, ...(client && { client }), cluster: packCluster(cluster) };
	const data: LinkData = {
		v: recording.madeBy ?? '',
		...start,
		...(commandsTakeTimeFrom && { c: commandsTakeTimeFrom }),
		...(recording.missingImages && { x: recording.missingImages }),
		i: packInputs(inputs, names),
		e: end - (inputs.at(-1)?.t ?? 0),
		h: hash,
		...(outcome && { o: outcome }),
		t: terminals.map((name) => names.indexOf(name)),
		...(note && { n: note }),
		...(moment && { a: [moment.t, moment.seq] }),
		...(diagram && { d: diagram }),
		...(branches && { b: [branches.current, ...branches.others.map((branch) => packBranch(branch, names))] })
	};
	return JSON.stringify(data);
}

/**
 * Decodes the JSON payload of a link.
 * @param lessonStart returns a lesson's initial recording, or undefined if there's no such lesson
 * @throws LessonMissingError, LessonChangedError, or another error if the text is damaged
 */
export async function unpackSession(
	text: string,
	lessonStart: (lesson: string, seed: number | undefined) => Promise<Recording | undefined>
): Promise<SharedSession> {
	const { v, l, m, f, c, x, i, e, h, o, t, n, a, d, b, cluster, ...start } = JSON.parse(text) as LinkData;
	const lesson = l === undefined ? undefined : await lessonStart(l, start.seed);
	if (l !== undefined && !lesson) throw new LessonMissingError(l);
	const then = lesson && findStartByChecksum(lesson, m);
	if (lesson && !then) throw new LessonChangedError();
	const shape = then ? { ...then.cluster, files: f } : unpackCluster(cluster!);
	const names = shape.machines.map(({ name }) => name);
	const inputs = unpackInputs(i, names);
	const recording = readRecording(
		JSON.stringify({
			...(then ?? { ...start, lesson: '' }),
			version: 1,
			madeBy: v,
			...(c && { commandsTakeTimeFrom: c }),
			cluster: shape,
			missingImages: x,
			inputs,
			...(o && { outcome: o }),
			end: (inputs.at(-1)?.t ?? 0) + e
		})
	);
	if (typeof h !== 'string' || !Array.isArray(t)) throw new Error('the link has no hash or no terminals');
	const terminals = [...new Set(t.flatMap((index) => names[index] ?? []))];
	const diagram = diagramsOf(recording.cluster).find((name) => name === d);
	const isMoment = Array.isArray(a) && a.length === 2 && a.every((part) => Number.isInteger(part) && part >= 0);
	return {
		recording,
		...(b && { branches: unpackBranches(b, recording) }),
		hash: h,
		note: typeof n === 'string' ? n.slice(0, MAX_NOTE_LENGTH) : '',
		terminals,
		...(diagram && { diagram }),
		...(isMoment && { moment: { t: a[0], seq: a[1] } })
	};
}

function packBranch({ inputs, moments, played: _, ...rest }: SavedBranch, names: readonly string[]): PackedBranch {
	return {
		...rest,
		inputs: packInputs(inputs, names),
		moments: moments.map(({ t, seq, kind, text }) => [t, seq, kind, text])
	};
}

function unpackBranches([current, ...packed]: NonNullable<LinkData['b']>, recording: Recording): SavedBranches {
	const names = recording.cluster.machines.map(({ name }) => name);
	const others = packed.map(({ inputs, moments, ...rest }) => ({
		...rest,
		inputs: unpackInputs(inputs, names),
		moments: moments.map(([t, seq, kind, text]) => ({ t, seq, kind, text }))
	}));
	return readBranches({ current, others }, recording);
}

function packInputs(inputs: readonly Input[], names: readonly string[]): PackedInput[] {
	const packed: PackedInput[] = [];
	let last = 0;
	let file: FileLocation | undefined;
	for (const { t, ...input } of inputs) {
		const since = t - last;
		last = t;
		const before = packed.at(-1);
		if (input.type === 'step') packed.push([since, input.step]);
		else if (input.type === 'size') packed.push([since, names.indexOf(input.machine), input.columns, input.rows]);
		else if (input.type === 'edit' && file && isSameLocation(file, input))
			packed.push([since, [input.at, input.remove, input.insert]]);
		else if (input.type !== 'key') packed.push([since, input]);
		else if (input.data === '\r' && before?.length === 3 && names[before[1]] === input.machine)
			packed.splice(-1, 1, [...before, since]);
		else packed.push([since, names.indexOf(input.machine), input.data]);
		if (isFileInput(input)) file = input;
	}
	return packed;
}

/** Decodes inputs without validating them. The caller validates them with `readRecording`. */
function unpackInputs(packed: readonly PackedInput[], names: readonly string[]): Input[] {
	let t = 0;
	let file: FileLocation | undefined;
	return packed.flatMap((input): Input[] => {
		t += input[0];
		if (input.length === 2) {
			const [, what] = input;
			if (typeof what === 'string') return [{ t, type: 'step', step: what }];
			if (Array.isArray(what)) return [{ t, type: 'edit', ...file!, at: what[0], remove: what[1], insert: what[2] }];
			const other = { ...what, t } as Input;
			if (isFileInput(other)) file = { machine: other.machine, path: other.path };
			return [other];
		}
		const machine = names[input[1]]!;
		const [, , data, after] = input;
		if (typeof data === 'number') return [{ t, type: 'size', machine, columns: data, rows: after! }];
		const key: Input = { t, type: 'key', machine, data };
		if (after === undefined) return [key];
		t += after;
		return [key, { t, type: 'key', machine, data: '\r' }];
	});
}

function packCluster(cluster: ClusterShape): PackedCluster {
	const managers = cluster.machines.filter(({ role }) => role === 'manager').length;
	const short: PackedCluster = [managers, cluster.machines.length - managers, cluster.formed ? 1 : 0];
	if (cluster.standInStartMs !== undefined) short.push(cluster.standInStartMs);
	return sameJson(unpackCluster(short), cluster) ? short : cluster;
}

function unpackCluster(cluster: PackedCluster): ClusterShape {
	if (!Array.isArray(cluster)) return cluster;
	const [managers, workers, formed, standInStartMs] = cluster;
	const isPossible = (count: number): boolean => Number.isInteger(count) && count <= MANAGERS_MAX + WORKERS_MAX;
	if (![managers, workers].every(isPossible)) throw new RecordingError('broken', 'cluster.machines');
	return {
		machines: numberedMachines(managers, workers),
		formed: formed === 1,
		network: DEFAULT_NETWORK,
		...(standInStartMs !== undefined && { standInStartMs })
	};
}

/** Returns a short checksum of a recording's seed, Docker version and cluster, excluding its files. */
export function startChecksum({ seed, era, client, cluster }: Recording): string {
	return shortChecksum(sortedJson([seed, era, client, { ...cluster, files: undefined }]));
}

/**
 * Finds the initial recording that matches a link's checksum, or returns undefined. Tries every Docker version and the
 * default network, because the lesson may have changed them since.
 */
export function findStartByChecksum(today: Recording, sum: string | undefined): Recording | undefined {
	return [today.cluster, { ...today.cluster, network: DEFAULT_NETWORK }]
		.flatMap((cluster) => [today.era, ...ERA_IDS].map((era) => ({ ...today, era, cluster })))
		.find((start) => startChecksum(start) === sum);
}

const sameJson = (a: unknown, b: unknown): boolean => sortedJson(a) === sortedJson(b);

/** Like JSON.stringify, but sorts object keys so that equal values give equal text. */
function sortedJson(value: unknown): string {
	return JSON.stringify(value, (_, part: unknown) =>
		typeof part === 'object' && part !== null && !Array.isArray(part)
			? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
			: part
	);
}
