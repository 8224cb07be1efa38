import { sleep, type Process } from '../../sim/process.ts';
import { UNIT } from './docker-unit.ts';
import type { LinuxMachine } from '../linux-machine.ts';
import { parseUnit, filesOf, listOf, SUPPORTED_KEYS, type UnitDefinition } from './definition.ts';
import { launchOf } from './dockerd-command.ts';
import { enablementOf } from './enablement.ts';
import { UNIT_FOLDER, UNIT_NAMES, unitFiles, type UnitName } from './unit-files.ts';

export type ActiveState = 'active' | 'activating' | 'deactivating' | 'failed' | 'inactive';

/** The error message and exit code of a failed systemd job. */
export interface JobFailure {
	text: string;
	code: number;
}

const SOCKET = 'docker.socket';
const CONTAINERD = 'containerd.service';
/** Polling interval while waiting for the daemon to start or stop, in virtual ms. */
const POLL_MS = 20;
const READY_LIMIT_MS = 20_000;
/**
 * Settings from Docker's real units that have no visible effect in the simulation. They are ignored without a warning.
 */
const NO_EFFECT_KEYS = /^(Delegate|KillMode|Limit\w+|OOMScoreAdjust|TasksMax|Timeout\w*Sec)$/;

/** systemd's unit manager for one boot of a machine. Changes to unit files only take effect after `readUnits`. */
export class UnitManager {
	private readonly definitions = new Map<UnitName, UnitDefinition>();
	/** True if docker.socket is listening while dockerd is stopped. The next connection then starts the daemon. */
	private isListening = false;
	/** The PID of the last dockerd that was stopped while docker.socket was active. */
	private stoppedPid: number | undefined;
	private hasContainerd: boolean;

	constructor(readonly machine: LinuxMachine) {
		this.hasContainerd = machine.hasDaemon;
		for (const name of UNIT_NAMES)
			this.definitions.set(name, machine.hasDaemon ? this.defaultDefinition(name) : parseUnit(name, []));
	}

	definition(name: UnitName): UnitDefinition {
		return this.definitions.get(name)!;
	}

	needsReload(name: UnitName): boolean {
		return JSON.stringify(filesOf(this.machine.files, name)) !== JSON.stringify(this.definition(name).files);
	}

	/** Reloads all unit files, like `systemctl daemon-reload`. */
	readUnits(): void {
		const { files, unit } = this.machine;
		for (const name of UNIT_NAMES) {
			this.definitions.set(name, parseUnit(name, filesOf(files, name)));
			for (const message of this.definition(name).warnings)
				unit.journal.write({
					severity: message.endsWith('Refusing.') ? 3 : 4,
					identifier: 'systemd',
					pid: 1,
					unit: name,
					message
				});
			this.noteUnsupported(name);
		}
		const docker = this.definition(UNIT);
		const last = (key: string): string => docker.settings.get(key)?.at(-1) ?? '';
		unit.settings = {
			launch: () => (this.loadFailure(UNIT) ? undefined : launchOf(docker, this.machine)),
			restartMs: /^(always|on-failure)$/.test(last('Restart')) ? spanMs(last('RestartSec')) : undefined
		};
	}

	boot(): void {
		const { files, unit, runningScope } = this.machine;
		this.readUnits();
		const isWanted = (name: UnitName): boolean => enablementOf(files, name) === 'enabled' && !this.loadFailure(name);
		this.isListening = isWanted(SOCKET) && !isWanted(UNIT);
		this.hasContainerd = isWanted(CONTAINERD) || isWanted(UNIT);
		if (!isWanted(UNIT)) return;
		if (this.requiredMounts().length === 0) return void unit.start();
		const job = this.start(UNIT);
		runningScope.spawn(
			(function* () {
				return (yield* job)?.code ?? 0;
			})(),
			{ name: UNIT }
		);
	}

	/**
	 * True if docker.socket would still be listening on a real machine. We stop it along with Docker, because lessons
	 * need Docker to stay stopped.
	 */
	get wouldListen(): boolean {
		return this.stoppedPid === this.machine.unit.pid && this.state(SOCKET) === 'inactive' && !this.loadFailure(UNIT);
	}

	noteSocket(): void {
		this.machine.sim.notes.show(
			'Swarmlab stops docker.socket together with Docker. On a real machine, it stays open, and the next docker command starts Docker again.'
		);
	}

	*activate(): Process<void> {
		if (this.wouldListen) this.noteSocket();
		if (this.isListening && this.state(UNIT) === 'inactive') yield* this.start(UNIT);
	}

	state(name: UnitName): ActiveState {
		const { daemon, isRestartPending: isWaiting, isFailed } = this.machine.unit;
		if (name === CONTAINERD) return this.hasContainerd ? 'active' : 'inactive';
		if (daemon.isUp) return 'active';
		if (name === SOCKET) return this.isListening || isWaiting ? 'active' : isFailed ? 'failed' : 'inactive';
		if (daemon.isStopping) return 'deactivating';
		return isWaiting ? 'activating' : isFailed ? 'failed' : 'inactive';
	}

	/** Returns an error if a unit can't be started because it's missing, masked or invalid. */
	loadFailure(name: UnitName): JobFailure | undefined {
		const { state } = this.definition(name);
		if (state === 'loaded')
			return name === UNIT && listOf(this.definition(name), 'Requires').includes(SOCKET)
				? this.loadFailure(SOCKET)
				: undefined;
		const why = { 'not-found': 'not found', masked: 'is masked', 'bad-setting': 'has a bad unit file setting' }[state];
		const hint = state === 'bad-setting' ? `\nSee system logs and 'systemctl status ${name}' for details.` : '';
		return { text: `Unit ${name} ${why}.${hint}`, code: state === 'not-found' ? 5 : 1 };
	}

	/**
	 * Starts a unit and waits until it's ready. dockerd reports readiness once its swarm node is running, or after 20 s.
	 * Source: Start in moby daemon/cluster/cluster.go.
	 */
	*start(name: UnitName): Process<JobFailure | undefined> {
		const { unit, nfs } = this.machine;
		if (name === SOCKET) this.isListening = !unit.daemon.isUp;
		else this.hasContainerd = !this.loadFailure(CONTAINERD);
		if (name !== UNIT) return undefined;
		this.isListening = false;
		for (const path of this.requiredMounts()) {
			if (yield* nfs.mountFor(path)) continue;
			unit.logSystemd(`Dependency failed for ${unit.name}.`, 4);
			unit.logSystemd(`${UNIT}: Job ${UNIT}/start failed with result 'dependency'.`, 5);
			return { text: `A dependency job for ${UNIT} failed. See 'journalctl -xe' for details.`, code: 1 };
		}
		// The same message is used when the start limit is hit. Source: systemd src/shared/bus-wait-for-jobs.c.
		if (!unit.start())
			return {
				text: `Job for ${UNIT} failed because the control process exited with error code.\nSee "systemctl status ${UNIT}" and "${unit.style.hint}" for details.`,
				code: 1
			};
		for (let waited = 0; !unit.daemon.isReady && waited < READY_LIMIT_MS; waited += POLL_MS) yield* sleep(POLL_MS);
		return undefined;
	}

	/** Stops a unit. Stopping docker.socket also stops docker.service, which requires it. */
	*stop(name: UnitName): Process<void> {
		const { unit } = this.machine;
		if (name === CONTAINERD) return void (this.hasContainerd = false);
		if (name === SOCKET) this.stoppedPid = undefined;
		else if (this.state(SOCKET) === 'active') this.stoppedPid = unit.pid;
		this.isListening = false;
		unit.stop();
		while (unit.daemon.isStopping) yield* sleep(POLL_MS);
	}

	private defaultDefinition(name: UnitName): UnitDefinition {
		return parseUnit(name, [{ path: `${UNIT_FOLDER}/${name}`, text: unitFiles(this.machine.shape)[name] }]);
	}

	private requiredMounts(): string[] {
		const docker = this.definition(UNIT);
		const units = listOf(docker, 'Requires').filter((name) => name.endsWith('.mount'));
		const pathOf = (name: string): string =>
			`/${name
				.replace(/\.mount$/, '')
				.replaceAll('-', '/')
				.replaceAll('\\x2d', '-')}`;
		return [...listOf(docker, 'RequiresMountsFor'), ...units.map(pathOf)];
	}

	private noteUnsupported(name: UnitName): void {
		const usual = this.defaultDefinition(name);
		const definition = this.definition(name);
		for (const key of definition.settings.keys()) {
			const isRead = name === UNIT && key !== 'Requires' && Object.values(SUPPORTED_KEYS).flat().includes(key);
			const isKnown = (word: string): boolean =>
				listOf(usual, key).includes(word) || (word.endsWith('.mount') && listOf(definition, 'Requires').includes(word));
			if (!isRead && !NO_EFFECT_KEYS.test(key) && !listOf(definition, key).every(isKnown))
				this.machine.sim.notes.ignored(`the unit's setting ${key}`);
		}
	}
}

/** Parses a RestartSec value such as '5', '500ms' or '1min 30s'. The result is at least 100 ms, systemd's default. */
function spanMs(text: string): number {
	const factor = (unit = 's'): number => ({ ms: 1, m: 60_000, h: 3_600_000 })[unit] ?? 1000;
	const parts = [...text.matchAll(/(\d{1,9}(?:\.\d+)?) ?(ms|m|h)?/g)];
	return Math.max(100, Math.round(parts.reduce((sum, [, count, unit]) => sum + Number(count) * factor(unit), 0)));
}
