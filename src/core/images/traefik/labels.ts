import { goQuote } from '../../formats/go-quote.ts';
import { entryOf } from '../../sim/table.ts';
import {
	attempt,
	byName,
	TraefikError,
	type DockerSettings,
	type DynamicConfiguration,
	type HttpConfiguration,
	type Service
} from './configuration.ts';
import { Decoder, treeOf } from './decode.ts';
import { defaultRule } from './default-rule.ts';
import type { Discovered, Target } from './discovery.ts';
import { parseExpression, compileExpression } from './expression.ts';
import type { Instance } from './instance.ts';
import { normalize } from './internal-provider.ts';
import type { Fields } from './log.ts';
import { regexFor } from './rules.ts';
import { dynamicSchema, providerLabelSchema, type Field } from './schema.ts';

/** The number of slots in a small Go map. Iteration starts at a random slot. */
const GO_MAP_SLOTS = 8;

interface NetworkLabels {
	network?: string;
	lbSwarm?: boolean;
}

/** Turns the labels of services or containers into routers, services and middlewares. Source: pkg/provider/docker/config.go. */
export class LabelReader {
	private readonly schema: Field[];
	private readonly providerSchema: Field[];

	constructor(
		private readonly providerName: string,
		private readonly settings: DockerSettings,
		private readonly traefik: Instance
	) {
		this.schema = dynamicSchema(traefik.version);
		const isOwn = ({ name }: Field): boolean => name !== 'swarm' || providerName === 'swarm';
		this.providerSchema = providerLabelSchema(traefik.version).filter(isOwn);
	}

	configurationOf(found: readonly Discovered[]): DynamicConfiguration {
		const parts = new Map<string, HttpConfiguration>();
		for (const { labels, virtual, targets } of found) {
			const own = attempt(() => this.providerLabels(labels));
			if (own instanceof TraefikError) {
				this.log('error', 'Skip container ', { error: own.message });
				continue;
			}
			for (const target of own.lbSwarm && this.isSwarm ? (virtual ? [virtual] : []) : targets) {
				const container = `${normalize(target.serviceName)}-${target.id}`;
				const part = attempt(() =>
					this.keepTarget(target, own.enable, container) ? this.buildConfiguration(target, own, container) : undefined
				);
				if (part instanceof TraefikError) this.log('error', '', { error: part.message, container });
				else if (part) parts.set(container, part);
			}
		}
		const sorted = new Map([...parts].sort(([a], [b]) => (a < b ? -1 : 1)));
		return {
			http: {
				routers: this.merge(sorted, 'routers'),
				services: this.merge(sorted, 'services'),
				middlewares: this.merge(sorted, 'middlewares')
			}
		};
	}

	private get isSwarm(): boolean {
		return this.providerName === 'swarm' || this.settings.swarmMode === true;
	}

	private log(level: 'debug' | 'warn' | 'error', message: string, fields: Fields): void {
		this.traefik.log.add(level, message, { ...fields, providerName: this.providerName });
	}

	/** Decodes the labels whose prefix is in `schema`. All other labels, such as those for Traefik 1, are ignored. */
	private decode<T>(labels: Target['labels'], schema: readonly Field[]): T {
		const pairs = Object.keys(labels)
			.sort()
			.filter((label) => schema.some(({ name }) => label.toLowerCase().startsWith(`traefik.${name}`)))
			.map((label) => [label.slice('traefik.'.length), labels[label]!] as const);
		return new Decoder(this.traefik.sys.machine.sim.notes, 'dynamic').decode(treeOf(pairs), schema);
	}

	private providerLabels(labels: Target['labels']): NetworkLabels & { enable: boolean } {
		const decoded = attempt(() =>
			this.decode<{ enable?: boolean; docker?: NetworkLabels; swarm?: NetworkLabels }>(labels, this.providerSchema)
		);
		if (decoded instanceof TraefikError)
			throw new TraefikError(
				`decoding ${this.providerName === 'swarm' ? 'Swarm' : 'Docker'} labels: ${decoded.message}`
			);
		const { enable = this.settings.exposedByDefault ?? true, docker, swarm } = decoded;
		if (docker && swarm) throw new TraefikError('both Docker and Swarm labels are defined');
		if (docker && this.providerSchema.some(({ name }) => name === 'swarm'))
			this.traefik.log.add(
				'warn',
				'Labels traefik.docker.* for Swarm provider are deprecated. Please use traefik.swarm.* labels instead'
			);
		return { enable, network: this.settings.network ?? '', ...(docker ?? swarm) };
	}

	private keepTarget({ labels, isUnhealthy }: Target, isEnabled: boolean, container: string): boolean {
		const { constraints, allowEmptyServices } = this.settings;
		const refuse = (why: string): false => {
			this.log('debug', why, { container });
			return false;
		};
		if (!isEnabled) return refuse('Filtering disabled container');
		if (constraints && !meetsConstraints(labels, constraints))
			return refuse(`Container pruned by constraint expression: ${goQuote(constraints)}`);
		return !isUnhealthy || allowEmptyServices === true || refuse('Filtering unhealthy or starting container');
	}

	/**
	 * Builds the routers, services and middlewares for one target.
	 * @throws TraefikError
	 */
	private buildConfiguration(target: Target, { network = '' }: NetworkLabels, container: string): HttpConfiguration {
		const { http, tcp, udp } = this.decode<DynamicConfiguration>(target.labels, this.schema);
		if (!http && (tcp ?? udp)) return {};
		const name = normalize(target.serviceName);
		const { services = { [name]: { loadBalancer: {} } }, middlewares = {} } = http ?? {};
		const serviceNames = Object.keys(services);
		for (const [serviceName, service] of Object.entries<Service>(services)) {
			const problem = this.addServer(service, target, network, { container, serviceName });
			if (problem) throw new TraefikError(`service ${goQuote(serviceName)} error: ${problem}`);
		}
		const routers = http?.routers ?? (serviceNames.length === 1 ? { [name]: {} } : {});
		for (const [routerName, router] of Object.entries(routers)) {
			router.rule ||= defaultRule(this.settings.defaultRule, target);
			if (serviceNames.length === 1) router.service ||= serviceNames[0]!;
			if (router.service) continue;
			delete routers[routerName];
			this.log(
				'error',
				`Router ${routerName} cannot be linked automatically with multiple Services: [${serviceNames.map(goQuote).join(' ')}]`,
				{ routerName }
			);
		}
		return { routers, services, middlewares };
	}

	/** Sets the target as the load balancer's server. Returns an error message, or undefined on success. */
	private addServer({ loadBalancer }: Service, target: Target, network: string, fields: Fields): string | undefined {
		if (!loadBalancer) return 'load-balancer is not defined';
		const { scheme = 'http', port = target.lowestPort, ...server } = loadBalancer.servers?.[0] ?? {};
		loadBalancer.servers = [];
		if (target.isUnhealthy) return undefined;
		if (!server.url) {
			const address = this.addressOf(target, network, fields);
			if (!address)
				return `unable to find the IP address for the container ${goQuote(target.name)}: the server is ignored`;
			if (!port) return 'port is missing';
			server.url = `${scheme}://${address}:${port}`;
		}
		loadBalancer.servers = [server];
		return undefined;
	}

	/**
	 * Returns the target's address on the requested network. Without a match, Traefik picks a network at random on each
	 * refresh, so a service on several networks fails intermittently.
	 */
	private addressOf({ name, networks, isInHostNetwork }: Target, wanted: string, fields: Fields): string | undefined {
		if (networks.has(wanted)) return networks.get(wanted);
		if (isInHostNetwork) return '127.0.0.1';
		const all = [...networks];
		const [chosen, address] = all[all.length > 1 ? this.traefik.sys.machine.rng.int(GO_MAP_SLOTS) : 0] ?? all[0] ?? [];
		if (wanted !== '' && chosen !== undefined) {
			const container = `container ${goQuote(name)}`;
			this.log(
				'warn',
				`Could not find network named ${goQuote(wanted)} for ${container}. Maybe you're missing the project's prefix in the label?`,
				fields
			);
			this.log('warn', `Defaulting to first available network (${goQuote(chosen)}) for ${container}.`, fields);
		}
		return address;
	}

	/**
	 * Merges the configurations of all targets. A service's servers are combined. If definitions with the same name
	 * differ in any other way, all of them are dropped.
	 */
	private merge<Kind extends keyof HttpConfiguration>(
		parts: ReadonlyMap<string, HttpConfiguration>,
		kind: Kind
	): NonNullable<HttpConfiguration[Kind]> {
		const versions = new Map<string, { container: string; settings: Service }[]>();
		for (const [container, part] of parts) {
			for (const [name, settings] of Object.entries<object>(part[kind] ?? {})) {
				if (!versions.has(name)) versions.set(name, []);
				versions.get(name)!.push({ container, settings });
			}
		}
		const merged = byName<Service>();
		const what = kind.slice(0, -1);
		for (const [name, all] of versions) {
			const texts = new Set(
				all.map(({ settings }) =>
					JSON.stringify(settings, (key, value: unknown) => (key === 'servers' ? undefined : value))
				)
			);
			if (texts.size > 1) {
				const fields = { configuration: all.map(({ container }) => container), [`${what}Name`]: name };
				this.log('error', `HTTP ${what} defined multiple times with different configurations`, fields);
				continue;
			}
			const { settings } = all[0]!;
			const servers = all.flatMap((each) => each.settings.loadBalancer?.servers ?? []);
			merged[name] = settings.loadBalancer
				? {
						loadBalancer: {
							...settings.loadBalancer,
							servers: [...new Map(servers.map((server) => [server.url, server])).values()]
						}
					}
				: settings;
		}
		return merged;
	}
}

/**
 * Returns true if the labels satisfy the provider's `constraints` expression.
 * @throws TraefikError
 */
function meetsConstraints(labels: Target['labels'], constraints: string): boolean {
	const test = compileExpression<undefined>(parseExpression(constraints), (call, [name = '', value = '']) => {
		if (call === 'Label') return () => (entryOf(labels, name) ?? '') === value;
		if (call === 'LabelRegex') return () => regexFor(value).test(entryOf(labels, name) ?? '');
		throw new TraefikError(`unsupported function: ${call}`);
	});
	return test(undefined);
}
