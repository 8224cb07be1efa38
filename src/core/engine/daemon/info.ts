import type { SystemInfo, VersionResponse } from '../../api/wire/system.ts';
import type { Era } from '../../era/era.ts';
import { SHORT_MONTHS } from '../../formats/calendar.ts';
import type { Sim } from '../../sim/sim.ts';
import { genericToApi } from '../cluster/convert/generic.ts';
import type { DaemonConfig } from './config.ts';
import { twoDigits } from '../../formats/http/server.ts';

/** Returns the built-in plugins of a Docker version, as listed by its `docker info`. */
export function builtInPlugins(era: Era): { Volume: string[]; Network: string[]; Log: string[] } {
	if (!era.capabilities.detailedInfo) {
		// Docker 1.12 lists its plugins in this order, and doesn't list log plugins.
		return { Volume: ['local'], Network: ['bridge', 'host', 'null', 'overlay'], Log: [] };
	}
	return {
		Volume: ['local'],
		Network: ['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay'],
		Log: [
			'awslogs',
			'fluentd',
			'gcplogs',
			'gelf',
			'journald',
			'json-file',
			'local',
			...(era.capabilities.logentries ? ['logentries'] : []),
			'splunk',
			'syslog'
		]
	};
}

/** Source: moby docker-v29.5.2 daemon/info.go, daemon/libnetwork/controller_linux.go. */
const FIREWALL = {
	FirewallBackend: {
		Driver: 'iptables',
		Info: [
			['EnableUserlandProxy', 'true'],
			['UserlandProxyPath', '/usr/bin/docker-proxy']
		]
	}
};
const CONTAINERD = {
	Address: '/run/containerd/containerd.sock',
	Namespaces: { Containers: 'moby', Plugins: 'plugins.moby' }
};

interface Counts {
	running: number;
	paused: number;
	stopped: number;
	images: number;
}

/** Returns `docker info` without the Swarm section. Source: GET /info on Docker 20.10.24. */
export function systemInfo(
	era: Era,
	sim: Sim,
	machine: string,
	daemonId: string,
	counts: Counts
): Omit<SystemInfo, 'Swarm'> {
	const { hardware, engine, components, storage } = era;
	const { cgroups, detailedInfo, kernelMemory } = era.capabilities;
	const plugins = builtInPlugins(era);
	const onSdCard = !detailedInfo && hardware.architecture.startsWith('arm');
	return {
		ID: daemonId,
		Containers: counts.running + counts.paused + counts.stopped,
		ContainersRunning: counts.running,
		ContainersPaused: counts.paused,
		ContainersStopped: counts.stopped,
		Images: counts.images,
		Driver: storage.driver,
		DriverStatus: storage.status.map(([name, value]) => [name, value]),
		Plugins: { Volume: plugins.Volume, Network: plugins.Network, Authorization: null, Log: plugins.Log },
		MemoryLimit: !onSdCard,
		SwapLimit: !onSdCard,
		// Newer engines omit these fields when they're false.
		...(kernelMemory ? { KernelMemory: cgroups === 1, KernelMemoryTCP: cgroups === 1 } : {}),
		CpuCfsPeriod: true,
		CpuCfsQuota: true,
		CPUShares: true,
		CPUSet: true,
		PidsLimit: true,
		IPv4Forwarding: true,
		BridgeNfIptables: true,
		BridgeNfIp6tables: true,
		Debug: false,
		NFd: 27,
		OomKillDisable: cgroups === 1,
		NGoroutines: 52,
		SystemTime: sim.timestamp(),
		LoggingDriver: 'json-file',
		CgroupDriver: cgroups === 2 ? 'systemd' : 'cgroupfs',
		...(detailedInfo ? { CgroupVersion: String(cgroups) } : {}),
		NEventsListener: 0,
		KernelVersion: hardware.kernel,
		OperatingSystem: hardware.operatingSystem,
		...(detailedInfo
			? { OSVersion: /\b(\d+)\b/.exec(hardware.operatingSystem.replace('GNU/Linux', ''))?.[1] ?? '' }
			: {}),
		OSType: engine.os,
		Architecture: hardware.architecture,
		IndexServerAddress: 'https://index.docker.io/v1/',
		RegistryConfig: {
			AllowNondistributableArtifactsCIDRs: [],
			AllowNondistributableArtifactsHostnames: [],
			InsecureRegistryCIDRs: ['127.0.0.0/8'],
			IndexConfigs: { 'docker.io': { Name: 'docker.io', Mirrors: [], Secure: true, Official: true } },
			Mirrors: []
		},
		NCPU: hardware.cpus,
		MemTotal: hardware.memoryBytes,
		GenericResources: null,
		DockerRootDir: '/var/lib/docker',
		HttpProxy: '',
		HttpsProxy: '',
		NoProxy: '',
		Name: machine,
		Labels: [],
		ExperimentalBuild: false,
		ServerVersion: engine.version,
		Runtimes: { ...era.runtimes },
		DefaultRuntime: 'runc',
		LiveRestoreEnabled: false,
		Isolation: '',
		InitBinary: 'docker-init',
		ContainerdCommit: { ID: components.containerd.commit, Expected: components.containerd.commit },
		RuncCommit: { ID: components.runc.commit, Expected: components.runc.commit },
		InitCommit: { ID: components.init.commit, Expected: components.init.commit },
		SecurityOptions: era.securityOptions && [...era.securityOptions],
		...(era.capabilities.namesFirewall && FIREWALL),
		...(era.capabilities.cdi && { CDISpecDirs: ['/etc/cdi', '/var/run/cdi'] }),
		...(era.capabilities.namesFirewall && { Containerd: CONTAINERD }),
		Warnings: null
	};
}

/** Returns the fields of `docker info` that depend on daemon.json. Source: GET /info on Docker 20.10.24. */
export function configInfo(config: DaemonConfig, era: Era): Partial<SystemInfo> {
	const { insecureRegistries, registryMirrors, addressPools, genericResources } = config;
	const isRange = (text: string): boolean => /\/\d+$/.test(text);
	const own = insecureRegistries.filter((name) => !isRange(name));
	const mirrors = [...registryMirrors];
	const loopback = era.capabilities.insecureIpv6 ? ['::1/128', '127.0.0.0/8'] : ['127.0.0.0/8'];
	return {
		Debug: config.debug,
		LoggingDriver: config.logDriver,
		Labels: [...config.labels],
		LiveRestoreEnabled: config.liveRestore,
		GenericResources: genericResources.length > 0 ? genericResources.map(genericToApi) : null,
		RegistryConfig: {
			AllowNondistributableArtifactsCIDRs: [],
			AllowNondistributableArtifactsHostnames: [],
			InsecureRegistryCIDRs: [...insecureRegistries.filter(isRange), ...loopback],
			IndexConfigs: {
				'docker.io': { Name: 'docker.io', Mirrors: mirrors, Secure: true, Official: true },
				...Object.fromEntries(own.map((Name) => [Name, { Name, Mirrors: [], Secure: false, Official: false }]))
			},
			Mirrors: mirrors
		},
		...(addressPools.length > 0
			? { DefaultAddressPools: addressPools.map(({ base, size }) => ({ Base: base, Size: size })) }
			: {})
	};
}

/** Returns the Server section of `docker version`. Source: GET /version on Docker 20.10.24. */
export function versionInfo(era: Era): VersionResponse {
	const { engine, hardware, components } = era;
	const { detailedInfo } = era.capabilities;
	const base = {
		Version: engine.version,
		ApiVersion: engine.apiVersion,
		...(engine.minApiVersion === '' ? {} : { MinAPIVersion: engine.minApiVersion }),
		GitCommit: engine.gitCommit,
		GoVersion: engine.goVersion,
		Os: engine.os,
		Arch: engine.arch,
		KernelVersion: hardware.kernel,
		// Old clients print an unparsable build time verbatim, so it needs no conversion.
		BuildTime: detailedInfo ? buildTime(engine.built) : engine.built
	};
	if (!detailedInfo) return base;
	return {
		Platform: { Name: engine.platform },
		Components: [
			{
				Name: 'Engine',
				Version: engine.version,
				Details: {
					ApiVersion: engine.apiVersion,
					Arch: engine.arch,
					BuildTime: base.BuildTime,
					Experimental: 'false',
					GitCommit: engine.gitCommit,
					GoVersion: engine.goVersion,
					KernelVersion: hardware.kernel,
					MinAPIVersion: engine.minApiVersion,
					...(era.capabilities.namesFirewall && { Module: 'github.com/moby/moby/v2', ModuleVersion: 'v2.0.0+unknown' }),
					Os: engine.os
				}
			},
			{
				Name: 'containerd',
				Version: components.containerd.version,
				Details: { GitCommit: components.containerd.commit }
			},
			{ Name: 'runc', Version: components.runc.version, Details: { GitCommit: components.runc.commit } },
			{ Name: 'docker-init', Version: components.init.version, Details: { GitCommit: components.init.commit } }
		],
		...base
	};
}

/** Converts a time such as 'Fri May 30 12:07:27 2025' to the API's RFC 3339 format. */
function buildTime(built: string): string {
	const [, month = '', day = '', time = '', year = ''] = /^\w+\s+(\w+)\s+(\d+)\s+([\d:]+)\s+(\d+)$/.exec(built) ?? [];
	const number = SHORT_MONTHS.indexOf(month) + 1;
	if (number === 0) return built;
	return `${year}-${twoDigits(number)}-${day.padStart(2, '0')}T${time}.000000000+00:00`;
}
