import type {
	ContainerSpec,
	HealthConfig,
	Mount,
	RestartPolicy,
	Service,
	ServiceMode,
	TaskSpec,
	UpdateConfig
} from '../../core/api/wire/service.ts';
import { constraintsOf } from '../../core/swarm/constraint.ts';
import { shellQuote } from '../../core/formats/shell-quote.ts';

/** Maps the real swarm's IDs and names to names in the sandbox. */
export interface SandboxNames {
	/** Machine names, keyed by both real node ID and real hostname. */
	machines: ReadonlyMap<string, string>;
	/** Network names, keyed by real network ID. */
	networks: ReadonlyMap<string, string>;
	images: ReadonlyMap<string, string>;
}

/** Docker's defaults. Flags are only written for values that differ. */
const DEFAULT_RESTART: RestartPolicy = { Condition: 'any', Delay: 5e9, MaxAttempts: 0, Window: 0 };
const DEFAULT_UPDATE: UpdateConfig = {
	Parallelism: 1,
	Delay: 0,
	FailureAction: 'pause',
	Monitor: 5e9,
	MaxFailureRatio: 0,
	Order: 'stop-first'
};
const DEFAULT_GRACE = 10e9;

/** Returns the `docker service create` command that recreates a service. */
export function serviceCommand({ Spec, Endpoint }: Service, names: SandboxNames): string {
	const { Name, Labels, Mode, TaskTemplate: task, UpdateConfig, RollbackConfig, EndpointSpec } = Spec;
	const container = task.ContainerSpec ?? {};
	const flags = new Flags();
	flags.add('name', Name);
	addMode(flags, Mode);
	flags.addPairs('label', Labels);
	addContainer(flags, container);
	if (container.Healthcheck) addHealth(flags, container.Healthcheck);
	addTask(flags, task, names);
	for (const { Target = '', Aliases = [] } of task.Networks ?? Spec.Networks ?? []) {
		const network = names.networks.get(Target) ?? Target;
		flags.add('network', Aliases.length === 0 ? network : csv(`name=${network}`, ...Aliases.map((a) => `alias=${a}`)));
	}
	if (EndpointSpec?.Mode && EndpointSpec.Mode !== 'vip') flags.add('endpoint-mode', EndpointSpec.Mode);
	for (const { Protocol = 'tcp', TargetPort, PublishedPort, PublishMode = 'ingress' } of Endpoint.Ports ??
		EndpointSpec?.Ports ??
		[]) {
		const isUsual = Protocol === 'tcp' && PublishMode === 'ingress' && PublishedPort;
		flags.add(
			'publish',
			isUsual
				? `${PublishedPort}:${TargetPort}`
				: csv(
						...(PublishedPort ? [`published=${PublishedPort}`] : []),
						`target=${TargetPort}`,
						`protocol=${Protocol}`,
						`mode=${PublishMode}`
					)
		);
	}
	addUpdate(flags, 'update', UpdateConfig);
	addUpdate(flags, 'rollback', RollbackConfig);
	const image = container.Image ?? '';
	const words = [names.images.get(image) ?? image, ...(container.Args ?? [])];
	return `docker service create --detach ${flags.text()} ${words.map(shellQuote).join(' ')}`;
}

class Flags {
	private readonly words: string[] = [];

	add(name: string, value: string | number | undefined): void {
		if (value !== undefined && value !== '') this.words.push(`--${name} ${shellQuote(String(value))}`);
	}

	addAll(name: string, values: readonly string[] | undefined): void {
		for (const value of values ?? []) this.add(name, value);
	}

	addPairs(name: string, pairs: Readonly<Record<string, string>> | null | undefined): void {
		for (const [key, value] of Object.entries(pairs ?? {})) this.add(name, `${key}=${value}`);
	}

	/** Adds a duration flag, unless the value is undefined or the default. */
	addTime(name: string, nanoseconds: number | undefined, defaultValue = 0): void {
		if (nanoseconds === undefined || nanoseconds === defaultValue) return;
		const unit = (
			[
				['s', 1e9],
				['ms', 1e6],
				['us', 1e3]
			] as const
		).find(([, size]) => nanoseconds % size === 0);
		this.add(name, unit ? `${nanoseconds / unit[1]}${unit[0]}` : `${nanoseconds}ns`);
	}

	set(name: string, isSet: boolean | undefined = true): void {
		if (isSet) this.words.push(`--${name}`);
	}

	text(): string {
		return this.words.join(' ');
	}
}

function addMode(flags: Flags, { Replicated, ReplicatedJob, Global }: ServiceMode): void {
	if (Replicated) {
		if (Replicated.Replicas !== 1) flags.add('replicas', Replicated.Replicas);
	} else if (ReplicatedJob) {
		flags.add('mode', 'replicated-job');
		flags.add('replicas', ReplicatedJob.TotalCompletions);
		flags.add('max-concurrent', ReplicatedJob.MaxConcurrent);
	} else flags.add('mode', Global ? 'global' : 'global-job');
}

function addContainer(flags: Flags, spec: ContainerSpec): void {
	flags.addPairs('container-label', spec.Labels);
	flags.addAll('env', spec.Env);
	if (spec.Command) flags.add('entrypoint', spec.Command.map(shellQuote).join(' '));
	flags.add('hostname', spec.Hostname);
	flags.add('workdir', spec.Dir);
	flags.add('user', spec.User);
	flags.addAll('group', spec.Groups);
	flags.set('init', spec.Init ?? false);
	flags.set('tty', spec.TTY ?? false);
	flags.set('read-only', spec.ReadOnly ?? false);
	flags.add('stop-signal', spec.StopSignal);
	flags.addTime('stop-grace-period', spec.StopGracePeriod, DEFAULT_GRACE);
	for (const mount of spec.Mounts ?? []) flags.add('mount', mountText(mount));
	for (const { File, SecretName } of spec.Secrets ?? []) flags.add('secret', fileText(SecretName, File));
	for (const { File, ConfigName } of spec.Configs ?? []) flags.add('config', fileText(ConfigName, File));
	// An entry such as '10.0.0.9 db db.local' needs one --host flag per name.
	for (const line of spec.Hosts ?? []) {
		const [address = '', ...hosts] = line.split(/\s+/);
		flags.addAll(
			'host',
			hosts.map((host) => `${host}:${address}`)
		);
	}
	flags.addAll('dns', spec.DNSConfig?.Nameservers);
	flags.addAll('dns-search', spec.DNSConfig?.Search);
	flags.addAll('dns-option', spec.DNSConfig?.Options);
	flags.addPairs('sysctl', spec.Sysctls);
	flags.addAll('cap-add', spec.CapabilityAdd);
	flags.addAll('cap-drop', spec.CapabilityDrop);
	for (const { Name, Soft, Hard } of spec.Ulimits ?? []) flags.add('ulimit', `${Name}=${Soft}:${Hard}`);
	flags.add('oom-score-adj', spec.OomScoreAdj || undefined);
}

function addHealth(flags: Flags, health: HealthConfig): void {
	const [kind, ...words] = health.Test ?? [];
	if (kind === 'NONE') return flags.set('no-healthcheck');
	const command = kind === 'CMD' ? words.map(shellQuote).join(' ') : words.join(' ');
	flags.add('health-cmd', command);
	flags.addTime('health-interval', health.Interval);
	flags.addTime('health-timeout', health.Timeout);
	flags.addTime('health-start-period', health.StartPeriod);
	flags.addTime('health-start-interval', health.StartInterval);
	flags.add('health-retries', health.Retries || undefined);
}

function addTask(flags: Flags, task: TaskSpec, { machines }: SandboxNames): void {
	const { Limits = {}, Reservations = {} } = task.Resources ?? {};
	const cpus = (nano: number | undefined): number | undefined => (nano ? nano / 1e9 : undefined);
	flags.add('limit-cpu', cpus(Limits.NanoCPUs));
	flags.add('limit-memory', bytes(Limits.MemoryBytes));
	flags.add('limit-pids', Limits.Pids || undefined);
	flags.add('reserve-cpu', cpus(Reservations.NanoCPUs));
	flags.add('reserve-memory', bytes(Reservations.MemoryBytes));
	for (const constraint of task.Placement?.Constraints ?? [])
		flags.add('constraint', withMachine(constraint, machines));
	for (const { Spread } of task.Placement?.Preferences ?? [])
		if (Spread) flags.add('placement-pref', `spread=${Spread.SpreadDescriptor}`);
	flags.add('replicas-max-per-node', task.Placement?.MaxReplicas || undefined);
	const restart = { ...DEFAULT_RESTART, ...task.RestartPolicy };
	if (restart.Condition !== DEFAULT_RESTART.Condition) flags.add('restart-condition', restart.Condition);
	flags.addTime('restart-delay', restart.Delay, DEFAULT_RESTART.Delay);
	flags.add('restart-max-attempts', restart.MaxAttempts || undefined);
	flags.addTime('restart-window', restart.Window);
	flags.add('log-driver', task.LogDriver?.Name);
	flags.addPairs('log-opt', task.LogDriver?.Options);
}

function addUpdate(flags: Flags, kind: 'update' | 'rollback', given: UpdateConfig | undefined): void {
	const config = { ...DEFAULT_UPDATE, ...given };
	const unusual = <K extends keyof UpdateConfig>(key: K): UpdateConfig[K] | undefined =>
		config[key] === DEFAULT_UPDATE[key] ? undefined : config[key];
	flags.add(`${kind}-parallelism`, unusual('Parallelism'));
	flags.addTime(`${kind}-delay`, config.Delay);
	flags.add(`${kind}-failure-action`, unusual('FailureAction'));
	flags.addTime(`${kind}-monitor`, config.Monitor, DEFAULT_UPDATE.Monitor);
	flags.add(`${kind}-max-failure-ratio`, unusual('MaxFailureRatio'));
	flags.add(`${kind}-order`, unusual('Order'));
}

/** Rewrites a `node.id` or `node.hostname` constraint to use the machine's name in the sandbox. */
function withMachine(constraint: string, machines: ReadonlyMap<string, string>): string {
	const [{ key = '', op = '', value = '' } = {}] = constraintsOf([constraint]);
	if (!/^node\.(?:id|hostname)$/i.test(key)) return constraint;
	const [, machine] = [...machines].find(([name]) => name.toLowerCase() === value.toLowerCase()) ?? [];
	return machine === undefined || machine === value ? constraint : `node.hostname ${op} ${machine}`;
}

/** Formats a --mount value. Volume drivers are dropped, so all volumes in the sandbox are local and start empty. */
function mountText({ Type = 'volume', Source = '', Target = '', ReadOnly }: Mount): string {
	const type = Type === 'bind' || Type === 'tmpfs' ? Type : 'volume';
	return csv(
		`type=${type}`,
		...(Source === '' ? [] : [`source=${Source}`]),
		`target=${Target}`,
		...(ReadOnly ? ['readonly'] : [])
	);
}

function fileText(source: string, file: { Name: string; UID: string; GID: string; Mode: number } | undefined): string {
	if (!file) return source;
	const { Name, UID, GID, Mode } = file;
	const fields = [
		...(Name === source ? [] : [`target=${Name}`]),
		...(UID === '0' ? [] : [`uid=${UID}`]),
		...(GID === '0' ? [] : [`gid=${GID}`]),
		...(Mode === 0o444 ? [] : [`mode=0${Mode.toString(8)}`])
	];
	return fields.length === 0 ? source : csv(`source=${source}`, ...fields);
}

/** Joins fields as CSV, quoting any field that contains a comma or a quote. */
function csv(...fields: readonly string[]): string {
	return fields.map((field) => (/[",]/.test(field) ? `"${field.replaceAll('"', '""')}"` : field)).join(',');
}

function bytes(count: number | undefined): string | undefined {
	if (!count) return undefined;
	return count % 1024 ** 2 === 0 ? `${count / 1024 ** 2}M` : String(count);
}
