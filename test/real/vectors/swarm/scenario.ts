import type { Era } from '../../../../src/core/era/era.ts';
import { v28_2 } from '../../../../src/core/era/v28.2.ts';
import { createRng, type Rng } from '../../../../src/core/sim/rng.ts';
import { Sim } from '../../../../src/core/sim/sim.ts';
import { startAllocator } from '../../../../src/core/swarm/allocator/allocator.ts';
import type { LeaderContext } from '../../../../src/core/swarm/component.ts';
import {
	MILLISECOND,
	type Kind,
	type ServiceSpec,
	type Tables,
	type Task,
	type UpdateConfig
} from '../../../../src/core/swarm/objects.ts';
import { startConstraintEnforcer } from '../../../../src/core/swarm/orchestrator/constraint-enforcer.ts';
import { startGlobalOrchestrator } from '../../../../src/core/swarm/orchestrator/global.ts';
import { startJobsOrchestrator } from '../../../../src/core/swarm/orchestrator/jobs.ts';
import { startReplicatedOrchestrator } from '../../../../src/core/swarm/orchestrator/replicated.ts';
import { RestartSupervisor } from '../../../../src/core/swarm/orchestrator/restart.ts';
import type { Slot } from '../../../../src/core/swarm/orchestrator/slot.ts';
import { startTaskReaper } from '../../../../src/core/swarm/orchestrator/task-reaper.ts';
import { UpdateSupervisor } from '../../../../src/core/swarm/orchestrator/update.ts';
import { startScheduler } from '../../../../src/core/swarm/scheduler/scheduler.ts';
import { applyAtOnce, MemoryStore, type Change, type ReadTx } from '../../../../src/core/swarm/store/store.ts';
import { isAtMost } from '../../../../src/core/swarm/task-state.ts';
import { EPOCH_MS, toObject, type Sparse } from './normalise.ts';
import { expectedProjection, project } from './projection.ts';
import { sameJson } from '../vector.ts';

/**
 * The store changes recorded during one of SwarmKit's own tests. "Driver" steps are the test's writes, and the other steps
 * are the writes of the component under test.
 */
export interface Scenario {
	id: string;
	component: string;
	upstreamTest: string;
	steps: Step[];
	final: { stable?: Sparse };
	expectNoComponentChanges?: boolean;
}

export interface Step {
	by: 'driver' | 'component';
	atMs: number;
	txns: { ms: number; actor?: string; changes: ScenarioChange[] }[];
	/** Summaries of the store (projection.ts) that were the same each time the test ran. */
	expectStable?: Sparse;
}

export interface ScenarioChange {
	op: 'create' | 'update' | 'delete';
	kind: string;
	id: string;
	object?: Sparse;
	set?: Sparse;
}

export interface ScenarioResult {
	id: string;
	ok: boolean;
	/** How many expectations were compared. */
	compared: number;
	why: string;
}

/** Extra time to allow, because the timestamps recorded from SwarmKit's tests are rounded. */
const ROUNDING_MS = 5;

type Start = (context: LeaderContext) => void;

/**
 * A direct call to the updater in a SwarmKit test. Such calls bypass the store, so they weren't recorded and are listed by hand.
 */
interface UpdaterCall {
	ms: number;
	spec: (spec: ServiceSpec) => ServiceSpec;
}

/** Maps each SwarmKit package name to the function that starts our equivalent component. */
const STARTERS: Readonly<Record<string, Start>> = {
	// SwarmKit's tests let the allocator retry after 5 ms.
	allocator: (context) => startAllocator(context, 5),
	constraintenforcer: startConstraintEnforcer,
	global: startGlobalOrchestrator,
	jobs: startJobsOrchestrator,
	replicated: startReplicatedOrchestrator,
	scheduler: startScheduler,
	taskreaper: startTaskReaper
};
const BY_FOLDER: Readonly<Record<string, string>> = {
	allocator: 'allocator',
	'constraint-enforcer': 'constraintenforcer',
	'global-orchestrator': 'global',
	'jobs-orchestrator': 'jobs',
	'replicated-orchestrator': 'replicated',
	scheduler: 'scheduler',
	'task-reaper': 'taskreaper'
};

/** Actions of a SwarmKit test that bypass the store, and so are missing from its recorded store changes. */
interface Aside {
	/** Set if SwarmKit's test starts the component before creating any objects. */
	startsFirst?: true;
	/** Time to wait for our component's timer, where SwarmKit's test calls tick() directly. */
	settleMs?: number;
	/** Set if SwarmKit's test only runs the updater. Has the calls to make, and the timeout for old tasks to stop. */
	updater?: { calls: UpdaterCall[]; oldTaskLimitMs?: number };
	/** Set if SwarmKit's test uses a restart supervisor that does nothing, so failed tasks are only counted. */
	restartsNothing?: true;
	/** Set if SwarmKit's test runs the scheduler before the scheduler knows any nodes. */
	hidesNodes?: true;
	/** How many seeds to try if the expected result depends on random choices. At least one seed must match. */
	seeds?: number;
}

/**
 * Returns a function that changes a service spec's image. By default, the update replaces all slots at once, and monitors
 * them for 50 ms.
 */
function image(name: string, update: Partial<UpdateConfig>, registryAuth?: string): (spec: ServiceSpec) => ServiceSpec {
	return (spec) => {
		const container = { image: name, ...(registryAuth ? { pullOptions: { registryAuth } } : {}) };
		const config: UpdateConfig = { parallelism: 0, failureAction: 'PAUSE', order: 'STOP_FIRST', ...update };
		return { ...spec, task: { ...spec.task, container }, update: { ...config, monitor: 50 * MILLISECOND } };
	};
}

const ASIDES: Readonly<Record<string, Aside>> = {
	'scenario/task-reaper/TestTick': { startsFirst: true, settleMs: 260 },
	'scenario/task-reaper/TestTickHistoryCleanup': { startsFirst: true, settleMs: 260 },
	'scenario/updater/TestUpdater': {
		updater: {
			calls: [
				{ ms: 1, spec: image('v:2', {}) },
				{ ms: 54, spec: image('v:3', { parallelism: 1 }) },
				{ ms: 106, spec: image('v:4', { parallelism: 1, delay: 10 * MILLISECOND }) },
				{ ms: 190, spec: image('v:5', { parallelism: 1, delay: 10 * MILLISECOND, order: 'START_FIRST' }) },
				// Changing only the registry credentials doesn't replace running tasks.
				{ ms: 274, spec: image('v:5', { parallelism: 1, delay: 10 * MILLISECOND, order: 'START_FIRST' }, 'opt1') },
				// Changing the credentials again does replace the tasks that have been shut down in the meantime.
				{ ms: 275, spec: image('v:5', { parallelism: 1, delay: 10 * MILLISECOND, order: 'START_FIRST' }, 'opt2') }
			]
		}
	},
	'scenario/updater/TestUpdaterTaskTimeout': {
		updater: { calls: [{ ms: 0, spec: image('v:2', {}) }], oldTaskLimitMs: 100 }
	},
	'scenario/updater/TestUpdaterPlacement': {
		// Invalid constraints are ignored, so the tasks still meet them.
		updater: {
			calls: [
				{ ms: 0, spec: (spec) => ({ ...spec, task: { ...spec.task, placement: { constraints: ['node.name=*'] } } }) }
			]
		}
	},
	'scenario/jobs-orchestrator/TestGlobaljob-GJR-when-there-are-failed-tasks-should-not-replace-the-f-3f69b4': {
		restartsNothing: true
	},
	'scenario/jobs-orchestrator/TestReplicatedjob-RJR-when-a-job-has-some-failing-and-some-completed-t-3e459e': {
		restartsNothing: true
	},
	'scenario/jobs-orchestrator/TestReplicatedjob-RJR-when-a-job-has-some-failing-and-some-completed-t-cf6024': {
		restartsNothing: true
	},
	'scenario/jobs-orchestrator/TestReplicatedjob-RJR-when-a-job-has-some-failing-and-some-completed-t-e4e8fe': {
		restartsNothing: true
	},
	'scenario/scheduler/TestSchedulerUnassignedMap': { hidesNodes: true },
	'scenario/scheduler/TestScheduler': { seeds: 64 },
	'scenario/scheduler/TestSchedulerResourceConstraintHA': { seeds: 64 }
};

const NO_RESTARTS = {
	restart() {},
	clearServiceHistory() {},
	record() {},
	delayStart(): never {
		throw new Error('a restart supervisor that does nothing was asked to delay a start');
	}
};

function withoutNodes(store: MemoryStore): MemoryStore {
	const view = Object.create(store) as MemoryStore;
	view.all = (kind) => (kind === 'node' ? [] : store.all(kind));
	return view;
}

/** Replays a SwarmKit test's store writes against our components, and compares the resulting state with SwarmKit's. */
export function runScenario(scenario: Scenario): ScenarioResult {
	const { seeds = 1 } = ASIDES[scenario.id] ?? {};
	let result = runOnce(scenario, 1);
	for (let seed = 2; seed <= seeds && !result.ok; seed++) result = runOnce(scenario, seed);
	return result;
}

function runOnce(scenario: Scenario, seed: number): ScenarioResult {
	const play = new Play(scenario, seed);
	try {
		const wrong = play.run();
		return { id: scenario.id, ok: wrong === undefined, compared: play.compared, why: wrong ?? '' };
	} catch (error) {
		const why = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
		return { id: scenario.id, ok: false, compared: play.compared, why };
	}
}

class Play {
	compared = 0;
	private readonly sim: Sim;
	private readonly store: MemoryStore;
	/** Maps task names in the scenario file to IDs in our store. */
	private readonly ids = new Map<string, string>();
	private readonly aliases = new Map<string, string>();
	private readonly counts = new Map<string, number>();
	private step = 0;
	private updaterCalls: { ms: number; run: () => void }[] = [];
	private componentChanges = 0;
	private byDriver = false;
	/** Snapshots of the store after each change by a component, since the test itself last wrote to it. */
	private passed: MemoryStore[] = [];

	constructor(
		private readonly scenario: Scenario,
		private readonly seed: number
	) {
		this.sim = new Sim(seed, EPOCH_MS);
		this.store = new MemoryStore(this.sim);
		this.store.setProposer(applyAtOnce(this.store));
		this.store.watch((changes) => this.name(changes));
	}

	/** Runs the scenario. Returns a description of the first mismatch, or undefined if it passes. */
	run(): string | undefined {
		const { steps, final, expectNoComponentChanges } = this.scenario;
		const { startsFirst, settleMs = 0 } = ASIDES[this.scenario.id] ?? {};
		if (startsFirst) this.start();
		for (this.step = 0; this.step < steps.length; this.step++) {
			const step = steps[this.step]!;
			if (step.by === 'driver') {
				for (const { ms, changes } of step.txns) {
					this.sim.runUntil(Math.max(this.sim.now, ms));
					this.drive(changes);
				}
				if (this.step === 0 && !startsFirst) this.start();
				continue;
			}
			const next = steps[this.step + 1];
			this.callUpdater(step.txns.at(-1)!.ms);
			this.sim.runUntil(Math.max(this.sim.now, step.txns.at(-1)!.ms, next?.txns[0]!.ms ?? 0) + settleMs);
			const wrong =
				step.expectStable && this.compare(step.expectStable, `after step ${this.step + 1} (${step.atMs} ms)`);
			if (wrong) return wrong;
			const left = settleMs > 0 ? this.notDeleted(step) : undefined;
			if (left) return left;
		}
		this.callUpdater(Infinity);
		const wrong = final.stable && this.compare(final.stable, 'at the end');
		if (wrong) return wrong;
		if (expectNoComponentChanges) {
			this.compared++;
			this.sim.runUntil(this.sim.now + 200);
			if (this.componentChanges > 0) return `${this.componentChanges} changes, none expected`;
		}
		return this.compared === 0 ? 'nothing was compared' : undefined;
	}

	/** Reports a task that SwarmKit deleted in this step but our component didn't, if there is one. */
	private notDeleted({ txns, expectStable, atMs }: Step): string | undefined {
		if (!expectStable) return undefined;
		for (const { op, kind, id } of txns.flatMap(({ changes }) => changes)) {
			if (op !== 'delete' || kind !== 'Task') continue;
			this.compared++;
			if (this.store.get('task', this.ids.get(id) ?? id)) return `${id} was not deleted (${atMs} ms)`;
		}
		return undefined;
	}

	private start(): void {
		const { updater, restartsNothing, hidesNodes } = ASIDES[this.scenario.id] ?? {};
		if (updater) return this.startUpdater(updater);
		const names = new Set<string>();
		for (const { txns } of this.scenario.steps) {
			for (const { actor } of txns) {
				const name = actor?.split('.')[0] ?? '';
				if (name in STARTERS) names.add(name);
			}
		}
		const own = BY_FOLDER[this.scenario.component];
		if (own) names.add(own);
		if (names.size === 0) throw new Error(`nobody plays ${this.scenario.component}`);
		const era: Era = v28_2;
		for (const name of [...names].sort()) {
			const { sim } = this;
			const store = hidesNodes ? withoutNodes(this.store) : this.store;
			const rng = this.guided(createRng(`${this.seed}/${name}`));
			const context: LeaderContext = { sim, scope: sim.root.child(name), store, rng, era, where: 'mgr1' };
			if (name === 'jobs' && restartsNothing) startJobsOrchestrator(context, NO_RESTARTS);
			else STARTERS[name]!(context);
		}
	}

	private startUpdater({ calls, oldTaskLimitMs }: NonNullable<Aside['updater']>): void {
		const { sim, store } = this;
		const rng = this.guided(createRng(this.seed));
		const context: LeaderContext = { sim, scope: sim.root.child('updater'), store, rng, era: v28_2, where: 'mgr1' };
		const updates = new UpdateSupervisor(context, new RestartSupervisor(context, oldTaskLimitMs));
		let slots: Slot[] = [];
		this.updaterCalls = calls.map(({ ms, spec }) => {
			const run = (): void => {
				const service = store.all('service')[0]!;
				const { updateStatus: _, ...stored } = service;
				const wanted = store.tasksOfService(service.id).filter((task) => isAtMost(task.desiredState, 'RUNNING'));
				// If all tasks have been shut down, reuse the slots from the previous call, as SwarmKit's test does.
				if (wanted.length > 0) slots = rng.shuffle([...Map.groupBy(wanted, (task) => task.slot).values()]);
				else slots = rng.shuffle(slots.map((slot) => slot.map(({ id }) => store.get('task', id)!)));
				updates.update({ ...stored, spec: spec(stored.spec) }, slots);
			};
			return { ms, run };
		});
	}

	/** Schedules the updater calls that are due by `untilMs`. They run after any of the test's writes with the same timestamp. */
	private callUpdater(untilMs: number): void {
		const due = this.updaterCalls.filter(({ ms }) => ms <= untilMs);
		this.updaterCalls = this.updaterCalls.filter(({ ms }) => ms > untilMs);
		for (const { ms, run } of due) this.sim.at(Math.max(this.sim.now, ms), run);
		if (untilMs === Infinity && due.length > 0) this.sim.runUntil(this.sim.now + ROUNDING_MS);
	}

	/**
	 * Compares the store with the expected summaries. SwarmKit's test didn't always wait for its components, so this also
	 * accepts any state since the test's last write, or the state a moment later.
	 */
	private compare(stable: Sparse, when: string): string | undefined {
		this.compared += Object.keys(stable).length;
		const wrong = differences(stable, this.store, this.aliases);
		if (wrong.length === 0 || this.passed.some((state) => differences(stable, state, this.aliases).length === 0))
			return undefined;
		this.sim.runUntil(this.sim.now + ROUNDING_MS);
		return differences(stable, this.store, this.aliases).length === 0 ? undefined : `${when}: ${wrong.join('; ')}`;
	}

	// ── Replaying the test's own writes ──

	private drive(changes: readonly ScenarioChange[]): void {
		let failure: Error | undefined;
		this.byDriver = true;
		this.store.update(
			'driver',
			(tx) => {
				for (const { op, kind: rawKind, id: alias, object } of changes) {
					const kind = rawKind.toLowerCase() as Kind;
					const id = this.ids.get(alias) ?? alias;
					if (op === 'delete') {
						tx.delete(kind, id);
						continue;
					}
					const read = toObject(kind, object);
					if (!read) throw new Error(`${rawKind} is not modelled`);
					const named = { ...read, id };
					if (op === 'create') {
						tx.create(kind, named);
						continue;
					}
					const stored = tx.get(kind, id);
					if (!stored) throw new Error(`the driver changes ${alias}, which is not there`);
					tx.update(kind, { ...named, meta: stored.meta });
				}
			},
			(error) => (failure = error)
		);
		this.byDriver = false;
		if (failure) throw failure;
	}

	// ── Matching our task IDs to the scenario's task names ──

	/** Names new tasks as the scenario file does: by their slot, followed by `#n` for the n-th task in that slot. */
	private name(changes: readonly Change[]): void {
		if (this.byDriver) {
			this.passed = [];
		} else {
			this.componentChanges += changes.length;
			const state = new MemoryStore(this.sim);
			state.restore(this.store.snapshot());
			this.passed.push(state);
		}
		for (const change of changes) {
			if (change.kind !== 'task' || change.op !== 'create') continue;
			// Tasks that the test creates itself keep their IDs, unless the ID is a generated name starting with `$`.
			if (this.byDriver && !change.id.startsWith('$')) continue;
			const spec = this.store.get('service', change.object.serviceId ?? '')?.spec;
			const place = this.byDriver ? change.id.replace(/#\d+$/, '') : placeOf(change.object, spec);
			const count = (this.counts.get(place) ?? 0) + 1;
			this.counts.set(place, count);
			this.ids.set(`${place}#${count}`, change.id);
			this.aliases.set(change.id, `${place}#${count}`);
		}
	}

	/** Returns a rigged random number generator, whose `shuffle` puts slots in the order in which SwarmKit created their tasks. */
	private guided(rng: Rng): Rng {
		return {
			...rng,
			fork: (name) => this.guided(rng.fork(name)),
			shuffle: (items) => {
				const places = items.map((item) => slotOf(item));
				if (places.some((place) => place === undefined)) return rng.shuffle(items);
				const order = this.upcoming();
				const rank = (i: number): number => (order.indexOf(places[i]!) + order.length + 1) % (order.length + 1);
				return items
					.map((item, i) => ({ item, rank: rank(i) }))
					.sort((a, b) => a.rank - b.rank)
					.map(({ item }) => item);
			}
		};
	}

	private upcoming(): string[] {
		const created: string[] = [];
		for (const { by, txns } of this.scenario.steps.slice(this.step)) {
			if (by !== 'component') continue;
			for (const { changes } of txns) {
				for (const { op, id } of changes) if (op === 'create') created.push(id.replace(/#\d+$/, ''));
			}
		}
		return created;
	}
}

function differences(stable: Sparse, store: ReadTx, aliases: ReadonlyMap<string, string>): string[] {
	return Object.entries(stable).flatMap(([key, raw]) => {
		const expected = expectedProjection(key, raw);
		const actual = project(key, store, (id) => aliases.get(id) ?? id);
		if (sameJson(expected, actual)) return [];
		return [`${key}: expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}`];
	});
}

function placeOf(task: Task, spec: Tables['service']['spec'] | undefined): string {
	const onNode = spec ? spec.global || spec.globalJob : task.slot === 0 && task.nodeId;
	return `$${task.serviceId ?? ''}/${onNode ? `node:${task.nodeId ?? ''}` : `slot:${task.slot}`}`;
}

/** Returns the slot's name if `item` is a slot (an array of tasks), and undefined otherwise. */
function slotOf(item: unknown): string | undefined {
	const first = Array.isArray(item) ? (item[0] as Partial<Task> | undefined) : undefined;
	if (!first?.serviceId || first.slot === undefined) return undefined;
	return `$${first.serviceId}/slot:${first.slot}`;
}
