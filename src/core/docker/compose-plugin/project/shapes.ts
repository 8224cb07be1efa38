import { formatDuration } from '../../../formats/go-duration.ts';
import { castAt, toBoolean, toFloat, toInt, type Cast } from '../../compose/interpolate.ts';
import type { JsonType } from '../../compose/schema.ts';
import { goString } from '../../compose/values.ts';
import type { Yaml, YamlMap } from '../../compose/yaml/read.ts';
import { Float } from '../../compose/yaml/scalar.ts';
import { parseBytes, parseDurationNs } from '../../format/go-values.ts';
import { shellWords } from '../../values/shell-words.ts';
import * as long from './long-forms.ts';
import type { Shape } from './shape.ts';

/**
 * The structure of a Compose file. Source: the Compose Specification's schema, and compose-go's types and override
 * packages.
 */

const struct = (fields: Record<string, Shape>, ...required: string[]): Shape => ({
	types: ['object'],
	fields,
	required
});
const list = (items: Shape): Shape => ({ types: ['array'], items });
const choice = (types: JsonType[], shape: Shape): Shape => ({ ...shape, types, isChoice: true });
const word = (...words: string[]): Shape => ({ types: ['string'], words });
const keepZero = (shape: Shape): Shape => ({ ...shape, keepsZero: true });
const nullable = (shape: Shape): Shape => ({ ...shape, types: ['object', 'null'] });
const leftOut = (shape: Shape = {}): Shape => ({ ...shape, leftOut: true });
const byName = (entries: Shape): Shape => ({ types: ['object'], entries, hasNames: true });
const keyFrom =
	(...keys: string[]) =>
	(item: Yaml): string =>
		keys.map((key) => goString((item as YamlMap)[key] ?? '')).join(' ');

/**
 * Returns the shape of a number or boolean. Strings are accepted and cast, because interpolated variables are always
 * strings.
 */
function typed(type: JsonType, cast: Cast): Shape {
	return {
		types: [type, 'string'],
		read(value, { path }) {
			const result =
				typeof value === 'string'
					? castAt(
							path.map((key) => key.replace(/^\[\d+\]$/, '[]')),
							cast,
							value
						)
					: value;
			return result instanceof Float ? result.value : result;
		}
	};
}

const any: Shape = {};
const text: Shape = { types: ['string'] };
const flag = typed('boolean', toBoolean);
const integer = typed('integer', toInt);
const number = typed('number', toFloat);
const asText: Shape = { types: ['string', 'number'], read: goString };
const path: Shape = { ...text, read: long.localPath };
const duration: Shape = { ...text, read: long.decoded(parseDurationNs), print: (ns) => formatDuration(ns as number) };
const bytes: Shape = {
	types: ['number', 'string'],
	read: long.decoded((size) => (size === '-1' ? -1 : parseBytes(size))),
	print: goString
};
const texts = list(text);
const distinct: Shape = { ...texts, keyOf: goString };
const set: Shape = { ...texts, isSet: true };
const textOrList = choice(['string', 'array'], { ...distinct, read: long.listOf });
const pairs = (absent: null | ''): Shape =>
	choice(['object', 'array'], {
		entries: { types: ['string', 'number', 'boolean', 'null'] },
		items: text,
		read: long.pairs(absent)
	});
const labels = pairs('');
const options: Shape = { types: ['object'], entries: { types: ['string', 'number', 'null'] }, read: long.pairs('') };
const command = choice(['null', 'string', 'array'], {
	items: text,
	read: long.decoded(shellWords),
	isReplaced: () => true,
	keepsZero: true,
	inJson: null
});
const hosts = choice(['object', 'array'], {
	...distinct,
	items: { ...text, read: long.host },
	entries: choice(['string', 'array'], texts),
	read: long.hosts,
	print: (all) => ((all as string[]).length > 0 ? [...(all as string[])].sort() : undefined)
});

function fileReferences(directory: string): Shape {
	const mode: Shape = {
		types: ['number', 'string'],
		read: long.decoded(long.fileMode),
		print: (value) => `0${(value as number).toString(8)}`
	};
	const reference = struct({ source: text, target: text, uid: text, gid: text, mode: keepZero(mode) });
	return {
		...list(choice(['string', 'object'], { ...reference, read: long.under('source') })),
		keyOf: (item) => keyFrom('target')(item) || `${directory}/${keyFrom('source')(item)}`
	};
}

const BUILD = struct({
	context: { ...text, read: long.buildContext },
	dockerfile: text,
	dockerfile_inline: text,
	entitlements: leftOut(texts),
	args: pairs(null),
	provenance: any,
	sbom: any,
	ssh: leftOut(),
	labels,
	cache_from: leftOut(texts),
	cache_to: leftOut(texts),
	no_cache: flag,
	no_cache_filter: leftOut(),
	additional_contexts: leftOut(),
	pull: flag,
	extra_hosts: leftOut(hosts),
	isolation: text,
	network: text,
	target: text,
	secrets: leftOut(fileReferences('')),
	shm_size: leftOut(bytes),
	tags: distinct,
	ulimits: leftOut(),
	platforms: leftOut(texts),
	privileged: leftOut(flag)
});

const UPDATE = struct({
	parallelism: keepZero(integer),
	delay: duration,
	failure_action: text,
	monitor: duration,
	max_failure_ratio: number,
	order: word('start-first', 'stop-first')
});

const AMOUNTS = { cpus: number, memory: { ...bytes, ...text } };

const DEPLOY = struct({
	mode: text,
	replicas: keepZero(integer),
	labels,
	update_config: keepZero(UPDATE),
	rollback_config: keepZero(UPDATE),
	resources: {
		...struct({
			limits: keepZero(struct({ ...AMOUNTS, pids: integer })),
			reservations: keepZero(struct({ ...AMOUNTS, devices: leftOut(), generic_resources: any }))
		}),
		inJson: new Map()
	},
	restart_policy: keepZero(
		struct({ condition: text, delay: keepZero(duration), max_attempts: keepZero(integer), window: keepZero(duration) })
	),
	placement: {
		...struct({ constraints: texts, preferences: list(struct({ spread: text })), max_replicas_per_node: integer }),
		inJson: new Map()
	},
	endpoint_mode: text
});

const HEALTHCHECK = struct({
	test: choice(['string', 'array'], {
		items: text,
		read: (test) => (typeof test === 'string' ? ['CMD-SHELL', test] : test),
		isReplaced: () => true
	}),
	timeout: keepZero(duration),
	interval: keepZero(duration),
	retries: keepZero(number),
	start_period: keepZero(duration),
	start_interval: keepZero(duration),
	disable: flag
});

const DEPENDENCY = struct(
	{
		condition: word('service_started', 'service_healthy', 'service_completed_successfully'),
		restart: flag,
		required: keepZero({ types: ['boolean'] })
	},
	'condition'
);

const ATTACHMENT = struct({
	aliases: distinct,
	driver_opts: leftOut(options),
	gw_priority: leftOut(number),
	interface_name: leftOut(text),
	ipv4_address: text,
	ipv6_address: leftOut(text),
	link_local_ips: leftOut(distinct),
	mac_address: leftOut(text),
	priority: number
});

const PORT = struct({
	name: text,
	mode: text,
	host_ip: text,
	target: integer,
	published: { ...asText, types: ['string', 'integer'] },
	protocol: text,
	app_protocol: text
});

const MOUNT = struct(
	{
		type: word('bind', 'volume', 'tmpfs', 'cluster', 'npipe', 'image'),
		source: text,
		target: text,
		read_only: flag,
		consistency: text,
		bind: keepZero(
			struct({
				selinux: word('z', 'Z'),
				propagation: text,
				create_host_path: keepZero({ ...flag, print: (creates) => (creates ? undefined : false) }),
				recursive: leftOut(text)
			})
		),
		volume: keepZero(struct({ labels: leftOut(labels), nocopy: flag, subpath: text })),
		tmpfs: keepZero(struct({ size: bytes, mode: number })),
		image: leftOut()
	},
	'type'
);

const ENV_FILE = struct({ path, required: keepZero(flag), format: text }, 'path');

export const SERVICE = struct({
	profiles: distinct,
	annotations: labels,
	attach: keepZero(flag),
	build: choice(['string', 'object'], { ...BUILD, read: long.under('context') }),
	// `develop` needs no `leftOut` warning, because only `compose watch` uses it, and that command is rejected.
	develop: any,
	blkio_config: leftOut(),
	cap_add: distinct,
	cap_drop: distinct,
	cgroup_parent: text,
	cgroup: word('host', 'private'),
	cpu_count: leftOut(integer),
	cpu_percent: leftOut(integer),
	cpu_period: number,
	cpu_quota: number,
	cpu_rt_period: leftOut(),
	cpu_rt_runtime: leftOut(),
	cpus: number,
	cpuset: text,
	cpu_shares: number,
	command,
	configs: fileReferences(''),
	container_name: { ...text, pattern: /[a-zA-Z0-9][a-zA-Z0-9_.-]+/ },
	credential_spec: any,
	depends_on: choice(['array', 'object'], {
		...set,
		...byName(DEPENDENCY),
		read: long.named(() => long.mapOf({ condition: 'service_started', required: true }))
	}),
	deploy: keepZero(nullable(DEPLOY)),
	device_cgroup_rules: leftOut(texts),
	devices: leftOut(),
	dns: textOrList,
	dns_opt: distinct,
	dns_search: textOrList,
	domainname: text,
	entrypoint: command,
	provider: leftOut(),
	environment: pairs(null),
	env_file: choice(['string', 'array'], {
		items: choice(['string', 'object'], { ...ENV_FILE, read: long.under('path') }),
		read: long.listOf,
		keyOf: keyFrom('path')
	}),
	expose: { ...list(asText), keyOf: goString },
	extends: choice(['string', 'object'], {
		...struct({ file: path, service: text }, 'service'),
		read: long.under('service')
	}),
	external_links: leftOut(set),
	extra_hosts: hosts,
	group_add: list(asText),
	gpus: leftOut(),
	hostname: text,
	healthcheck: keepZero(HEALTHCHECK),
	image: text,
	init: keepZero(flag),
	ipc: leftOut(text),
	isolation: text,
	labels,
	label_file: leftOut(),
	links: distinct,
	logging: {
		...keepZero(struct({ driver: text, options })),
		isReplaced: (...both) => new Set(both.map(keyFrom('driver')).filter(Boolean)).size > 1
	},
	mem_limit: bytes,
	mem_reservation: bytes,
	memswap_limit: bytes,
	mem_swappiness: leftOut(bytes),
	mac_address: leftOut(text),
	models: leftOut(),
	network_mode: text,
	networks: choice(['array', 'object'], {
		...set,
		...byName(choice(['object', 'null'], ATTACHMENT)),
		read: long.named(() => null)
	}),
	oom_kill_disable: flag,
	oom_score_adj: integer,
	pid: leftOut({ types: ['string', 'null'] }),
	pids_limit: number,
	platform: leftOut(text),
	ports: {
		...list(choice(['number', 'string', 'object'], PORT)),
		read: long.ports,
		keyOf: keyFrom('host_ip', 'published', 'target', 'protocol')
	},
	privileged: flag,
	pull_policy: {
		...text,
		pattern: /^(always|never|build|if_not_present|missing|refresh|daily|weekly|every_([0-9]+[wdhms])+)$/,
		read: (policy) => (policy === 'if_not_present' ? 'missing' : policy)
	},
	pull_refresh_after: leftOut(text),
	read_only: flag,
	restart: text,
	runtime: text,
	scale: keepZero(integer),
	secrets: fileReferences('/run/secrets'),
	security_opt: set,
	shm_size: bytes,
	stdin_open: flag,
	stop_grace_period: keepZero(duration),
	stop_signal: text,
	storage_opt: leftOut(options),
	sysctls: labels,
	tmpfs: textOrList,
	tty: flag,
	ulimits: {
		types: ['object'],
		entries: choice(['integer', 'string', 'object'], {
			...integer,
			...struct({ soft: keepZero(integer), hard: keepZero(integer) }, 'soft', 'hard'),
			isReplaced: () => true
		})
	},
	use_api_socket: leftOut(),
	user: text,
	userns_mode: text,
	uts: text,
	volumes: { ...list(choice(['string', 'object'], { ...MOUNT, read: long.volume })), keyOf: keyFrom('target') },
	volumes_from: leftOut(set),
	working_dir: text,
	pre_start: leftOut(),
	post_start: leftOut(),
	pre_stop: leftOut()
});

const external: Shape = { ...flag, types: ['boolean', 'string', 'object'] };
const resource = (fields: Record<string, Shape>): Shape => ({
	...struct({ name: text, ...fields }),
	read: long.resource
});

const IPAM = struct({
	driver: text,
	config: {
		...list(struct({ subnet: text, gateway: text, ip_range: text, aux_addresses: leftOut(options) })),
		keyOf: keyFrom('subnet')
	},
	options
});

const NETWORK = nullable(
	resource({
		driver: text,
		driver_opts: options,
		ipam: { ...IPAM, inJson: new Map() },
		external,
		internal: flag,
		attachable: flag,
		labels,
		enable_ipv4: leftOut(keepZero(flag)),
		enable_ipv6: keepZero(flag)
	})
);

const VOLUME = nullable({
	...resource({ driver: text, driver_opts: options, external, labels }),
	read: long.namedVolume
});

const INCLUDE = struct({
	path: choice(['string', 'array'], { items: path, read: long.listOf }),
	env_file: choice(['string', 'array'], { items: path, read: long.listOf }),
	project_directory: path
});

export const FILE = struct({
	version: text,
	name: text,
	include: list(choice(['string', 'object'], { ...INCLUDE, read: long.under('path') })),
	services: keepZero(byName(SERVICE)),
	networks: byName(NETWORK),
	volumes: byName(VOLUME),
	secrets: byName(
		resource({
			file: path,
			environment: text,
			external,
			labels,
			driver: text,
			driver_opts: options,
			template_driver: text
		})
	),
	configs: byName(resource({ file: path, environment: text, content: text, external, labels, template_driver: text })),
	models: any
});
