import type { Config } from '../../core/api/wire/config.ts';
import type { ContainerSummary } from '../../core/api/wire/container.ts';
import type { Network } from '../../core/api/wire/network.ts';
import type { Node } from '../../core/api/wire/node.ts';
import type { Secret } from '../../core/api/wire/secret.ts';
import type { Service } from '../../core/api/wire/service.ts';
import type { Swarm, UnlockKeyResponse } from '../../core/api/wire/swarm.ts';
import type { EventMessage, SystemInfo } from '../../core/api/wire/system.ts';
import type { Task } from '../../core/api/wire/task.ts';

/** Response types of the Docker API, by request path. */
export interface Responses {
	'/info': SystemInfo;
	'/events': EventMessage;
	'/containers/json?all=1': ContainerSummary[];
	'/swarm': Swarm;
	'/swarm/unlockkey': UnlockKeyResponse;
	'/nodes': Node[];
	'/services': Service[];
	'/tasks': Task[];
	'/networks': Network[];
	'/networks/ingress?verbose=true': Network;
	'/secrets': Secret[];
	'/configs': Config[];
}

/** A wildcard key, whose defaults apply to every key of an object. */
const EACH = '*';
const META = { Version: { Index: 0 }, Spec: { Name: '' } };
const SERVICE_SPEC = { Name: '', Mode: {}, TaskTemplate: {} };

/**
 * Default values for the response fields that we read without checking. In an array, the single element holds the
 * defaults for every entry.
 */
const DEFAULTS: Readonly<Record<keyof Responses, unknown>> = {
	'/info': {
		Name: '',
		ServerVersion: '',
		Swarm: { NodeID: '', NodeAddr: '', LocalNodeState: 'inactive', ControlAvailable: false }
	},
	'/events': { Action: '', Actor: { Attributes: {} } },
	'/containers/json?all=1': [{ Names: [], Image: '', State: 'created', Status: '', Ports: [], Labels: {} }],
	'/swarm': { ID: '', Spec: {} },
	'/swarm/unlockkey': { UnlockKey: '' },
	'/nodes': [{ ...META, Description: { Resources: {}, Engine: {} }, Status: {} }],
	'/services': [{ ...META, Spec: SERVICE_SPEC, Endpoint: {} }],
	'/tasks': [{ ...META, Spec: {}, Status: {} }],
	'/networks': [{ IPAM: {}, Ingress: false }],
	'/networks/ingress?verbose=true': { Services: { [EACH]: { Ports: [], Tasks: [] } } },
	'/secrets': [META],
	'/configs': [META]
};

/**
 * Parses an API response, and fills in missing fields. Depending on the version and vendor, engines omit empty values
 * or send null.
 * @param text the JSON body; omit it to get an empty response
 * @throws SyntaxError
 */
export function parseResponse<Path extends keyof Responses>(path: Path, text = 'null'): Responses[Path] {
	const withoutNulls = (_: string, value: unknown): unknown =>
		Array.isArray(value) ? value.filter((entry) => entry !== undefined) : (value ?? undefined);
	return withDefaults(JSON.parse(text, withoutNulls), DEFAULTS[path]) as Responses[Path];
}

function withDefaults(value: unknown, empty: unknown): unknown {
	if (Array.isArray(empty)) return Array.isArray(value) ? value.map((entry) => withDefaults(entry, empty[0])) : [];
	if (typeof empty !== 'object' || empty === null) return value ?? empty;
	const parts = empty as Record<string, unknown>;
	const whole: Record<string, unknown> = { ...(typeof value === 'object' && value) };
	for (const key of Object.keys(EACH in parts ? whole : parts))
		whole[key] = withDefaults(whole[key], parts[EACH] ?? parts[key]);
	return whole;
}
