import { sleep, type Process } from '../../sim/process.ts';
import { CliError, EngineError } from '../errors.ts';
import { isTermination } from '../interrupts.ts';
import { containersOf, shortName } from './containers.ts';
import { LogPrinter } from './log-printer.ts';
import { Monitor } from './monitor.ts';
import { inParallel, Jobs } from './parallel.ts';
import type { Project } from './project/project.ts';
import type { Session } from './session.ts';
import { startProject } from './start.ts';
import { stopServices } from './stop.ts';

const INTERRUPTED = 130;
/** How long to wait for the final exit events after stopping the containers, in ms. */
const LAST_EVENTS_MS = 50;

/**
 * Starts the containers of `compose up` without `-d`, and prints their output until all have exited. The first Ctrl-C
 * stops them, and the second kills them. Source: docker/compose pkg/compose/up.go.
 */
export class AttachedRun {
	private readonly jobs = new Jobs();
	private readonly printer: LogPrinter;
	private cancelStart: (() => void) | undefined;
	private isStopping = false;
	private code = 0;

	constructor(
		private readonly session: Session,
		private readonly project: Project
	) {
		this.printer = new LogPrinter(session, true);
	}

	/**
	 * Runs until the containers exit, and returns the exit code.
	 * @param shown the services whose output is printed
	 */
	*run(shown: readonly string[]): Process<number> {
		const { session, project, jobs } = this;
		const containers = yield* containersOf(session.engine, project.name);
		const attached = containers.filter(({ service }) => shown.includes(service));
		const monitor = new Monitor(session, this.printer, jobs);
		monitor.onExit = (service, code) => this.handleExit(service, code);
		try {
			const names = attached.map(({ name, summary }) => shortName(name, summary.Labels));
			if (names.length > 0) yield* session.context.printLine(`Attaching to ${names.join(', ')}`);
			for (const container of attached) yield* monitor.attach(container);
			const watched = [
				...(session.args.length > 0 ? session.args : shown.length > 0 ? shown : project.services.keys())
			];
			yield* monitor.watch(project.name, watched, containers);
			this.cancelStart = yield* jobs.add(startProject(session, project));
			return yield* this.untilEnd();
		} finally {
			jobs.stop();
		}
	}

	private *untilEnd(): Process<number> {
		for (let signals = 0; ;) {
			try {
				yield* this.jobs.wait();
				if (signals > 0) return this.fail(INTERRUPTED);
				return this.code === 0 ? 0 : this.fail(this.code);
			} catch (error) {
				if (!isTermination(error)) throw error;
				this.printer.isMuted = true;
				if (++signals === 1) yield* this.stopAll('Gracefully Stopping... press Ctrl+C again to force');
				else yield* this.jobs.add(this.killAll());
			}
		}
	}

	/** Fails with the given exit code and an empty error message, as Compose does. */
	private fail(code: number): never {
		throw new CliError('', code);
	}

	private *handleExit(service: string, code: number): Process<void> {
		const { flags } = this.session;
		const decisive = flags.string('exit-code-from');
		const aborts = flags.bool('abort-on-container-failure')
			? code !== 0
			: flags.bool('abort-on-container-exit') || decisive !== '';
		if (service === decisive || (aborts && !this.isStopping)) this.code = code;
		if (aborts) yield* this.stopAll('Aborting on container exit...');
	}

	private *stopAll(reason: string): Process<void> {
		if (this.isStopping) return;
		this.isStopping = true;
		this.cancelStart?.();
		yield* this.session.progress.report({ id: 'Compose', state: 'working', text: 'Stopping', details: reason });
		yield* this.jobs.add(this.stop());
	}

	/**
	 * Stops the services and then cancels the background jobs, which could otherwise wait forever for containers that
	 * never started.
	 */
	private *stop(): Process<void> {
		yield* stopServices(this.session, this.project, this.session.args);
		yield* sleep(LAST_EVENTS_MS);
		this.jobs.finish();
	}

	private *killAll(): Process<void> {
		const { engine, progress, args } = this.session;
		const containers = (yield* containersOf(engine, this.project.name)).filter(
			({ service, summary }) =>
				summary.State === 'running' && (args.length > 0 ? args.includes(service) : this.project.services.has(service))
		);
		yield* inParallel(containers, function* ({ id, name }) {
			try {
				yield* progress.step(`Container ${name}`, ['Killing', 'Killed'], engine.post(`/containers/${id}/kill`));
			} catch (error) {
				// Ignore engine errors, because the container may already have exited.
				if (!(error instanceof EngineError)) throw error;
			}
		});
	}
}
