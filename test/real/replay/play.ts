import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { eraOf } from '../../../src/core/era/eras.ts';
import type { RunResult, World } from '../../../src/core/world/world.ts';
import { laboratoryWorld } from './laboratory-world.ts';
import { IdMap, type Elsewhere } from './ids.ts';
import { maskedLines, skeletonOf } from './mask.ts';
import { watchTasks } from './sequences.ts';
import { CLIENTS, readLines, type Line } from './recording-lines.ts';

export interface Scenario {
	name: string;
	/** File name in the folder of recordings, without .jsonl. */
	file: string;
	/**
	 * `from` and `to` are the first and last command numbers (`seq`) to replay. The range must start with fresh daemons or a
	 * fresh swarm.
	 */
	from: number;
	to: number;
	/** True if the machines have already formed a swarm when the scenario starts. */
	formed: boolean;
	/** The minimum number of commands that must be compared. */
	atLeast: number;
	seed?: number;
	/**
	 * Seeds to try if tasks go through different states than on the real swarm. A match shows that the difference is due to chance.
	 */
	otherSeeds?: readonly number[];
	/** Commands to leave out, each with the reason. */
	leaveOut?: readonly { pattern: RegExp; why: string }[];
	/** Translates recorded events, such as a killed daemon, into faults. */
	events?: (what: string) => string[];
	/** Unrecorded faults or commands (`mgr1$ command`), keyed by the number of the command that they precede. */
	before?: Readonly<Record<number, readonly string[]>>;
	/** True if the recording includes task state changes, which are then compared too. */
	watched?: boolean;
	/** Extra faults or commands to run, keyed by the number of the recorded command or event that they follow. */
	after?: Readonly<Record<number, readonly string[]>>;
	/** The real start time `t` of events that were logged late, by event number. */
	began?: Readonly<Record<number, number>>;
	/** The leader at the start, if it isn't the manager that formed the swarm. */
	leader?: string;
	/** The Unix time, in seconds, at which the recording began. Only needed if its commands contain timestamps. */
	epoch?: number;
	/** If true, skip read-only commands and don't wait for the others. That's enough for comparing task states. */
	isUnwatched?: boolean;
}

export interface Played {
	line: Line;
	/**
	 * When the command ran, in virtual milliseconds. That's later than recorded if an earlier command took longer in the simulation.
	 */
	at: number;
	/** The unmasked output. */
	result: RunResult;
	/** Standard output, standard error and exit code, as masked lines. */
	real: string[];
	ours: string[];
}

export interface Playback {
	world: World;
	played: Played[];
	/** The number of commands that ran but weren't compared, because their progress bars depend on timing. */
	uncompared: number;
	/** Commands that were skipped because they contain a real ID with no known counterpart in the simulation. */
	unasked: string[];
	leftOut: Map<string, number>;
	/** The virtual time that corresponds to the start of the recording, in milliseconds. */
	startMs: number;
	tasks: ReturnType<typeof watchTasks>;
}

const LIMIT_MS = 180_000;

/** An upper bound on the duration of a leader election. */
const ELECTION_MS = 30_000;
/** Time within which every node reports to a new leader, even a node whose daemon was down. */
const SETTLED_MS = 60_000;

/** Replays a real swarm's commands in the simulation, at their recorded times. */
export function play(directory: string, scenario: Scenario): Playback {
	const world = laboratoryWorld(scenario.seed ?? 1, scenario.formed);
	const playback: Playback = {
		world,
		played: [],
		uncompared: 0,
		unasked: [],
		leftOut: new Map(),
		startMs: 0,
		tasks: watchTasks(world)
	};
	const ids = new IdMap();
	let start: number | undefined;
	const recorded = readLines(directory, scenario.file, scenario.from, scenario.to).map((line) => ({
		...line,
		t: scenario.began?.[line.seq] ?? line.t
	}));
	if (scenario.leader !== undefined) letLead(world, scenario.leader);
	const ended: (() => void)[] = [];
	const containerOf = (service: string): Elsewhere | undefined => findContainer(world, service);
	recorded.forEach((line, i) => {
		start ??= world.sim.now - line.t * 1000;
		world.sim.runUntil(Math.max(world.sim.now, Math.round(start + line.t * 1000)));
		for (const act of scenario.before?.[line.seq] ?? []) actOf(world, act);
		if (line.cmd === undefined) {
			if (line.content !== undefined) writeFile(world, line);
			for (const fault of scenario.events?.(line.what ?? '') ?? []) happen(world, fault);
			for (const act of scenario.after?.[line.seq] ?? []) actOf(world, act);
			return;
		}
		const left = scenario.leaveOut?.find(({ pattern }) => pattern.test(line.cmd!));
		if (left) {
			playback.leftOut.set(left.why, (playback.leftOut.get(left.why) ?? 0) + 1);
			return;
		}
		const command = scenario.isUnwatched ? unwatched(line.cmd) : line.cmd;
		if (command === undefined) return;
		const translated = ids.translate(inWorldTime(command, scenario.epoch, start, world), containerOf);
		if (translated === undefined) {
			playback.unasked.push(`${line.seq} ${line.cmd}`);
			return;
		}
		const compareWith = (result: RunResult): void => {
			if (line.tty) {
				playback.uncompared++;
				return;
			}
			// If the real command was killed by a signal, it has no exit code to compare, so use ours.
			const isEnded = typeof line.exit !== 'number';
			const real = { code: isEnded ? result.code : (line.exit as number), stdout: line.stdout, stderr: line.stderr };
			ids.learn(real.stdout, result.stdout, skeletonOf(line.cmd!));
			playback.played.push({
				line,
				at,
				result,
				real: comparedLines(line.cmd!, real),
				ours: comparedLines(line.cmd!, result)
			});
		};
		const at = world.sim.now;
		const machine = translated.machine ?? line.node;
		const next = recorded.find(({ cmd }, k) => k > i && cmd !== undefined);
		if (next !== undefined && next.t < line.t + line.durationMs / 1000 - 0.5 && line.stoppedByRecorderAfterMs)
			ended.push(beside(world, machine, line, translated.text, compareWith));
		else compareWith(runLine(world, machine, line, translated.text, ids));
		for (const act of scenario.after?.[line.seq] ?? []) actOf(world, act);
	});
	for (const end of ended) end();
	playback.startMs = start ?? 0;
	return playback;
}

/** Returns the command without its progress display, or undefined if it's read-only. */
function unwatched(command: string): string | undefined {
	if (/^docker (service (ps|ls|inspect)|node (ps|ls|inspect)|info|version)\b/.test(command)) return undefined;
	return command.replace(/docker service (create|update|rollback|scale)(?! -d)/g, '$& -d');
}

function actOf(world: World, act: string): void {
	const [, machine, command] = /^(\w+)\$ (.*)$/.exec(act) ?? [];
	if (command === undefined) happen(world, act);
	else run(world, machine!, command);
}

/** Translates Unix timestamps in a command from the recording's clock to this world's clock. */
function inWorldTime(command: string, epoch: number | undefined, start: number, world: World): string {
	if (epoch === undefined) return command;
	const wall = Math.floor(world.sim.epochMs / 1000);
	return command.replace(/\b17\d{8}\b/g, (time) => `${wall + Math.round(start / 1000) + Number(time) - epoch}`);
}

/** Searches all simulated machines for a container of the given service. */
function findContainer(world: World, service: string): Elsewhere | undefined {
	for (const { hostname } of world.machines) {
		const { stdout } = run(world, hostname, `docker ps -q --filter name=${service}.`);
		const id = stdout.split('\n')[0]!;
		if (id !== '') return { machine: hostname, id };
	}
	return undefined;
}

/** Starts a command in the background, and lets it run as long as the real one did. Returns a function that compares the output. */
function beside(
	world: World,
	machine: string,
	line: Line,
	command: string,
	compareWith: (result: RunResult) => void
): () => void {
	const file = `/tmp/beside-${line.seq}`;
	world.machine(machine).useClient(eraOf(CLIENTS[line.client] ?? DEFAULT_ERA));
	const until = world.sim.now + line.stoppedByRecorderAfterMs!;
	run(
		world,
		machine,
		`timeout -s INT ${line.stoppedByRecorderAfterMs! / 1000} ${command} >${file}.out 2>${file}.err &`
	);
	return () => {
		world.sim.runUntil(Math.max(world.sim.now, until + 100));
		const read = (name: string): string => run(world, machine, `cat ${name}`).stdout;
		compareWith({ code: 0, stdout: read(`${file}.out`), stderr: read(`${file}.err`) });
	};
}

/** Returns the output and exit code of a command as masked lines. */
export function comparedLines(command: string, { code, stdout, stderr }: RunResult): string[] {
	return maskedLines(
		command,
		`${stdout}${stderr === '' ? '' : `--stderr\n${stderr}`}${code === 0 ? '' : `--exit ${code}\n`}`
	);
}

function runLine(world: World, machine: string, line: Line, command: string, ids: IdMap): RunResult {
	world.machine(machine).useClient(eraOf(CLIENTS[line.client] ?? DEFAULT_ERA));
	const limit = line.stoppedByRecorderAfterMs ?? line.typed?.find(([, keys]) => keys === '\x03')?.[0];
	const signal = line.stoppedByRecorderAfterMs === undefined ? 'INT' : 'TERM';
	const timed = limit === undefined ? command : `timeout -s ${signal} ${limit / 1000} ${command}`;
	const recorded = line.stdin ?? (limit === undefined ? line.typed?.map(([, keys]) => keys).join('') : undefined);
	const typed =
		recorded === undefined
			? undefined
			: (ids.translate(recorded, () => undefined)?.text ?? recorded).replaceAll('\r', '\n');
	return run(world, machine, typed === undefined ? timed : `printf %s '${typed.replaceAll("'", "'\\''")}' | ${timed}`);
}

function writeFile(world: World, line: Line): void {
	const name = /^file (\S+)$/.exec(line.what ?? '')?.[1];
	if (name === undefined) return;
	for (const machine of world.machines) machine.files.write(`/root/${name}`, line.content!);
}

/** Injects a fault. For `restart`, it also waits until the daemon is up again, as the script on the real swarm did. */
function happen(world: World, fault: string): void {
	const restarted = /^restart (\w+)$/.exec(fault)?.[1];
	if (restarted === undefined) {
		const { error } = world.fault(fault);
		if (error !== undefined) throw new Error(`replay: ${error}`);
		world.sim.runUntil(world.sim.now);
		return;
	}
	happen(world, `stop ${restarted}`);
	waitFor(world, () => !world.machine(restarted).engine.isUp);
	happen(world, `start ${restarted}`);
	waitFor(world, () => world.machine(restarted).engine.isReady);
}

function waitFor(world: World, isThere: () => boolean): void {
	const limit = world.sim.now + LIMIT_MS;
	while (!isThere() && (world.sim.nextAt() ?? Infinity) <= limit) world.sim.step();
}

/** Kills one leader after another until `wanted`, the recording's initial leader, is elected. */
function letLead(world: World, wanted: string): void {
	for (;;) {
		const { stdout } = run(
			world,
			wanted,
			`docker node ls --filter role=manager --format '{{.Hostname}} {{.ManagerStatus}}'`
		);
		const leader = /^(\w+) Leader$/m.exec(stdout)?.[1];
		if (leader === wanted) return;
		if (leader === undefined) throw new Error(`replay: ${wanted} knows no leader: ${stdout}`);
		happen(world, `kill ${leader}`);
		world.sim.runUntil(world.sim.now + ELECTION_MS);
		happen(world, `start ${leader}`);
		world.sim.runUntil(world.sim.now + SETTLED_MS);
	}
}

/** Runs a command and advances virtual time until it finishes, up to LIMIT_MS. */
export function run(world: World, machine: string, command: string): RunResult {
	let result: RunResult | undefined;
	world.run(machine, command, (r) => (result = r));
	const limit = world.sim.now + LIMIT_MS;
	while (!result && (world.sim.nextAt() ?? Infinity) <= limit) world.sim.step();
	return result ?? { code: -1, stdout: '', stderr: `still running after ${LIMIT_MS} ms\n` };
}
