import type { SignalName } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sim } from '../../sim/sim.ts';
import type { DaemonCommand } from '../../engine/daemon/config.ts';
import type { HostLog } from '../../engine/logs/host-log.ts';
import { daemonTime, KERNEL_PID, type Journal } from '../journal.ts';
import type { SystemdStyle } from './systemd-style.ts';

export const UNIT = 'docker.service';
const DESCRIPTION = 'Docker Application Container Engine';

/** `Restart=always`, `RestartSec=2`, `StartLimitBurst=3`, `StartLimitInterval=60s`. Source: Docker's docker.service. */
const RESTART_MS = 2_000;
const START_LIMIT_BURST = 3;
const START_LIMIT_INTERVAL_MS = 60_000;

/** Parameters for one attempt to start dockerd. */
export interface Launch {
	line: string;
	command?: DaemonCommand;
	/** If set, dockerd exits with this error before it reads its configuration. */
	fault?: string;
	status?: string;
}

/** Settings derived from the unit files by manager.ts. */
interface UnitSettings {
	/** Returns the parameters for starting dockerd, or undefined if systemd refuses to start the unit. */
	launch(): Launch | undefined;
	/** Delay before an automatic restart, or undefined if restarts are disabled. */
	restartMs: number | undefined;
}

/** The interface through which docker.service controls the daemon. */
export interface DaemonControl {
	readonly isUp: boolean;
	readonly isStopping: boolean;
	/** True once the daemon has signalled readiness. `systemctl start` waits for this. */
	readonly isReady: boolean;
	/** Starts the daemon. Returns the error message if it fails to start. */
	start(command?: DaemonCommand): string | undefined;
	stop(): void;
	/** Terminates the daemon immediately. */
	kill(): void;
	/** Reloads daemon.json. Returns the error message if the file is invalid. */
	reload(): string | undefined;
	/** Writes /run/docker.pid, or removes that file if `pid` is 0. */
	setPidFile(pid: number): void;
	/** Called after every start attempt, whether or not it succeeded. */
	onStartAttempt(): void;
}

/**
 * The state of docker.service. Retries failed starts up to the start limit, and logs to the journal. Unlike in systemd,
 * successful starts don't count towards the limit, because learners restart Docker very often.
 */
export class DockerUnit {
	/** PID of the current or most recent dockerd process. */
	pid = 0;
	commandLine = '';
	exitStatus = '';
	settings!: UnitSettings;
	/** True if the last start failed or the daemon crashed. */
	isFailed = false;
	/** True while an automatic restart is scheduled. */
	isRestartPending = false;
	sinceMs = 0;
	private readonly failures: number[] = [];
	private restarts = 0;
	/** Incremented by each explicit start or stop, which cancels any scheduled restart. */
	private jobId = 0;
	private signalledJobId = -1;
	private pids = 600;

	constructor(
		private readonly sim: Sim,
		private readonly scope: () => Scope,
		readonly daemon: DaemonControl,
		readonly journal: Journal,
		readonly style: SystemdStyle,
		private readonly defaultCommandLine: string
	) {}

	/** Resets the unit's state when the machine boots. */
	boot(): void {
		this.settings = { launch: () => ({ line: this.defaultCommandLine }), restartMs: RESTART_MS };
		this.pid = this.sinceMs = 0;
		this.daemon.setPidFile(0);
		this.isRestartPending = false;
		this.resetFailed();
	}

	get nowMs(): number {
		return this.sim.wallMs;
	}

	/** The log sink through which the engine writes to the journal. */
	get hostLog(): HostLog {
		return {
			write: ({ severity, identifier, message, fields }) =>
				this.journal.write({ severity, identifier, message, pid: this.pid, unit: UNIT, ...(fields ? { fields } : {}) }),
			kernel: (message) => this.journal.write({ severity: 3, identifier: 'kernel', pid: KERNEL_PID, unit: '', message })
		};
	}

	/** Logs a non-fatal dockerd error. */
	logError(text: string, fields: string): void {
		this.logDockerd(text, 'error', ` ${fields}`);
	}

	/** Starts the daemon if necessary, and returns true if it's running. */
	start(): boolean {
		if (this.daemon.isUp) return true;
		this.jobId++;
		const isUp = this.tryToStart();
		if (isUp) {
			this.failures.length = 0;
			this.restarts = 0;
		}
		return isUp;
	}

	stop(): void {
		this.jobId++;
		this.isRestartPending = false;
		this.isFailed = false;
		this.restarts = 0;
		if (!this.daemon.isUp) return;
		this.logSystemd(`Stopping ${this.name}...`);
		this.daemon.stop();
	}

	/** Sends a signal to the running daemon. @returns false if its effect isn't simulated */
	signal(name: SignalName): boolean {
		if (!/HUP|KILL|TERM|INT/.test(name)) return false;
		if (name === 'SIGHUP') {
			this.logDockerd('Got signal to reload configuration, reloading from: /etc/docker/daemon.json');
			const error = this.daemon.reload();
			if (error !== undefined) this.logError(error.replace(/^unable to configure .*?: /, ''), '');
		} else if (name === 'SIGKILL') {
			this.logSystemd(`${UNIT}: Main process exited, code=killed, status=9/KILL`, 4);
			this.daemon.kill();
			this.scheduleRestart();
		} else if (this.daemon.isUp) {
			this.signalledJobId = this.jobId;
			this.daemon.stop();
		}
		return true;
	}

	/** Called when the daemon has shut down cleanly. */
	onStopped(): void {
		this.daemon.setPidFile(0);
		this.sinceMs = this.sim.wallMs;
		this.logSystemd(`${UNIT}: ${this.style.namesUnit ? 'Deactivated successfully' : 'Succeeded'}.`);
		if (this.signalledJobId === this.jobId) this.scheduleRestart();
		else this.logSystemd(`Stopped ${this.name}.`);
	}

	/** Clears the failed state and the start limit, like `systemctl reset-failed`. */
	resetFailed(): void {
		this.failures.length = 0;
		this.isFailed = false;
		this.restarts = 0;
	}

	get name(): string {
		return this.style.namesUnit ? `${UNIT} - ${DESCRIPTION}` : DESCRIPTION;
	}

	private tryToStart(): boolean {
		const launch = this.settings.launch();
		this.isRestartPending = false;
		if (!launch) return false;
		const now = this.sim.now;
		const isTooOften = this.failures.filter((at) => at > now - START_LIMIT_INTERVAL_MS).length >= START_LIMIT_BURST;
		if (isTooOften) {
			this.logSystemd(`${UNIT}: Start request repeated too quickly.`, 4);
			this.fail();
			this.logSystemd(`Failed to start ${this.name}.`, 3);
			return false;
		}
		this.pid = this.pids += 37;
		this.logSystemd(`Starting ${this.name}...`);
		this.commandLine = launch.line;
		const error = launch.fault ?? this.daemon.start(launch.command);
		this.daemon.onStartAttempt();
		if (error === undefined) {
			this.sinceMs = this.sim.wallMs;
			this.isFailed = false;
			this.daemon.setPidFile(this.pid);
			this.logDockerd('API listen on /run/docker.sock');
			this.logSystemd(`Started ${this.name}.`);
			return true;
		}
		this.journal.write({ severity: 6, identifier: 'dockerd', pid: this.pid, unit: UNIT, message: error });
		this.sim.trace.error(this.journal.hostname, error);
		this.exited(launch.status ?? '1/FAILURE');
		this.failures.push(now);
		this.fail();
		this.logSystemd(`Failed to start ${this.name}.`, 3);
		this.scheduleRestart();
		return false;
	}

	/**
	 * Logs a daemon panic and schedules a restart. The panic counts towards the start limit.
	 * @param why the panic message
	 * @param fields log fields to append to the message
	 */
	onPanic(why: string, fields: string): void {
		this.logDockerd(why, 'panic', ` ${fields}`);
		this.exited('2/INVALIDARGUMENT');
		this.daemon.kill();
		this.failures.push(this.sim.now);
		this.fail();
		this.scheduleRestart();
	}

	private exited(status: string): void {
		this.exitStatus = status;
		this.logSystemd(`${UNIT}: Main process exited, code=exited, status=${status}`, 5);
	}

	private fail(): void {
		this.isFailed = true;
		this.isRestartPending = false;
		this.sinceMs = this.sim.wallMs;
		this.logSystemd(`${UNIT}: Failed with result 'exit-code'.`, 4);
	}

	private scheduleRestart(): void {
		const { restartMs } = this.settings;
		if (restartMs === undefined) return;
		const jobId = this.jobId;
		this.isRestartPending = true;
		this.scope().after(restartMs, () => {
			if (jobId !== this.jobId || this.daemon.isUp) return;
			this.logSystemd(`${UNIT}: Scheduled restart job, restart counter is at ${++this.restarts}.`);
			this.logSystemd(`Stopped ${this.name}.`);
			this.tryToStart();
		});
	}

	/** Writes a dockerd message to the journal in logrus format. */
	private logDockerd(text: string, level = 'info', fields = ''): void {
		const message = `time="${daemonTime(this.nowMs)}" level=${level} msg=${JSON.stringify(text)}${fields}`;
		this.journal.write({ severity: 6, identifier: 'dockerd', pid: this.pid, unit: UNIT, message });
	}

	logSystemd(message: string, severity = 6): void {
		this.journal.write({ severity, identifier: 'systemd', pid: 1, unit: UNIT, message });
	}
}
