import { COMMAND_LATENCY_MS } from '../../docker/latency.ts';
import { parseDockerCommand } from '../../docker/lazy.ts';
import type { ParsedCommand } from '../../docker/parsed-command.ts';
import { DEFAULT_ERA, ERA_IDS } from '../../era/era.ts';
import { eraOf } from '../../era/eras.ts';
import { fromBase64 } from '../../formats/base64.ts';
import type { Observer, StartedProgram } from '../../sim/observer.ts';
import type { Sim } from '../../sim/sim.ts';
import type { ClusterView, SeenEvent } from '../../view/cluster.ts';
import type { FileWatch } from '../files/file-watch.ts';
import { listeningPorts } from './open-ports.ts';
import { saveEnvironment, saveOutput } from './program-output.ts';
import { dockerWords, programFacts, type ProgramFacts } from './programs.ts';
import { FACT_READERS, isUp, type ClusterFacts, type ServiceFacts } from './snapshot.ts';
import { applyParsedCommand } from './spellings.ts';

const MAX_PROGRAMS = 1000;
const INTERRUPTED = 130;
/** Frequent event types that don't affect `ClusterFacts`, and so don't invalidate the cache. */
const IGNORED_EVENTS: ReadonlySet<SeenEvent['type']> = new Set([
	'net.send',
	'net.recv',
	'raft.timer',
	'api.request',
	'api.response',
	'visit',
	'journey',
	'engine.overlays',
	'engine.bridge',
	'dns.lookup',
	'discovery.list',
	'discovery.refusal',
	'life'
]);

function parsedCommandOf(view: ClusterView, { machine, argv, clientEra }: StartedProgram): ParsedCommand | undefined {
	const words = dockerWords(argv);
	const version = clientEra ?? view.machines.get(machine)?.era;
	return words && parseDockerCommand(eraOf(ERA_IDS.find((id) => id === version) ?? DEFAULT_ERA), words);
}

/**
 * Tracks what the learner does in each step, so that a goal only counts actions from its own step. A step's records are
 * kept if the learner leaves it and returns.
 */
export class Evidence {
	/**
	 * Finished programs, oldest first. `seq` is the sequence number of the first trace event after the program started.
	 */
	private readonly ended: { program: ProgramFacts; seq: number }[] = [];
	/** The programs that are running on the machines themselves, in any step. */
	private readonly underWay = new Set<ProgramFacts>();
	/** The content of each secret in base64, by the secret's ID. */
	private readonly secrets = new Map<string, string>();
	/** When Docker last started or stopped on each machine, in milliseconds. */
	private readonly changes = new Map<string, { isUp: boolean; at: number }>();
	/** The times at which Docker has stopped on each machine, in milliseconds. */
	private readonly stops = new Map<string, number[]>();
	/**
	 * For each step, the ranges of trace sequence numbers during which it was active. `from` is exclusive and `to` is
	 * inclusive.
	 */
	private readonly stepRanges = new Map<number, { from: number; to: number }[]>();
	/** The fewest running tasks of each service since a step began, by step and service. */
	private readonly minRunning = new Map<number, Map<string, number>>();
	/** The peak number of running tasks, and the largest drop below that peak, by step and service. */
	private readonly gaps = new Map<string, { isUpdating: boolean; peak: number; most: number }>();
	/** Counts of simulated visitors, by step and site. */
	private readonly visitors = new Map<string, { served: number; failed: number }>();
	private step = -1;
	/** Cached facts about the cluster. Caching matters because goals are checked after every simulated visitor. */
	private cachedCluster: Partial<ClusterFacts> | undefined;
	private cachedPrograms: ProgramFacts[] | undefined;

	/** @param onEnd called whenever a program exits or a container starts listening on a port */
	constructor(
		private readonly sim: Sim,
		private readonly view: ClusterView,
		onEnd: () => void,
		readonly files?: FileWatch,
		/** Returns true if the lesson runs in the simulation, and false if it runs on real machines. */
		readonly isSimulated: () => boolean = () => true
	) {
		for (const machine of view.machines.values()) this.changes.set(machine.name, { isUp: isUp(machine), at: 0 });
		const ports = listeningPorts(view);
		const observer: Observer = {
			started: (program) => {
				const facts = programFacts(view, program);
				const seq = sim.trace.count + 1;
				const startedAt = sim.now;
				const notifyFiles = files?.started(program);
				if (facts.container === '') {
					this.underWay.add(facts);
					delete this.cachedCluster?.machines;
				}
				return (code, output) => {
					if (this.underWay.delete(facts)) delete this.cachedCluster?.machines;
					const ended = { ...facts, code, ended: sim.now / 1000 };
					// A client that was interrupted this early may not have loaded the command, depending on what ran before.
					const isCutShort = code === INTERRUPTED && sim.now - startedAt <= COMMAND_LATENCY_MS.start;
					const parsed = isCutShort ? undefined : parsedCommandOf(view, program);
					if (parsed) applyParsedCommand(ended, parsed, program.cwd);
					notifyFiles?.(code, parsed);
					if (output !== undefined) saveOutput(ended, output);
					if (parsed && program.env) saveEnvironment(ended, program.env);
					this.ended.push({ program: ended, seq });
					this.cachedPrograms = undefined;
					if (this.ended.length > MAX_PROGRAMS) this.evictProgram();
					onEnd();
				};
			},
			shellError: (machine, text) => {
				const command = view.commands.findLast((one) => one.machine === machine);
				if (command && command.code === undefined) saveOutput(command, text);
			},
			listening: (container, port) => {
				ports.set(container, (ports.get(container) ?? new Set()).add(port));
				this.cachedCluster = undefined;
				onEnd();
			},
			secretCreated: (id, data) => {
				this.secrets.set(id, data);
				this.cachedCluster = undefined;
			}
		};
		sim.observer = observer;
		sim.trace.listen((event) => {
			if (!IGNORED_EVENTS.has(event.type)) this.cachedCluster = undefined;
			if (event.type === 'visit') this.visitsTo(event.site)[event.failure ? 'failed' : 'served']++;
			if (event.type !== 'machine') return;
			const isNowUp = isUp(event);
			const wasUp = this.changes.get(event.where)?.isUp;
			if (wasUp !== isNowUp) this.changes.set(event.where, { isUp: isNowUp, at: sim.now });
			if (wasUp && !isNowUp) this.stops.set(event.where, [...(this.stops.get(event.where) ?? []), sim.now]);
		});
	}

	get now(): number {
		return this.sim.now;
	}

	/** Makes `step` the current step. All later events are attributed to it. */
	enter(step: number): void {
		const now = this.sim.trace.count;
		const last = this.stepRanges.get(this.step)?.at(-1);
		if (last) last.to = now;
		this.step = step;
		this.cachedCluster = this.cachedPrograms = undefined;
		this.stepRanges.set(step, [...(this.stepRanges.get(step) ?? []), { from: now, to: Infinity }]);
	}

	/** Returns true if the trace event with this sequence number happened during the current step. */
	isInStep(seq: number): boolean {
		return (this.stepRanges.get(this.step) ?? []).some(({ from, to }) => seq > from && seq <= to);
	}

	/** Returns the finished programs that were started in the current step, in the order in which they exited. */
	programs(): ProgramFacts[] {
		return (this.cachedPrograms ??= this.ended.filter(({ seq }) => this.isInStep(seq)).map(({ program }) => program));
	}

	/** Returns the names of the programs that are running on a machine, outside its containers. */
	programsOn(machine: string): string[] {
		return [...this.underWay].flatMap((one) => (one.machine === machine ? one.name : []));
	}

	fact<Name extends keyof ClusterFacts>(name: Name): ClusterFacts[Name] {
		const known = (this.cachedCluster ??= {});
		return (known[name] ??= FACT_READERS[name](this.view, this));
	}

	/**
	 * Records the current number of running tasks per service.
	 * @returns each service's minimum since the step began, which is 0 if the service didn't exist the whole time
	 */
	fewest(running: ReadonlyMap<string, number>): ReadonlyMap<string, number> {
		const isFirst = !this.minRunning.has(this.step);
		const lows = this.minRunning.get(this.step) ?? new Map<string, number>();
		this.minRunning.set(this.step, lows);
		for (const name of new Set([...lows.keys(), ...running.keys()]))
			lows.set(name, Math.min(lows.get(name) ?? (isFirst ? Infinity : 0), running.get(name) ?? 0));
		return lows;
	}

	/**
	 * Updates and returns the largest number of a service's replicas that were down at once. Replicas that haven't
	 * started yet, such as after scaling up, don't count.
	 */
	mostDown(name: string, { desired, running, update }: ServiceFacts): number {
		const key = `${this.step} ${name}`;
		const last = this.gaps.get(key) ?? { isUpdating: false, peak: 0, most: 0 };
		const isUpdating = update === 'updating' || update === 'rollback_started';
		const peak = Math.min(desired, Math.max(last.peak, running));
		const most = Math.max(isUpdating && !last.isUpdating ? 0 : last.most, peak - running);
		this.gaps.set(key, { isUpdating, peak, most });
		return most;
	}

	/** Returns the counters of served and failed visitors for a site in the current step. */
	visitsTo(site: string): { served: number; failed: number } {
		const key = `${this.step} ${site}`;
		const counts = this.visitors.get(key) ?? { served: 0, failed: 0 };
		this.visitors.set(key, counts);
		return counts;
	}

	/** Returns the virtual time, in seconds, at which Docker last started or stopped on the machine. */
	since(machine: string): number {
		return (this.changes.get(machine)?.at ?? 0) / 1000;
	}

	/** Returns the virtual times, in seconds, at which Docker has stopped on the machine. */
	stopsOf(machine: string): number[] {
		return (this.stops.get(machine) ?? []).map((ms) => ms / 1000);
	}

	/** Returns the contents of the secrets by name, as far as they're known. */
	secretTexts(secrets: Iterable<[id: string, name: string]>): Record<string, string> {
		const known = [...secrets].filter(([id]) => this.secrets.has(id));
		return Object.fromEntries(known.map(([id, name]) => [name, fromBase64(this.secrets.get(id)!)]));
	}

	isListening(container: string, port: number): boolean {
		return listeningPorts(this.view).get(container)?.has(port) === true;
	}

	/**
	 * Evicts an old program. Programs in containers go first, so that endless health checks don't push out the learner's
	 * commands.
	 */
	private evictProgram(): void {
		const inside = this.ended.findIndex(({ program }) => program.container !== '');
		this.ended.splice(inside >= 0 && inside < MAX_PROGRAMS / 2 ? inside : 0, 1);
	}
}
