import { Budget } from '../sim/limits/budget.ts';
import { asLimitError, THROTTLED_MESSAGE } from '../sim/limits/limits.ts';
import { ProcGroup, self, Signal, type Proc, type Process } from '../sim/process.ts';
import type { Scope } from '../sim/scope.ts';
import type { ReadEnd, WriteEnd } from '../sim/stream.ts';
import type { MachineApi } from '../sim/sys.ts';
import { complete } from './line-editor/completion.ts';
import { PacedWriter, EMPTY_READER, OpenFile, type Descriptors } from './process/descriptors.ts';
import { expandHistory, History } from './line-editor/history.ts';
import { Interpreter, loginEnvironment } from './interpreter/interpreter.ts';
import { KeyDecoder } from './terminal/keys.ts';
import { KillRing, LineEditor, type LineResult, type LineSource } from './line-editor/line-editor.ts';
import { endOfFileMessage, mayEnd, parseScript, shellParser, type Continuation } from './interpreter/parse.ts';
import { processesOf } from './process/processes.ts';
import { DEFAULT_PS1, expandPrompt } from './line-editor/prompt.ts';
import { Jump } from './interpreter/shell-error.ts';
import type { Tty } from './terminal/tty.ts';

export interface SessionOptions {
	machine: MachineApi;
	scope: Scope;
	tty: Tty;
	environment?: ReadonlyMap<string, string>;
	cwd?: string;
	/** The value of `$0`, which is '-bash' for a login shell. */
	name?: string;
	pid?: number;
	parentPid?: number;
	group?: ProcGroup | undefined;
	/** The value of PS1. Defaults to DEFAULT_PS1. */
	prompt?: string;
	/** True to emit the 'command' and 'command.end' trace events for typed commands. */
	isTraced?: boolean;
	/** Called when the shell starts. */
	onShell?: (shell: ShellState) => void;
}

/** A shell's working directory, variables, functions and aliases. */
export type ShellState = Pick<Interpreter, 'machine' | 'cwd' | 'variables' | 'functions' | 'aliases'>;

/**
 * Starts a login shell on a terminal, and restarts it whenever the user exits. The returned process runs until its
 * scope ends.
 */
export function startLoginShell(options: Omit<SessionOptions, 'group' | 'name'>): Proc {
	const group = new ProcGroup();
	const { machine, scope } = options;
	const forever = function* (): Process<number> {
		for (;;) {
			try {
				yield* runSession({ isTraced: true, ...options, name: '-bash', group, pid: entry.pid });
			} catch (error) {
				// SIGKILL means that the shell exceeded a resource limit, so start a new shell.
				if (!(error instanceof Signal) || error.signal !== 'SIGKILL') throw error;
				options.tty.show('Killed\n');
			}
		}
	};
	const entry = processesOf(machine).spawn(scope, forever(), {
		command: '-bash',
		parentPid: 1,
		terminal: 'pts/0',
		group
	});
	return entry.proc;
}

/** Runs an interactive shell on a terminal until the user exits. */
export function* runSession(options: SessionOptions): Process<number> {
	return yield* new Session(options).run();
}

class Session {
	private readonly shell: Interpreter;
	private readonly tty: Tty;
	private readonly history: History;
	private readonly kills = new KillRing();
	private readonly decoder = new KeyDecoder();
	private commandNumber = 1;

	constructor(options: SessionOptions) {
		this.tty = options.tty;
		const terminal = new OpenFile({ reader: this.tty.reader, writer: this.tty.writer, terminal: this.tty });
		this.shell = new Interpreter({
			machine: options.machine,
			scope: options.scope,
			descriptors: new Map([
				[0, terminal],
				[1, terminal.retain()],
				[2, terminal.retain()]
			]),
			name: options.name ?? 'bash',
			style: 'interactive',
			group: options.group,
			tty: this.tty,
			isTraced: options.isTraced ?? false,
			...(options.environment ? { environment: options.environment } : {}),
			...(options.cwd === undefined ? {} : { cwd: options.cwd }),
			...(options.pid === undefined ? {} : { pid: options.pid }),
			...(options.parentPid === undefined ? {} : { parentPid: options.parentPid })
		});
		this.history = new History(options.machine.files);
		this.shell.history = this.history;
		this.shell.variables.set('PS1', options.prompt ?? DEFAULT_PS1);
		this.shell.variables.set('PS2', '> ');
		this.shell.variables.computed.set('COLUMNS', () => String(this.tty.columns));
		this.shell.variables.computed.set('LINES', () => String(this.tty.rows));
		options.onShell?.(this.shell);
	}

	*run(): Process<number> {
		const { shell, tty } = this;
		const outer = tty.foreground;
		tty.foreground = shell.group;
		try {
			return yield* shell.asProcess(() => this.loop());
		} finally {
			tty.foreground = outer;
		}
	}

	private *loop(): Process<number> {
		const { shell } = this;
		for (;;) {
			try {
				for (const line of shell.finishedJobs()) yield* shell.write(2, `${line}\n`);
				for (const job of shell.jobs.all()) if (job.isReported) shell.jobs.remove(job);
				const command = yield* this.readCommand();
				if (command === undefined) {
					yield* shell.write(2, `\n${shell.exitMessage()}`);
					return shell.lastStatus;
				}
				yield* this.execute(command);
			} catch (error) {
				if (error instanceof Jump && error.kind === 'exit') return error.status;
				if (error instanceof Jump) continue;
				if (!(error instanceof Signal)) throw error;
				if (error.signal === 'SIGHUP' || error.signal === 'SIGKILL') throw error;
				// An interactive shell ignores SIGTERM. Other signals only abort the current command line.
				if (error.signal === 'SIGTERM') continue;
				shell.lastStatus = error.signal === 'SIGINT' ? 130 : 131;
				this.tty.show('\n');
			}
		}
	}

	/** Reads lines until a command is complete. Returns '' after Ctrl-C or an error, and undefined after Ctrl-D. */
	private *readCommand(): Process<string | undefined> {
		const { shell } = this;
		let text = '';
		let historyEntry = '';
		let until: Continuation | undefined;
		for (;;) {
			const prompt = yield* expandPrompt(shell, shell.variables.get(until ? 'PS2' : 'PS1') ?? '', this.commandNumber);
			const result = yield* this.readLine(prompt, until !== undefined);
			if (result.kind === 'interrupt') {
				shell.lastStatus = 130;
				return '';
			}
			if (result.kind === 'end') {
				if (!until) return undefined;
				this.tty.show('\n');
				shell.lastStatus = 2;
				yield* shell.write(2, `${shell.prefix()}${endOfFileMessage(until)}\n`);
				return '';
			}
			const line = yield* this.applyHistoryExpansion(result.text);
			if (line === undefined) return '';
			historyEntry = until ? joinForHistory(historyEntry, line, until) : line;
			text = until?.what === 'line' ? text.replace(/\\\n?$/, '') + line : until ? `${text}\n${line}` : line;
			yield* shellParser.load();
			// Skip parsing until the here-document ends, because its lines can't cause syntax errors.
			if (until?.what === 'heredoc' && !mayEnd(until, line, '')) continue;
			until = continuationOf(text);
			if (until) continue;
			this.history.add(historyEntry);
			return text;
		}
	}

	private *readLine(prompt: string, isContinued: boolean): Process<LineResult> {
		const { shell } = this;
		const source: LineSource = {
			history: this.history.lines,
			complete: (line, cursor) => complete(shell, line, cursor),
			isContinued
		};
		this.tty.isAtPrompt = shell.isTraced;
		try {
			return yield* new LineEditor(this.tty, prompt, source, this.kills, this.decoder).read();
		} finally {
			this.tty.isAtPrompt = false;
		}
	}

	/** Applies history expansion, and echoes the line if it changed. Returns undefined on an error. */
	private *applyHistoryExpansion(line: string): Process<string | undefined> {
		const expansion = expandHistory(line, this.history.lines);
		if ('error' in expansion) {
			yield* this.shell.write(2, `${this.shell.prefix()}${expansion.error}\n`);
			return undefined;
		}
		if (expansion.isChanged) yield* this.shell.write(1, `${expansion.text}\n`);
		return expansion.text;
	}

	private *execute(text: string): Process<void> {
		if (text === '') return;
		this.commandNumber++;
		// Save the terminal mode, so that we can restore it if a program leaves it changed.
		const restore = this.tty.setMode({});
		const typedAhead = this.decoder.takePending();
		if (typedAhead !== '') this.tty.typeAhead(typedAhead);
		const { shell, tty } = this;
		const proc = yield* self();
		const outer = proc.budget;
		proc.budget = new Budget(shell.machine.sim, { onSpent: () => tty.show(`${THROTTLED_MESSAGE}\n`) });
		try {
			shell.lastStatus = yield* shell.withinLimits(() => shell.runText(text));
		} finally {
			proc.budget = outer;
			restore();
		}
	}
}

/** Returns the input that is still needed to complete `text`, or undefined if it is ready to run. */
function continuationOf(text: string): Continuation | undefined {
	try {
		const found = parseScript(`${text}\n`);
		return found.status === 'incomplete' ? found.until : undefined;
	} catch (error) {
		// Treat the text as complete, so that running it reports the exceeded limit.
		if (asLimitError(error)) return undefined;
		throw error;
	}
}

/**
 * Adds a line to a multi-line history entry. Like bash's `cmdhist` option, it joins the lines if that preserves their
 * meaning.
 */
function joinForHistory(before: string, line: string, until: Continuation): string {
	if (until.what === 'quote' || until.what === 'heredoc') return `${before}\n${line}`;
	if (until.what === 'line') return before.replace(/\\$/, '') + line;
	const opens = /(?:^|[\s;])(?:do|then|else|elif|in|\{|\()\s*$|[|&;({]\s*$|\)\s*$/.test(before);
	return `${before}${opens ? ' ' : '; '}${line.trim()}`;
}

/** The standard streams of a command that runs in a HeadlessShell. */
export interface HeadlessIo {
	stdin?: ReadEnd;
	stdout: WriteEnd;
	stderr: WriteEnd;
	/** If set, this terminal replaces all three streams, and Ctrl-C on it interrupts the command. */
	terminal?: Tty;
}

export interface HeadlessLine {
	/** Sends SIGINT to the command, like Ctrl-C. */
	interrupt(): void;
	/** Kills the command and all processes that it started. */
	kill(): void;
}

/**
 * A shell without a terminal, used by `swarmlab exec` and the page API. The working directory and variables persist
 * between commands.
 */
export class HeadlessShell {
	private shell: Interpreter;
	private readonly group = new ProcGroup();

	constructor(
		readonly machine: MachineApi,
		readonly scope: Scope,
		private readonly options: { isTraced?: boolean } = {}
	) {
		this.shell = this.newShell();
	}

	private newShell(): Interpreter {
		return new Interpreter({
			machine: this.machine,
			scope: this.scope,
			descriptors: new Map(),
			name: 'bash',
			style: 'interactive',
			group: this.group,
			isTraced: this.options.isTraced ?? true,
			environment: loginEnvironment()
		});
	}

	/** Runs a command line in a new process, and calls `onExit` with its exit code. */
	start(line: string, io: HeadlessIo, onExit: (code: number) => void, onSpent?: () => void): HeadlessLine {
		const budget = new Budget(this.machine.sim, onSpent && { onSpent });
		const proc = this.scope.spawn(this.run(line, io), { name: 'bash', group: this.group, budget, onExit });
		return {
			kill: () => {
				for (const member of [proc, ...budget.processes]) member.kill('SIGKILL');
			},
			interrupt: () => {
				// Signal the whole process group, including the shell, as a terminal does.
				for (const proc of [...this.group.members]) proc.kill('SIGINT');
			}
		};
	}

	/** Runs a command line in the calling process. */
	*run(line: string, io: HeadlessIo): Process<number> {
		const { shell } = this;
		shell.descriptors = headlessDescriptors(io);
		if (io.terminal) io.terminal.foreground = this.group;
		try {
			return (shell.lastStatus = yield* shell.withinLimits(() => shell.runText(line)));
		} catch (error) {
			if (!(error instanceof Jump)) {
				// SIGKILL means that the shell exceeded a resource limit, so replace it with a new shell.
				if (error instanceof Signal && error.signal === 'SIGKILL') this.shell = this.newShell();
				if (error instanceof Signal) this.group.kill(error.signal);
				throw error;
			}
			shell.lastStatus = error.status;
			return error.status;
		}
	}
}

function headlessDescriptors(io: HeadlessIo): Descriptors {
	if (io.terminal) {
		const { reader, writer } = io.terminal;
		const terminal = new OpenFile({ reader, writer, terminal: io.terminal });
		return new Map([
			[0, terminal],
			[1, terminal.retain()],
			[2, terminal.retain()]
		]);
	}
	return new Map([
		[0, new OpenFile({ reader: io.stdin ?? EMPTY_READER })],
		[1, new OpenFile({ writer: new PacedWriter(io.stdout) })],
		[2, new OpenFile({ writer: new PacedWriter(io.stderr) })]
	]);
}
