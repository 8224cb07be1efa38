import type { ContainerConfig, ContainerCreateRequest, HostConfig } from '../../api/wire/container.ts';
import type { EndpointSettings } from '../../api/wire/network.ts';
import type { Era } from '../../era/era.ts';
import type { User } from '../../sim/sys.ts';
import { PATH } from '../images/source.ts';
import type { ContainerRecord, EndpointConfig } from './record.ts';
import { imageConfig } from '../images/content.ts';
import type { StoredImage } from '../images/images.ts';

const PREDEFINED_MODES = ['bridge', 'host', 'none'];

/** Builds a container's config from the request, using the image's config for unset fields. */
export function mergeConfig(
	id: string,
	machine: string,
	request: ContainerCreateRequest,
	image: StoredImage
): ContainerConfig {
	const base = imageConfig(image.source);
	const entrypoint = request.Entrypoint && request.Entrypoint.length > 0 ? request.Entrypoint : undefined;
	const command = request.Cmd && request.Cmd.length > 0 ? request.Cmd : undefined;
	const given = new Set((request.Env ?? []).map((text) => text.split('=')[0]));
	const env = [...(request.Env ?? []), ...(base.Env ?? []).filter((text) => !given.has(text.split('=')[0]))];
	const exposed = { ...base.ExposedPorts, ...request.ExposedPorts };
	const health =
		request.Healthcheck?.Test?.[0] === undefined
			? mergeHealth(base.Healthcheck, request.Healthcheck)
			: request.Healthcheck;
	const stopSignal = request.StopSignal || base.StopSignal;
	return {
		Hostname: request.Hostname || (request.HostConfig?.NetworkMode === 'host' ? machine : id.slice(0, 12)),
		Domainname: request.Domainname ?? '',
		User: request.User || base.User,
		AttachStdin: request.AttachStdin ?? false,
		AttachStdout: request.AttachStdout ?? false,
		AttachStderr: request.AttachStderr ?? false,
		...(Object.keys(exposed).length > 0 ? { ExposedPorts: exposed } : {}),
		Tty: request.Tty ?? false,
		OpenStdin: request.OpenStdin ?? false,
		StdinOnce: request.StdinOnce ?? false,
		Env: env,
		Cmd: command ?? (entrypoint ? null : base.Cmd),
		...(health ? { Healthcheck: health } : {}),
		Image: request.Image ?? '',
		Volumes:
			request.Volumes && Object.keys(request.Volumes).length > 0
				? { ...base.Volumes, ...request.Volumes }
				: base.Volumes,
		WorkingDir: request.WorkingDir || base.WorkingDir,
		Entrypoint: entrypoint ?? base.Entrypoint,
		OnBuild: null,
		// Sort the labels, because Go serialises maps in key order.
		Labels: Object.fromEntries(
			Object.entries({ ...base.Labels, ...request.Labels }).sort(([a], [b]) => (a < b ? -1 : 1))
		),
		...(stopSignal ? { StopSignal: stopSignal } : {}),
		...(request.StopTimeout === undefined ? {} : { StopTimeout: request.StopTimeout })
	};
}

function mergeHealth(
	base: ContainerConfig['Healthcheck'],
	given: ContainerConfig['Healthcheck']
): ContainerConfig['Healthcheck'] {
	if (!base || !given) return given && Object.keys(given).length > 0 ? given : base;
	return {
		...base,
		...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined && value !== 0))
	};
}

/** Returns the networks that a create request names in NetworkingConfig and NetworkMode. */
export function endpointConfigsOf(request: ContainerCreateRequest): EndpointConfig[] {
	const mode = request.HostConfig?.NetworkMode;
	const main = mode === undefined || mode === '' || mode === 'default' ? 'bridge' : mode;
	const configs = Object.entries(request.NetworkingConfig?.EndpointsConfig ?? {});
	const endpointConfigs = configs.map(([name, settings]) =>
		endpointConfigOf(name === 'default' ? 'bridge' : name, settings)
	);
	if (!endpointConfigs.some(({ network }) => network === main)) endpointConfigs.unshift(endpointConfigOf(main, null));
	return endpointConfigs.filter(({ network }) => !network.startsWith('container:'));
}

export function endpointConfigOf(
	network: string,
	settings: Partial<EndpointSettings> | null | undefined
): EndpointConfig {
	const address = settings?.IPAMConfig?.IPv4Address;
	const links = settings?.Links ?? [];
	const linkLocalIps = settings?.IPAMConfig?.LinkLocalIPs ?? [];
	const gatewayPriority = settings?.GwPriority ?? 0;
	return {
		network,
		aliases: settings?.Aliases ?? null,
		...(address ? { address } : {}),
		...(links.length > 0 ? { links: [...links] } : {}),
		...(linkLocalIps.length > 0 ? { linkLocalIps: [...linkLocalIps] } : {}),
		...(gatewayPriority === 0 ? {} : { gatewayPriority })
	};
}

/** Adds the container's short ID as a DNS alias on user-defined networks. */
export function withShortIdAlias(id: string, endpointConfigs: EndpointConfig[]): EndpointConfig[] {
	return endpointConfigs.map((endpointConfig) =>
		PREDEFINED_MODES.includes(endpointConfig.network)
			? endpointConfig
			: { ...endpointConfig, aliases: [...(endpointConfig.aliases ?? []), id.slice(0, 12)] }
	);
}

/**
 * Returns the lowest port that a non-root user can bind. Docker only lowers it for containers with their own network
 * namespace. Source: moby daemon/oci_linux.go, WithSysctls.
 */
export function unprivilegedPortStart({ Sysctls }: HostConfig, hostNetwork: boolean, era: Era): number {
	const given = Sysctls?.['net.ipv4.ip_unprivileged_port_start'];
	if (given !== undefined && !hostNetwork) return Number(given);
	return era.capabilities.lowPorts && !hostNetwork ? 0 : 1024;
}

/**
 * Builds a container's environment in the same order as Docker: PATH, HOSTNAME, the configured variables, then HOME.
 */
export function environment(record: ContainerRecord, user: User): Map<string, string> {
	const env = new Map<string, string>();
	const put = (text: string): void => {
		const at = text.indexOf('=');
		if (at > 0) env.set(text.slice(0, at), text.slice(at + 1));
	};
	put(PATH);
	env.set('HOSTNAME', record.config.Hostname);
	if (record.config.Tty) env.set('TERM', 'xterm');
	for (const text of record.config.Env ?? []) put(text);
	if (!env.has('HOME')) env.set('HOME', user.home);
	return env;
}
