import { HeadlessShell } from '../../../src/core/shell/shell.ts';
import { Tty } from '../../../src/core/shell/terminal/tty.ts';
import type { Rng } from '../../../src/core/sim/rng.ts';
import type { Scope } from '../../../src/core/sim/scope.ts';
import type { WriteEnd } from '../../../src/core/sim/stream.ts';
import { commandLine } from './command-lines.ts';
import { telltale } from './findings.ts';
import { runWhile, StageGame, Tally, type Machine, type Player } from './stage-game.ts';
import type { Stage, StageEra } from './stage.ts';
import { pick } from './words.ts';

/** A command gets ^C once it exceeds this much virtual time or this many steps. */
const PATIENCE = { ms: 60_000, steps: 3000 };
/** Matches loops, which may be endless and so are interrupted sooner. */
const LOOP = /\b(while|until)\b/;
const PATIENCE_WITH_LOOPS = { ms: 60_000, steps: 400 };
/** The waits after each ^C. One ^C may not be enough: as in bash, a loop continues if its program catches the signal. */
const AFTER_INTERRUPT = [20_000, 20_000, 2000, 2000, 2000, 2000].map((ms) => ({ ms, steps: 3000 }));
/**
 * Matches loops around programs that catch ^C and exit by themselves, so that bash continues the loop. Measured with bash
 * 5.2: docker 28.2.2 exits with 130 after `events`, `logs -f`, `stats` and `wait`, with 0 after `run` and with 1 after
 * `service scale`; `watch` exits with 0; ping prints its statistics first.
 */
const ENDLESS = /\b(while|until)\b[^]*\b(watch|docker|ping)\b/;

const TERMINAL_SHARE = 0.25;
const TERMINAL = { columns: 80, rows: 24 };
/** How long the simulated user waits before typing. */
const GLANCE = { ms: 700, steps: 1000 };
const TYPED = [
	'',
	'',
	'y\r',
	'n\r',
	'web\r',
	'\r',
	'\x04',
	'q',
	'中\x7f\r',
	'\x1b[A\x1b[D\r',
	'exit 3\r',
	'\x10\x11',
	'\x1c'
];
/** Keys that people try in order to leave a program. */
const WAYS_OUT = ['\x03', '\x03', '\x04', 'q', '\x10\x11', 'exit\r', '\x1c'];
const AFTER_KEYS = { ms: 15_000, steps: 600 };

interface CommandTurn {
	readonly line: string;
	/** If set, the command runs on a terminal and receives these keys. */
	readonly typed?: string;
}

/** A fuzz target that runs random command lines on random machines, with or without a terminal. */
export class CommandGame extends StageGame<CommandTurn> {
	private readonly codes = new Tally();
	private interrupted = 0;
	private onTerminals = 0;
	private leftAlone = 0;

	constructor() {
		super(0.03);
	}

	protected chooseTurn(rng: Rng, era: StageEra): CommandTurn {
		const line = commandLine(rng, era);
		return rng.chance(TERMINAL_SHARE) ? { line, typed: pick(rng, TYPED) } : { line };
	}

	protected textOf({ line, typed }: CommandTurn, machine: number): string {
		const keys = typed === undefined ? '' : `   # on a terminal, typed: ${JSON.stringify(typed)}`;
		return `${machine === 0 ? 'mgr1' : `machine ${machine}`}$ ${line}${keys}`;
	}

	protected begin({ world: { sim } }: Stage): Player<CommandTurn> {
		const shells = new Map<string, { shell: HeadlessShell; on: Scope }>();
		return (machine, { line, typed }) => {
			const shell = shellOn(shells, machine);
			let text = '';
			let code: number | undefined;
			const collect = (more: string): void => {
				if (text.length < 200_000) text += more;
			};
			const writer: WriteEnd = {
				*write(more) {
					collect(more);
				},
				close: () => {}
			};
			const terminal = typed === undefined ? undefined : new Tty(machine.runningScope, TERMINAL, collect);
			let interrupt = (): void => {};
			sim.atEnd(sim.now, () => {
				const io = { stdout: writer, stderr: writer, ...(terminal && { terminal }) };
				({ interrupt } = shell.start(line, io, (ended) => (code = ended)));
			});
			const isOver = (): boolean => code !== undefined;
			if (terminal) {
				this.onTerminals++;
				runWhile(sim, isOver, GLANCE);
				if (!isOver()) terminal.input(typed!);
			}
			runWhile(sim, isOver, LOOP.test(line) ? PATIENCE_WITH_LOOPS : PATIENCE);
			if (terminal) {
				for (const key of WAYS_OUT) {
					if (isOver()) break;
					terminal.input(key);
					runWhile(sim, isOver, AFTER_KEYS);
				}
			} else {
				for (const patience of ENDLESS.test(line) ? AFTER_INTERRUPT.slice(-2) : AFTER_INTERRUPT) {
					if (isOver()) break;
					this.interrupted++;
					interrupt();
					runWhile(sim, isOver, patience);
				}
			}
			const wrong = telltale(text, line);
			if (code === undefined) {
				shell.scope.end();
				shells.delete(machine.hostname);
				// Report a command that survives ^C, unless it's a known endless loop or runs on a terminal, where it may need
				// another key to quit.
				if (!terminal && !ENDLESS.test(line))
					return `still running after Ctrl-C was pressed ${AFTER_INTERRUPT.length} times`;
				this.leftAlone++;
				return wrong;
			}
			this.codes.add(code);
			if (!Number.isInteger(code) || code < 0 || code > 255) return `the exit code is ${code}, which isn't possible`;
			return wrong;
		};
	}

	protected counts(): string {
		return `Exit codes: ${this.codes.text}. Commands on a terminal: ${this.onTerminals}. Ctrl-C pressed: ${this.interrupted}. Endless commands killed: ${this.leftAlone}.`;
	}
}

/** Returns the machine's cached shell, or creates a new one if the machine has restarted. */
function shellOn(shells: Map<string, { shell: HeadlessShell; on: Scope }>, machine: Machine): HeadlessShell {
	const on = machine.runningScope;
	const known = shells.get(machine.hostname);
	if (known?.on === on) return known.shell;
	// The shell has its own scope, so that everything it started can be killed.
	const shell = new HeadlessShell(machine, on.child('shell'));
	shells.set(machine.hostname, { shell, on });
	return shell;
}
