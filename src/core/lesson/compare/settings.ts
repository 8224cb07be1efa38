// Spells a service's spec and a stack file alike, so that one setting has one name and one value in both.
import { decode } from '../../docker/compose/decode.ts';
import { plainOut } from '../../docker/compose/print.ts';
import { NETWORK, SERVICE, type Shape } from '../../docker/compose/shapes.ts';
import { isMap, type Yaml } from '../../docker/compose/yaml/read.ts';
import { CliError } from '../../docker/errors.ts';
import { formatDuration } from '../../formats/go-duration.ts';
import { bytesSize } from '../../formats/go-units.ts';
import type { FileReference, ReadTx, Resources, ServiceSpec, UpdateConfig } from '../../world/inspect-store.ts';

/** One setting. `value` is the same for all of its spellings, and is missing if it's the default. */
export interface Setting {
	path: string[];
	value?: string | undefined;
	shown: string;
}

/** The defaults that aren't zero, by a setting's last two keys. */
const DEFAULTS = new Map(
	[
		'deploy.mode=replicated deploy.replicas=1 deploy.endpoint_mode=vip stop_grace_period=10s driver=overlay',
		'restart_policy.condition=any restart_policy.delay=5s healthcheck.interval=30s healthcheck.timeout=30s healthcheck.retries=3',
		'update_config.parallelism=1 update_config.failure_action=pause update_config.monitor=5s update_config.order=stop-first',
		'rollback_config.parallelism=1 rollback_config.failure_action=pause rollback_config.monitor=5s rollback_config.order=stop-first'
	].flatMap((line) => line.split(' ').map((pair) => pair.split('=') as [string, string]))
);
/** Removes what a setting means the same without. */
const IMPLIED: Readonly<Record<string, RegExp>> = {
	image: /:latest$/,
	ports: /mode: ingress, |protocol: tcp, /g,
	constraints: /\s/g,
	secrets: /\/run\/secrets\//g,
	test: /^CMD(?:-SHELL)? /,
	cpus: /(?<=\.\d{1,9})0{1,9}$|\.0{1,9}$/
};
const COMMANDS = ['command', 'entrypoint', 'test'];

/** Returns a value as one line. Only the words of a command keep their order. */
export function textOf(value: unknown, key = ''): string {
	if (typeof value !== 'object' || value === null) return String((value as string | undefined) ?? '');
	if (Array.isArray(value) && COMMANDS.includes(key)) return value.join(' ');
	const items = Array.isArray(value)
		? value.map((item) => textOf(item))
		: entriesOf(value).map(([name, item]) => [name, textOf(item, name)].filter(Boolean).join(': '));
	return items.filter(Boolean).sort().join(', ');
}

const entriesOf = (map: object): [string, unknown][] =>
	map instanceof Map ? [...(map as Map<string, unknown>)] : Object.entries(map);

/** Lists the settings in nested maps. A health check is a setting itself, so that a missing one is only listed once. */
export function settingsIn(value: unknown, path: string[] = [], written = value): Setting[] {
	const key = path.at(-1) ?? '';
	if (value === undefined) return [];
	if (typeof value === 'object' && value !== null && !Array.isArray(value) && key !== 'networks') {
		const inner = entriesOf(value).flatMap(([name, item]) => settingsIn(item, [...path, name]));
		return key === 'healthcheck' ? [{ path, value: '', shown: textOf(written) }, ...inner] : inner;
	}
	const text = textOf(value, key);
	if (['environment', 'labels'].includes(path.at(-2) ?? '')) return [{ path, value: text, shown: text || '""' }];
	const plain = Object.hasOwn(IMPLIED, key) ? text.replace(IMPLIED[key]!, '') : text;
	const usual = DEFAULTS.get(path.slice(-2).join('.'));
	const isDefault = plain === '' || (usual === undefined ? /^(?:false|0s?)$/.test(plain) : plain === usual);
	return [{ path, value: isDefault ? undefined : plain, shown: textOf(written, key) }];
}

/** Lists a YAML file's settings. Keys that Docker doesn't know, and values that it refuses, count as they're written. */
export function settingsInFile(file: Yaml): Setting[] {
	if (!isMap(file) || !isMap(file['services'])) return settingsIn(plainOut(file));
	return Object.entries(file).flatMap(([section, items]) => {
		if (section === 'version' || section.startsWith('x-')) return [];
		if (!isMap(items)) return settingsIn(plainOut(items), [section]);
		return Object.entries(items).flatMap(([name, item]) => [
			{ path: [section, name], value: '', shown: textOf(plainOut(item)) || name },
			...decoded(item, [], section === 'services' ? SERVICE : NETWORK).map((setting) => ({
				...setting,
				path: [section, name, ...setting.path]
			}))
		]);
	});
}

function decoded(yaml: Yaml, path: string[], shape: Shape | undefined): Setting[] {
	const written = plainOut(yaml);
	if (yaml === null) return [];
	if (shape?.kind === 'struct' && isMap(yaml)) {
		const shapeOf = (name: string): Shape | undefined => shape.fields.find(({ key }) => key === name)?.shape;
		const inner = Object.entries(yaml).flatMap(([key, item]) => decoded(item, [...path, key], shapeOf(key)));
		return [...settingsIn({}, path, written), ...inner];
	}
	try {
		const value = shape && shape.kind !== 'external' ? decode(shape, yaml) : written;
		return settingsIn(shape?.kind === 'duration' ? formatDuration(value as number) : value, path, written);
	} catch (error) {
		// The decoder expects a file that has passed the schema, so a value of the wrong type is a TypeError.
		if (error instanceof CliError || error instanceof TypeError) return settingsIn(written, path);
		throw error;
	}
}

const time = (ns: number | undefined): string | undefined => (ns ? formatDuration(ns) : undefined);
const word = (name: string | undefined): string | undefined => name?.toLowerCase().replace('_', '-');
const amounts = ({ nanoCpus = 0, memoryBytes }: Resources = {}): object => ({
	cpus: nanoCpus / 1e9 || undefined,
	memory: memoryBytes && bytesSize(memoryBytes)
});
const pace = (config: Partial<UpdateConfig> = {}): object => ({
	parallelism: config.parallelism,
	delay: time(config.delay),
	failure_action: word(config.failureAction),
	monitor: time(config.monitor),
	max_failure_ratio: config.maxFailureRatio,
	order: word(config.order)
});
const mounted = ({ name, file }: FileReference): string => (file.name === name ? name : `${name} → ${file.name}`);
export const ownLabels = (labels: Record<string, string> = {}): object =>
	Object.fromEntries(Object.entries(labels).filter(([name]) => !name.startsWith('com.docker.stack.')));

/** Returns a service's spec under the keys of a stack file. */
export function asStackEntry({ task, endpoint, ...spec }: ServiceSpec, store: ReadTx): object {
	const { container: one = { image: '' }, restart, placement, resources } = task;
	const health = one.healthcheck;
	return {
		image: one.image.replace(/@.*/, ''),
		deploy: {
			mode: spec.global ? 'global' : spec.globalJob ? 'global-job' : spec.replicated ? 'replicated' : 'replicated-job',
			replicas: spec.replicated?.replicas ?? spec.replicatedJob?.totalCompletions,
			placement: {
				constraints: placement?.constraints,
				preferences: placement?.preferences?.map(({ spread }) => spread.spreadDescriptor),
				max_replicas_per_node: placement?.maxReplicas
			},
			resources: { reservations: amounts(resources?.reservations), limits: amounts(resources?.limits) },
			update_config: pace(spec.update),
			rollback_config: pace(spec.rollback),
			restart_policy: {
				condition: word(restart?.condition),
				delay: time(restart?.delay),
				max_attempts: restart?.maxAttempts,
				window: time(restart?.window)
			},
			endpoint_mode: word(endpoint?.mode),
			labels: ownLabels(spec.annotations.labels)
		},
		ports: endpoint?.ports?.map(
			({ publishedPort, targetPort, protocol, publishMode }) =>
				`${publishedPort ? `${publishedPort}:` : ''}${targetPort}/${word(protocol)} (${word(publishMode)})`
		),
		networks: (task.networks ?? spec.networks)?.map(
			({ target }) => store.get('network', target)?.spec.annotations.name
		),
		volumes: one.mounts?.map(({ source, target, readonly }) =>
			[source, target, readonly && 'ro'].filter(Boolean).join(':')
		),
		secrets: one.secrets?.map((secret) => mounted(secret).replace(` → /run/secrets/${secret.name}`, '')),
		configs: one.configs?.map(mounted),
		environment: new Map(one.env?.map((pair) => pair.split(/=(.*)/s, 2).concat('') as [string, string])),
		healthcheck: health && {
			test: health.test,
			interval: time(health.interval),
			timeout: time(health.timeout),
			retries: health.retries || undefined,
			start_period: time(health.startPeriod),
			start_interval: time(health.startInterval)
		},
		entrypoint: one.command,
		command: one.args,
		labels: ownLabels(one.labels),
		hostname: one.hostname,
		user: one.user,
		working_dir: one.dir,
		read_only: one.readOnly,
		init: one.init,
		tty: one.tty,
		stop_signal: one.stopSignal,
		stop_grace_period: time(one.stopGracePeriod),
		extra_hosts: one.hosts,
		dns: one.dnsConfig?.nameservers,
		cap_add: one.passed?.['CapabilityAdd'],
		cap_drop: one.passed?.['CapabilityDrop'],
		logging: textOf([task.logDriver?.name, task.logDriver?.options]),
		login: one.pullOptions?.registryAuth ? 'yes' : 'no'
	};
}
