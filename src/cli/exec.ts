import { formatAction, type LessonCommand } from '../core/lesson/lesson-types.ts';
import { COMMAND_LIMIT_MS, TIMED_OUT } from '../core/lesson/run/player.ts';
import { ERAS } from '../core/era/eras.ts';
import { DEFAULT_ERA, type EraId } from '../core/era/era.ts';
import { LessonError } from '../core/lesson/lesson-error.ts';
import { isAuxiliary } from '../core/trace-events.ts';
import type { ClusterShape } from '../core/world/cluster-shape.ts';
import { RECORDING_VERSION, type Recording } from '../core/world/recording.ts';
import { PREEMPT_AFTER_MS, type RunResult } from '../core/world/run-queue.ts';
import { World } from '../common/eager-world.ts';
import { InputError } from '../site/input-error.ts';
import { parseOptions, type OptionRow } from './arguments.ts';
import { parseEra, UsageError } from './usage-error.ts';
import { formatInternalError } from './internal-error.ts';
import { loadRecording } from './lessons/record.ts';
import { readInput } from './read-input.ts';
import { playStep } from './play-script.ts';
import { formedShape, parseScript, type ScriptStep } from './script.ts';

export const EXEC_OPTIONS: readonly OptionRow[] = [
	{
		name: 'era',
		value: 'ERA',
		text: `Docker version: ${ERAS.map((era) => era.id).join(', ')} (default ${DEFAULT_ERA})`
	},
	{ name: 'client', value: 'ERA', text: 'version of the docker client (default: the same as --era)' },
	{
		name: 'cluster',
		value: 'SIZE',
		text: 'size of the swarm: 3m2w means three managers and two workers (default 1m0w)'
	},
	{ name: 'seed', value: 'N', text: 'seed for the random numbers; the same seed gives the same output (default 1)' },
	{
		name: 'from',
		value: 'FILE',
		text: 'begin at the end of a recording, such as one from "swarmlab import" or from the page'
	},
	{ name: 'trace', text: 'after each command, also print the new events of the simulation' },
	{ name: 'json', text: 'print one JSON object per command: {machine, command, code, stdout, stderr, t}' }
];

/**
 * Runs a script (see script.ts) and prints a transcript.
 * @returns 1 if a script line is invalid, otherwise 0, even if simulated commands fail
 * @throws UsageError if the script specifies an invalid cluster
 */
export function exec(argv: readonly string[]): number {
	const options = parseOptions(argv, EXEC_OPTIONS);
	const file = options.positionals[0];
	const text = readInput(file ?? 0);
	const era = parseEra(options.text('era', DEFAULT_ERA));
	const name = file ?? 'standard input';
	const steps = parseScript(text);
	const impossible = steps.find((step) => step.type === 'problem' && step.isCluster);
	if (impossible?.type === 'problem') throw new UsageError(`${name}:${impossible.line}: ${impossible.text}`);
	const from = options.text('from', '');
	const other = ['era', 'client', 'cluster', 'seed'].find((option) => options.has(option));
	if (from !== '' && other !== undefined)
		throw new UsageError(`the recording already says what --${other} does. Use --from without it`);
	const script = new Script(steps, {
		name,
		...(from !== '' && { recording: recordingFrom(from) }),
		era,
		client: parseEra(options.text('client', era)),
		seed: options.count('seed', 1),
		shape: formedShape(options.text('cluster', '1m0w')),
		trace: options.has('trace'),
		json: options.has('json')
	});
	return script.run() ? 0 : 1;
}

/** @throws InputError */
function recordingFrom(file: string): Recording {
	try {
		return loadRecording(file);
	} catch (error) {
		if (!(error instanceof LessonError)) throw error;
		throw new InputError(error.message);
	}
}

interface ScriptOptions {
	/** The script's file name, for error messages. */
	name: string;
	era: EraId;
	client: EraId;
	seed: number;
	shape: ClusterShape;
	/** A recording to replay before the script starts. */
	recording?: Recording;
	trace: boolean;
	json: boolean;
}

class Script {
	private world: World | undefined;
	private commands = 0;
	private noted = 0;
	private traced = 0;

	constructor(
		private readonly steps: readonly ScriptStep[],
		private readonly options: ScriptOptions
	) {
		const { recording } = options;
		if (!recording) return;
		this.world = new World(recording);
		this.world.sim.runUntil(recording.end);
		this.traced = this.world.sim.trace.retained.length;
	}

	run(): boolean {
		let ok = true;
		for (const step of this.steps) {
			try {
				ok = this.step(step) && ok;
			} catch (error) {
				// Stop after an internal error, because the simulation's state may be corrupt.
				return this.reportError(step.line, formatInternalError(error));
			}
		}
		if (!this.options.json)
			process.stdout.write(
				`# ${this.commands} commands, ${(this.getWorld().sim.now / 1000).toFixed(1)} virtual seconds\n`
			);
		return ok;
	}

	private step(step: ScriptStep): boolean {
		if (step.type === 'cluster') {
			if (this.world)
				return this.reportError(step.line, 'the cluster already exists. Choose it once, before the first command.');
			this.world = this.build(step.shape);
			return true;
		}
		const t = step.type === 'command' ? this.getWorld().sim.now : 0;
		const { played, problem } = playStep(step, () => this.getWorld(), this.options.name);
		if (problem !== undefined) return this.reportError(step.line, problem);
		if (played.length === 0) return true;
		const { action, result } = played[0]!;
		if (action.type === 'command') this.printCommand(action, result, t);
		else if (step.type !== 'wait' && !this.options.json)
			process.stdout.write(`${step.type === 'fault' ? formatAction(action) : step.source}\n`);
		this.printNotes();
		this.printTrace();
		return true;
	}

	private printCommand({ node: machine, text: command }: LessonCommand, result: RunResult, t: number): void {
		this.commands++;
		const { code, stdout } = result;
		const stderr =
			code === TIMED_OUT
				? `swarmlab: still running after ${COMMAND_LIMIT_MS / 1000} virtual seconds. The next command on ${machine} waits for it, and stops it after ${PREEMPT_AFTER_MS / 1000}.\n`
				: result.stderr;
		if (this.options.json) {
			process.stdout.write(`${JSON.stringify({ machine, command, code, stdout, stderr, t })}\n`);
		} else {
			process.stdout.write(`${machine}$ ${command.replace(/\n/g, '\n> ')}\n${stdout}${stderr}`);
			if (!/(^|\n)$/.test(stdout + stderr)) process.stdout.write('\n');
			if (code !== 0) process.stdout.write(`# exit ${code}\n`);
		}
	}

	private printNotes(): void {
		const notes = this.getWorld().sim.notes.all();
		// With --json, write notes to stderr so that stdout only contains JSON.
		for (const note of notes.slice(this.noted))
			(this.options.json ? process.stderr : process.stdout).write(`${note}\n`);
		this.noted = notes.length;
	}

	private printTrace(): void {
		if (!this.options.trace) return;
		const kept = this.getWorld().sim.trace.retained;
		for (; this.traced < kept.length; this.traced++) {
			const event = kept[this.traced]!;
			if (isAuxiliary(event)) continue;
			const { t, seq, cause, type, ...rest } = event;
			process.stdout.write(
				`#   ${String(t).padStart(8)} ${seq}${cause ? `<${cause}` : ''} ${type} ${JSON.stringify(rest)}\n`
			);
		}
	}

	private reportError(line: number, problem: string): boolean {
		process.stderr.write(`${this.options.name}:${line}: ${problem}\n`);
		return false;
	}

	private getWorld(): World {
		this.world ??= this.build(this.options.shape);
		return this.world;
	}

	private build(cluster: ClusterShape): World {
		const { seed, era, client } = this.options;
		return new World({
			version: RECORDING_VERSION,
			seed,
			era,
			client,
			cluster,
			missingImages: [],
			lesson: '',
			inputs: [],
			end: 0
		});
	}
}
