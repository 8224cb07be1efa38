import { containersOf, livesOf, mountedRecords, recordsOn, type Life } from '../../world/look-inside.ts';
import type { World } from '../../world/world.ts';
import { checksOf } from '../lesson-types.ts';
import type { LessonRunner } from '../runner.ts';
import { takeSnapshot, type Snapshot } from '../snapshot.ts';
import type { Kept, Loss } from './keep.ts';

/** Compares an object with what it was. @returns undefined if it has survived */
type Comparison = (now: Snapshot) => Loss['how'] | undefined;

interface Arrival {
	world: World;
	before: Snapshot;
	/** What a secret or a config contains at the moment, by its name. */
	dataOf: (kind: 'secrets' | 'configs', name: string) => string | undefined;
}

/** Notes what an object contains. @returns undefined if there's no such object, or nothing in it */
type Noter = (kept: Kept, arrival: Arrival) => Comparison | undefined;

/** Prepares a new world for the tests of `keep`. The runner has to follow the world's steps already. */
export function watchBelongings(world: World, runner: LessonRunner): void {
	const kept = runner.lesson.steps.flatMap(checksOf).flatMap(({ keep = [] }) => keep);
	if (kept.length === 0) return;
	const belongings = (runner.belongings = new Belongings(world, kept));
	world.onStep(() => runner.isInHistory || belongings.note());
}

/** Remembers what the objects of `keep` contain when the learner arrives, and finds out later whether they've survived. */
export class Belongings {
	/** Of secrets and configs, by ID. */
	private readonly data = new Map<string, string>();
	private comparisons: Map<Kept, Comparison | undefined> | undefined;

	constructor(
		private readonly world: World,
		private readonly objects: readonly Kept[]
	) {
		world.sim.trace.listen((event) => {
			if (event.type !== 'store.apply') return;
			for (const change of event.changes) if ('data' in change) this.data.set(change.id, change.data.value);
		});
	}

	/** Only the first call counts. */
	note(): void {
		if (this.comparisons) return;
		const { world } = this;
		const dataOf: Arrival['dataOf'] = (kind, name) =>
			this.data.get([...(world.view.bestStore()?.[kind] ?? [])].find(([, one]) => one === name)?.[0] ?? '');
		const arrival = { world, before: takeSnapshot(world.view), dataOf };
		this.comparisons = new Map(this.objects.map((kept) => [kept, NOTERS[kept.kind](kept, arrival)]));
	}

	/** What wasn't there when the learner arrived, so they can't lose it. That's the author's mistake. */
	get unknown(): Kept[] {
		return this.objects.filter((kept) => !this.comparisons?.get(kept));
	}

	firstLoss(objects: readonly Kept[], now: Snapshot): Loss | undefined {
		for (const kept of objects) {
			const how = this.comparisons?.get(kept)?.(now);
			if (how) return { ...kept, how };
		}
		return undefined;
	}
}

/** The program counts, not the image's name or version: it can be retagged, built upon, or started by a script. */
const program: Noter = ({ kind, name, replicas = 1, runs, visited }, { world, before }) => {
	const isService = kind === 'service';
	const image = isService ? before.services[name]?.image : containersOf(world, name)[0]?.image;
	if (image === undefined) return undefined;
	const commandOf = ({ spec }: Life): string => [spec.image.name, ...spec.argv].join(' ');
	const commands = livesOf(world, name, isService).map(commandOf);
	return (now) => {
		if (isService && !now.services[name]) return 'gone';
		const programs = runs === 'anything' ? undefined : world.registry.programsOf(runs ?? image);
		const isAtWork = (life: Life): boolean => {
			if (!programs) return true;
			// An image such as busybox has no program of its own.
			if (programs.length === 0) return commands.length === 0 || commands.includes(commandOf(life));
			return programs.some((one) => life.isRunning(one));
		};
		const lives = livesOf(world, name, isService);
		const working = lives.filter(isAtWork);
		if (working.length < replicas) return working.length < lives.length ? 'program' : 'stopped';
		return visited && !working.some(({ isVisited }) => isVisited) ? 'bypassed' : undefined;
	};
};

/** It can have another name, as long as the services that had its content still get it. */
const secretOrConfig =
	(kind: 'secrets' | 'configs'): Noter =>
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

const NOTERS: Readonly<Record<Kept['kind'], Noter>> = {
	service: program,
	container: program,
	secret: secretOrConfig('secrets'),
	config: secretOrConfig('configs'),

	// That includes what its earlier tasks have left behind, on any machine.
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
			const lives = livesOf(world, name);
			if (lives.length === 0) return 'stopped';
			return lives.every((life) => hasAll(mountedRecords(life), records)) ? undefined : 'data';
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

	// Any network will do that connects the same services, and protects them as well.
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
