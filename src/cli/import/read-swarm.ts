import type { Config } from '../../core/api/wire/config.ts';
import type { Network } from '../../core/api/wire/network.ts';
import type { Node } from '../../core/api/wire/node.ts';
import type { Secret } from '../../core/api/wire/secret.ts';
import type { Service } from '../../core/api/wire/service.ts';
import type { SwarmSpec } from '../../core/api/wire/swarm.ts';
import type { SystemInfo } from '../../core/api/wire/system.ts';
import { InputError } from '../../site/input-error.ts';
import type { Endpoint } from '../real/endpoint.ts';
import { ApiError, EngineClient } from '../real/engine-client.ts';

/** What a manager says of its swarm. Join tokens, keys and the contents of secrets aren't asked for. */
export interface SwarmState {
	spec: SwarmSpec;
	nodes: Node[];
	/** Oldest first, as all lists. */
	services: Service[];
	networks: Network[];
	/** What services call the networks that they're on, by ID. That can also be a machine's own, such as `host`. */
	networkNames: ReadonlyMap<string, string>;
	secrets: Secret[];
	configs: Config[];
}

/** Without a leader, a manager takes up to 20 seconds to say so. */
const ANSWER_MS = 25_000;
/** Every engine has them. */
const PREDEFINED = new Set(['bridge', 'host', 'none']);

/**
 * Asks one engine after the other until a manager answers. It only reads.
 * @throws InputError if none does
 */
export async function readSwarm(endpoints: readonly Endpoint[]): Promise<SwarmState> {
	const reasons: string[] = [];
	for (const endpoint of endpoints) {
		const client = new EngineClient(endpoint);
		try {
			const info = await client.get<SystemInfo>('/info', ANSWER_MS);
			if (info.Swarm.ControlAvailable && info.Swarm.Cluster) return await stateOf(client, info.Swarm.Cluster.Spec);
			const is =
				info.Swarm.LocalNodeState === 'active' ? 'is a worker, and only managers know the swarm' : "isn't in a swarm";
			reasons.push(`${info.Name} (${endpoint.host}) ${is}`);
		} catch (error) {
			reasons.push(`${endpoint.host} doesn't answer: ${(error as Error).message}`);
		} finally {
			client.close();
		}
	}
	throw new InputError(`there's no manager to ask. ${reasons.join('; ')}`);
}

async function stateOf(client: EngineClient, spec: SwarmSpec): Promise<SwarmState> {
	const list = async <T extends { CreatedAt: string }>(path: string): Promise<T[]> =>
		(await client.get<T[]>(path, ANSWER_MS)).sort((a, b) => Date.parse(a.CreatedAt) - Date.parse(b.CreatedAt));
	const services = (await list<Service>('/services')).filter(({ Spec }) => Spec.TaskTemplate.ContainerSpec);
	const networks = await client.get<Network[]>('/networks', ANSWER_MS);
	const networkNames = new Map(networks.map(({ Id, Name }) => [Id, Name]));
	for (const { Target = '' } of services.flatMap(({ Spec }) => Spec.TaskTemplate.Networks ?? Spec.Networks ?? []))
		if (!networkNames.has(Target)) networkNames.set(Target, await nameOf(client, Target));
	return {
		spec,
		nodes: await list<Node>('/nodes'),
		services,
		networks: networks
			.filter(({ Name, Scope, Ingress }) => Scope === 'swarm' && !Ingress && !PREDEFINED.has(Name))
			.sort((a, b) => Date.parse(a.Created) - Date.parse(b.Created)),
		networkNames,
		secrets: await list<Secret>('/secrets'),
		configs: await list<Config>('/configs')
	};
}

/** Of a network that isn't in the list, as services on a machine's own network have. */
async function nameOf(client: EngineClient, network: string): Promise<string> {
	try {
		return (await client.get<Network>(`/networks/${encodeURIComponent(network)}`, ANSWER_MS)).Name;
	} catch (error) {
		if (error instanceof ApiError) return network;
		throw error;
	}
}
