import { keysOf } from '../shell/keys.ts';
import { HeadlessShell } from '../shell/shell.ts';
import { DEFAULT_TERMINAL_SIZE } from '../shell/terminal-size.ts';
import { Tty } from '../shell/tty.ts';
import { limitLine } from '../sim/limits.ts';
import { Signal } from '../sim/process.ts';
import type { Timer } from '../sim/sim.ts';
import type { WriteEnd } from '../sim/stream.ts';
import { joinBytes } from '../sim/utf8.ts';
import type { Machine } from './machine.ts';

export interface RunResult {
	/** Exit code; 137 when it was killed or the machine lost its power, 141 when it went on printing after 64 million characters. */
	code: number;
	stdout: string;
	stderr: string;
}

interface Waiting {
	command: string;
	done: (result: RunResult) => void;
	typed: readonly string[];
}

/** How long one looks at what a program says before typing the next line to it. */
export const BEFORE_TYPING_MS = 2300;
const DRAINING_MS = 10;
/** Of stdout, and of stderr. After that, nobody reads any more, as after `| head`. */
const MOST_CHARACTERS = 64_000_000;

/** Nobody can press ^C here. A line that has been running for this long is stopped if another one is waiting for it. */
export const MAKE_WAY_MS = 900_000;

/** Command lines given beside the terminal, for one machine: they share a shell and take turns. */
export class RunQueue {
	private shell: HeadlessShell | undefined;
	private readonly waiting: Waiting[] = [];
	/** The line whose turn it is. */
	private running: { since: number; stop(why: string): void; timer?: Timer } | undefined;

	constructor(private readonly machine: Machine) {}

	run(command: string, done: (result: RunResult) => void, typed: readonly string[]): void {
		this.waiting.push({ command, done, typed });
		this.next();
	}

	private next(): void {
		if (this.running) return this.makeWay();
		const line = this.waiting.shift();
		if (!line) return;
		const { machine } = this;
		if (!machine.isOn) {
			line.done({ code: 255, stdout: '', stderr: `${machine.hostname} has no power\n` });
			return this.next();
		}
		// A machine that was switched off and on has forgotten its shells.
		const scope = machine.runningScope;
		if (this.shell?.scope !== scope) this.shell = new HeadlessShell(machine, scope);
		const texts = { stdout: '', stderr: '' };
		const collect = (key: 'stdout' | 'stderr'): WriteEnd => ({
			*write(text) {
				if (texts[key].length >= MOST_CHARACTERS) throw new Signal('SIGPIPE');
				texts[key] += text;
			},
			close: () => {}
		});
		const stdout = collect('stdout');
		let isRunning = true;
		const terminal =
			line.typed.length > 0 ? new Tty(scope, DEFAULT_TERMINAL_SIZE, (text) => (texts.stdout += text)) : undefined;
		if (terminal) {
			line.typed.forEach((text, i) => {
				scope.after((i + 1) * BEFORE_TYPING_MS, () => {
					if (isRunning) terminal.input(keysOf(text));
				});
			});
		}
		const io = { stdout, stderr: collect('stderr'), ...(terminal ? { terminal } : {}) };
		const stop = (why: string): void => {
			if (!isRunning) return;
			texts.stderr += `${why}\n`;
			started.kill();
		};
		const onExit = (code: number): void => {
			isRunning = false;
			this.running?.timer?.cancel();
			const end = (): void => {
				this.running = undefined;
				line.done({ code, stdout: joinBytes(texts.stdout), stderr: joinBytes(texts.stderr) });
				this.next();
			};
			// A terminal prints in its own time.
			if (terminal && !scope.isEnded) scope.after(DRAINING_MS, end);
			else end();
		};
		this.running = { since: scope.sim.now, stop };
		const started = this.shell.start(line.command, io, onExit, () => stop(limitLine('steps')));
		this.makeWay();
	}

	private makeWay(): void {
		const { running, machine } = this;
		if (!running || this.waiting.length === 0) return;
		running.timer ??= machine.runningScope.after(running.since + MAKE_WAY_MS - machine.sim.now, () =>
			running.stop(`swarmlab: stopped after ${MAKE_WAY_MS / 1000} virtual seconds, because the next command is waiting`)
		);
	}
}
