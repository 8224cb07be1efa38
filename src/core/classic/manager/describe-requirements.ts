import { bytesSize } from '../../formats/go-units.ts';
import type { Requirements } from '../scheduler/node.ts';

/** Formats a container's scheduling requirements in command-line syntax. */
export function describeRequirements(requirements: Requirements): string[] {
	return [
		...requirements.constraints.map((text) => `constraint:${text}`),
		...requirements.affinities.map((text) => `affinity:${text}`),
		...requirements.ports.flatMap(({ hostPort }) => (hostPort === '' ? [] : [`port ${hostPort}`])),
		...(requirements.memory > 0 ? [`-m ${bytesSize(requirements.memory)}`] : []),
		...(requirements.cpus > 0 ? [`-c ${requirements.cpus}`] : []),
		...requirements.links.map((text) => `--link ${text}`),
		...requirements.volumesFrom.map((text) => `--volumes-from ${text}`),
		...(requirements.networkMode.startsWith('container:') ? [`--net=${requirements.networkMode}`] : [])
	];
}
