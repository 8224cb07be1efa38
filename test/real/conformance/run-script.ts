import type { EraId } from '../../../src/core/era/era.ts';
import { eraOf } from '../../../src/core/era/eras.ts';
import type { ClusterShape } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { playStep } from '../../../src/cli/play-script.ts';
import { formedShape, type ScriptStep } from '../../../src/cli/script.ts';
import { OurSide } from './our-side.ts';
import { isPlainDocker, type RecordedCommand } from './recorded-command.ts';
import { RealSide } from './real-side.ts';
import type { Line, Outcome, Side } from './side.ts';

export interface Difference {
	line: number;
	command: string;
	what: 'stdout' | 'stderr' | 'exit code';
	real: string;
	ours: string;
}

export interface ScriptResult {
	commands: number;
	/** The number of commands skipped because they need a newer client. */
	skipped: number;
	equal: number;
	differences: Difference[];
	/** Lines of the script that couldn't be used. */
	problems: string[];
}

export interface ConformanceOptions {
	/** Path of the real client. */
	client: string;
	clientVersion: string;
	clientCommit: string;
	/** Version of our client. */
	era: EraId;
	engines: EraId;
	seed: number;
	/** Called for every plain docker command that the real client ran. */
	onRecorded?: (command: RecordedCommand) => void;
}

/** The placeholders that a docker client reports if it was built without metadata. Source: docker/cli cli/version/version.go. */
const UNKNOWN_BUILD = { gitCommit: 'unknown-commit', built: 'unknown-buildtime', platform: '' };

/** Runs one script with the real docker client and with ours, and compares their output. */
export async function runScript(steps: readonly ScriptStep[], options: ConformanceOptions): Promise<ScriptResult> {
	const result: ScriptResult = { commands: 0, skipped: 0, equal: 0, differences: [], problems: [] };
	let sides: [RealSide, Side] | undefined;
	const theSides = (shape: ClusterShape = formedShape('1m0w')): [RealSide, Side] =>
		(sides ??= [new RealSide(createWorld(shape, options), options.client), new OurSide(ourWorld(shape, options))]);
	let next: Pick<Line, 'tty' | 'keys' | 'interruptMs'> = { tty: false, keys: [] };
	let isSkipping = false;
	try {
		for (const step of steps) {
			switch (step.type) {
				case 'problem':
				case 'warning':
					result.problems.push(`line ${step.line}: ${step.text}`);
					break;
				case 'cluster':
					// A file may switch to a new cluster halfway through.
					sides?.forEach((side) => side.close());
					sides = undefined;
					theSides(step.shape);
					break;
				case 'wait':
				case 'fault':
				case 'reboot':
				case 'change':
					for (const { world } of theSides()) {
						const { problem } = playStep(step, () => world, 'script');
						if (problem !== undefined) result.problems.push(`line ${step.line}: ${problem}`);
					}
					break;
				case 'tty':
					next = { ...next, tty: true };
					break;
				case 'keys':
					next = { ...next, keys: [...next.keys, { ms: step.ms, text: step.text }] };
					break;
				case 'interrupt':
					next = { ...next, interruptMs: step.ms };
					break;
				case 'since':
					isSkipping = isOlder(options.clientVersion, step.version);
					break;
				case 'command': {
					const line: Line = { ...next, machine: step.node, command: step.text };
					if (step.typed) result.problems.push(`line ${step.line}: use \`# keys\` to type into the real client`);
					next = { tty: false, keys: [] };
					if (isSkipping) {
						result.skipped++;
						break;
					}
					await compare(line, step.line, theSides(), result, options.onRecorded);
				}
			}
		}
	} finally {
		sides?.forEach((side) => side.close());
	}
	return result;
}

async function compare(
	line: Line,
	number: number,
	[real, ours]: [RealSide, Side],
	result: ScriptResult,
	onRecorded: ConformanceOptions['onRecorded']
): Promise<void> {
	const nowMs = real.world.sim.wallMs;
	real.recorder.begin();
	const theirs = await real.run(line);
	const { machine, command } = line;
	if (onRecorded && !line.tty && isPlainDocker(command))
		onRecorded({ line: number, machine, command, nowMs, ...theirs, exchanges: real.recorder.taken() });
	const own = await ours.run(line);
	result.commands++;
	const found = differences(theirs, own).map((difference) => ({ line: number, command: line.command, ...difference }));
	if (found.length === 0) result.equal++;
	result.differences.push(...found);
	// Synchronize the two simulations' clocks, because the command may have taken longer with one client.
	const now = Math.max(real.world.sim.now, ours.world.sim.now);
	for (const { world } of [real, ours]) world.sim.runUntil(now);
}

function differences(real: Outcome, ours: Outcome): Omit<Difference, 'line' | 'command'>[] {
	const found: Omit<Difference, 'line' | 'command'>[] = [];
	for (const what of ['stdout', 'stderr'] as const)
		if (inOrder(real[what]) !== inOrder(ours[what])) found.push({ what, real: real[what], ours: ours[what] });
	if (real.code !== ours.code) found.push({ what: 'exit code', real: String(real.code), ours: String(ours.code) });
	return found;
}

/** Creates the world for our client. If the real client lacks build metadata, as conda-forge's does, ours omits it too. */
function ourWorld(cluster: ClusterShape, options: ConformanceOptions): World {
	const world = createWorld(cluster, options);
	if (options.clientCommit !== UNKNOWN_BUILD.gitCommit) return world;
	const era = eraOf(options.era);
	for (const { name } of cluster.machines)
		world.machine(name).useClient({ ...era, client: { ...era.client, ...UNKNOWN_BUILD } });
	return world;
}

function createWorld(cluster: ClusterShape, { era, engines, seed }: ConformanceOptions): World {
	const client = engines === era ? {} : { client: era };
	return new World({
		version: RECORDING_VERSION,
		// Disable our client's startup delay, because no virtual time passes while the real client starts.
		commandsTakeTimeFrom: Infinity,
		seed,
		era: engines,
		...client,
		cluster,
		lesson: '',
		inputs: [],
		end: 0
	});
}

/** Patterns for one task's line in a service's progress output, with and without cursor movements. */
const LABEL = String.raw`(?:[0-9]+/[0-9]+|[a-z0-9]{12}|[a-z0-9]{25}): [^\r\n]*`;
const TASK = String.raw`${LABEL}\n|\x1b\[\d+A\x1b\[2K\r${LABEL}\r\x1b\[\d+B(?:\r\n)?`;
const TASKS = new RegExp(`(?:${TASK})+`, 'g');
const ONE_TASK = new RegExp(TASK, 'g');

/** Matches consecutive rows of `docker images` that have the same image ID. */
const SAME_IMAGE = /^\S+ +\S+ +([0-9a-f]{12}|sha256:\w+) .*\n(?:\S+ +\S+ +\1 .*\n)+/gm;

/**
 * Sorts the output that the real client prints in random Go map order: task progress lines (whose positions and numbers
 * are also removed), the runtimes in `docker info`, and an image's repositories.
 * Source: docker/cli cli/command/service/progress/progress.go, `tasksBySlot`, `tasksByNode`; cli/command/system/info.go;
 * cli/command/formatter/image.go, `repoTags`.
 */
function inOrder(text: string): string {
	const sorted = text
		.replace(/^ Runtimes: (.*)$/gm, (_, names: string) => ` Runtimes: ${names.split(' ').sort().join(' ')}`)
		.replace(SAME_IMAGE, (rows) => `${rows.trimEnd().split('\n').sort().join('\n')}\n`);
	// Before sorting, remove the extra newline that's printed when a task's progress line is first drawn.
	return sorted
		.replace(/\r\n(?=\x1b\[\d+A\x1b\[2K\r(?:[0-9]+\/[0-9]+|[a-z0-9]{12}|[a-z0-9]{25}): )/g, '')
		.replace(TASKS, (tasks) =>
			tasks
				.match(ONE_TASK)!
				.map((task) => task.replace(/\x1b\[\d+[AB]|\r\n$/g, '').replace(/\d+(?=\/\d+: )/, 'n'))
				.sort()
				.join('')
		);
}

/** Compares versions numerically. For example, '20.10.24+dfsg1' is older than '28.2'. */
function isOlder(version: string, than: string): boolean {
	const numbers = (text: string): number[] => text.split(/[.+]/).map((part) => Number.parseInt(part, 10) || 0);
	const left = numbers(version);
	for (const [i, wanted] of numbers(than).entries()) if ((left[i] ?? 0) !== wanted) return (left[i] ?? 0) < wanted;
	return false;
}
