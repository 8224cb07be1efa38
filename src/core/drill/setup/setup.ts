import { isUserDefinedNetwork } from '../../api/wire/predefined-networks.ts';
import { mapStrings } from '../../docker/compose/interpolate.ts';
import { isMap, type Yaml, type YamlMap } from '../../docker/compose/yaml/read.ts';
import { writeYaml, type YamlOut } from '../../docker/compose/yaml/write.ts';
import { absolutePath, parentPath } from '../../sim/fs/paths.ts';
import type { NodeSummary } from '../../trace-events.ts';
import type { StoreView } from '../../view/reducers/stores.ts';
import type { MachineShape, ScriptedImage } from '../../world/cluster-shape.ts';
import { HOME } from '../../world/file-inputs.ts';
import type { Recording } from '../../world/recording.ts';
import { shellQuote } from '../../formats/shell-quote.ts';
import type { DrillInput } from '../input.ts';
import { USER_VALUES_PATH } from '../user-values.ts';
import { placementOf } from './placement.ts';
import { removeRefusedSysctls } from './refused-sysctls.ts';
import { assumption, finding, type Assumption, type MessageParams, type DrillFinding } from '../report.ts';
import {
	checkOf,
	isSharedPath,
	isSharedVolume,
	isSystemPath,
	looksLikeFile,
	mapAt,
	sourcesIn,
	type Service
} from '../stack/services.ts';
import { labelsToChange, likelyPort, proxiedPort } from '../stack/sites.ts';
import { entriesOf, MADE_UP, type StackFile } from '../stack/stack-file.ts';
import { builtInCheck, standIn } from './stand-ins.ts';

/** Setup changes learned from earlier deployment attempts. */
export interface Amendments {
	/** Names of the services that Swarmlab can't run, and that need a stand-in image. */
	standIns: Set<string>;
	/** Names of the services that couldn't be reached through their proxy. */
	unrouted: Set<string>;
}

const STORAGE = 'storage';
const EXPORTS = '/srv/nfs';
const FIRST_OWN_PORT = 28_000;
/** Matches paths that are relative to the stack file or inside a home directory. */
const OWN_PATH = /^([.~]|\$\{?(PWD|HOME)\b|\/(home|Users)\/)/;
const OWN_SETTINGS = /^\/(tmp|usr|etc)\/(?!localtime|timezone|hostname)/;
const SCRIPT = 'drill-deploy.sh';
export const ADAPTED = 'drill.yaml';

/** Plans the files, commands and stand-in images needed to deploy the stack on a fresh swarm. */
export class Setup {
	/** Files to write before deploying. A `machine` of '' means the manager. */
	readonly files: { machine: string; path: string; text: string }[] = [];
	readonly commands: { machine: string; line: string }[] = [];
	readonly assumptions: Assumption[] = [];
	readonly findings: DrillFinding[] = [];
	/** Maps each service that uses a stand-in image to the port it listens on. */
	readonly standIns = new Map<string, number>();
	/** Names of the services whose files or folders have made-up content. */
	readonly guessed = new Set<string>();
	/** For each service, the assumptions that affected its placement. */
	readonly placed = new Map<string, Assumption[]>();
	/** The assumption about the number and size of the nodes. Empty on the user's own swarm. */
	readonly size: Assumption[];
	/** The assumption about the number of nodes. Empty if the user chose that number. */
	readonly count: Assumption[];
	/** Problems that would break tasks on some nodes, but that the drill worked around so that its tests could run. */
	readonly averted: DrillFinding[] = [];
	readonly stack: string;
	readonly swarm: Recording;
	readonly deploy: string;
	/** The stack file to deploy, including the drill's changes. */
	private readonly adapted: YamlMap;
	private readonly images: ScriptedImage[] = [];
	private readonly nodes: string[];
	private storage: MachineShape | undefined;

	/** @param store the swarm's state before any setup */
	constructor(
		readonly request: DrillInput,
		readonly file: StackFile,
		readonly services: readonly Service[],
		private readonly store: StoreView,
		amendments: Amendments
	) {
		this.adapted = mapStrings(file.content, (text) => text);
		this.nodes = [...store.nodes.values()].filter(({ state }) => state === 'ready').map(({ hostname }) => hostname);
		const managers = [...store.nodes.values()].filter(({ role }) => role === 'manager').length;
		this.size = request.isOwnSwarm ? [] : [assumption('swarm', { count: managers, total: this.nodes.length })];
		this.count = request.isOwnCount ? [] : this.size;
		const texts = [JSON.stringify(file.filled), ...file.files.values()];
		this.addPaths(texts);
		this.stack = request.stack ?? this.likelyName(texts.join('\n'));
		this.addExternals();
		this.addLabels();
		this.shareVolumes();
		for (const service of services) this.adapt(service, amendments, texts.join('\n'));

		const own = /^\w[\w.-]*$/.test(request.name) && request.name !== ADAPTED ? request.name : 'compose.yaml';
		const isChanged = JSON.stringify(this.adapted) !== JSON.stringify(mapStrings(file.content, (text) => text));
		const written = new Map([...file.files, [`${HOME}/${own}`, file.text]]);
		if (isChanged) written.set(`${HOME}/${ADAPTED}`, writeYaml(forWriting(this.adapted) as Map<string, YamlOut>));
		for (const [path, text] of written) this.files.push({ machine: '', path, text });
		const sources = [...file.redactor.sources].join(', ');
		if (sources !== '') this.files.unshift({ machine: '', path: USER_VALUES_PATH, text: `${sources}\n` });
		const variables = [...file.variables.values].map(([name, value]) => `${shellQuote(`${name}=${value}`)} `).join('');
		this.deploy = `${variables && `env ${variables}`}docker stack deploy -d -c ${isChanged ? ADAPTED : own} ${shellQuote(this.stack)}`;
		// Put the user's variable values in a script, because the page displays command lines when it explains a test run.
		if (file.variables.values.size > file.variables.madeUp.size) {
			this.files.push({ machine: '', path: `${HOME}/${SCRIPT}`, text: `${this.deploy}\n` });
			this.deploy = `bash ${SCRIPT}`;
		}
		const { cluster } = request.swarm;
		const images = [...(cluster.images ?? []), ...this.images];
		const machines = [...cluster.machines, ...(this.storage ? [this.storage] : [])];
		this.swarm = {
			...request.swarm,
			lesson: '',
			cluster: { ...cluster, machines, ...(images.length > 0 && { images }) }
		};
	}

	/**
	 * Guesses the stack's name from a deployed stack with the same services, or from a prefix used in the file, such as
	 * `shop` in `shop_db`.
	 */
	private likelyName(texts: string): string {
		const deployed = [...this.store.services.values()].flatMap(({ name, stack }) =>
			stack !== undefined && this.services.some((service) => name === `${stack}_${service.name}`) ? [stack] : []
		);
		const shares = (stack: string): number => deployed.filter((other) => other === stack).length;
		const [best] = deployed.sort((a, b) => shares(b) - shares(a));
		if (best !== undefined && shares(best) * 2 >= this.services.length) return best;
		const { networks, services, volumes, secrets, configs } = this.file.loaded;
		const own = ['default', ...services.keys(), ...networks.keys()];
		const taken = [...own, ...volumes.keys(), ...secrets.keys(), ...configs.keys()];
		const mentions = [...texts.matchAll(/(?<![\w/-]\/|[\w-])([a-z][a-z0-9-]{0,30})_([\w-]{1,60})/g)];
		return mentions.find(([whole, , rest]) => own.includes(rest!) && !taken.includes(whole))?.[1] ?? 'stack';
	}

	private assume(guess: Assumption['guess'], facts: Partial<MessageParams>): void {
		this.assumptions.push(assumption(guess, facts));
	}

	/**
	 * Queues commands that create a missing resource. On the user's own swarm, also warns that the resource is missing.
	 */
	private create(
		guess: Assumption['guess'],
		facts: Partial<MessageParams>,
		line: number,
		commands: readonly string[]
	): void {
		this.assume(guess, facts);
		if (this.request.isOwnSwarm) this.findings.push(finding('missing', 'warning', line, { ...facts, detail: guess }));
		for (const command of commands) this.commands.push({ machine: '', line: command });
	}

	private addExternals(): void {
		const { file, store, services } = this;
		const known = [...store.networks.values()].map(({ name }) => name);
		for (const [key, { external, name = key }] of file.loaded.networks) {
			const user = services.find(({ config }) => config.networks?.has(key) ?? key === 'default');
			if (!external?.external || !user || !isUserDefinedNetwork(name) || known.includes(name)) continue;
			known.push(name);
			const command = `docker network create --driver overlay --attachable ${shellQuote(name)}`;
			this.create('network', { name, service: user.name }, file.lineOf(user.name, 'networks', key), [command]);
		}
		for (const kind of ['secret', 'config'] as const)
			for (const [key, { external, name = key, file: path = '' }] of file.loaded[`${kind}s`]) {
				const users = services.filter(({ config }) => config[`${kind}s`]?.some(({ source }) => source === key));
				const isUnknown = external?.external ? ![...store[`${kind}s`].values()].includes(name) : file.madeUp.has(path);
				if (kind === 'config' && isUnknown) for (const user of users) this.guessed.add(user.name);
				if (!external?.external || !isUnknown || !users[0]) continue;
				const command = `${kind === 'secret' ? `printf ${MADE_UP}` : 'echo'} | docker ${kind} create ${shellQuote(name)} -`;
				const service = users[0].name;
				this.create(kind, { name, service }, file.lineOf(service, `${kind}s`, key), [command]);
			}
	}

	private addLabels(): void {
		const { constraints, labels, assumptions, allowed } = placementOf(
			this.services,
			[...this.store.nodes.values()],
			this.request
		);
		this.assumptions.push(...assumptions);
		for (const [name, own] of constraints) mapAt(mapAt(this.written(name), 'deploy'), 'placement')['constraints'] = own;
		for (const { label, nodes, service } of labels) {
			const commands = nodes.map((node) => `docker node update --label-add ${shellQuote(label)} ${node}`);
			const line = this.file.lineOf(service, 'deploy.placement.constraints');
			this.create('label', { name: label, node: nodes.join(', '), service }, line, commands);
		}
		for (const service of this.services) {
			const own = (service.config.deploy?.placement?.constraints ?? []).map((text) =>
				text.replace(/\s/g, '').replace('==', '=')
			);
			const isItsOwn = ({ guess, name, service: user }: Assumption): boolean =>
				(guess === 'label' || guess === 'host') && (user === service.name || own.some((text) => text.endsWith(name)));
			this.placed.set(service.name, this.assumptions.filter(isItsOwn));
			if (service.config.deploy?.replicas !== 0) this.checkNodes(service, allowed.get(service.name)!);
		}
	}

	private checkNodes(
		{ name, config, written, needsManager, isTool, image }: Service,
		nodes: readonly NodeSummary[]
	): void {
		const { file, averted } = this;
		const workers = nodes.filter(({ role }) => role === 'worker');
		if (needsManager && workers[0]) {
			const isHarmful = workers.length === nodes.length || (!isTool && config.ports !== undefined);
			const line = file.lineOf(name, 'deploy.placement.constraints');
			averted.push(
				finding('onWorker', isHarmful ? 'error' : 'warning', line, { service: name, node: workers[0].hostname })
			);
		}
		// Skip the checks for local images and paths if the service is pinned to specific nodes, since the user has
		// probably prepared them.
		if (nodes.length < 2 || this.placed.get(name)!.length > 0) return;
		if (image.isLocal)
			averted.push(
				finding('localImage', 'warning', file.lineOf(name, 'image'), { service: name, name: config.image! })
			);
		if ('build' in written && this.lacksRegistry(name, config.image ?? ''))
			this.findings.push(
				finding('notPushed', 'warning', file.lineOf(name, 'image'), { service: name, name: config.image! })
			);
		const sources = sourcesIn(written);
		const unfilled = sourcesIn({
			volumes: sources.map((_, i) => file.writtenAt(['services', name, 'volumes', `${i}`])[0] ?? '')
		});
		const [first, ...others] = [...sources.keys()].filter(
			(i) => config.volumes?.[i]?.type === 'bind' && [sources[i], unfilled[i]].some((path = '') => OWN_PATH.test(path))
		);
		if (first === undefined) return;
		const facts = { service: name, name: sources[first]!, count: others.length, total: nodes.length };
		averted.push(finding('localPath', 'warning', file.lineOf(name, `volumes.${first}`), facts));
	}

	/** Returns true if a service's image names neither a registry nor an account, so that its user can't push it. */
	private lacksRegistry(service: string, image: string): boolean {
		const { file } = this;
		const asWritten = String(file.writtenAt(['services', service, 'image'])[0]);
		// An unset variable at the start may hold the registry when the stack is deployed.
		const variable = /^\$\{?(\w+)/.exec(asWritten)?.[1];
		if (variable !== undefined && (file.variables.madeUp.has(variable) || !file.variables.values.has(variable)))
			return false;
		return /^(docker\.io\/)?(library\/)?[^/]+$/.test(image);
	}

	/**
	 * Creates the sources of bind mounts on all nodes, because Swarm doesn't. Appends the contents of copied files to
	 * `texts`.
	 */
	private addPaths(texts: string[]): void {
		const lines = new Map<string, string>();
		const add = (path: string, name: string, user?: string): void => {
			// Only read relative paths. Absolute paths refer to the servers, not to the user's computer.
			const text = name.startsWith('.') ? this.request.read(name) : undefined;
			if (user !== undefined && text === undefined && (!isSystemPath(path) || OWN_SETTINGS.test(path)))
				this.guessed.add(user);
			if (lines.has(path)) return;
			const quoted = shellQuote(path);
			if (isSharedPath(path) && !looksLikeFile(path)) {
				const { address, folder } = this.share(name);
				lines.set(path, `mkdir -p ${quoted} && mount -t nfs ${address}:${folder} ${quoted}`);
				return;
			}
			if (!isSystemPath(path)) this.assume('path', { name });
			const make = looksLikeFile(path)
				? `{ mkdir -p ${shellQuote(parentPath(path))} && touch ${quoted}; }`
				: `mkdir -p -m 777 ${quoted}`;
			lines.set(path, `[ -e ${quoted} ] || ${make}`);
			if (text === undefined) return;
			texts.push(text);
			this.file.redactor.settings(name, text);
			for (const machine of this.nodes) this.files.push({ machine, path, text });
		};
		for (const { name, config, written, data, image } of this.services)
			for (const [i, { type, source = '', target }] of (config.volumes ?? []).entries()) {
				// The drill's volume is empty, but the real one may contain configuration, certificates or code.
				if (type === 'volume' && source !== '' && !image.database && !image.isTraefik) this.guessed.add(name);
				if (type !== 'bind' || !source.startsWith('/')) continue;
				const asWritten = sourcesIn(written)[i]!;
				const isData = data.some((mount) => mount.target === target && mount.matters);
				add(absolutePath('/', source), asWritten, isData ? undefined : name);
			}
		for (const volume of this.file.loaded.volumes.values()) {
			const device = volume.driver_opts?.get('device');
			if (device?.startsWith('/') && /\bbind\b/.test(volume.driver_opts?.get('o') ?? '') && !isSharedVolume(volume))
				add(device, device);
		}
		if (lines.size > 0)
			for (const machine of this.nodes) this.commands.push({ machine, line: [...lines.values()].join('; ') });
	}

	private shareVolumes(): void {
		for (const [name, volume] of this.file.loaded.volumes) {
			if (!isSharedVolume(volume)) continue;
			const { address, folder } = this.share(name);
			const volumes = mapAt(this.adapted, 'volumes');
			volumes[name] = null;
			const options = { type: 'nfs', o: `addr=${address}`, device: `:${folder}` };
			Object.assign(mapAt(mapAt(volumes, name), 'driver_opts'), options);
		}
	}

	/** Exports a new NFS folder from a storage machine outside the swarm. No test disrupts that machine. */
	private share(name: string): { address: string; folder: string } {
		const { machines, network } = this.request.swarm.cluster;
		if (!this.storage) {
			let host = 200;
			while (machines.some((machine) => machine.host === host)) host = (host % 250) + 2;
			const isTaken = machines.some((machine) => machine.name === STORAGE);
			this.storage = { name: isTaken ? `drill-${STORAGE}` : STORAGE, role: 'worker', host, docker: false };
		}
		this.assume('shared', { name, node: this.storage.name });
		const folder = `${EXPORTS}/${this.assumptions.filter(({ guess }) => guess === 'shared').length}`;
		const line = `mkdir -p -m 777 ${folder} && echo '${folder} *(rw,no_root_squash,no_subtree_check)' >> /etc/exports && exportfs -ra`;
		this.commands.push({ machine: this.storage.name, line });
		return { address: `${network}${this.storage.host}`, folder };
	}

	private written(service: string): YamlMap {
		return new Map(entriesOf(this.adapted['services'])).get(service)!;
	}

	private adapt(service: Service, { standIns, unrouted }: Amendments, texts: string): void {
		const { name, config, image, hints } = service;
		const written = this.written(name);
		const facts = { service: name, name: config.image ?? '' };
		// Swarmlab doesn't simulate proxies for Docker's socket, so Traefik may not learn its routes.
		if (image.isTraefik && /endpoint\W+(tcp:|http:\S+:2375)/i.test(texts)) this.guessed.add(name);
		// Hints for startup time or health checks also require a stand-in image, because simulated images can't be
		// configured that way.
		const isStandIn =
			image.knows === 'nothing' || standIns.has(name) || hints.startsMs !== undefined || Boolean(hints.healthcheck);
		if (isStandIn) {
			const port = likelyPort(service, texts);
			this.standIns.set(name, port);
			this.images.push(standIn(service, port, written));
			if ('build' in service.written) this.assume('built', facts);
			const guess = service.isJob ? 'unknownJob' : image.knows !== 'nothing' ? 'cannotRun' : 'unknownImage';
			this.assume(guess, {
				...facts,
				count: port,
				seconds: image.startsMs / 1000,
				total: Number(checkOf(service) !== '' || builtInCheck(service) !== undefined)
			});
		}
		// Add an anonymous volume for data in the container's own file system. It has the same lifetime, and lets the drill
		// write its marker file.
		for (const { type, target } of service.data) {
			const isDeclared = !isStandIn && image.volumes.includes(target) && !image.inContainer.includes(target);
			if (type === 'anonymous' && !isDeclared && !config.volumes?.some((mount) => mount.target === target))
				written['volumes'] = [written['volumes'] ?? [], target].flat();
		}
		for (const [key, value] of labelsToChange(service, isStandIn)) {
			const deploy = mapAt(written, 'deploy');
			const text = value.split('$').join('$$');
			if (Array.isArray(deploy['labels'])) deploy['labels'].push(`${key}=${text}`);
			else mapAt(deploy, 'labels')[key] = text;
		}
		if (config.env_file?.some((path) => this.file.madeUp.has(absolutePath(HOME, path)))) {
			this.guessed.add(name);
			const lacking = image.needs.filter((names) => !names.some((one) => config.environment?.has(one)));
			const pairs = lacking.map(([first]) => `${first!}=${MADE_UP}`);
			const path = `${HOME}/${name}.drill.env`;
			if (pairs.length > 0) {
				written['env_file'] = [written['env_file']!, path].flat();
				this.files.push({ machine: '', path, text: `${pairs.join('\n')}\n` });
			}
		}
		this.averted.push(...removeRefusedSysctls(service, this.file, written));
		const driver = config.logging?.driver;
		if (driver !== undefined && !['json-file', 'local', 'journald', 'none'].includes(driver)) {
			delete written['logging'];
			this.assume('logging', { service: name, name: driver });
		}
		const target = proxiedPort(service);
		const hasProxy = this.services.some((other) => other.image.isTraefik && !standIns.has(other.name));
		const canPublish = config.deploy?.endpoint_mode !== 'dnsrr' && !config.ports && !service.isJob;
		if (target === undefined || !canPublish || (hasProxy && !unrouted.has(name))) return;
		const published = FIRST_OWN_PORT + this.services.indexOf(service);
		written['ports'] = [`${published}:${target}`];
		this.assume('proxy', { service: name, count: published });
	}
}

function forWriting(value: Yaml): YamlOut {
	if (Array.isArray(value)) return value.map(forWriting);
	if (isMap(value)) return new Map(Object.entries(value).map(([key, item]) => [key, forWriting(item)]));
	return typeof value === 'object' && value !== null ? (JSON.parse(JSON.stringify(value)) as YamlOut) : value;
}
