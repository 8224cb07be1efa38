import type { Config } from '../../core/api/wire/config.ts';
import type { Network } from '../../core/api/wire/network.ts';
import type { Node } from '../../core/api/wire/node.ts';
import type { Secret } from '../../core/api/wire/secret.ts';
import type { Service } from '../../core/api/wire/service.ts';
import type { SwarmSpec } from '../../core/api/wire/swarm.ts';
import { InputError } from '../../site/input-error.ts';
import { parseResponse } from '../real/responses.ts';
import type { Endpoint } from '../real/endpoint.ts';
import { ApiError, EngineClient, Refusal } from '../real/engine-client.ts';

/** A swarm's state, as read from a manager. It never includes join tokens, keys or the contents of secrets. */
export interface SwarmState {
	spec: SwarmSpec;
	nodes: Node[];
	/** Sorted oldest first, like the other lists. */
	services: Service[];
	networks: Network[];
	/** Network names by ID, including node-local networks such as `host`. */
	networkNames: ReadonlyMap<string, string>;
	secrets: Secret[];
	configs: Config[];
	/** Messages about data that couldn't be read. */
	notes: string[];
}

/** Request timeout. A manager can take 20 seconds to report that there's no leader. */
const REQUEST_TIMEOUT_MS = 25_000;
/** Networks that every Docker engine has. */
const PREDEFINED = new Set(['bridge', 'host', 'none']);

/**
 * Reads the swarm's state from the first endpoint that's a working manager.
 * @throws InputError if there is none
 */
export async function readSwarm(endpoints: readonly Endpoint[]): Promise<SwarmState> {
	const reasons: string[] = [];
	for (const endpoint of endpoints) {
		const client = new EngineClient(endpoint);
		try {
			const info = await client.get('/info', REQUEST_TIMEOUT_MS);
			if (info.Swarm.ControlAvailable) return await stateOf(client, info.Swarm.Cluster?.Spec ?? {});
			const is =
				info.Swarm.LocalNodeState === 'active' ? 'is a worker, and only managers know the swarm' : "isn't in a swarm";
			reasons.push(`${info.Name} (${endpoint.host}) ${is}`);
		} catch (error) {
			const what = error instanceof ApiError ? 'answers with an error' : "doesn't answer";
			reasons.push(`${endpoint.host} ${what}: ${(error as Error).message}`);
		} finally {
			client.close();
		}
	}
	throw new InputError(`there's no manager to ask. ${reasons.join('; ')}`);
}

async function stateOf(client: EngineClient, spec: SwarmSpec): Promise<SwarmState> {
	const services = byAge(await client.get('/services', REQUEST_TIMEOUT_MS)).filter(
		({ Spec }) => Spec.TaskTemplate.ContainerSpec
	);
	const networks = await client.get('/networks', REQUEST_TIMEOUT_MS);
	const containers = services.map(({ Spec }) => Spec.TaskTemplate.ContainerSpec!);
	const notes: string[] = [];
	/**
	 * Lists secrets or configs. Socket proxies often block these requests, so fall back to the names that services refer
	 * to.
	 */
	const listOrUsed = async (path: '/secrets' | '/configs', used: readonly string[]): Promise<(Secret | Config)[]> => {
		try {
			return byAge<Secret | Config>(await client.get(path, REQUEST_TIMEOUT_MS));
		} catch (error) {
			if (!(error instanceof Refusal)) throw error;
			notes.push(
				`The manager refuses ${error.request}, so the sandbox only has the ${path.slice(1)} that services use.`
			);
			return parseResponse(path, JSON.stringify([...new Set(used)].map((Name) => ({ Spec: { Name } }))));
		}
	};
	const networkNames = new Map(networks.map(({ Id, Name }) => [Id, Name]));
	for (const { Target = '' } of services.flatMap(({ Spec }) => Spec.TaskTemplate.Networks ?? Spec.Networks ?? []))
		if (!networkNames.has(Target)) networkNames.set(Target, await nameOf(client, Target));
	return {
		spec,
		nodes: byAge(await client.get('/nodes', REQUEST_TIMEOUT_MS)),
		services,
		networks: networks
			.filter(({ Name, Scope, Ingress }) => Scope === 'swarm' && !Ingress && !PREDEFINED.has(Name))
			.sort((a, b) => Date.parse(a.Created) - Date.parse(b.Created)),
		networkNames,
		secrets: await listOrUsed(
			'/secrets',
			containers.flatMap(({ Secrets = [] }) => Secrets.map(({ SecretName }) => SecretName))
		),
		configs: await listOrUsed(
			'/configs',
			containers.flatMap(({ Configs = [] }) => Configs.map(({ ConfigName }) => ConfigName))
		),
		notes
	};
}

function byAge<T extends { CreatedAt: string }>(all: T[]): T[] {
	return all.sort((a, b) => Date.parse(a.CreatedAt) - Date.parse(b.CreatedAt));
}

/** Looks up the name of a network that /networks didn't list. This happens when a service uses a node-local network. */
async function nameOf(client: EngineClient, network: string): Promise<string> {
	try {
		const text = await client.text('GET', `/networks/${encodeURIComponent(network)}`, undefined, REQUEST_TIMEOUT_MS);
		return (JSON.parse(text) as Network).Name;
	} catch (error) {
		if (error instanceof ApiError) return network;
		throw error;
	}
}
