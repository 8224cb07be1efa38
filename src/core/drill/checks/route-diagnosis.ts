import { shellQuote } from '../../formats/shell-quote.ts';
import type { VisitFailure } from '../../trace-events.ts';
import type { RouteCause } from '../report.ts';
import { networksOf, type Service } from '../stack/services.ts';
import { proxiedPort } from '../stack/sites.ts';
import type { StackFile } from '../stack/stack-file.ts';
import { SwarmCopy, type Steps } from './swarm-copy.ts';

/** What a running Traefik reveals about itself. */
interface ProxyState {
	isV2: boolean;
	/** The static configuration in use. Traefik takes the first of a file, its flags and its environment. */
	settings: string;
	/** The flags and variables, whether Traefik uses them or not. */
	given: string;
	errors: string[];
}

// These patterns match flags, environment variables, YAML and TOML.
const SWARM_MODE = /swarmMode\b(?!\W+false)/i;
const SWARM_PROVIDER = /providers[._]swarm(?!=false)|[\s{]swarm:/i;
const NOT_EXPOSED = /exposedByDefault\W+false/i;
const REQUIRED_LABEL = /constraints[\s=:"']+Label\(`([^`]+)`, *`([^`]*)`\)(?! *\|)/i;
const DEFAULT_NETWORK = /(?:\b|_)network[\s=:"']+([\w.-]+)/i;

/** Works out why Traefik doesn't route visitors to a service. */
export class RouteDiagnosis {
	private readonly states = new Map<Service, ProxyState>();

	constructor(
		private readonly file: StackFile,
		private readonly stack: string
	) {}

	/** Returns the first problem that keeps Traefik from routing to a service. `detail` is a line of its log. */
	*explain(
		copy: SwarmCopy,
		service: Service,
		proxy: Service,
		failure: VisitFailure | undefined
	): Steps<{ cause: RouteCause; detail?: string }> {
		const state = this.states.get(proxy) ?? (yield* this.inspect(copy, proxy));
		if (!state) return { cause: 'noRoute' };
		this.states.set(proxy, state);
		const { isV2, settings, given, errors } = state;
		const provider = isV2 ? SWARM_MODE : SWARM_PROVIDER;
		if (!provider.test(settings))
			return { cause: provider.test(given) ? 'settingsIgnored' : isV2 ? 'noSwarmMode' : 'noSwarmProvider' };
		if (failure?.why === 'not listening' && failure.who.startsWith(`${copy.nameOf(proxy.name)}.`))
			return { cause: 'noEntryPoint' };
		const refusal = errors.find((line) => /Provider (connection )?error/.test(line));
		if (refusal !== undefined) {
			if (refusal.includes('too old')) return { cause: 'proxyTooOld' };
			const hasSocket = proxy.config.volumes?.some(({ source = '' }) => /docker\.sock$|\/run\/?$/.test(source));
			return hasSocket ? { cause: 'proxyError', detail: refusal } : { cause: 'noSocket' };
		}

		const labels = new Map(
			[...(service.config.deploy?.labels ?? [])].map(([key, value]) => [key.toLowerCase(), value])
		);
		const onContainer = [...(service.config.labels?.keys() ?? [])].map((key) => key.toLowerCase());
		if (onContainer.some((key) => key.startsWith('traefik.') && !labels.has(key))) return { cause: 'containerLabels' };
		if (NOT_EXPOSED.test(settings) && !labels.has('traefik.enable')) return { cause: 'notEnabled' };
		const [, required, value] = REQUIRED_LABEL.exec(settings) ?? [];
		if (required !== undefined && labels.get(required.toLowerCase()) !== value) return { cause: 'filteredOut' };
		const detail = errors.find((line) => isAbout(line, copy.nameOf(service.name), labels));
		if (detail?.includes('port is missing') && proxiedPort(service) === undefined) return { cause: 'noPortLabel' };
		if (detail !== undefined) return { cause: 'proxyError', detail };

		const own = this.networkNames(service);
		const shared = own.filter((name) => this.networkNames(proxy).includes(name));
		if (shared.length === 0) return { cause: 'noSharedNetwork' };
		const chosen =
			labels.get('traefik.swarm.network') ??
			labels.get('traefik.docker.network') ??
			DEFAULT_NETWORK.exec(settings)?.[1];
		return { cause: shared.length < own.length && !shared.includes(chosen ?? '') ? 'wrongNetwork' : 'noRoute' };
	}

	/** Examines Traefik on a second copy of the swarm, so that the commands don't change the timing of later tests. */
	private *inspect(original: SwarmCopy, { name, config }: Service): Steps<ProxyState | undefined> {
		const [task] = original.running(name);
		if (!task) return undefined;
		const copy = yield* SwarmCopy.fromRecording(original.world.recording(), this.stack);
		const [id, node] = [task.containerId.slice(0, 12), copy.nodeOf(task)];
		const flags = [...(config.entrypoint ?? []), ...(config.command ?? [])].join(' ');
		const variables = [...(config.environment ?? [])].map((pair) => pair.join('=')).join('\n');
		const named = /configFile[= ](\S+)/i.exec(flags)?.[1];
		const paths = named === undefined ? '{/etc/traefik/,}traefik.{toml,yaml,yml}' : shellQuote(named);
		const version = yield* copy.run(`docker exec ${id} traefik version`, node);
		const file = yield* copy.run(`docker exec ${id} cat ${paths}`, node);
		const log = yield* copy.run(`docker logs ${id} 2>&1`, node);
		return {
			isV2: /Version:\s+2/.test(version.stdout),
			settings: file.stdout.replace(/#.*/g, '') || (flags.includes('--') ? flags : variables),
			given: `${flags}\n${variables}`,
			errors: log.stdout
				.split('\n')
				// Traefik still routes with an unknown certificate resolver.
				.filter((line) => / ERR |level\W+error/.test(line) && !/certificate/i.test(line))
				.map((line) => line.replace(/^\S+ (ERR|level=error) /, ''))
		};
	}

	/** Returns the names that a service's networks have on the swarm. */
	private networkNames(service: Service): string[] {
		return networksOf(service).map((key) => {
			const network = this.file.loaded.networks.get(key);
			return network?.name ?? (network?.external?.external ? key : `${this.stack}_${key}`);
		});
	}
}

/** Returns true if a line of Traefik's log names one of the service's tasks, routers or labels. */
function isAbout(line: string, service: string, labels: ReadonlyMap<string, string>): boolean {
	const hasLabel = (part: string): boolean => [...labels.keys()].some((key) => key.includes(part.toLowerCase()));
	if (line.includes('both Docker and Swarm labels')) return hasLabel('traefik.docker.') && hasLabel('traefik.swarm.');
	const unknown = /Skip container.*node: (\w+)/.exec(line)?.[1];
	if (unknown !== undefined) return hasLabel(`.${unknown}`);
	const router = /routerName\W+([\w-]+)/.exec(line)?.[1];
	if (router !== undefined) return hasLabel(`.routers.${router}.`);
	return new RegExp(`\\b${service.replace(/[\W_]+/g, '-')}-[a-z0-9]{25}\\b`).test(line);
}
