import type { ContainerInspect } from '../../api/wire/container.ts';
import { formatDuration } from '../../formats/go-duration.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { CliError } from '../errors.ts';
import { containersOf, ofService, type Container } from './containers.ts';
import { copyFiles } from './mounts.ts';
import { inDependencyOrder, inParallel } from './parallel.ts';
import type { ProgressUpdate } from './progress-table.ts';
import { dependenciesOf, dependentsOf, scaleOf, type Dependency, type Project } from './project/project.ts';
import type { Session } from './session.ts';

const POLL_MS = 500;
const COMPLETED = 'service_completed_successfully';
/** The dependency condition that `--wait` uses. */
const READY = 'running_or_healthy';

/**
 * Starts each service once its dependencies are ready. With `--wait`, also waits for all services to become ready.
 * Source: docker/compose pkg/compose/start.go, convergence.go.
 * @throws CliError
 */
export function* startProject(session: Session, project: Project): Process<void> {
	const { engine, flags, progress } = session;
	const containers = yield* containersOf(engine, project.name);
	const waiter = new DependencyWaiter(session, project, containers);
	yield* inDependencyOrder(project, 'dependencies', function* (name) {
		if (scaleOf(project.services.get(name)!) === 0) return;
		yield* waiter.waitFor(name, dependenciesOf(project, name), 'timeout waiting for dependencies');
		if (containers.length === 0) throw new CliError(`service "${name}" has no container to start`);
		for (const container of ofService(containers, name)) {
			if (container.summary.State === 'running') continue;
			yield* copyFiles(session, project, container);
			const request = engine.post(`/containers/${container.id}/start`);
			yield* progress.step(`Container ${container.name}`, ['Starting', 'Started'], request);
		}
	});
	if (!flags.bool('wait')) return;
	const all = [...project.services.keys()].map((name): [string, Dependency] => {
		const shouldEnd = dependentsOf(project, name).some(([, { condition }]) => condition === COMPLETED);
		return [name, { condition: shouldEnd ? COMPLETED : READY, required: true }];
	});
	yield* waiter.waitFor(
		project.name,
		all,
		`application not healthy after ${formatDuration(flags.number('wait-timeout') * 1e9)}`
	);
}

/** Thrown when a dependency can no longer meet its condition. */
class DependencyError extends CliError {}

/** Polls containers until they meet their `depends_on` conditions. */
export class DependencyWaiter {
	constructor(
		private readonly session: Session,
		private readonly project: Project,
		private readonly containers: readonly Container[]
	) {}

	/**
	 * Waits until all dependencies meet their conditions. @throws CliError if a dependency fails or `--wait-timeout`
	 * expires
	 */
	*waitFor(dependent: string, dependencies: readonly [string, Dependency][], timeoutMessage = ''): Process<void> {
		const { context, flags, progress } = this.session;
		const deadline = context.nowMs + (flags.number('wait-timeout') * 1000 || Infinity);
		const awaited = dependencies.filter(
			([name, { condition }]) => condition !== 'service_started' && scaleOf(this.project.services.get(name)!) > 0
		);
		const waiter = this;
		yield* inParallel(awaited, function* ([name, dependency]) {
			if (ofService(waiter.containers, name).length === 0) {
				const missing = `${dependent} is missing dependency ${name}`;
				if (dependency.required) throw new CliError(missing);
				return yield* progress.warn(missing);
			}
			yield* waiter.report(name, { state: 'working', text: 'Waiting' });
			do {
				if (context.nowMs >= deadline) throw new CliError(timeoutMessage);
				yield* sleep(POLL_MS);
			} while (!(yield* waiter.isSettled(name, dependency)));
		});
	}

	private *isSettled(name: string, { condition, required }: Dependency): Process<boolean> {
		try {
			const isMet =
				condition === COMPLETED ? yield* this.hasEnded(name) : yield* this.isHealthy(name, condition === READY);
			if (isMet) yield* this.report(name, { state: 'done', text: condition === COMPLETED ? 'Exited' : 'Healthy' });
			return isMet;
		} catch (error) {
			if (!(error instanceof DependencyError) || condition === READY) throw error;
			const { message } = error;
			if (!required) {
				const reason = `optional dependency ${condition === COMPLETED ? message : `"${name}" failed to start`}`;
				yield* this.report(name, { state: 'warning', text: `Skipped: ${reason}` });
				yield* this.session.progress.warn(condition === COMPLETED ? reason : `${reason}: ${message}`);
				return true;
			}
			const details = condition === COMPLETED ? `service ${message}` : `dependency ${name} failed to start`;
			yield* this.report(name, { state: 'error', text: 'Error', details });
			throw new CliError(condition === COMPLETED ? details : `dependency failed to start: ${message}`);
		}
	}

	/**
	 * Returns true if one of the service's containers has exited successfully. @throws DependencyError for a non-zero
	 * exit code
	 */
	private *hasEnded(service: string): Process<boolean> {
		for (const container of ofService(this.containers, service)) {
			const { Status, ExitCode } = yield* this.stateOf(container);
			if (Status !== 'exited') continue;
			if (ExitCode !== 0) throw new DependencyError(`"${service}" didn't complete successfully: exit ${ExitCode}`);
			return true;
		}
		return false;
	}

	/**
	 * Returns true if the service's containers are healthy.
	 * @param fallbackRunning true to accept a running container that has no health check
	 * @throws DependencyError
	 */
	private *isHealthy(service: string, fallbackRunning: boolean): Process<boolean> {
		for (const container of ofService(this.containers, service)) {
			const { Status, ExitCode, Health } = yield* this.stateOf(container);
			const failure = (text: string): DependencyError => new DependencyError(`container ${container.name} ${text}`);
			if (Status === 'exited') throw failure(`exited (${ExitCode})`);
			if (!Health && fallbackRunning) return Status === 'running';
			if (!Health) throw failure('has no healthcheck configured');
			if (Health.Status === 'unhealthy') throw failure('is unhealthy');
			if (Health.Status !== 'healthy') return false;
		}
		return true;
	}

	private *stateOf({ id }: Container): Process<ContainerInspect['State']> {
		return (yield* this.session.engine.get<ContainerInspect>(`/containers/${id}/json`)).State;
	}

	private *report(service: string, step: Omit<ProgressUpdate, 'id'>): Process<void> {
		for (const { name } of ofService(this.containers, service)) {
			yield* this.session.progress.report({ id: `Container ${name}`, ...step });
		}
	}
}
