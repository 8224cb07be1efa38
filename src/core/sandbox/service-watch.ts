import type { Play } from '../lesson/run/player.ts';
import type { WorldMachines } from '../lesson/run/world-machines.ts';
import type { Snapshot } from '../lesson/snapshot/snapshot.ts';
import type { SeenEvent } from '../view/cluster.ts';
import { runningContainers } from '../view/running.ts';
import { containersOf } from '../world/inspect-containers.ts';
import type { Consequence } from './answer.ts';
import { noteData } from './kept-data.ts';

/** Follows the services of a copy while something happens to one of its machines. */
export class ServiceWatch {
	/** The services that were running on the machine. */
	private readonly local: string[];
	private readonly containerIds: Set<string>;
	private readonly hasData: Map<string, (() => boolean) | undefined>;
	private readonly keys = new Map<string, number>();

	constructor(
		private readonly machines: WorldMachines,
		private readonly machine: string,
		private readonly before: Snapshot
	) {
		this.local = Object.keys(before.services).filter((name) => before.services[name]!.on[machine]);
		this.containerIds = new Set([...machines.cluster.machines.values()].flatMap(runningContainers).map(({ id }) => id));
		this.hasData = new Map(this.local.map((name) => [name, noteData(machines.inside, name)]));
	}

	/** Notes how many keys each Redis on the machine has. Volumes don't show those that it hasn't saved yet. */
	*countKeys(): Play {
		for (const name of this.local) this.keys.set(name, (yield* this.keysOf(name)) ?? 0);
	}

	areBack(now: Snapshot): boolean {
		return Object.keys(this.before.services).every((name) => !this.shortage(name, now));
	}

	*consequences(events: readonly SeenEvent[], now: Snapshot): Play<Consequence[]> {
		const { machine, before } = this;
		const all = Object.keys(before.services).flatMap((name) => this.shortage(name, now) ?? []);
		const moves = new Map<string, { services: string[]; nodes: string[] }>();
		const stays = { returned: [] as string[], global: [] as string[] };
		for (const name of this.local) {
			all.push(...(yield* this.dataLoss(name, events, now)));
			const hosts = this.runningOf(name).flatMap((one) => (this.containerIds.has(one.id) ? [] : one.machine.hostname));
			const nodes = [...new Set(hosts)];
			if (nodes.length === 1 && nodes[0] === machine) stays.returned.push(name);
			else if (nodes.length > 0)
				moves.set(nodes.join(), { services: [...(moves.get(nodes.join())?.services ?? []), name], nodes });
			else if (before.services[name]!.mode === 'global' && !this.shortage(name, now)) stays.global.push(name);
		}
		for (const move of moves.values()) all.push({ kind: 'moved', ...move });
		for (const kind of ['returned', 'global'] as const)
			if (stays[kind].length > 0) all.push({ kind, services: stays[kind], machine });
		return this.local.length > 0 ? all : [...all, { kind: 'unused', machine }];
	}

	private shortage(service: string, now: Snapshot): Consequence | undefined {
		const { running, desired, mode, on } = this.before.services[service]!;
		const { running: has = 0, pending = 0 } = now.services[service] ?? {};
		// A job is meant to end, and a global service has no task on a node that's away.
		const had = mode.endsWith('job') ? 0 : Math.min(running, desired);
		const away = mode === 'global' && has > 0 && now.nodes[this.machine] ? (on[this.machine] ?? 0) : 0;
		return has < had - away ? { kind: 'short', service, has, had, isPending: pending > 0 } : undefined;
	}

	private *dataLoss(service: string, events: readonly SeenEvent[], now: Snapshot): Play<Consequence[]> {
		if (this.before.services[service]!.mode !== 'replicated') return [];
		const isInUse = this.hasData.get(service)?.();
		const emptied = events.find((one) => one.type === 'volume.empty' && one.task.replace(/\.\d+$/, '') === service);
		if (emptied?.type === 'volume.empty' && !isInUse) return [{ kind: 'emptied', service, left: emptied.left }];
		if (this.shortage(service, now)) return [];
		const of = this.keys.get(service)!;
		const lost = of > 0 ? of - ((yield* this.keysOf(service)) ?? of) : 0;
		if (lost > 0) return [{ kind: 'lostKeys', service, lost }];
		return isInUse === false ? [{ kind: 'otherData', service }] : [];
	}

	private runningOf(service: string): ReturnType<typeof containersOf> {
		return containersOf(this.machines.inside, service).filter(
			({ state, machine }) => state === 'running' && machine.isOn
		);
	}

	/** Returns undefined unless the service has one replica, which is a Redis that answers without a password. */
	private *keysOf(service: string): Play<number | undefined> {
		const [only, other] = this.runningOf(service);
		if (!only || other || !/(^|\/)(redis|valkey)\b/.test(only.image)) return undefined;
		const text = `docker exec ${only.id} redis-cli dbsize`;
		const { stdout } = yield* this.machines.run({ node: only.machine.hostname, text });
		return /^\d+$/.test(stdout.trim()) ? Number(stdout) : undefined;
	}
}
