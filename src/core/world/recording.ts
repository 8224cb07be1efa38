import type { EraId } from '../era/era.ts';
import { ERAS, hasEra } from '../era/eras.ts';
import type { ScriptedImage } from '../images/scripted/scripted-image.ts';
import {
	MACHINE_NAME,
	MANAGERS_MAX,
	readMachineExtras,
	WORKERS_MAX,
	type ClusterShape,
	type StartFile
} from './cluster-shape.ts';
import type { Outcome } from './outcome.ts';
import type { PageRequest } from './outside/page.ts';
import { MAX_PUZZLE_GOALS, MAX_SYMPTOM_LENGTH, type Puzzle, type PuzzleGoal } from './puzzle.ts';
import {
	type CONNECTIONS_VERSION,
	type FILES_VERSION,
	type POST_VERSION,
	PUZZLE_VERSION,
	RECORDING_VERSION,
	type START_TIME_VERSION,
	versionOf
} from './recording-version.ts';
import { parseJson } from '../formats/lenient.ts';

export * from './recording-version.ts';

/** Everything needed to replay a session deterministically. */
export interface Recording {
	/** File format version, as returned by `versionOf`. */
	version:
		| typeof RECORDING_VERSION
		| typeof FILES_VERSION
		| typeof POST_VERSION
		| typeof CONNECTIONS_VERSION
		| typeof START_TIME_VERSION
		| typeof PUZZLE_VERSION;
	/** The Swarmlab version that saved the recording. Missing in recordings from 0.1.0. */
	madeBy?: string;
	/**
	 * Virtual time in ms from which docker commands have a startup delay (default 0). Swarmlab 0.1.0 had no delay, so for
	 * its recordings the delay only begins after they end.
	 */
	commandsTakeTimeFrom?: number;
	seed: number;
	/** Docker version of the engines. */
	era: EraId;
	/** Docker version of the clients, if it differs from the engines'. */
	client?: EraId;
	cluster: ClusterShape;
	/** Patterns of image repositories that don't exist in any registry. Defaults to `MISSING_UP_TO_0_3_0`. */
	missingImages?: string[];
	/** ID of the lesson, or '' for the sandbox. */
	lesson: string;
	/** All inputs, in chronological order. */
	inputs: Input[];
	/** Virtual time at which the recording was taken. */
	end: number;
	/** A summary of the swarm at the end of the recording. */
	outcome?: Outcome;
}

/** A user action at virtual time `t`, in ms. It's applied after all simulation events of that millisecond. */
export type Input = { t: number } & InputAction;

export type InputAction =
	/** Raw terminal input from typing or pasting. */
	| { type: 'key'; machine: string; data: string }
	| { type: 'size'; machine: string; columns: number; rows: number }
	/** A fault injected through the UI or API. `text` holds the arguments of the `fault` command. */
	| { type: 'fault'; text: string }
	/**
	 * A command run outside the terminals, by the page API or `swarmlab exec`. `n` is its sequence number, starting at 1.
	 */
	| {
			type: 'run';
			machine: string;
			command: string;
			/** Lines to type into the command. If present, the command runs with a TTY. */
			typed?: string[];
			n: number;
	  }
	/** A navigation in the simulated browser. `n` is its sequence number, starting at 1. */
	| ({ type: 'browse'; n: number } & PageRequest)
	/** Saves a file at an absolute path. */
	| { type: 'file'; machine: string; path: string; text: string }
	/** Saves a file as a change to its previously saved text. See file-inputs.ts. */
	| { type: 'edit'; machine: string; path: string; at: number; remove: number; insert: string }
	/** Navigates to a lesson step. */
	| { type: 'step'; step: string }
	| Puzzle;

export const DAY_MS = 86_400_000;
/**
 * Maximum length of a recording in virtual time. Even a night at full speed stays below this, so a longer recording is
 * corrupt or uses the wrong time unit.
 */
export const MAX_RECORDING_MS = 60 * DAY_MS;
/** Maximum number of terminal columns or rows. The kernel stores each in 16 bits. */
const MAX_TERMINAL_SIZE = 65_535;
const MAX_PORT = 65_535;

/** Thrown if a file isn't a valid recording or has an unsupported version. */
export class RecordingError extends Error {
	override name = 'RecordingError';
	constructor(
		readonly kind: 'not json' | 'not a recording' | 'other version' | 'too long' | 'broken',
		/** The invalid field or value, e.g. 'inputs[3].t'. */
		readonly detail: string
	) {
		super(`${kind}: ${detail}`);
	}
}

/**
 * Parses and validates a recording file.
 * @throws RecordingError
 */
export function readRecording(text: string): Recording {
	const value = parseJson(text);
	if (value === undefined) throw new RecordingError('not json', text.trim().slice(0, 40));
	const record = object(value, 'file');
	if (!('version' in record) || !('inputs' in record)) throw new RecordingError('not a recording', 'version, inputs');
	const { version } = record;
	if (
		typeof version !== 'number' ||
		!Number.isInteger(version) ||
		version < RECORDING_VERSION ||
		version > PUZZLE_VERSION
	)
		throw new RecordingError('other version', String(version));
	const cluster = object(record['cluster'], 'cluster');
	const era = eraId(record['era'], 'era');
	const client = record['client'] === undefined ? {} : { client: eraId(record['client'], 'client') };
	const machines = list(cluster['machines'], 'cluster.machines').map((raw, i) => {
		const machine = object(raw, `cluster.machines[${i}]`);
		const name = string(machine['name'], `cluster.machines[${i}].name`);
		if (!MACHINE_NAME.test(name)) throw new RecordingError('broken', `cluster.machines[${i}].name`);
		const role = machine['role'] === 'worker' ? ('worker' as const) : ('manager' as const);
		const extras = readMachineExtras(machine, (field) => {
			throw new RecordingError('broken', `cluster.machines[${i}].${field}`);
		});
		const own = machine['network'] !== undefined && { network: networkOf(machine, `cluster.machines[${i}].network`) };
		const added = machine['added'] === true && i > 0 && { added: true as const };
		return { name, role, host: number(machine['host'], `cluster.machines[${i}].host`), ...own, ...added, ...extras };
	});
	if (machines.length === 0 || machines.length > MANAGERS_MAX + WORKERS_MAX)
		throw new RecordingError('broken', `cluster.machines: ${machines.length}`);
	const names = new Set(machines.map((m) => m.name));
	const network = networkOf(cluster, 'cluster.network');
	const { classic } = cluster;
	if (classic !== undefined && classic !== 'rc1' && classic !== '1.2.5')
		throw new RecordingError('broken', 'cluster.classic');
	let last = 0;
	const inputs = list(record['inputs'], 'inputs').map((raw, i): Input => {
		const at = `inputs[${i}]`;
		const input = object(raw, at);
		const t = number(input['t'], `${at}.t`);
		if (t < last) throw new RecordingError('broken', `${at}.t: ${t} < ${last}`);
		last = t;
		const machine = (): string => {
			const name = string(input['machine'], `${at}.machine`);
			if (!names.has(name)) throw new RecordingError('broken', `${at}.machine: ${name}`);
			return name;
		};
		switch (input['type']) {
			case 'key':
				return { t, type: 'key', machine: machine(), data: string(input['data'], `${at}.data`) };
			case 'size':
				return {
					t,
					type: 'size',
					machine: machine(),
					columns: number(input['columns'], `${at}.columns`, MAX_TERMINAL_SIZE),
					rows: number(input['rows'], `${at}.rows`, MAX_TERMINAL_SIZE)
				};
			case 'fault':
				return { t, type: 'fault', text: string(input['text'], `${at}.text`) };
			case 'run':
				return {
					t,
					type: 'run',
					machine: machine(),
					command: string(input['command'], `${at}.command`),
					...(input['typed'] === undefined
						? {}
						: { typed: list(input['typed'], `${at}.typed`).map((line) => string(line, `${at}.typed`)) }),
					n: number(input['n'], `${at}.n`)
				};
			case 'browse':
				return {
					t,
					type: 'browse',
					url: string(input['url'], `${at}.url`),
					method: input['method'] === 'POST' ? 'POST' : 'GET',
					body: string(input['body'], `${at}.body`),
					...connectionOf(input['connection'], `${at}.connection`),
					n: number(input['n'], `${at}.n`)
				};
			case 'file':
				return {
					t,
					type: 'file',
					machine: machine(),
					path: path(input['path'], `${at}.path`),
					text: string(input['text'], `${at}.text`)
				};
			case 'edit':
				return {
					t,
					type: 'edit',
					machine: machine(),
					path: path(input['path'], `${at}.path`),
					at: number(input['at'], `${at}.at`),
					remove: number(input['remove'], `${at}.remove`),
					insert: string(input['insert'], `${at}.insert`)
				};
			case 'step':
				return { t, type: 'step', step: string(input['step'], `${at}.step`) };
			case 'puzzle':
				return { t, ...readPuzzle(input, at, t) };
			default:
				throw new RecordingError('broken', `${at}.type: ${String(input['type'])}`);
		}
	});
	const end = number(record['end'], 'end');
	if (end < last) throw new RecordingError('broken', `end: ${end} < ${last}`);
	if (end > MAX_RECORDING_MS) throw new RecordingError('too long', String(Math.round(end / DAY_MS)));
	const shape: ClusterShape = {
		machines,
		formed: cluster['formed'] === true,
		network,
		...(classic === undefined ? {} : { classic }),
		...(cluster['standInRegistries'] === true && { standInRegistries: true }),
		...(cluster['standInStartMs'] !== undefined && {
			standInStartMs: number(cluster['standInStartMs'], 'cluster.standInStartMs', DAY_MS)
		}),
		...(cluster['images'] === undefined ? {} : { images: readImages(cluster['images']) }),
		...(cluster['files'] === undefined ? {} : { files: readFiles(cluster['files'], names) })
	};
	return {
		version: versionOf({ cluster: shape, inputs }),
		...(record['madeBy'] === undefined ? {} : { madeBy: string(record['madeBy'], 'madeBy') }),
		...commandTime(record, end),
		seed: number(record['seed'], 'seed'),
		era,
		...client,
		cluster: shape,
		...(record['missingImages'] !== undefined && {
			missingImages: list(record['missingImages'], 'missingImages').map((name) => string(name, 'missingImages'))
		}),
		lesson: typeof record['lesson'] === 'string' ? record['lesson'] : '',
		inputs,
		end,
		...(record['outcome'] === undefined ? {} : { outcome: readOutcome(record['outcome']) })
	};
}

/** Returns a recording with the same setup and seed, but no inputs. */
export function beginningOf({ seed, era, client, cluster, missingImages, lesson }: Recording): Recording {
	const version = versionOf({ cluster, inputs: [] });
	return {
		version,
		seed,
		era,
		...(client && { client }),
		cluster,
		...(missingImages && { missingImages }),
		lesson,
		inputs: [],
		end: 0
	};
}

function commandTime(record: Record<string, unknown>, end: number): Pick<Recording, 'commandsTakeTimeFrom'> {
	const from = record['commandsTakeTimeFrom'];
	if (from !== undefined) return { commandsTakeTimeFrom: number(from, 'commandsTakeTimeFrom') };
	// Recordings from 0.1.0 have no `madeBy`. Preserve their timing, unless they are empty.
	return record['madeBy'] === undefined && end > 0 ? { commandsTakeTimeFrom: end + 1 } : {};
}

function connectionOf(connection: unknown, at: string): Pick<PageRequest, 'connection'> {
	if (connection === 'kept' || connection === 'new') return { connection };
	if (connection !== undefined) throw new RecordingError('broken', at);
	return {};
}

/** @param t the virtual time at which the puzzle begins */
function readPuzzle(input: Record<string, unknown>, at: string, t: number): Puzzle {
	const goals = list(input['goals'], `${at}.goals`);
	if (goals.length === 0 || goals.length > MAX_PUZZLE_GOALS) throw new RecordingError('broken', `${at}.goals`);
	return {
		type: 'puzzle',
		symptom: string(input['symptom'], `${at}.symptom`).slice(0, MAX_SYMPTOM_LENGTH),
		goals: goals.map((goal, i) => readGoal(goal, `${at}.goals[${i}]`, t))
	};
}

function readGoal(value: unknown, at: string, t: number): PuzzleGoal {
	const goal = object(value, at);
	const { kind } = goal;
	const workedAt = number(goal['workedAt'], `${at}.workedAt`, t);
	const text = (field: string): string => string(goal[field], `${at}.${field}`);
	switch (kind) {
		case 'data':
			return { kind, service: text('service'), workedAt };
		case 'quorum':
			return { kind, workedAt };
		case 'port':
			return { kind, port: number(goal['port'], `${at}.port`, MAX_PORT), service: text('service'), workedAt };
		case 'replicas':
			return {
				kind,
				service: text('service'),
				count: number(goal['count'], `${at}.count`),
				image: text('image'),
				workedAt
			};
		case 'node':
			return { kind, machine: text('machine'), workedAt };
		default:
			throw new RecordingError('broken', `${at}.kind`);
	}
}

function readOutcome(value: unknown): Outcome {
	const outcome = object(value, 'outcome');
	const texts = (kind: keyof Outcome): Record<string, string> =>
		Object.fromEntries(
			Object.entries(object(outcome[kind], `outcome.${kind}`)).map(([name, text]) => [
				name,
				string(text, `outcome.${kind}.${name}`)
			])
		);
	return { nodes: texts('nodes'), services: texts('services') };
}

/** Reads a lesson's custom images. Only their basic structure is validated. */
function readImages(value: unknown): ScriptedImage[] {
	return list(value, 'cluster.images').map((raw, i) => {
		const image = object(raw, `cluster.images[${i}]`);
		string(image['name'], `cluster.images[${i}].name`);
		list(image['tags'], `cluster.images[${i}].tags`).forEach((tag) => string(tag, `cluster.images[${i}].tags`));
		list(image['log'], `cluster.images[${i}].log`);
		object(image['replies'], `cluster.images[${i}].replies`);
		return image as unknown as ScriptedImage;
	});
}

function readFiles(value: unknown, machines: ReadonlySet<string>): StartFile[] {
	return list(value, 'cluster.files').map((raw, i) => {
		const at = `cluster.files[${i}]`;
		const file = object(raw, at);
		const machine = string(file['machine'], `${at}.machine`);
		if (!machines.has(machine)) throw new RecordingError('broken', `${at}.machine: ${machine}`);
		return {
			machine,
			path: path(file['path'], `${at}.path`),
			text: string(file['text'], `${at}.text`),
			...(file['executable'] === true && { executable: true })
		};
	});
}

function path(value: unknown, at: string): string {
	const text = string(value, at);
	if (!text.startsWith('/')) throw new RecordingError('broken', at);
	return text;
}

function eraId(value: unknown, at: string): EraId {
	const id = string(value, at);
	// Keep the word `era` in this message, because the UI matches on it to explain the error.
	if (!hasEra(id)) throw new RecordingError('broken', `era ${id} (known: ${ERAS.map((e) => e.id).join(', ')})`);
	return id as EraId;
}

function object(value: unknown, at: string): Record<string, unknown> {
	if (typeof value !== 'object' || value === null || Array.isArray(value))
		throw new RecordingError(at === 'file' ? 'not a recording' : 'broken', at);
	return value as Record<string, unknown>;
}

function list(value: unknown, at: string): unknown[] {
	if (!Array.isArray(value)) throw new RecordingError('broken', at);
	return value;
}

function string(value: unknown, at: string): string {
	if (typeof value !== 'string') throw new RecordingError('broken', at);
	return value;
}

function number(value: unknown, at: string, max = Infinity): number {
	if (typeof value !== 'number' || !Number.isInteger(value) || value < 0 || value > max)
		throw new RecordingError('broken', at);
	return value;
}

function networkOf(fields: Record<string, unknown>, at: string): string {
	const network = string(fields['network'], at);
	if (!/^(\d{1,3}\.){3}$/.test(network)) throw new RecordingError('broken', at);
	return network;
}
