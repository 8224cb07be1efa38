import type { ClassicSentences } from '../../narration/explain.ts';

const SERVICES = { hub: "Docker's discovery service", consul: 'Consul', etcd: 'etcd', zookeeper: 'ZooKeeper' };

/** Descriptions of classic Swarm's trace events. */
export const classicEvents: ClassicSentences = {
	'discovery.key'({ where, service, key, op, ttlMs }) {
		const place = service === 'hub' ? SERVICES.hub : `${SERVICES[service]} on ${where}`;
		const isLock = key.includes('docker/swarm/leader');
		const what = isLock ? "the primary manager's lock" : 'the address';
		const name = isLock ? '' : ` ${key.split('/').at(-1) ?? key}`;
		if (key.endsWith('/')) return `${place} created a new cluster ID`;
		if (op === 'expired') return `${what}${name} expired in ${place}`;
		if (op === 'deleted') return `${what}${name} was deleted from ${place}`;
		const life = ttlMs > 0 ? ` for ${ttlMs / 1000} s` : '';
		return op === 'created' ? `${place} stored ${what}${name}${life}` : `${place} renewed ${what}${name}${life}`;
	},
	'discovery.list': ({ where, discovery }) => `${where} read the addresses in ${discovery}`,
	'discovery.refusal': ({ where, discovery, address }) => `${where} couldn't add ${address} to ${discovery}`,
	'classic.agent': ({ where, address, state }) =>
		state === 'registering' ? `the agent on ${where} registered ${address}` : `the agent on ${where} stopped`,
	'classic.manager'({ where, manager, state, role, primary }) {
		if (state === 'stopped') return `the Swarm manager on ${where} stopped`;
		if (role === 'replica')
			return primary === ''
				? `the Swarm manager on ${where} is a replica waiting for a primary`
				: `the Swarm manager on ${where} is now a replica of ${primary}`;
		return primary === ''
			? `the Swarm manager on ${where} is listening on ${manager}`
			: `the Swarm manager on ${where} became the primary`;
	},
	'classic.engine'({ where, address, name, event }) {
		const engine = name === '' ? address : name;
		return {
			found: `the Swarm manager on ${where} discovered ${engine}`,
			connect: `the Swarm manager on ${where} connected to ${engine}`,
			disconnect: `the Swarm manager on ${where} lost contact with ${engine}`,
			reconnect: `the Swarm manager on ${where} reconnected to ${engine}`,
			changed: `the Swarm manager on ${where} stopped trusting ${engine} when its engine ID changed`,
			removed: `the Swarm manager on ${where} removed ${engine}, which discovery no longer lists`
		}[event];
	},
	'classic.request': ({ manager, from, method, path }) => `${from} sent ${method} ${path} to Swarm at ${manager}`,
	'classic.schedule'({ container, image, strategy, nodes, passes, node }) {
		const what = container === '' ? `a container from the ${image} image` : container;
		const last = passes.at(-1);
		if (node === '') return `Swarm found no node for ${what} (${last?.error ?? ''})`;
		const passed = (last?.filters.at(-1)?.left ?? nodes).length;
		// Prefer the number of ranked nodes, because a node can pass the filters but lack resources.
		const left = last?.ranking.length || passed;
		return left === 1
			? `Swarm put ${what} on ${node}, the only node that ${passed === 1 ? 'passed the filters' : 'had enough resources'}`
			: `Swarm put ${what} on ${node}, which the ${strategy} strategy picked from ${left} nodes`;
	},
	'classic.forward': ({ node, method, path }) => `Swarm forwarded ${method} ${path} to ${node}`,
	'classic.answer': ({ status, method, path }) => `Swarm answered ${method} ${path} with status ${status}`
};
