import type { AgreedStore } from './agreed-store.ts';
import type { CreateRule } from './rule.ts';

/** A property that a command changes (a "fact", such as 'replicas web') and its new value, or undefined if that's unpredictable. */
type Write = readonly [fact: string, value: string | undefined, canComeLater?: true];

/** Node properties that are reset when a machine rejoins under the same name. */
const OF_NODE = ['availability', 'role', 'zone'] as const;
const NETWORKS = ['net0', 'net1', 'net2'] as const;

function writesOf(line: string): Write[] {
	const [, noun = '', verb = '', rest = ''] = /\bdocker (\w+) ([\w-]+)(.*)$/.exec(line) ?? [];
	const words = rest.trim().split(/\s+/);
	const flag = (name: string): string | undefined => words[words.indexOf(`--${name}`) + 1 || -1];
	const last = words.at(words.at(-1) === '-' ? -2 : -1) ?? '';
	switch (`${noun} ${verb}`) {
		case 'service create':
			return [
				[`service ${flag('name')}`, 'there'],
				[`replicas ${flag('name')}`, flag('replicas')]
			];
		case 'service scale': {
			const [name, replicas] = last.split('=');
			return [[`replicas ${name}`, replicas]];
		}
		case 'service update':
			// If this update or a later one fails, the rollback also undoes other changes, so the replica count is unpredictable.
			return rest.includes('=rollback') ? [[`replicas ${last}`, undefined, true]] : [];
		case 'service rollback':
			return [[`replicas ${last}`, undefined]];
		case 'service rm':
			return [
				[`service ${last}`, 'gone'],
				[`replicas ${last}`, undefined]
			];
		case 'secret create':
		case 'config create':
		case 'network create':
			return [[`${noun} ${last}`, 'there']];
		case 'secret rm':
		case 'config rm':
		case 'network rm':
			return [[`${noun} ${last}`, 'gone']];
		case 'network prune':
			return NETWORKS.map((name) => [`network ${name}`, undefined]);
		case 'stack deploy':
			return [
				[`service ${last}_web`, 'there'],
				[`replicas ${last}_web`, /replicas: (\d+)/.exec(line)?.[1]]
			];
		case 'stack rm':
			return [
				[`service ${last}_web`, 'gone'],
				[`replicas ${last}_web`, undefined]
			];
		case 'node update': {
			const label = flag('label-add');
			return label === undefined
				? [[`availability ${last}`, flag('availability')]]
				: [[`zone ${last}`, label.split('=')[1]]];
		}
		case 'node promote':
			return [[`role ${last}`, 'manager']];
		case 'node demote':
			return [[`role ${last}`, 'worker']];
		case 'node rm':
			return OF_NODE.map((fact) => [`${fact} ${last}`, undefined]);
		case 'swarm update': {
			const limit = flag('task-history-limit');
			return limit === undefined ? [] : [['history limit', limit]];
		}
		default:
			return [];
	}
}

/** Returns the committed value of a property such as 'replicas web', or undefined if the object doesn't exist. */
function factOf({ tables }: AgreedStore, fact: string): string | undefined {
	const [what = '', name = ''] = fact.split(' ');
	const named = <T extends { spec: { annotations: { name: string } } }>(table: ReadonlyMap<string, T>): T | undefined =>
		[...table.values()].find(({ spec }) => spec.annotations.name === name);
	const node = [...tables.node.values()].findLast(({ description }) => description?.hostname === name);
	switch (what) {
		case 'service':
		case 'secret':
		case 'config':
		case 'network':
			return named<{ spec: { annotations: { name: string } } }>(tables[what]) ? 'there' : 'gone';
		case 'replicas': {
			const { replicated, replicatedJob } = named(tables.service)?.spec ?? {};
			return (replicated?.replicas ?? replicatedJob?.totalCompletions)?.toString();
		}
		case 'availability':
			return node?.spec.availability.toLowerCase();
		case 'role':
			return node?.spec.desiredRole.toLowerCase();
		case 'zone':
			return node?.spec.annotations.labels?.['zone'];
		default:
			return [...tables.cluster.values()][0]?.spec.orchestration.taskHistoryRetentionLimit?.toString();
	}
}

interface Order {
	value: string | undefined;
	from: number;
	/** When the command ended, or Infinity while it's running. */
	to: number;
	isDone: boolean;
	/** True if the write may take effect at any later time. */
	canComeLater: boolean;
}

/** How long a failed command may still take effect, because its request may be waiting for a leader. */
const LATE_MS = 30_000;

/**
 * Checks that acknowledged writes survive a crash of any minority of managers. If two writes to the same property
 * overlap, either may win.
 */
export const writesAreDurable: CreateRule = ({ agreed, findings }) => {
	const orders = new Map<string, Order[]>();
	const running = new Map<number, { fact: string; order: Order }[]>();
	const addOrder = (fact: string, order: Order): void => {
		const all = orders.get(fact);
		if (all) all.push(order);
		else orders.set(fact, [order]);
	};
	const check = (fact: string): void => {
		const all = orders.get(fact) ?? [];
		const last = all.findLast(({ isDone }) => isDone);
		if (last?.value === undefined) return;
		if (all.some((other) => other !== last && other.value !== last.value && other.to >= last.from)) return;
		const now = factOf(agreed, fact);
		findings.check(
			'what a client was told stays true',
			now === last.value,
			() => `${fact} should be ${last.value} since ${(last.to / 1000).toFixed(1)} s, and is ${now ?? 'unknown'}`
		);
	};
	return {
		see(event) {
			if (event.type === 'command') {
				const isJoin = /\bdocker swarm join /.test(event.line);
				const writes = isJoin
					? OF_NODE.map((fact): Write => [`${fact} ${event.where}`, undefined])
					: writesOf(event.line);
				if (writes.length === 0) return;
				const own = writes.map(([fact, value, canComeLater = false]) => {
					const order = { value, from: event.t, to: Infinity, isDone: false, canComeLater };
					addOrder(fact, order);
					return { fact, order };
				});
				running.set(event.id, own);
			} else if (event.type === 'command.end') {
				for (const { fact, order } of running.get(event.id) ?? []) {
					order.isDone = event.code === 0;
					if (!order.canComeLater) order.to = event.t + (order.isDone ? 0 : LATE_MS);
					// A successful command's write must already be committed.
					if (order.isDone) check(fact);
				}
			}
		},
		end() {
			for (const fact of orders.keys()) check(fact);
		}
	};
};
