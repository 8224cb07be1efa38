import type { NodeDescription } from '../../swarm/objects.ts';
import { builtInPlugins } from '../daemon/info.ts';
import type { EngineContext } from '../engine-context.ts';

/** Converts 'key=value' engine labels to an object, for `engine.labels` constraints. */
function labelsOf(labels: readonly string[]): Record<string, string> {
	return Object.fromEntries(
		labels.map((label) => [label.slice(0, label.indexOf('=')), label.slice(label.indexOf('=') + 1)])
	);
}

/** Builds the node description that the agent sends to the managers. */
export function describeMachine({ era, where, host, config }: EngineContext): NodeDescription {
	const { hardware, engine } = era;
	const ofType = (type: string, names: readonly string[]): { type: string; name: string }[] =>
		names.map((name) => ({ type, name }));
	const plugins = builtInPlugins(era);
	return {
		hostname: host.hostname,
		...(host.hostname !== where && { machine: where }),
		platform: { architecture: hardware.architecture, os: engine.os },
		resources: {
			nanoCpus: hardware.cpus * 1e9,
			memoryBytes: hardware.memoryBytes,
			...(config.genericResources.length > 0 ? { generic: [...config.genericResources] } : {})
		},
		engine: {
			engineVersion: engine.version,
			...(config.labels.length > 0 ? { labels: labelsOf(config.labels) } : {}),
			plugins: [
				...ofType('Log', plugins.Log),
				...ofType('Network', plugins.Network),
				...ofType('Volume', plugins.Volume)
			]
		}
	};
}
