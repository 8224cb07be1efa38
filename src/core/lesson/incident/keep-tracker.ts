import {
	containersOf,
	stableRunsOf,
	mountedRecords,
	recordsOn,
	type ContainerInstance
} from '../../world/inspect-containers.ts';
import type { World } from '../../world/world.ts';
import { checksOf } from '../lesson-types.ts';
import type { LessonRunner } from '../run/runner.ts';
import { takeSnapshot, type Snapshot } from '../snapshot/snapshot.ts';
import type { KeptObject, Loss } from './keep.ts';

/** Compares an object with its baseline. Returns how the object was lost, or undefined if it's intact. */
type Comparison = (now: Snapshot) => Loss['how'] | undefined;

interface Baseline {
	world: World;
	before: Snapshot;
	/** Returns the current content of the named secret or config. */
	dataOf: (kind: 'secrets' | 'configs', name: string) => string | undefined;
}

/**
 * Records an object's baseline, and returns a function that compares against it. Returns undefined if the object is
 * missing or empty.
 */
type BaselineRecorder = (kept: KeptObject, baseline: Baseline) => Comparison | undefined;

/**
 * Sets up tracking of the objects that an incident's `keep` fence lists. The runner must already be subscribed to the
 * world's step changes.
 */
export function trackKeptObjects(world: World, runner: LessonRunner): void {
	const kept = runner.lesson.steps.flatMap(checksOf).flatMap(({ keep = [] }) => keep);
	if (kept.length === 0) return;
	const tracker = (runner.keepTracker = new KeepTracker(world, kept));
	world.onStep(() => runner.isInHistory || tracker.recordBaseline());
}

/**
 * Records the objects listed in a `keep` fence when the learner starts an incident, and later checks that the fix
 * preserved them.
 */
export class KeepTracker {
	/** The contents of secrets and configs, by ID. */
	private readonly data = new Map<string, string>();
	private comparisons: Map<KeptObject, Comparison | undefined> | undefined;

	constructor(
		private readonly world: World,
		private readonly objects: readonly KeptObject[]
	) {
		world.sim.trace.listen((event) => {
			if (event.type !== 'store.apply') return;
			for (const change of event.changes) if ('data' in change) this.data.set(change.id, change.data.value);
		});
	}

	/** Records the baseline of all objects. Later calls do nothing. */
	recordBaseline(): void {
		if (this.comparisons) return;
		const { world } = this;
		const dataOf: Baseline['dataOf'] = (kind, name) =>
			this.data.get([...(world.view.bestStore()?.[kind] ?? [])].find(([, one]) => one === name)?.[0] ?? '');
		const baseline = { world, before: takeSnapshot(world.view), dataOf };
		this.comparisons = new Map(this.objects.map((kept) => [kept, RECORDERS[kept.kind](kept, baseline)]));
	}

	/** The listed objects that didn't exist when the baseline was recorded, which is an error in the lesson. */
	get unknown(): KeptObject[] {
		return this.objects.filter((kept) => !this.comparisons?.get(kept));
	}

	firstLoss(objects: readonly KeptObject[], now: Snapshot): Loss | undefined {
		for (const kept of objects) {
			const how = this.comparisons?.get(kept)?.(now);
			const isPaused = how === 'stopped' && now.services[kept.name]?.update === 'paused';
			if (how) return { ...kept, how, ...(isPaused && { isPaused }) };
		}
		return undefined;
	}
}

/** Records one object as it is now. Returns undefined if it's missing. Secrets and configs need a `KeepTracker`. */
export const recordKept = (kept: KeptObject, world: World, before: Snapshot): Comparison | undefined =>
	RECORDERS[kept.kind](kept, { world, before, dataOf: () => undefined });

/**
 * Checks that a service or container still runs the same program. Image names aren't compared, because a valid fix may
 * retag or extend the image.
 */
const program: BaselineRecorder = ({ kind, name, replicas = 1, runs, visited }, { world, before }) => {
	const isService = kind === 'service';
	const image = isService ? before.services[name]?.image : containersOf(world, name)[0]?.image;
	if (image === undefined) return undefined;
	const commandOf = ({ spec }: ContainerInstance): string => [spec.image.name, ...spec.argv].join(' ');
	const commands = stableRunsOf(world, name, isService).map(commandOf);
	return (now) => {
		if (isService && !now.services[name]) return 'gone';
		const programs = runs === 'anything' ? undefined : world.registry.programsOf(runs ?? image);
		const isAtWork = (run: ContainerInstance): boolean => {
			if (!programs) return true;
			// Images such as busybox have no main program, so compare the command line instead.
			if (programs.length === 0) return commands.length === 0 || commands.includes(commandOf(run));
			return programs.some((one) => run.isRunning(one));
		};
		const containerRuns = stableRunsOf(world, name, isService);
		const working = containerRuns.filter(isAtWork);
		if (working.length < replicas) return working.length < containerRuns.length ? 'program' : 'stopped';
		return visited && !working.some(({ isVisited }) => isVisited) ? 'bypassed' : undefined;
	};
};

/** Checks that the same services still receive a secret's or config's content. Renaming it is allowed. */
const secretOrConfig =
	(kind: 'secrets' | 'configs'): BaselineRecorder =>
	({ name }, { before, dataOf }) => {
		const data = dataOf(kind, name);
		if (data === undefined) return undefined;
		const users = Object.keys(before.services).filter((one) => before.services[one]![kind]?.includes(name));
		const isAmong = (names: readonly string[] = []): boolean => names.some((one) => dataOf(kind, one) === data);
		return (now) => {
			if (!isAmong(now[kind])) return now[kind].includes(name) ? 'content' : 'gone';
			return users.every((one) => isAmong(now.services[one]?.[kind])) ? undefined : 'unused';
		};
	};

function hasAll(found: readonly string[], wanted: readonly string[]): boolean {
	const all = new Set(found);
	return wanted.every((one) => all.has(one));
}

const RECORDERS: Readonly<Record<KeptObject['kind'], BaselineRecorder>> = {
	service: program,
	container: program,
	secret: secretOrConfig('secrets'),
	config: secretOrConfig('configs'),

	// Checks that a service still has its data, including data that earlier tasks left in volumes on any machine.
	data({ name }, { world, before }) {
		const volumes = (before.services[name]?.mounts ?? []).filter(({ type, source }) => type === 'volume' && source);
		const records = [
			...world.machines.flatMap((machine) => volumes.flatMap(({ source }) => recordsOn(machine, source))),
			...containersOf(world, name).flatMap(({ machine, mounts = [] }) =>
				mounts.flatMap((one) => recordsOn(machine, one.name))
			)
		];
		if (records.length === 0) return undefined;
		return () => {
			const containerRuns = stableRunsOf(world, name);
			if (containerRuns.length === 0) return 'stopped';
			return containerRuns.every((run) => hasAll(mountedRecords(run), records)) ? undefined : 'data';
		};
	},

	volume({ name }, { world }) {
		const records = world.machines.flatMap((machine) => recordsOn(machine, name));
		if (records.length === 0) return undefined;
		return ({ machines }) => {
			const found = world.machines.flatMap((machine) =>
				Object.keys(machines[machine.hostname]?.volumes ?? {}).flatMap((one) => recordsOn(machine, one))
			);
			return hasAll(found, records) ? undefined : 'content';
		};
	},

	file({ name, exact }, { world }) {
		const [machine = '', ...path] = name.split(':');
		const read = (): string[] | undefined =>
			world
				.readFile(machine, path.join(':'))
				?.split('\n')
				.map((line) => line.trim())
				.filter(Boolean);
		const lines = read();
		if (!lines) return undefined;
		return () => {
			const found = read();
			if (!found) return 'gone';
			if (exact) return found.join('\n') === lines.join('\n') ? undefined : 'changed';
			return hasAll(found, lines) ? undefined : 'content';
		};
	},

	// Accepts any network that connects the same services and keeps the `internal` and `encrypted` options.
	network({ name }, { before }) {
		const old = before.networks[name];
		if (!old) return undefined;
		const members = Object.keys(before.services).filter((one) => before.services[one]!.networks.includes(name));
		return ({ networks, services }) => {
			const isKept = Object.entries(networks).some(
				([other, { internal, encrypted }]) =>
					(members.length > 0 ? members.every((one) => services[one]?.networks.includes(other)) : other === name) &&
					(internal || !old.internal) &&
					(encrypted || !old.encrypted)
			);
			if (isKept) return undefined;
			return networks[name] ? 'changed' : 'gone';
		};
	},

	node({ name }, { before }) {
		const old = before.nodes[name];
		if (!old) return undefined;
		return ({ nodes: { [name]: node }, machines }) => {
			if (node?.state !== 'ready' || !machines[name]?.up) return 'idle';
			if (node.availability !== 'active' && node.availability !== old.availability) return 'idle';
			const hasLabels = Object.entries(old.labels).every(([key, value]) => node.labels[key] === value);
			return hasLabels && (old.role === 'worker' || node.role === 'manager') ? undefined : 'changed';
		};
	}
};
