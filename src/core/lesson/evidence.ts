import type { Observer } from '../sim/observer.ts';
import type { Sim } from '../sim/sim.ts';
import type { ClusterView, SeenEvent } from '../view/cluster.ts';
import type { FileWatch } from './files/file-watch.ts';
import { saveOutput } from './program-output.ts';
import { programFacts, type ProgramFacts } from './programs.ts';
import { CLUSTER, isUp, type ClusterFacts, type ServiceFacts } from './snapshot.ts';

const PROGRAMS_KEPT = 1000;
/** Frequent events that change nothing in `ClusterFacts`. */
const PASSING: ReadonlySet<SeenEvent['type']> = new Set([
	'net.send',
	'net.recv',
	'raft.timer',
	'api.request',
	'api.response',
	'visit',
	'journey',
	'life'
]);

/**
 * What the learner has done in a step. What happened before the step began, or in another step, is no evidence for its
 * goals. If learners go back to an earlier step and return, they keep what they've done.
 */
export class Evidence {
	/** Programs that have ended, oldest first, with the number of the first event after their start. */
	private readonly ended: { program: ProgramFacts; seq: number }[] = [];
	/** Ports on which the program in a container listens, by the container's ID. */
	private readonly ports = new Map<string, Set<number>>();
	/** When Docker last started or stopped on each machine, in milliseconds. */
	private readonly changes = new Map<string, { isUp: boolean; at: number }>();
	/** The visits to each step, as numbers of events: from the first one on, and before the last one. */
	private readonly visits = new Map<number, { from: number; to: number }[]>();
	/** The fewest running tasks of each service since a step began, by step and service. */
	private readonly lows = new Map<number, Map<string, number>>();
	/** By step and service: the most tasks that were running, and that were missing. */
	private readonly gaps = new Map<string, { isUpdating: boolean; peak: number; most: number }>();
	/** Visitors, by step and site. */
	private readonly visitors = new Map<string, { served: number; failed: number }>();
	private step = -1;
	/** Goals are checked after every visitor, so these are kept until something can have changed them. */
	private knownCluster: Partial<ClusterFacts> | undefined;
	private knownPrograms: ProgramFacts[] | undefined;

	/** @param onEnd is called whenever a program has ended */
	constructor(
		private readonly sim: Sim,
		private readonly view: ClusterView,
		onEnd: () => void,
		readonly files?: FileWatch
	) {
		for (const machine of view.machines.values()) this.changes.set(machine.name, { isUp: isUp(machine), at: 0 });
		const observer: Observer = {
			started: (program) => {
				const facts = programFacts(view, program);
				const seq = sim.trace.count + 1;
				const tellFiles = files?.started(program);
				return (code, output) => {
					tellFiles?.(code);
					const ended = { ...facts, code, ended: sim.now / 1000 };
					if (output !== undefined) saveOutput(ended, output);
					this.ended.push({ program: ended, seq });
					this.knownPrograms = undefined;
					if (this.ended.length > PROGRAMS_KEPT) this.forgetOne();
					onEnd();
				};
			},
			listening: (container, port) => {
				this.ports.set(container, (this.ports.get(container) ?? new Set()).add(port));
				this.knownCluster = undefined;
				onEnd();
			}
		};
		sim.observer = observer;
		sim.trace.listen((event) => {
			if (!PASSING.has(event.type)) this.knownCluster = undefined;
			if (event.type === 'visit') this.visitsTo(event.site)[event.failure ? 'failed' : 'served']++;
			if (event.type !== 'machine') return;
			const isNowUp = isUp(event);
			if (this.changes.get(event.where)?.isUp !== isNowUp)
				this.changes.set(event.where, { isUp: isNowUp, at: sim.now });
		});
	}

	get now(): number {
		return this.sim.now;
	}

	/** The learner has turned to a step: everything from the next event on belongs to it. */
	enter(step: number): void {
		const now = this.sim.trace.count;
		const last = this.visits.get(this.step)?.at(-1);
		if (last) last.to = now;
		this.step = step;
		this.knownCluster = this.knownPrograms = undefined;
		this.visits.set(step, [...(this.visits.get(step) ?? []), { from: now, to: Infinity }]);
	}

	/** Whether something happened in the learner's current step. `seq` is the number of its first event. */
	isOfStep(seq: number): boolean {
		return (this.visits.get(this.step) ?? []).some(({ from, to }) => seq > from && seq <= to);
	}

	/** Programs that started in this step and have ended, in the order in which they ended. */
	programs(): ProgramFacts[] {
		return (this.knownPrograms ??= this.ended.filter(({ seq }) => this.isOfStep(seq)).map(({ program }) => program));
	}

	fact<Name extends keyof ClusterFacts>(name: Name): ClusterFacts[Name] {
		const known = (this.knownCluster ??= {});
		return (known[name] ??= CLUSTER[name](this.view, this));
	}

	/**
	 * Takes note of how many tasks of each service are running now.
	 * @returns the fewest since the step began; 0 for a service that didn't exist all the time
	 */
	fewest(running: ReadonlyMap<string, number>): ReadonlyMap<string, number> {
		const isFirst = !this.lows.has(this.step);
		const lows = this.lows.get(this.step) ?? new Map<string, number>();
		this.lows.set(this.step, lows);
		for (const name of new Set([...lows.keys(), ...running.keys()]))
			lows.set(name, Math.min(lows.get(name) ?? (isFirst ? Infinity : 0), running.get(name) ?? 0));
		return lows;
	}

	/** Takes note of how many replicas are missing now. Those that have never run, as after scaling up, don't count. */
	mostDown(name: string, { desired, running, update }: ServiceFacts): number {
		const key = `${this.step} ${name}`;
		const last = this.gaps.get(key) ?? { isUpdating: false, peak: 0, most: 0 };
		const isUpdating = update === 'updating' || update === 'rollback_started';
		const peak = Math.min(desired, Math.max(last.peak, running));
		const most = Math.max(isUpdating && !last.isUpdating ? 0 : last.most, peak - running);
		this.gaps.set(key, { isUpdating, peak, most });
		return most;
	}

	/** How many visitors of a site got the page in this step, and how many didn't. */
	visitsTo(site: string): { served: number; failed: number } {
		const key = `${this.step} ${site}`;
		const counts = this.visitors.get(key) ?? { served: 0, failed: 0 };
		this.visitors.set(key, counts);
		return counts;
	}

	/** Virtual seconds when Docker last started or stopped on a machine. */
	since(machine: string): number {
		return (this.changes.get(machine)?.at ?? 0) / 1000;
	}

	isListening(container: string, port: number): boolean {
		return this.ports.get(container)?.has(port) === true;
	}

	/** Health checks go on for ever, and mustn't push out what the learner has run on a machine. */
	private forgetOne(): void {
		const inside = this.ended.findIndex(({ program }) => program.container !== '');
		this.ended.splice(inside >= 0 && inside < PROGRAMS_KEPT / 2 ? inside : 0, 1);
	}
}
