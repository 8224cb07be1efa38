/** Applies the overcommit ratio to a machine's memory or CPU count. Source: cluster/engine.go, TotalMemory. */
export function withOvercommit(value: number, overcommit: number): number {
	return value + Math.trunc((value * Math.trunc(overcommit * 100)) / 100);
}

/** Converts a CPU count (`-c N`) to the engine's CPU shares, where 1024 is the whole machine. */
export function sharesOf(cpus: number, hostCpus: number): number {
	return Math.ceil((cpus * 1024) / hostCpus);
}

export function cpusOf(shares: number, hostCpus: number): number {
	return Math.floor((shares * hostCpus) / 1024);
}

/**
 * Converts a CPU count to shares like rc1, where 100 is the whole machine. Because of integer division, `cpusOfRc1`
 * converts anything below 100 back to 0.
 */
export function sharesOfRc1(cpus: number, hostCpus: number): number {
	return Math.trunc((cpus * 100) / hostCpus);
}

export function cpusOfRc1(shares: number, hostCpus: number): number {
	return Math.trunc(shares / 100) * hostCpus;
}

export type EngineState = 'Pending' | 'Healthy' | 'Unhealthy' | 'Disconnected';

/** Returns an engine's health score from 0 to 100. Source: cluster/engine.go, HealthIndicator. */
export function healthIndicator(state: EngineState, failures: number, retry: number): number {
	if (state !== 'Healthy' || failures >= retry) return 0;
	return 100 - Math.trunc((failures * 100) / retry);
}

export function stateAfterFailures(state: EngineState, failures: number, retry: number): EngineState {
	return state === 'Healthy' && failures >= retry ? 'Unhealthy' : state;
}

/** Compares strings in natural order, so that machine9 sorts before machine10. */
export function naturalCompare(a: string, b: string): number {
	const left = a.match(/\d+|\D+/g) ?? [];
	const right = b.match(/\d+|\D+/g) ?? [];
	for (let i = 0; i < Math.min(left.length, right.length); i++) {
		const [x, y] = [left[i]!, right[i]!];
		if (x === y) continue;
		const isNumber = /^\d/.test(x) && /^\d/.test(y);
		if (isNumber && Number(x) !== Number(y)) return Number(x) - Number(y);
		return x < y ? -1 : 1;
	}
	return left.length - right.length;
}

/** The result of parsing an engine's labels. */
export interface Labels {
	labels: Record<string, string>;
	/** Warning messages. `WHO` is a placeholder for the engine's ID and address. */
	warnings: string[];
	/** The first label that isn't formatted as `key=value`. Swarm 1.2 rejects an engine with such a label. */
	invalid: string | undefined;
}

/**
 * Returns the labels that constraints can match: the engine's labels plus system information such as the kernel
 * version. The key `node` is reserved.
 */
export function labelsOf(
	info: {
		Driver?: string;
		KernelVersion?: string;
		OperatingSystem?: string;
		OSType?: string;
		[other: string]: unknown;
	},
	engineLabels: readonly string[]
): Labels {
	const labels: Record<string, string> = {};
	const fixed: Record<string, unknown> = {
		storagedriver: info.Driver,
		executiondriver: info['ExecutionDriver'],
		kernelversion: info.KernelVersion,
		operatingsystem: info.OperatingSystem,
		ostype: info.OSType
	};
	for (const [key, value] of Object.entries(fixed)) if (typeof value === 'string' && value !== '') labels[key] = value;
	const problems: string[] = [];
	for (const label of engineLabels) {
		const at = label.indexOf('=');
		if (at < 0) return { labels, warnings: problems, invalid: label };
		const [key, value] = [label.slice(0, at), label.slice(at + 1)];
		if (key === 'node') {
			problems.push(`Engine WHO contains a label (${label}) with key of "node" which cannot be used in Swarm.`);
		} else if (key in labels) {
			const held = labels[key]!;
			problems.push(
				`Node WHO already contains a label (${held}) with key (${key}), and Engine's label (${value}) cannot override it.`
			);
		} else labels[key] = value;
	}
	return { labels, warnings: problems, invalid: undefined };
}
