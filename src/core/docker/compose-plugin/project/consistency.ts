import { nest } from '../../../sim/limits/limits.ts';
import type { YamlMap } from '../../compose/yaml/read.ts';
import { CliError } from '../../errors.ts';
import { dependenciesOf, scaleOf, type Project, type Service } from './project.ts';

/** Consistency checks for a loaded project. Source: compose-go validation and loader/validate.go. */

const SOURCES = { secrets: ['file', 'environment'], configs: ['file', 'environment', 'content'] };

/** @throws CliError */
export function checkResources(content: YamlMap): void {
	const section = (name: string): [string, YamlMap | null][] =>
		Object.entries((content[name] ?? {}) as Record<string, YamlMap | null>);
	for (const [name, volume] of section('volumes')) {
		const other = Object.keys(volume ?? {}).find((key) => !/^(name$|external$|x-)/.test(key));
		if (volume?.['external'] && other !== undefined) {
			throw new CliError(`volumes.${name}: conflicting parameters "external" and "${other}" specified`);
		}
	}
	for (const [kind, keys] of Object.entries(SOURCES)) {
		for (const [name, object] of section(kind)) {
			const given = keys.filter((key) => key in object!).length;
			if (given > 1) throw new CliError(`${kind}.${name}: ${keys.join('|')} attributes are mutually exclusive`);
			if (given === 0 && !('driver' in object!) && !('external' in object!)) {
				throw new CliError(`${kind}.${name}: one of ${keys.join('|')} must be set`);
			}
		}
	}
}

/** @throws CliError */
export function checkConsistency(project: Project): void {
	for (const [name, service] of project.services) {
		const problem = findConflict(name, service) ?? findUndefinedReference(name, service, project);
		if (problem !== undefined) throw new CliError(`${problem}: invalid compose project`);
		const [test = 'NONE'] = service.healthcheck?.test ?? [];
		if (!['CMD', 'CMD-SHELL', 'NONE'].includes(test)) {
			throw new CliError('healthcheck.test must start either by "CMD", "CMD-SHELL" or "NONE"');
		}
		if (scaleOf(service) < 0)
			throw new CliError(`services.${name}.${scaleKey(service)}: must be greater than or equal to 0`);
	}
	checkCycles(project);
}

function scaleKey(service: Service): string {
	return service.scale === undefined ? 'deploy.replicas' : 'scale';
}

function findConflict(name: string, service: Service): string | undefined {
	const { build, deploy } = service;
	if (!build && !service.image && !('provider' in service)) {
		return `service "${name}" has neither an image nor a build context specified`;
	}
	if (build?.dockerfile && build.dockerfile_inline) {
		return `service "${name}" declares mutualy exclusive dockerfile and dockerfile_inline`;
	}
	if (service.network_mode && Object.keys(service.networks ?? {}).length > 0) {
		return `service ${name} declares mutually exclusive \`network_mode\` and \`networks\``;
	}
	const { limits, reservations } = deploy?.resources ?? {};
	const equivalents = [
		['scale', 'replicas', deploy?.replicas],
		['cpus', 'resources.limits.cpus', limits && (limits.cpus ?? 0)],
		['mem_limit', 'resources.limits.memory', limits && (limits.memory ?? 0)],
		['mem_reservation', 'resources.reservations.memory', reservations && (reservations.memory ?? 0)],
		['pids_limit', 'resources.limits.pids', limits && (limits.pids ?? 0)]
	] as const;
	for (const [key, deployKey, value] of equivalents) {
		if (value !== undefined && (service[key] ?? value) !== value) {
			return `services.${name}: can't set distinct values on '${key}' and 'deploy.${deployKey}'`;
		}
	}
	if (scaleOf(service) <= 1 || !service.container_name) return undefined;
	// The real Compose swaps the key and the service name in this message.
	return `services.${scaleKey(service)}: can't set container_name and ${name} as container name must be unique`;
}

function findUndefinedReference(name: string, service: Service, project: Project): string | undefined {
	for (const [other, { required }] of Object.entries(service.depends_on ?? {})) {
		const isThere = project.services.has(other) || (!required && project.disabled.has(other));
		if (!isThere) return `service "${name}" depends on undefined service "${other}"`;
	}
	const volumes = service.volumes?.filter(({ type, source }) => type === 'volume' && source);
	const used = {
		network: Object.keys(service.networks ?? {}),
		volume: volumes?.map(({ source }) => source!),
		config: service.configs?.map(({ source }) => source),
		secret: service.secrets?.map(({ source }) => source)
	};
	for (const kind of ['network', 'volume', 'config', 'secret'] as const) {
		const missing = used[kind]?.filter((key) => !project[`${kind}s`].has(key)) ?? [];
		if (missing.length > 0) return `service "${name}" refers to undefined ${kind} ${missing[0] ?? ''}`;
	}
	return undefined;
}

function checkCycles(project: Project): void {
	const fine = new Set<string>();
	const visit = (name: string, path: readonly string[]): void => {
		if (path.includes(name)) {
			throw new CliError(`dependency cycle detected: ${[...path.slice(path.indexOf(name)), name].join(' -> ')}`);
		}
		if (fine.has(name)) return;
		for (const [other] of dependenciesOf(project, name)) nest(() => visit(other, [...path, name]));
		fine.add(name);
	};
	for (const name of project.services.keys()) visit(name, []);
}

/** @throws CliError if two services have the same `container_name` */
export function checkContainerNames(project: Project): void {
	const taken = new Set<string>();
	for (const [name, { container_name: wanted }] of project.services) {
		if (!wanted) continue;
		// The real Compose has a bug that prints `{}` instead of the other service's name.
		if (taken.has(wanted))
			throw new CliError(`services.${name}: container name "${wanted}" is already in use by service {}"`);
		taken.add(wanted);
	}
}
