import type { HealthState } from '../../api/wire/container.ts';
import type { HealthConfig } from '../../api/wire/service.ts';
import { Deferred, sleep, type Proc, type Process } from '../../sim/process.ts';
import { JsonOmitted } from '../../sim/json-omitted.ts';
import type { Health } from '../../trace-events.ts';
import { taskOf, timestampOf, type ContainerRecord } from './record.ts';
import type { EngineContext } from '../engine-context.ts';
import { NoExecutableError } from '../runtime/executable.ts';
import type { ContainerInstance } from '../runtime/container-instance.ts';
import { draw, TIMING } from '../timings.ts';

const NS_PER_MS = 1_000_000;
/** Source: moby daemon/health.go. */
const DEFAULTS = { intervalMs: 30_000, timeoutMs: 30_000, retries: 3, startPeriodMs: 0, startIntervalMs: 5_000 };
const MAX_LOG_ENTRIES = 5;
const OUTPUT_MAX = 4096;

/** Returns the command of a health check, or undefined if none is configured. */
export function probeOf(config: HealthConfig | undefined): string[] | undefined {
	const [kind, ...rest] = config?.Test ?? [];
	if (kind === 'CMD') return rest;
	if (kind === 'CMD-SHELL') return ['/bin/sh', '-c', rest[0] ?? ''];
	return undefined;
}

/**
 * Returns true if a task only counts as running once its container is healthy. A check that begins with neither CMD nor
 * CMD-SHELL never runs, so its task waits forever. Source: moby executor/container/controller.go.
 */
export const waitsForHealth = (config: HealthConfig | undefined): boolean => (config?.Test?.[0] ?? 'NONE') !== 'NONE';

/** Runs the health checks of a daemon's containers. */
export class HealthMonitor {
	private readonly probing = new Map<string, Proc>();

	/** @param isStopping returns true if a container has been told to stop */
	constructor(
		private readonly context: EngineContext,
		private readonly isStopping: (record: ContainerRecord) => boolean
	) {}

	/** Starts health checks for a newly started container. The log of earlier checks is preserved. */
	start(record: ContainerRecord, instance: ContainerInstance): void {
		this.stop(record);
		if (!probeOf(record.config.Healthcheck)) return;
		record.health = { Status: 'starting', FailingStreak: 0, Log: record.health?.Log ?? [] };
		record.reportedHealth = 'starting';
		traceHealth(this.context, record, 'starting');
		this.resume(record, instance);
	}

	/** Starts the probe loop without resetting the health status, for example after an unpause. */
	resume(record: ContainerRecord, instance: ContainerInstance): void {
		if (!probeOf(record.config.Healthcheck)) return;
		const { scope } = this.context;
		this.probing.set(
			record.id,
			scope.spawn(
				watchHealth(this.context, record, instance, () => this.isStopping(record)),
				{ name: `health of ${record.name}` }
			)
		);
	}

	/**
	 * Stops health checks when a container pauses or exits. Like Docker, marks it unhealthy without emitting an event.
	 * Source: moby container/health.go, CloseMonitorChannel; test/support/data/engine/lives.
	 */
	stop(record: ContainerRecord): void {
		const watcher = this.probing.get(record.id);
		this.probing.delete(record.id);
		if (!watcher) return;
		watcher.kill('SIGKILL');
		if (record.health) record.health = { ...record.health, Status: 'unhealthy' };
		record.changed.notifyAll();
	}
}

/**
 * Probes a container at each interval until it exits. It becomes healthy after one success, and unhealthy after
 * `Retries` consecutive failures. Failures in the start period don't count. Source: moby daemon/health.go.
 */
function* watchHealth(
	context: EngineContext,
	record: ContainerRecord,
	instance: ContainerInstance,
	isStopping: () => boolean
): Process {
	const config = record.config.Healthcheck ?? {};
	const probe = probeOf(config);
	if (!probe) return 0;
	const ms = (given: number | undefined, otherwise: number): number =>
		given === undefined || given === 0 ? otherwise : given / NS_PER_MS;
	const intervalMs = ms(config.Interval, DEFAULTS.intervalMs);
	const timeoutMs = ms(config.Timeout, DEFAULTS.timeoutMs);
	const startPeriodMs = ms(config.StartPeriod, DEFAULTS.startPeriodMs);
	const { image } = instance.spec;
	const isSteady = image.hasSteadyChecks && image.config.healthcheck?.StartPeriod === config.StartPeriod;
	const startIntervalMs = ms(config.StartInterval, isSteady ? intervalMs : DEFAULTS.startIntervalMs);
	const retries = config.Retries === undefined || config.Retries === 0 ? DEFAULTS.retries : config.Retries;
	let health: HealthState = record.health!;
	while (!instance.isOver) {
		const inStartPeriod = context.sim.wallMs - record.startedMs < startPeriodMs;
		const isStarting = inStartPeriod && health.Status === 'starting' && context.era.capabilities.startInterval;
		const waitMs = isStarting ? startIntervalMs : intervalMs;
		context.sim.trace.emit({ type: 'life', what: 'next check', container: record.id, ms: waitMs });
		yield* sleep(waitMs);
		if (instance.isOver) break;
		const startMs = context.sim.wallMs;
		const { code, output } = yield* runProbe(context, record, instance, probe, timeoutMs);
		if (instance.isOver) break;
		const log = [
			...(health.Log ?? []),
			{ Start: timestampOf(startMs), End: context.sim.timestamp(), ExitCode: code, Output: output }
		];
		const before = health.Status;
		health = { ...health, Log: log.slice(-MAX_LOG_ENTRIES) };
		if (code === 0) {
			health.FailingStreak = 0;
			health.Status = 'healthy';
		} else if (!(startMs - record.startedMs < startPeriodMs && before === 'starting')) {
			health.FailingStreak++;
			if (health.FailingStreak >= retries) health.Status = 'unhealthy';
		}
		record.health = health;
		const result = code === 0 ? 'passed' : health.FailingStreak > 0 ? 'failed' : 'ignored';
		context.sim.trace.emit({ type: 'life', what: 'check', container: record.id, result });
		if (health.Status !== before) {
			record.reportedHealth = health.Status;
			traceHealth(context, record, health.Status === 'healthy' ? 'healthy' : 'unhealthy', isStopping());
			context.events.emit('container', `health_status: ${health.Status}`, record.id, eventAttributes(record));
			record.changed.notifyAll();
		}
	}
	return 0;
}

function traceHealth({ sim, where }: EngineContext, record: ContainerRecord, status: Health, isStopping = false): void {
	const line =
		record.health?.Log?.at(-1)
			?.Output.trim()
			.split(/[\r\n]/)
			.at(-1) ?? '';
	const why = status === 'unhealthy' && {
		output: new JsonOmitted(line),
		...(isStopping && { isStopping: new JsonOmitted(true as const) })
	};
	sim.trace.emit({ type: 'health', where, id: record.id, name: record.name, taskId: taskOf(record), status, ...why });
}

/** Returns the attributes that all of a container's events have. */
export function eventAttributes(record: ContainerRecord): Record<string, string> {
	return { ...record.config.Labels, image: record.image, name: record.name };
}

function* runProbe(
	context: EngineContext,
	record: ContainerRecord,
	instance: ContainerInstance,
	probe: readonly string[],
	timeoutMs: number
): Process<{ code: number; output: string }> {
	let output = '';
	const text = probe.join(' ');
	const execId = context.rng.hex(64);
	const attributes = { ...eventAttributes(record), execID: execId };
	context.events.emit('container', `exec_create: ${text}`, record.id, attributes);
	context.events.emit('container', `exec_start: ${text}`, record.id, attributes);
	yield* sleep(draw(context.rng, TIMING.exec));
	try {
		const exec = instance.exec({
			argv: probe,
			env: instance.spec.env,
			cwd: instance.spec.cwd,
			tty: false,
			stdin: false,
			user: instance.spec.user,
			*output(_, chunk) {
				if (output.length < OUTPUT_MAX) output += chunk;
			}
		});
		const done = new Deferred<number>();
		exec.proc.onExit((code) => done.resolve(code));
		const code = yield* done.wait(timeoutMs);
		context.events.emit('container', 'exec_die', record.id, { ...attributes, exitCode: String(code ?? 137) });
		if (code !== undefined) return { code, output };
		exec.proc.kill('SIGKILL');
		return { code: -1, output: `Health check exceeded timeout (${timeoutMs / 1000}s)` };
	} catch (error) {
		if (!(error instanceof NoExecutableError)) throw error;
		return {
			code: -1,
			output: `OCI runtime exec failed: exec failed: unable to start container process: ${error.message}${context.era.capabilities.runcErrorEnd}`
		};
	}
}
