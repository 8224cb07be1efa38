import { fromBase64 } from '../formats/base64.ts';
import { SETTLING_MS } from '../grading/work-limit.ts';
import type { Lesson } from '../lesson/lesson-types.ts';
import { attachRunner } from '../lesson/run/attach-runner.ts';
import { namesIn } from '../redaction/names.ts';
import { fullPath } from '../world/file-inputs.ts';
import { outcomeOf, type Outcome } from '../world/outcome.ts';
import type { Input, Recording } from '../world/recording.ts';
import type { World } from '../world/world.ts';

/** A recording to clean, such as one branch of a session or one attempt at a lesson. */
export interface Session {
	recording: Recording;
	lesson?: Lesson | undefined;
	/** The index of an input that has crashed or hung the simulation. Replays stop before it. */
	stopsAt?: number | undefined;
	/** True if the caller needs the trace's hash. Otherwise, replays end soon after the last input. */
	needsHash?: boolean;
}

/** What a program or a web page has shown. */
export interface Output {
	text: string;
	t: number;
	/** The number of outputs before it. */
	index: number;
}

/** What a replay has shown. */
export interface Replay {
	/** The ticks, the exit codes and the requests' outcomes. Two replays turn out the same if these texts are equal. */
	results: string;
	/** Each distinct output, when it first appeared. */
	outputs: Output[];
	/** The distinct argument lists of programs, after the shell has expanded them. */
	argumentLists: (readonly string[])[];
	secrets: Set<string>;
	/** The files that sed has left. Its arguments don't say which value is a password. */
	edited: { path: string; text: string }[];
	/** The variables of services, as `NAME=value`. */
	variables: Set<string>;
	/** The join tokens and unlock keys. A card can fill one in that was never printed. */
	swarmKeys: Set<string>;
	names: Set<string>;
	/** Maps the sequence number of each command's event to its line. */
	commands: Map<number, string>;
	/** How the recording ends, if the replay has got there. */
	end?: { hash: string; outcome: Outcome };
}

/**
 * Replays a session.
 * @param onInput called at each input's time, before it's applied, and for the inputs that the replay doesn't reach
 */
export function watchReplay(
	{ recording, lesson, stopsAt = Infinity, needsHash = false }: Session,
	world: World,
	onInput: (input: Input, index: number) => void = () => {}
): Replay {
	const { sim, view } = world;
	const runner = lesson && attachRunner(world, lesson);
	const replay: Replay = {
		results: '',
		outputs: [],
		argumentLists: [],
		secrets: new Set(),
		edited: [],
		variables: new Set(),
		swarmKeys: new Set(),
		names: new Set(),
		commands: new Map()
	};
	const addOutput = watchPrograms(world, replay);
	const codes: string[] = [];
	const requests = new Map<string, number>();
	const count = (request: string): unknown => requests.set(request, (requests.get(request) ?? 0) + 1);
	sim.trace.listen((event) => {
		if (event.type === 'command') replay.commands.set(event.seq, event.line);
		else if (event.type === 'command.end') {
			codes.push(`${event.where} ${event.code}`);
			for (const name of namesIn(view)) replay.names.add(name);
			for (const { swarm } of view.stores.values())
				for (const key of swarm ? [swarm.workerToken, swarm.managerToken, swarm.unlockKey] : [])
					replay.swarmKeys.add(key);
		} else if (event.type === 'visit') count(`visit ${event.status} ${JSON.stringify(event.failure)}`);
		else if (event.type === 'journey' && event.by !== 'visitor') count(`${event.by} ${event.status} ${event.failedAt}`);
		else if (event.type === 'service.change')
			for (const pair of Object.entries(event.service.settings?.value.env ?? {})) replay.variables.add(pair.join('='));
	});
	for (const { swarm } of view.stores.values())
		replay.swarmKeys.add(swarm?.workerToken ?? '').add(swarm?.managerToken ?? '');

	let isStopped = false;
	const runUntil = (t: number): void => {
		if (!isStopped && t >= sim.now) sim.runUntil(t);
	};
	for (const [index, input] of recording.inputs.entries()) {
		runUntil(input.t);
		isStopped ||= index >= stopsAt;
		onInput(input, index);
		if (isStopped) continue;
		if (input.type !== 'browse') world.plan(input);
		else
			world.browse(input, ({ status, failure, body }) => {
				codes.push(`page ${status} ${failure}`);
				addOutput(body);
			});
	}
	runUntil(Math.min(recording.end, (recording.inputs.at(-1)?.t ?? 0) + SETTLING_MS));
	for (const name of namesIn(view)) replay.names.add(name);
	const ticks = runner?.state.steps.map(({ done, checks }) => [done, checks.map(({ passed }) => passed)]);
	const { nodes, services } = outcomeOf(view);
	replay.results = JSON.stringify([codes, [...requests], ticks, Object.values(nodes), Object.values(services)]);
	if (needsHash) runUntil(recording.end);
	if (sim.now === recording.end) replay.end = { hash: sim.trace.hash(), outcome: outcomeOf(view) };
	return replay;
}

/** Collects programs' arguments and outputs, and the contents of secrets. Returns a function that adds another output. */
function watchPrograms(world: World, { outputs, argumentLists, secrets, edited }: Replay): (text: string) => void {
	const { sim } = world;
	const seen = new Set<string>();
	const isNew = (text: string): boolean => !seen.has(text) && !!seen.add(text);
	let count = 0;
	const addOutput = (text: string): void => {
		const index = count++;
		if (isNew(text)) outputs.push({ text, t: sim.now, index });
	};
	const lessonObserver = sim.observer;
	sim.observer = {
		listening() {},
		...lessonObserver,
		started(program) {
			const ended = lessonObserver?.started(program);
			if (isNew(program.argv.join('\0'))) argumentLists.push(program.argv);
			return (code, output) => {
				ended?.(code, output);
				addOutput(output ?? '');
				if (program.argv[0] !== 'sed' || program.container !== '') return;
				for (const path of program.argv.slice(2).map((word) => fullPath(word, program.cwd))) {
					const text = world.readFile(program.machine, path);
					if (text && isNew(`${path}\0${text}`)) edited.push({ path, text });
				}
			};
		},
		secretCreated(id, data) {
			lessonObserver?.secretCreated?.(id, data);
			secrets.add(fromBase64(data).trim());
		}
	};
	return addOutput;
}
