import { CliError } from '../../errors.ts';
import type { YamlMap } from '../../compose/yaml/read.ts';

/**
 * The merged and normalised contents of the Compose files. Field names match the YAML keys, and durations are in
 * nanoseconds.
 */
export interface Project {
	readonly name: string;
	readonly directory: string;
	readonly files: readonly string[];
	/** The shell's variables, merged with those from `.env`. */
	readonly environment: ReadonlyMap<string, string>;
	/** The enabled services, sorted by name. */
	readonly services: ReadonlyMap<string, Service>;
	/** Services that are in an inactive profile or weren't selected on the command line. */
	readonly disabled: ReadonlyMap<string, Service>;
	readonly networks: ReadonlyMap<string, Network>;
	readonly volumes: ReadonlyMap<string, Volume>;
	readonly secrets: ReadonlyMap<string, FileObject>;
	readonly configs: ReadonlyMap<string, FileObject>;
	/** Top-level keys that start with `x-`. */
	readonly extensions: YamlMap;
}

type StringMap = Record<string, string>;

/**
 * The service keys that our commands read. Keys that are only passed through to the engine are listed in
 * container-request.ts.
 */
export interface Service {
	profiles?: string[];
	attach?: boolean;
	build?: Build;
	command?: string[] | null;
	configs?: FileReference[];
	container_name?: string;
	cpus?: number;
	depends_on?: Record<string, Dependency>;
	deploy?: {
		replicas?: number;
		resources?: { limits?: Resources; reservations?: Resources };
		restart_policy?: { condition?: string; max_attempts?: number };
	} | null;
	entrypoint?: string[] | null;
	environment?: Record<string, string | null>;
	env_file?: { path: string; required?: boolean; format?: string }[];
	expose?: string[];
	extra_hosts?: string[];
	healthcheck?: {
		test?: string[];
		timeout?: number;
		interval?: number;
		retries?: number;
		start_period?: number;
		start_interval?: number;
		disable?: boolean;
	};
	image?: string;
	labels?: StringMap;
	links?: string[];
	logging?: { driver?: string; options?: StringMap };
	mem_limit?: number;
	mem_reservation?: number;
	network_mode?: string;
	networks?: Record<string, { aliases?: string[]; ipv4_address?: string; priority?: number } | null>;
	pids_limit?: number;
	ports?: { mode?: string; host_ip?: string; target: number; published?: string; protocol?: string }[];
	pull_policy?: string;
	read_only?: boolean;
	restart?: string;
	scale?: number;
	secrets?: FileReference[];
	stop_grace_period?: number;
	tmpfs?: string[];
	ulimits?: Record<string, number | { soft: number; hard: number }>;
	volumes?: ServiceVolume[];
}

interface Build {
	context: string;
	dockerfile?: string;
	dockerfile_inline?: string;
	args?: Record<string, string | null>;
	labels?: StringMap;
	no_cache?: boolean;
	pull?: boolean;
	network?: string;
	target?: string;
	tags?: string[];
}

export interface Dependency {
	condition: string;
	restart?: boolean;
	required?: boolean;
}

interface Resources {
	cpus?: number;
	memory?: number;
	pids?: number;
}

export interface FileReference {
	source: string;
	target?: string;
	uid?: string;
	gid?: string;
	mode?: number;
}

export interface ServiceVolume {
	type: string;
	source?: string;
	target: string;
	read_only?: boolean;
	bind?: { selinux?: string; propagation?: string; create_host_path?: boolean };
	volume?: { nocopy?: boolean; subpath?: string };
	tmpfs?: { size?: number; mode?: number };
}

export interface Volume {
	name: string;
	external?: boolean;
	driver?: string;
	driver_opts?: StringMap;
	labels?: StringMap;
}

export interface Network extends Volume {
	ipam?: { driver?: string; config?: { subnet?: string; gateway?: string; ip_range?: string }[]; options?: StringMap };
	internal?: boolean;
	attachable?: boolean;
	enable_ipv6?: boolean;
}

/** A secret or a config. */
export interface FileObject extends Volume {
	file?: string;
	environment?: string;
	content?: string;
	template_driver?: string;
}

export function scaleOf(service: Service): number {
	return service.scale ?? service.deploy?.replicas ?? 1;
}

export function imageOf(project: Project, name: string): string {
	return project.services.get(name)?.image || `${project.name}-${name}`;
}

/** Returns a service's direct dependencies, skipping disabled services. */
export function dependenciesOf(project: Project, name: string): [string, Dependency][] {
	return Object.entries(project.services.get(name)?.depends_on ?? {}).filter(([other]) => project.services.has(other));
}

/** Returns the services that depend directly on the named service. */
export function dependentsOf(project: Project, name: string): [string, Dependency][] {
	return [...project.services].flatMap(([other, { depends_on: all }]): [string, Dependency][] =>
		all && Object.hasOwn(all, name) ? [[other, all[name]!]] : []
	);
}

/**
 * Returns a project with only the named services enabled. If `names` is empty, the project is unchanged.
 * @param related returns additional services to enable for each selected service
 * @throws CliError for an unknown service
 */
export function withServices(
	project: Project,
	names: readonly string[],
	related: (project: Project, name: string) => [string, Dependency][] = () => []
): Project {
	if (names.length === 0) return project;
	const chosen = new Set(names);
	for (const name of chosen) {
		if (!project.services.has(name)) throw new CliError(`no such service: ${name}`);
		for (const [other] of related(project, name)) chosen.add(other);
	}
	return withEnabled(project, (name) => chosen.has(name));
}

export function withEnabled(project: Project, isEnabled: (name: string, service: Service) => boolean): Project {
	const all = [...project.services, ...project.disabled].sort(([a], [b]) => (a < b ? -1 : 1));
	return {
		...project,
		services: new Map(all.filter((entry) => isEnabled(...entry))),
		disabled: new Map(all.filter((entry) => !isEnabled(...entry)))
	};
}

/** Returns the project without the networks, volumes, secrets and configs that no enabled service uses. */
export function withoutUnused(project: Project): Project {
	const services = [...project.services.values()];
	const used = <T>(
		all: ReadonlyMap<string, T>,
		keysOf: (service: Service) => unknown[] | undefined
	): Map<string, T> => {
		const keys = new Set(services.flatMap(keysOf));
		return new Map([...all].filter(([key]) => keys.has(key)));
	};
	return {
		...project,
		networks: used(project.networks, (service) => Object.keys(service.networks ?? {})),
		volumes: used(project.volumes, (service) => service.volumes?.map(({ source }) => source)),
		secrets: used(project.secrets, (service) => service.secrets?.map(({ source }) => source)),
		configs: used(project.configs, (service) => service.configs?.map(({ source }) => source))
	};
}
