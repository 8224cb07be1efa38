// Reads what has been declared in a world. It takes no virtual time, and leaves no mark on the trace.
import { readYaml, YamlError } from '../../docker/compose/yaml/read.ts';
import { fromBase64 } from '../../formats/base64.ts';
import type { ParsedRule } from '../../linux/firewall/modules.ts';
import { ruleText } from '../../linux/firewall/print-rules.ts';
import { UfwFiles } from '../../linux/firewall/ufw-files.ts';
import { ufwCommand } from '../../linux/firewall/ufw-rule.ts';
import { imagesView } from '../../view/replicas/images.ts';
import { runningContainers } from '../../view/running.ts';
import { imageName } from '../../view/text/names.ts';
import type { FileLocation } from '../../world/file-inputs.ts';
import { storeOf } from '../../world/inspect-store.ts';
import type { Machine } from '../../world/machine.ts';
import type { World } from '../../world/world.ts';
import { shortPath } from '../files/file-names.ts';
import { FACT_READERS } from '../snapshot/snapshot.ts';
import type { Place } from './difference.ts';
import { asStackEntry, ownLabels, settingsIn, settingsInFile, type Setting } from './settings.ts';

export interface DeclaredState {
	/** The objects and their settings, by `keyOf`. An object itself has an empty path. */
	settings: Map<string, Setting & Place>;
	/** The secrets' contents, which no list may show. */
	secrets: string[];
	/** True if there's a swarm, but no manager is running that could tell its services, networks, secrets and configs. */
	isPartial: boolean;
}

/** An object's key is a prefix of its settings' keys. */
export const keyOf = ({ kind, machine = '', name, path }: Place): string =>
	[kind, machine, name, ...path, ''].join('\n');

/** Matches the tokens, keys, hashes, IDs and times that commands generate, which differ between any two worlds. */
const GENERATED =
	/SWM(?:TKN|KEY)-\S+|-----BEGIN[^]*|\$2[aby]\$\S+|\b(?:[\da-z]{25}|[\da-f]{12,64})\b|\d\d:\d\d:\d\d[\d.]*/g;
const BUILT_IN_NETWORKS = ['bridge', 'host', 'none', 'docker_gwbridge'];

export function declaredState(world: World, files: readonly FileLocation[]): DeclaredState {
	const { view } = world;
	const store = storeOf(world);
	const isPartial = !store && world.machines.some(({ swarmDisk }) => swarmDisk.raft);
	const state: DeclaredState = { settings: new Map(), secrets: [], isPartial };
	const add = (kind: Place['kind'], name: string, settings: Setting[], shown = '', machine?: string): void => {
		for (const setting of [{ path: [], value: '', shown }, ...settings]) {
			const placed = { kind, name, ...(machine && { machine }), ...setting };
			state.settings.set(keyOf(placed), placed);
		}
	};
	const addFile = (machine: string, path: string, read: (text: string) => Setting[]): void => {
		const text = world.readFile(machine, path);
		const elsewhere = machine === world.machines[0]!.hostname ? undefined : machine;
		if (text !== undefined) add('file', shortPath(path), read(text), '', elsewhere);
	};
	for (const machine of world.machines) {
		add('machine', machine.hostname, settingsIn({ ...conditionOf(world, machine), ...firewallOf(machine) }));
		for (const { name, scope, driver } of machine.engine.networks?.all() ?? [])
			if (scope === 'local' && !BUILT_IN_NETWORKS.includes(name)) add('network', name, [], driver, machine.hostname);
		for (const image of view.images.machines.get(machine.hostname) ?? [])
			if (image.digest === '' && image.tag !== '') add('image', imageName(image), [], '', machine.hostname);
	}
	for (const [name, { role, availability, labels }] of Object.entries(FACT_READERS.nodes(view))) {
		const { swarm = 'active', daemon } = view.machines.get(name) ?? {};
		add('node', name, settingsIn({ swarm: daemon === 'up' ? swarm : 'active', role, availability, labels }), role);
	}
	for (const { taskId, image } of [...view.machines.values()].flatMap(runningContainers))
		if (!taskId) add('container', image.replace(/:latest$/, ''), []);
	const { registries } = imagesView(view);
	for (const image of registries.flatMap(({ images }) => images)) add('image', imageName(image), []);
	for (const { spec } of store?.all('service') ?? []) {
		const { name } = spec.annotations;
		const isBehind = registries.some(({ behind }) => behind.some(({ service }) => service === name));
		const settings = settingsIn({ ...asStackEntry(spec, store!), pushed: isBehind ? 'outdated' : 'current' });
		add('service', name, settings, settings[0]!.shown);
	}
	for (const { spec } of store?.all('network') ?? []) {
		const { annotations, driverConfig: driver, attachable, internal, ipam } = spec;
		const options = Object.entries(driver?.options ?? {}).map((pair) => pair.join('='));
		const subnets = ipam?.configs?.map(({ subnet }) => subnet);
		const settings = {
			driver: driver?.name,
			attachable,
			internal,
			options,
			subnets,
			labels: ownLabels(annotations.labels)
		};
		if (!BUILT_IN_NETWORKS.includes(annotations.name))
			add('network', annotations.name, settingsIn(settings), driver?.name);
	}
	for (const kind of ['secret', 'config'] as const)
		for (const { spec } of store?.all(kind) ?? []) {
			const text = fromBase64(spec.data ?? '');
			if (kind === 'secret') state.secrets.push(text.trim());
			add(kind, spec.annotations.name, textSettings(text));
		}
	for (const { spec } of store?.all('cluster') ?? []) {
		const autolock = spec.encryptionConfig.autoLockManagers ? 'yes' : 'no';
		add('swarm', '', settingsIn({ autolock, history: spec.orchestration.taskHistoryRetentionLimit }));
	}
	// Files that only commands have written may hold anything, so it only counts that they exist.
	for (const { machine, path } of world.fileChanges()) addFile(machine, path, () => []);
	for (const { machine, path } of files) addFile(machine, path, (text) => fileSettings(path, text));
	return state;
}

function conditionOf({ view }: World, { hostname: name }: Machine): object {
	const { power, paused, daemon } = view.machines.get(name)!;
	const { links, ports, fullDisks, clocks } = view.faults;
	const others = view.partition.toSorted((a, b) => b.length - a.length).slice(1);
	const isFaulty = links.some(({ a, b }) => a === name || b === name);
	return {
		power: paused ? 'frozen' : power,
		docker: daemon === 'none' ? 'absent' : daemon === 'up' || power === 'off' ? 'on' : 'off',
		connection: others.flat().includes(name) ? 'cut' : isFaulty ? 'faulty' : 'fine',
		blocked: ports.flatMap(({ machine, port }) => (machine === name ? port : [])),
		disk: fullDisks.includes(name) ? 'full' : 'fine',
		clock: clocks.some(({ machine }) => machine === name) ? 'faulty' : 'fine'
	};
}

function firewallOf({ files, host }: Machine): object {
	// ufw only writes its files when it first runs.
	const ufw = ['/etc/default/ufw', '/etc/ufw/ufw.conf', '/etc/ufw/user.rules'].every((path) => files.exists(path))
		? new UfwFiles(files)
		: undefined;
	const policy = (direction: string, usual: string): string =>
		({ ACCEPT: 'allow', DROP: 'deny', REJECT: 'reject' })[ufw?.policy(direction) ?? ''] ?? usual;
	const iptables = ['INPUT', 'OUTPUT', 'DOCKER-USER'].flatMap((name) => {
		const { rules = [], policy: last } = host.firewall.chains.get(name) ?? {};
		const own = rules.filter(({ fault, target }) => !fault && !/^(?:ufw-|RETURN$)/.test(target));
		const isOwnPolicy = last && last.target !== 'ACCEPT' && !ufw?.isEnabled;
		return [
			...own.map((rule) => `-A ${name} ${ruleText(rule as ParsedRule)}`),
			isOwnPolicy ? `-P ${name} ${last.target}` : ''
		];
	});
	const rules = ufw
		?.rules(false)
		.flatMap((rule) =>
			(rule.protocol || !rule.to.port ? [rule.protocol] : (['tcp', 'udp'] as const)).map((protocol) =>
				ufwCommand({ ...rule, protocol, app: '', comment: '' })
			)
		);
	return {
		ufw: {
			status: ufw?.isEnabled ? 'on' : 'off',
			incoming: policy('input', 'deny'),
			outgoing: policy('output', 'allow'),
			rules: [...new Set(rules)]
		},
		iptables
	};
}

function textSettings(text: string): Setting[] {
	const value = text.replace(GENERATED, '…');
	return [{ path: ['text'], value, shown: value }];
}

function fileSettings(path: string, text: string): Setting[] {
	if (!/\.(?:ya?ml|json)$/.test(path))
		return textSettings(
			text
				.split('\n')
				.flatMap((line) => line.trim() || [])
				.join('\n')
		);
	try {
		return settingsInFile(readYaml(text));
	} catch (error) {
		if (error instanceof YamlError) return [{ path: [], value: 'invalid', shown: '' }];
		throw error;
	}
}
