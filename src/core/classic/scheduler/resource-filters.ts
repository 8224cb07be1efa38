import { SwarmError } from '../error.ts';
import type { Filter } from './filter.ts';
import type { HostPort, NodeContainer, SchedulerNode } from './node.ts';

export const health: Filter = {
	name: 'health',
	accept(_requirements, nodes) {
		const healthy = nodes.filter((node) => node.health > 0);
		if (healthy.length === 0) throw new SwarmError('No healthy node available in the cluster');
		return healthy;
	},
	conditions: () => []
};

/** Rejects nodes where a requested host port is already in use, even by a stopped container. */
export const port: Filter = {
	name: 'port',
	accept(requirements, nodes) {
		let left = [...nodes];
		if (requirements.isOnHostNetwork) {
			for (const exposed of requirements.exposed) {
				left = left.filter((node) => !node.containers.some((c) => c.isOnHostNetwork && c.exposed.includes(exposed)));
				if (left.length === 0) {
					throw new SwarmError(
						`unable to find a node with port ${exposed.replace(/\/.*/, '')} available in the Host mode`
					);
				}
			}
			return left;
		}
		for (const wanted of requirements.ports) {
			left = left.filter((node) => !node.containers.some((container) => usesPort(container, wanted)));
			if (left.length === 0) throw new SwarmError(`unable to find a node with port ${wanted.hostPort} available`);
		}
		return left;
	},
	conditions: (requirements) =>
		requirements.isOnHostNetwork
			? requirements.exposed.map((exposed) => `port ${exposed} (Host mode)`)
			: requirements.ports.map(({ hostPort }) => `port ${hostPort} (Bridge mode)`)
};

function usesPort(container: NodeContainer, wanted: HostPort): boolean {
	return container.ports.some(
		({ hostIp, hostPort }) =>
			hostPort !== '' &&
			hostPort === wanted.hostPort &&
			(isWildcard(hostIp) || isWildcard(wanted.hostIp) || hostIp === wanted.hostIp)
	);
}

function isWildcard(ip: string): boolean {
	return ip === '' || ip === '0.0.0.0' || ip === '::';
}

/** Rejects nodes that have reached the limit in their `containerslots=N` label. Stopped containers count too. */
export const containerslots: Filter = {
	name: 'containerslots',
	accept(_requirements, nodes) {
		const open = nodes.filter((node) => {
			const slots = node.labels['containerslots'] ?? '';
			return !/^[+-]?\d+$/.test(slots) || node.containers.length < Number(slots);
		});
		if (open.length === 0) throw new SwarmError('No node with enough open slots available in the cluster');
		return open;
	},
	conditions: () => ['available container slots']
};

/** Requires the node to have every container referenced by `--volumes-from`, `--link` or `--net=container:`. */
export const dependency: Filter = {
	name: 'dependency',
	accept(requirements, nodes) {
		const needed = [
			...requirements.volumesFrom.map(nameBefore),
			...requirements.links.map(nameBefore),
			...(requirements.networkMode.startsWith('container:')
				? [requirements.networkMode.slice('container:'.length)]
				: [])
		];
		const left = nodes.filter((node) => needed.every((name) => has(node, name)));
		if (left.length === 0) throw new SwarmError('Unable to find a node fulfilling all dependencies');
		return left;
	},
	conditions: (requirements) => {
		const all = [
			...requirements.volumesFrom.map((name) => `--volumes-from=${name}`),
			...requirements.links.map((link) => `--link=${link}`),
			...(requirements.networkMode.startsWith('container:') ? [`--net=${requirements.networkMode}`] : [])
		];
		return all;
	}
};

function nameBefore(text: string): string {
	return text.split(':')[0]!;
}

function has(node: SchedulerNode, name: string): boolean {
	const plain = name.replace(/^\//, '');
	return node.containers.some(
		({ id, names }) => names.includes(plain) || id === plain || (plain.length >= 4 && id.startsWith(plain))
	);
}
