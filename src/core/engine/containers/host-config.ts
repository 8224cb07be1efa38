import type { HostConfig } from '../../api/wire/container.ts';
import type { Era } from '../../era/era.ts';

const MASKED = [
	'/proc/asound',
	'/proc/acpi',
	'/proc/kcore',
	'/proc/keys',
	'/proc/latency_stats',
	'/proc/timer_list',
	'/proc/timer_stats',
	'/proc/sched_debug',
	'/proc/scsi',
	'/sys/firmware'
];
const READ_ONLY = ['/proc/bus', '/proc/fs', '/proc/irq', '/proc/sys', '/proc/sysrq-trigger'];

/** Kernel memory limits, which the API reported before Docker 23. */
const KERNEL_MEMORY = { KernelMemory: 0, KernelMemoryTCP: 0 };

/** Returns the default HostConfig, with its fields in the order of moby's struct. */
function defaults(era: Era): HostConfig {
	return {
		Binds: null,
		ContainerIDFile: '',
		LogConfig: { Type: 'json-file', Config: {} },
		NetworkMode: 'default',
		PortBindings: {},
		RestartPolicy: { Name: '', MaximumRetryCount: 0 },
		AutoRemove: false,
		VolumeDriver: '',
		VolumesFrom: null,
		CapAdd: null,
		CapDrop: null,
		CgroupnsMode: era.capabilities.cgroups === 2 ? 'private' : 'host',
		Dns: null,
		DnsOptions: null,
		DnsSearch: null,
		ExtraHosts: null,
		GroupAdd: null,
		IpcMode: 'private',
		Cgroup: '',
		Links: null,
		OomScoreAdj: 0,
		PidMode: '',
		Privileged: false,
		PublishAllPorts: false,
		ReadonlyRootfs: false,
		SecurityOpt: null,
		UTSMode: '',
		UsernsMode: '',
		ShmSize: 67_108_864,
		Runtime: 'runc',
		ConsoleSize: [0, 0],
		Isolation: '',
		CpuShares: 0,
		Memory: 0,
		NanoCpus: 0,
		CgroupParent: '',
		BlkioWeight: 0,
		BlkioWeightDevice: null,
		BlkioDeviceReadBps: null,
		BlkioDeviceWriteBps: null,
		BlkioDeviceReadIOps: null,
		BlkioDeviceWriteIOps: null,
		CpuPeriod: 0,
		CpuQuota: 0,
		CpuRealtimePeriod: 0,
		CpuRealtimeRuntime: 0,
		CpusetCpus: '',
		CpusetMems: '',
		Devices: null,
		DeviceCgroupRules: null,
		DeviceRequests: null,
		...(era.capabilities.kernelMemory ? KERNEL_MEMORY : {}),
		MemoryReservation: 0,
		MemorySwap: 0,
		MemorySwappiness: null,
		OomKillDisable: false,
		PidsLimit: null,
		Ulimits: [],
		CpuCount: 0,
		CpuPercent: 0,
		IOMaximumIOps: 0,
		IOMaximumBandwidth: 0,
		MaskedPaths: MASKED,
		ReadonlyPaths: READ_ONLY
	};
}

/** Fields for which an empty value selects the daemon's default. */
const DEFAULT_IF_EMPTY = [
	'NetworkMode',
	'CgroupnsMode',
	'IpcMode',
	'ShmSize',
	'Runtime',
	'MaskedPaths',
	'ReadonlyPaths'
];
/** Fields for which null, 0 and -1 are treated as unset. */
const UNSET_IF_ZERO = ['MemorySwappiness', 'OomKillDisable', 'PidsLimit'];

/** Fills in the defaults of a HostConfig. Source: `docker inspect` on Docker 20.10.24. */
export function completeHostConfig(
	given: HostConfig,
	era: Era,
	logConfig: NonNullable<HostConfig['LogConfig']>
): HostConfig {
	const complete: HostConfig = defaults(era);
	for (const [key, value] of Object.entries(given)) if (isSet(key, value)) complete[key] = value;
	// MemorySwap includes memory, so this default allows as much swap as memory (moby daemon/daemon_unix.go,
	// adaptContainerSettings).
	if (complete.Memory && !complete['MemorySwap']) complete['MemorySwap'] = 2 * complete.Memory;
	complete.LogConfig = logConfig;
	complete.PortBindings = given.PortBindings ?? {};
	return complete;
}

function isSet(key: string, value: unknown): boolean {
	if (value === undefined) return false;
	if (DEFAULT_IF_EMPTY.includes(key)) return value !== '' && value !== 0 && value !== null;
	return !UNSET_IF_ZERO.includes(key) || (value !== null && value !== 0 && value !== -1);
}
