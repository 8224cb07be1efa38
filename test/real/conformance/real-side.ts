import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { clientPlugins } from '../../../src/core/docker/client-plugins.ts';
import { eraOf } from '../../../src/core/era/eras.ts';
import type { World } from '../../../src/core/world/world.ts';
import type { ClockDriver } from '../../../src/cli/serve/node-server.ts';
import { ServedWorld } from '../../../src/cli/serve/served-world.ts';
import { toText } from '../../../src/cli/serve/text-bytes.ts';
import { Driver } from './driver.ts';
import { Recorder } from './recorded-command.ts';
import { LIMIT_MS, schedule, STILL_RUNNING, TERMINAL, type Line, type Outcome, type Side } from './side.ts';

/** Timeout, in real milliseconds, after which a silent client is considered stuck. */
const PATIENCE_MS = 30_000;

const OWN_PLUGINS = '.docker/cli-plugins';
const PACKAGED_PLUGINS = '/usr/libexec/docker/cli-plugins';

/** A wrapper script that saves shell variables to $KEPT and restores them, because each command line runs in a new bash. */
const SHELL = `[ -f "$KEPT" ] && . "$KEPT" 2>/dev/null; eval "$1"; code=$?; [ -n "$2" ] && set >"$KEPT"; exit $code`;

/**
 * Runs commands with the real docker client and bash, against simulated engines. Virtual time only advances while all of
 * a command's processes are blocked, and stops as soon as one receives data or its timer expires.
 */
export class RealSide implements Side, ClockDriver {
	private readonly driver = new Driver();
	private readonly dir = mkdtempSync(join(tmpdir(), 'swl-'));
	private readonly served: ServedWorld;
	private readonly opened: Promise<unknown>;
	private hasWritten = false;
	readonly recorder: Recorder;

	constructor(
		readonly world: World,
		private readonly client: string
	) {
		this.recorder = new Recorder(world.sim);
		this.served = new ServedWorld(world, this, this.dir, { before: (handler) => this.recorder.before(handler) });
		this.opened = this.served.open();
	}

	enter(come: () => void): void {
		this.world.sim.trace.cause = 0;
		come();
	}

	wrote(): void {
		this.hasWritten = true;
	}

	/** Wakes the client after the engine has read data, because it may be waiting for buffer space. */
	received(): void {
		this.hasWritten = true;
	}

	async run(line: Line): Promise<Outcome> {
		await this.opened;
		const { world, driver } = this;
		const { sim } = world;
		const start = sim.now;
		const home = join(this.dir, line.machine);
		if (!existsSync(home)) this.createHome(home);
		const output: Record<1 | 2, Buffer[]> = { 1: [], 2: [] };
		const keeps = /(?:^|[;&|\s])\w+=|\(\)|\bcd\b/.test(line.command);
		driver.order({
			run: ['bash', '--norc', '--noprofile', '-c', SHELL, 'bash', line.command, keeps ? 'keep' : ''],
			cwd: home,
			env: {
				PATH: `${dirname(this.client)}:/usr/bin:/bin`,
				HOME: home,
				KEPT: join(this.dir, `${line.machine}.variables`),
				HOSTNAME: line.machine,
				TERM: 'xterm-256color',
				LANG: 'C.UTF-8',
				// Run one Go thread at a time, so that a client waiting for events does nothing else.
				GOMAXPROCS: '1',
				GODEBUG: 'asyncpreemptoff=1'
			},
			socket: join(this.dir, `${line.machine}.sock`),
			now: this.seconds(),
			tty: line.tty ? [TERMINAL.columns, TERMINAL.rows] : null
		});
		const acts = schedule(line, start);
		let isGivenUp = false;
		const giveUp = (): void => {
			isGivenUp = true;
			driver.order({ kill: true });
		};
		for (;;) {
			const report = await driver.report(PATIENCE_MS);
			if (!report) {
				if (isGivenUp) throw new Error(`can't stop the docker client that is running \`${line.command}\``);
				giveUp();
			} else if ('out' in report) {
				output[report.out].push(Buffer.from(report.data, 'base64'));
			} else if ('over' in report) {
				await settle();
				const text = (fd: 1 | 2): string =>
					toText(Buffer.concat(output[fd]))
						.replaceAll(join(home, OWN_PLUGINS), PACKAGED_PLUGINS)
						.replaceAll(home, '/root');
				if (isGivenUp) return { ...STILL_RUNNING, stdout: text(1) };
				return { code: report.over, stdout: text(1), stderr: text(2) };
			} else {
				await settle();
				if (this.hasWritten || this.served.isSending) this.go();
				else if (acts[0] && acts[0].at <= sim.now) this.act(acts.shift()!);
				else if (!(await this.letTimePass(report.waits, acts, start + LIMIT_MS))) giveUp();
			}
		}
	}

	/** Creates a home folder. Each plugin of our client gets a script that describes it, so that the real client lists it too. */
	private createHome(home: string): void {
		mkdirSync(home);
		const { era, client = era } = this.world.recording();
		for (const { Name, Path: _, ...metadata } of clientPlugins(eraOf(client))) {
			mkdirSync(join(home, OWN_PLUGINS), { recursive: true });
			writeFileSync(join(home, OWN_PLUGINS, `docker-${Name}`), `#!/bin/sh\necho '${JSON.stringify(metadata)}'\n`, {
				mode: 0o755
			});
		}
	}

	close(): void {
		this.served.close();
		this.driver.close();
		if (existsSync(this.dir)) rmSync(this.dir, { recursive: true });
	}

	/**
	 * Advances virtual time while the client is blocked.
	 * @param seconds time until the client's first timer expires, or negative if it has none
	 * @returns false if nothing has happened for too long
	 */
	private async letTimePass(seconds: number, acts: { at: number; keys?: string }[], limit: number): Promise<boolean> {
		const { sim } = this.world;
		const waitsUntil = seconds < 0 ? Infinity : sim.now + Math.ceil(seconds * 1000);
		const until = Math.min(waitsUntil, acts[0]?.at ?? Infinity);
		while (!this.hasWritten) {
			const next = sim.nextAt() ?? Infinity;
			if (next > until || next > limit) break;
			sim.step();
		}
		if (!this.hasWritten) {
			if (until > limit) return false;
			sim.runUntil(until);
		}
		await settle();
		this.go();
		return true;
	}

	private act({ keys }: { keys?: string }): void {
		this.driver.order(keys === undefined ? { interrupt: true } : { type: keys });
		// Treat the keys as new data, so that blocked programs wake up and read them.
		this.hasWritten = true;
	}

	private go(): void {
		this.hasWritten = false;
		this.driver.order({ go: this.seconds() });
	}

	private seconds(): number {
		return this.world.sim.wallMs / 1000;
	}
}

/** Yields to Node's event loop a few times, so that pending socket I/O can finish. */
async function settle(): Promise<void> {
	for (let i = 0; i < 5; i++) await new Promise((resolve) => setImmediate(resolve));
}
