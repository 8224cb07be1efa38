import { keysOf } from '../shell/terminal/keys.ts';
import { HeadlessShell } from '../shell/shell.ts';
import { DEFAULT_TERMINAL_SIZE } from '../shell/terminal/terminal-size.ts';
import { Tty } from '../shell/terminal/tty.ts';
import { limitMessage } from '../sim/limits/limits.ts';
import { Signal } from '../sim/process.ts';
import type { Timer } from '../sim/sim.ts';
import type { WriteEnd } from '../sim/stream.ts';
import { joinBytes } from '../sim/utf8.ts';
import type { Machine } from './machine.ts';

export interface RunResult {
	/**
	 * The exit code. It's 137 if the command was killed or the machine lost power, and 141 if the output exceeded 64
	 * million characters.
	 */
	code: number;
	stdout: string;
	stderr: string;
}

interface QueuedCommand {
	command: string;
	done: (result: RunResult) => void;
	typed: readonly string[];
}

/** Delay before each line is typed into an interactive program, to imitate a user reading its output. */
export const TYPING_DELAY_MS = 2300;
const DRAINING_MS = 10;
/** Maximum number of characters captured from each of stdout and stderr. Further writes raise SIGPIPE. */
const MAX_OUTPUT_LENGTH = 64_000_000;

/**
 * A command is killed after running this long if another command is queued, since there is no terminal to press Ctrl-C
 * in.
 */
export const PREEMPT_AFTER_MS = 900_000;

/** Runs commands on a machine one at a time, in a shared shell that is separate from the terminal. */
export class RunQueue {
	private shell: HeadlessShell | undefined;
	private readonly waiting: QueuedCommand[] = [];
	/** The command that is currently running. */
	private running: { since: number; stop(why: string): void; timer?: Timer } | undefined;

	constructor(private readonly machine: Machine) {}

	run(command: string, done: (result: RunResult) => void, typed: readonly string[]): void {
		this.waiting.push({ command, done, typed });
		this.next();
	}

	private next(): void {
		if (this.running) return this.schedulePreemption();
		const line = this.waiting.shift();
		if (!line) return;
		const { machine } = this;
		if (!machine.isOn) {
			line.done({ code: 255, stdout: '', stderr: `${machine.hostname} has no power\n` });
			return this.next();
		}
		// Start a new shell if the machine has rebooted since the last command.
		const scope = machine.runningScope;
		if (this.shell?.scope !== scope) this.shell = new HeadlessShell(machine, scope);
		const texts = { stdout: '', stderr: '' };
		const collect = (key: 'stdout' | 'stderr'): WriteEnd => ({
			*write(text) {
				if (texts[key].length >= MAX_OUTPUT_LENGTH) throw new Signal('SIGPIPE');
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
				scope.after((i + 1) * TYPING_DELAY_MS, () => {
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
			// Terminal output is asynchronous, so let it drain before reporting the result.
			if (terminal && !scope.isEnded) scope.after(DRAINING_MS, end);
			else end();
		};
		this.running = { since: scope.sim.now, stop };
		const started = this.shell.start(line.command, io, onExit, () => stop(limitMessage('steps')));
		this.schedulePreemption();
	}

	private schedulePreemption(): void {
		const { running, machine } = this;
		if (!running || this.waiting.length === 0) return;
		running.timer ??= machine.runningScope.after(running.since + PREEMPT_AFTER_MS - machine.sim.now, () =>
			running.stop(
				`swarmlab: stopped after ${PREEMPT_AFTER_MS / 1000} virtual seconds, because the next command is waiting`
			)
		);
	}
}
