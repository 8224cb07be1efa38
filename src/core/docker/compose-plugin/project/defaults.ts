import type { Yaml, YamlMap } from '../../compose/yaml/read.ts';
import { CliError } from '../../errors.ts';
import { cutPair } from '../../values/csv.ts';
import { readDotenv } from './dotenv.ts';
import { mapOf } from './long-forms.ts';
import type { Dependency, FileObject, Project, Service, Volume } from './project.ts';
import type { LoadOptions } from './read-files.ts';

type ProjectDetails = Pick<Project, 'name' | 'directory' | 'files' | 'environment'>;

/** Builds a project from the merged files, filling in defaults. Source: compose-go loader, Normalize. */
export function projectOf(content: YamlMap, where: ProjectDetails): Project {
	const section = (key: string): [string, Yaml][] => Object.entries((content[key] ?? {}) as YamlMap);
	const services = section('services').map(
		([name, service]) => [name, withDefaults(service as Service, where)] as const
	);
	const resources = <T extends Volume>(entries: [string, Yaml][]): Map<string, T> =>
		new Map(
			entries.map(([key, value]) => {
				const resource = mapOf(value as YamlMap);
				resource['name'] ||= resource['external'] ? key : `${where.name}_${key}`;
				return [key, resource as unknown as T];
			})
		);
	const usesDefault = services.some(([, { networks = {} }]) => 'default' in networks);
	const implied: [string, Yaml][] = usesDefault ? [['default', null]] : [];
	return {
		...where,
		services: new Map(services),
		disabled: new Map(),
		networks: resources([...implied, ...section('networks')]),
		volumes: resources(section('volumes')),
		secrets: resources<FileObject>(section('secrets')),
		configs: resources<FileObject>(section('configs')),
		extensions: mapOf(Object.fromEntries(Object.entries(content).filter(([key]) => key.startsWith('x-'))))
	};
}

/**
 * Returns a copy of the service with defaults applied. Nested objects are copied before any change, because `extends`
 * shares them between services.
 */
function withDefaults(written: Service, { environment }: ProjectDetails): Service {
	const service = copy(written);
	const resolved = (variables: Record<string, string | null>): [string, string | null][] =>
		Object.entries(variables).map(([name, value]) => [name, value ?? environment.get(name) ?? null]);
	if (service.environment) service.environment = copy(Object.fromEntries(resolved(service.environment)));
	if (service.build) {
		const args = resolved(service.build.args ?? {}).filter(([, value]) => value !== null);
		service.build = copy({ ...service.build, args: copy(Object.fromEntries(args)) });
		if (service.build.dockerfile_inline === undefined) service.build.dockerfile ??= 'Dockerfile';
	}
	if (service.network_mode === undefined && Object.keys(service.networks ?? {}).length === 0) {
		service.networks = copy({ default: null });
	}
	if (service.secrets) {
		service.secrets = service.secrets.map((secret) => copy({ target: `/run/secrets/${secret.source}`, ...secret }));
	}
	const shared = /^service:(.*)/.exec(service.network_mode ?? '')?.slice(1) ?? [];
	const implied = [...(service.links ?? []).map((link) => link.split(':')[0]!), ...shared];
	const dependencies: [string, Dependency][] = [
		...implied.map((name): [string, Dependency] => [name, { condition: 'service_started', restart: true }]),
		...Object.entries(service.depends_on ?? {})
	];
	service.depends_on = copy(
		Object.fromEntries(dependencies.map(([name, how]) => [name, copy({ required: true, ...how })]))
	);
	return service;
}

function copy<T extends object>(value: T): T {
	return mapOf(value as YamlMap) as T;
}

/**
 * Merges a service's `env_file` variables into its `environment`. Existing `environment` entries take precedence.
 * @throws CliError
 */
export function readEnvFiles(service: Service, reading: LoadOptions): void {
	const found = new Map<string, string>();
	const own = service.environment ?? copy<Record<string, string | null>>({});
	const lookup = (name: string): string | undefined => reading.lookup(name) ?? own[name] ?? undefined;
	for (const { path, required = true, format } of service.env_file ?? []) {
		if (!reading.disk.has(path)) {
			if (required) throw new CliError(`env file ${path} not found: stat ${path}: no such file or directory`);
		} else if (format === undefined) readDotenv(path, reading.disk.read(path), found, { ...reading, lookup });
		else if (format === 'raw') readRaw(reading.disk.read(path), found, lookup);
		else throw new CliError(`unsupported env_file format "${format}"`);
	}
	service.environment = copy({ ...Object.fromEntries(found), ...own });
	delete service.env_file;
}

function readRaw(text: string, found: Map<string, string>, lookup: LoadOptions['lookup']): void {
	for (const line of text.split(/\r?\n/).map((line) => line.trimStart())) {
		const { key, value = lookup(key) } = cutPair(line);
		if (line !== '' && !line.startsWith('#') && value !== undefined) found.set(key, value);
	}
}
