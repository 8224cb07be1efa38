import type { CompoundList, Function as FunctionNode, ParsedScript, Statement } from 'unbash';
import { asLimitError } from '../../sim/limits/limits.ts';
import {
	nested,
	park,
	pause,
	ProcGroup,
	Signal,
	spend,
	work,
	type Process,
	type SignalName
} from '../../sim/process.ts';
import type { Timer } from '../../sim/sim.ts';
import type { Rng } from '../../sim/rng.ts';
import type { Scope } from '../../sim/scope.ts';
import { hostnameOf, type MachineApi } from '../../sim/sys.ts';
import { checkProcessLimit, withinLimits } from '../../sim/limits/within-limits.ts';
import { openText, releaseDescriptors, shareDescriptors, type Descriptors } from '../process/descriptors.ts';
import type { History } from '../line-editor/history.ts';
import { Jobs, type Job } from './jobs.ts';
import { commandsOfLine, type LineCommands } from './line-commands.ts';
import { DEFAULT_PATH } from './lookup.ts';
import { endOfFileMessage, mayEnd, parseScript, shellParser, type Continuation } from './parse.ts';
import { CORE_DUMP_SIGNALS, processesOf, SIGNAL_TEXT, type ProcessEntry } from '../process/processes.ts';
import { runNode } from './run.ts';
import { Jump, ShellError } from './shell-error.ts';
import { installHandlers, runsExitTrapOn } from './traps.ts';
import { Tty } from '../terminal/tty.ts';
import { ReadonlyError, Variables } from './variables.ts';

/** The prefix of error messages: `bash: ` for 'interactive', and `bash: line 3: ` for 'line'. */
export type MessageStyle = 'interactive' | 'line';

/** The shell whose messages and signal handling we imitate. All dialects accept bash's syntax. */
export type Dialect = 'bash' | 'dash' | 'ash';

export interface InterpreterOptions {
	machine: MachineApi;
	/** The scope that owns the interpreter's child processes. */
	scope: Scope;
	/** The initial file descriptors. The interpreter takes ownership, and releases them when it exits. */
	descriptors: Descriptors;
	environment?: ReadonlyMap<string, string>;
	cwd?: string;
	/** The value of `$0`. */
	name?: string;
	positional?: readonly string[];
	style?: MessageStyle;
	/** Defaults to the dialect that `name` implies (see `dialectOf`). */
	dialect?: Dialect;
	/** The process group for child processes. With job control, each job gets a new group instead. */
	group?: ProcGroup | undefined;
	/** The controlling terminal. Setting it enables job control. */
	tty?: Tty | undefined;
	pid?: number;
	parentPid?: number;
	/** True to emit the 'command' and 'command.end' trace events. */
	isTraced?: boolean;
}

/** Maximum nesting depth of functions and `eval`. Real bash recurses until it runs out of memory. */
const NESTING_MAX = 200;
const STEPS_PER_STATEMENT = 4;
/** How often a running command's programs are sampled, in virtual ms. Most commands end before the first sample. */
const SAMPLING_MS = 1000;
/** Exit code of a process that was killed by SIGKILL (128 + 9). */
const KILLED = 137;

/**
 * Holds the state of one bash process and runs scripts in it. run.ts executes the syntax tree, and ../expansion/expand.ts expands
 * words. Use `fork` to create a subshell.
 */
export class Interpreter {
	readonly machine: MachineApi;
	/** The hostname at startup. Like bash, we read it once, so a change only shows in the prompts of new shells. */
	readonly hostname: string;
	readonly scope: Scope;
	readonly rng: Rng;
	variables: Variables;
	functions = new Map<string, { node: FunctionNode; source: string }>();
	aliases = new Map<string, string>();
	/** The aliases currently being expanded. Prevents infinite recursion in `alias ls='ls -F'`. */
	readonly expandingAliases = new Set<string>();
	descriptors: Descriptors;
	cwd: string;
	/** The value of `$0`. */
	name: string;
	/** The positional parameters, starting with `$1`. */
	positional: string[];
	/** The value of `$$`. Subshells inherit it from their parent. */
	readonly pid: number;
	/** The PID of this process (`$BASHPID`). It differs from `pid` in a subshell. */
	ownPid: number;
	readonly parentPid: number;
	lastStatus = 0;
	lastBackgroundPid: number | undefined;
	jobs = new Jobs();
	/** The long names of the enabled `set -o` and `shopt` options. */
	options = new Set<string>();
	/** The commands registered with `trap`, keyed by signal name or EXIT. */
	traps = new Map<string, string>();
	/** Signals whose traps will run once the current command finishes. */
	pendingSignals = new Set<SignalName>();
	/** The value of `$?` before the running trap began. A plain `exit` inside the trap uses this status. */
	statusBeforeTrap: number | undefined;
	/** True while the shell is blocked in `wait` or `read`. */
	isWaiting = false;
	/** True if the process exits when this interpreter finishes, as for a script or subshell. */
	isProcess = false;
	/** True if the shell replaces itself with its last command instead of forking, as `bash -c` does. */
	execsLastCommand = false;
	/** The syntax node of the script's last command. Only set if `execsLastCommand` is true. */
	lastCommand: object | undefined;
	readonly dialect: Dialect;
	umask = 0o022;
	/** The source text that the syntax tree's offsets refer to. */
	source = '';
	/** The line number at which `source` starts. */
	firstLine = 1;
	/** Offset of the running command in `source`. */
	position = 0;
	style: MessageStyle;
	/** Extra prefix for syntax errors, such as the `-c: ` in `bash: -c: line 1:`. */
	syntaxPrefix = '';
	/** The file that `source` is running. */
	sourcedFile: string | undefined;
	loopDepth = 0;
	/** Number of active function calls and sourced files. `return` is only valid if this is positive. */
	returnDepth = 0;
	functionDepth = 0;
	nesting = 0;
	/** The part of `nesting` that each limited kind of call accounts for. */
	private readonly depths = { function: 0, builtin: 0 };
	/** Number of enclosing conditions. `set -e` is ignored while this is positive. */
	conditionDepth = 0;
	readonly group: ProcGroup | undefined;
	readonly tty: Tty | undefined;
	hasJobControl: boolean;
	isTraced: boolean;
	/** The trace ID and commands of the running line. Only set for lines with several commands. */
	tracedLine: { id: number; parts: LineCommands } | undefined;
	history: History | undefined;
	readonly startedAt: number;

	constructor(options: InterpreterOptions) {
		this.machine = options.machine;
		this.hostname = hostnameOf(this.machine);
		this.scope = options.scope;
		this.rng = options.machine.rng;
		this.descriptors = options.descriptors;
		this.cwd = options.cwd ?? '/root';
		this.name = options.name ?? 'bash';
		this.positional = [...(options.positional ?? [])];
		this.style = options.style ?? 'line';
		this.dialect = options.dialect ?? dialectOf(this.machine, this.name);
		this.group = options.group;
		this.tty = options.tty;
		this.hasJobControl = options.tty !== undefined;
		this.pid = options.pid ?? processesOf(this.machine).reserve();
		this.ownPid = this.pid;
		this.parentPid = options.parentPid ?? 1;
		this.isTraced = options.isTraced ?? false;
		this.startedAt = this.machine.sim.now;
		this.variables = new Variables();
		for (const [name, value] of options.environment ?? loginEnvironment()) {
			this.variables.set(name, value);
			this.variables.declare(name, { isExported: true });
		}
		this.setUpVariables();
	}

	private setUpVariables(): void {
		const { variables } = this;
		variables.set('IFS', ' \t\n');
		variables.set('PWD', this.cwd);
		variables.declare('PWD', { isExported: true });
		variables.declare('OLDPWD', { isExported: true });
		variables.set('SHLVL', String(Number(variables.get('SHLVL') ?? 0) + 1));
		variables.declare('SHLVL', { isExported: true });
		if (variables.get('PATH') === undefined) variables.set('PATH', DEFAULT_PATH);
		for (const [name, value] of [
			['BASH', '/bin/bash'],
			['BASH_VERSION', '5.2.15(1)-release'],
			['HOSTNAME', this.hostname],
			['HOSTTYPE', 'x86_64'],
			['MACHTYPE', 'x86_64-pc-linux-gnu'],
			['OSTYPE', 'linux-gnu'],
			['OPTIND', '1'],
			['PS4', '+ ']
		] as const) {
			variables.set(name, value);
		}
		for (const [name, value] of [
			['UID', String(this.machine.files.user.uid)],
			['EUID', String(this.machine.files.user.uid)],
			['PPID', String(this.parentPid)]
		] as const) {
			variables.set(name, value);
			variables.declare(name, { isReadonly: true });
		}
		this.bindComputed();
	}

	/** Binds dynamic variables such as RANDOM and LINENO to this interpreter. */
	private bindComputed(): void {
		const { computed } = this.variables;
		computed.set('RANDOM', () => String(this.rng.int(32768)));
		computed.set('SECONDS', () => String(Math.floor((this.machine.sim.now - this.startedAt) / 1000)));
		computed.set('EPOCHSECONDS', () => String(Math.floor(this.machine.sim.wallMs / 1000)));
		computed.set('LINENO', () => String(this.line()));
		computed.set('BASHPID', () => String(this.ownPid));
	}

	/**
	 * Creates a subshell with a copy of this shell's state. The subshell shares the open files, and `spawnSubshell`
	 * releases them when it exits.
	 */
	fork(): Interpreter {
		checkProcessLimit();
		const copy = Object.create(Interpreter.prototype) as Interpreter;
		Object.assign(copy, this, {
			variables: this.variables.clone(),
			functions: new Map(this.functions),
			aliases: new Map(this.aliases),
			descriptors: shareDescriptors(this.descriptors),
			positional: [...this.positional],
			jobs: new Jobs(),
			options: new Set(this.options),
			traps: new Map(),
			pendingSignals: new Set(),
			statusBeforeTrap: undefined,
			becomesLast: false,
			hasJobControl: false,
			isTraced: false,
			ownPid: processesOf(this.machine).reserve()
		});
		copy.bindComputed();
		return copy;
	}

	/** Line number of the command that is running. */
	line(): number {
		return this.firstLine + (this.source.slice(0, this.position).match(/\n/g)?.length ?? 0);
	}

	/** Returns the value of `$-`: the letters of the enabled options. */
	optionLetters(): string {
		const letters: [string, string][] = [
			['allexport', 'a'],
			['errexit', 'e'],
			['noglob', 'f'],
			['nounset', 'u'],
			['xtrace', 'x']
		];
		const set = letters.filter(([option]) => this.options.has(option)).map(([, letter]) => letter);
		return ['h', ...set, ...(this.hasJobControl ? ['i', 'm'] : []), 'B', ...(this.hasJobControl ? ['H'] : [])].join('');
	}

	/** Writes to a file descriptor. If the descriptor is closed, the text is discarded. */
	*write(fd: number, text: string): Process<void> {
		if (text !== '') yield* this.descriptors.get(fd)?.writer?.write(text) ?? nothing();
	}

	/** Prints an error on stderr with the shell's prefix, as in `bash: text`. */
	*printError(text: string): Process<void> {
		const line = this.prefix() + text;
		this.machine.sim.observer?.shellError?.(this.machine.hostname, line);
		yield* this.write(2, `${line}\n`);
	}

	prefix(): string {
		if (this.dialect === 'dash') return `${this.name}: ${this.line()}: `;
		if (this.style === 'interactive' || (this.dialect === 'ash' && this.syntaxPrefix !== ''))
			return `${this.name.replace(/^-/, '')}: `;
		if (this.sourcedFile !== undefined) return `${this.sourcedFile}: line ${this.line()}: `;
		// Inside a function, `bash -c` reports the file name as 'environment'.
		return `${this.functionDepth > 0 && this.syntaxPrefix !== '' ? 'environment' : this.name}: line ${this.line()}: `;
	}

	/** Returns the text that an interactive shell prints on exit. `sh` prints nothing, on both BusyBox and Debian. */
	exitMessage(): string {
		if (this.name.startsWith('-')) return 'logout\n';
		return this.name === 'sh' ? '' : 'exit\n';
	}

	/**
	 * Runs a script and returns its last exit status. Like bash, it reads lines until a command is complete, and runs
	 * that command before parsing further.
	 */
	*runText(text: string): Process<number> {
		const lines = text.split('\n');
		if (lines.at(-1) === '') lines.pop();
		let first = 0;
		this.lastStatus = lines.length === 0 ? 0 : this.lastStatus;
		let chunk = '';
		let until: Continuation | undefined;
		for (let next = 1; next <= lines.length; next++) {
			const last = lines[next - 1]!;
			chunk = until ? `${chunk}\n${last}` : last;
			if (until && next < lines.length && !mayEnd(until, last, lines[next - 2]!)) continue;
			yield* shellParser.load();
			yield* work(0);
			let found = parseScript(chunk + '\n');
			until = found.status === 'incomplete' ? found.until : undefined;
			if (found.status === 'incomplete') {
				if (next < lines.length) continue;
				if (found.until.what === 'heredoc') {
					this.firstLine = first + 1;
					yield* this.write(
						2,
						`${this.name}: line ${lines.length}: warning: here-document at line ${first + 1} delimited by end-of-file (wanted \`${found.until.word}')\n`
					);
					chunk += `\n${found.until.word}`;
				} else if (found.until.what === 'line') chunk = chunk.replace(/\\$/, '');
				else {
					const line = found.until.what === 'quote' && found.until.mark !== ')' ? first + 1 : lines.length + 1;
					yield* this.syntaxError(endOfFileMessage(found.until), line);
					return this.lastStatus;
				}
				found = parseScript(chunk + '\n');
			}
			this.firstLine = first + 1;
			if (found.status === 'error') {
				const line = first + 1 + (chunk.slice(0, found.pos).match(/\n/g)?.length ?? 0);
				yield* this.syntaxError(found.message, line, lines[line - 1]);
				if (this.style === 'line') return this.lastStatus;
			} else if (found.status === 'complete') {
				if (this.execsLastCommand && this.nesting === 0 && next === lines.length)
					this.lastCommand = lastCommandOf(found.script);
				const shouldContinue = yield* this.runParsed(found.script, found.source);
				if (!shouldContinue && this.style === 'line') return this.lastStatus;
			}
			first = next;
		}
		return this.lastStatus;
	}

	private *syntaxError(message: string, line: number, text?: string): Process<void> {
		this.lastStatus = 2;
		if (this.style === 'interactive') return yield* this.write(2, `${this.name.replace(/^-/, '')}: ${message}\n`);
		const prefix = `${this.name}: ${this.syntaxPrefix}line ${line}: `;
		yield* this.write(2, `${prefix}${message}\n`);
		if (text !== undefined && message.includes('near unexpected')) yield* this.write(2, `${prefix}\`${text}'\n`);
	}

	/** Runs one parsed command line. Returns false if a shell error aborted it. */
	*runParsed(script: ParsedScript, source: string): Process<boolean> {
		if (script.commands.length === 0) return true;
		const outer = { source: this.source, position: this.position };
		this.source = source;
		const line = source.replace(/(?<!\n)\n+$/, '');
		const { trace, now } = this.machine.sim;
		const id = trace.count + 1;
		const where = this.machine.hostname;
		if (this.isTraced) {
			// A typed command is a root event in the trace, so clear any cause left over from waiting for input.
			trace.cause = 0;
			trace.emit({ type: 'command', where, id, line });
			const parts = commandsOfLine(script, source);
			this.tracedLine = parts && { id, parts };
		}
		const sampling = this.isTraced ? this.samplePrograms(id) : undefined;
		// Stays true if the command neither returns nor throws, which happens when the machine loses power.
		let isCutOff = true;
		try {
			yield* this.runStatements(script.commands);
			isCutOff = false;
			return true;
		} catch (error) {
			isCutOff = false;
			if (error instanceof Jump && error.kind === 'exit') this.lastStatus = error.status;
			if (error instanceof Signal) this.lastStatus = 130;
			this.lastStatus = asLimitError(error)?.exitCode ?? this.lastStatus;
			const text = error instanceof ShellError || error instanceof ReadonlyError ? error.message : undefined;
			if (text === undefined) throw error;
			yield* this.printError(text);
			this.lastStatus = error instanceof ShellError && this.style === 'line' ? error.status : 1;
			return false;
		} finally {
			sampling?.cancel();
			const code = isCutOff ? KILLED : this.lastStatus;
			if (this.isTraced) trace.emit({ type: 'command.end', where, id, line, code, ms: this.machine.sim.now - now });
			Object.assign(this, outer);
		}
	}

	/** Reports the programs of the command line `id` whenever they've changed, so that a hang can be explained. */
	private samplePrograms(id: number): Timer {
		let reported = '';
		return this.scope.every(SAMPLING_MS, () => {
			const { machine } = this;
			const programs = processesOf(machine).foregroundOf(this.ownPid);
			const key = JSON.stringify(programs);
			if (key !== reported)
				machine.sim.trace.emit({ type: 'life', what: 'programs', where: machine.hostname, id, programs });
			reported = key;
		});
	}

	*runList(list: CompoundList): Process<number> {
		return yield* this.runStatements(list.commands);
	}

	*runStatements(statements: readonly Statement[]): Process<number> {
		for (const statement of statements) {
			spend(STEPS_PER_STATEMENT);
			try {
				yield* pause();
				if (statement.background) yield* this.runInBackground(statement);
				else this.lastStatus = yield* runNode(this, statement.command);
			} catch (error) {
				if (!(error instanceof Signal) || !(yield* this.handleTrap(error.signal))) throw error;
			}
		}
		return this.lastStatus;
	}

	/** Runs the trap for a signal or EXIT. Returns false if no trap is set. */
	*handleTrap(name: SignalName | 'EXIT'): Process<boolean> {
		const commands = this.traps.get(name);
		if (commands === undefined) return false;
		if (name === 'EXIT') this.traps.delete(name);
		const status = this.lastStatus;
		const outer = this.statusBeforeTrap;
		this.statusBeforeTrap = status;
		try {
			yield* this.evaluate(commands);
		} finally {
			this.statusBeforeTrap = outer;
		}
		this.lastStatus = status;
		return true;
	}

	/** Runs text in the current shell. Used for `eval`, `source`, traps and aliases. */
	*evaluate(text: string): Process<number> {
		const outer = { source: this.source, firstLine: this.firstLine, position: this.position, isTraced: this.isTraced };
		this.isTraced = false;
		try {
			return yield* this.runNested('builtin', 'eval', () => this.runText(text));
		} finally {
			Object.assign(this, outer);
		}
	}

	/**
	 * Calls `run` one nesting level deeper. Throws at NESTING_MAX calls of one kind to stop infinite recursion. Groups
	 * don't count, because the parser limits their depth.
	 */
	*runNested<T>(kind: 'function' | 'builtin' | 'group', name: string, run: () => Process<T>): Process<T> {
		if (kind !== 'group') {
			if (this.depths[kind] >= NESTING_MAX)
				throw new ShellError(`${name}: maximum function nesting level exceeded (${NESTING_MAX})`);
			this.depths[kind]++;
		}
		this.nesting++;
		try {
			return yield* nested(run());
		} finally {
			this.nesting--;
			if (kind !== 'group') this.depths[kind]--;
		}
	}

	/**
	 * Calls `run` as the main function of a process. Converts `exit` and errors to an exit status, runs the EXIT trap,
	 * and releases the descriptors.
	 */
	*asProcess(run: () => Process<number>): Process<number> {
		this.isProcess = true;
		let ending: Signal | undefined;
		try {
			try {
				if (this.ownPid === 1) yield* installHandlers(this);
				this.lastStatus = yield* this.withinLimits(run);
			} catch (error) {
				if (error instanceof Jump) this.lastStatus = error.status;
				else if (error instanceof ShellError || error instanceof ReadonlyError) {
					yield* this.printError(error.message);
					this.lastStatus = error instanceof ShellError ? error.status : 1;
				} else if (error instanceof Signal && runsExitTrapOn(this, error.signal)) ending = error;
				else throw error;
			}
			try {
				yield* this.withinLimits(() => this.exitTrap());
			} catch (error) {
				if (!(error instanceof Jump)) throw error;
				this.lastStatus = error.status;
			}
			if (ending) throw ending;
			return this.lastStatus;
		} finally {
			releaseDescriptors(this.descriptors);
		}
	}

	private *exitTrap(): Process<number> {
		yield* this.handleTrap('EXIT');
		return this.lastStatus;
	}

	withinLimits(run: () => Process<number>): Process<number> {
		return withinLimits(run(), (text) => this.write(2, text));
	}

	/** Starts a forked interpreter in a new process. */
	spawnSubshell(
		child: Interpreter,
		group: ProcGroup | undefined,
		run: () => Process<number>,
		command: string
	): ProcessEntry {
		Object.assign(child, { group });
		const entry = processesOf(this.machine).spawn(this.scope, child.asProcess(run), {
			command,
			parentPid: this.ownPid,
			terminal: this.terminalName(),
			group,
			pid: child.ownPid
		});
		// Also release the descriptors here, because a process that is killed before it starts never runs its `finally`
		// block.
		entry.proc.onExit(() => releaseDescriptors(child.descriptors));
		return entry;
	}

	terminalName(): string {
		return [...this.descriptors.values()].some((file) => file.terminal instanceof Tty) ? 'pts/0' : '?';
	}

	/** Returns the process group for a foreground job: a new group with job control, otherwise the shell's group. */
	jobGroup(): ProcGroup | undefined {
		return this.hasJobControl ? new ProcGroup() : this.group;
	}

	/**
	 * Waits for a foreground job and returns its exit status. A SIGINT only interrupts the shell if it also killed the
	 * job's last process. Source: bash jobs.c, wait_for.
	 */
	*waitForeground(processes: readonly ProcessEntry[], group: ProcGroup | undefined, command: string): Process<number> {
		const tty = this.hasJobControl ? this.tty : undefined;
		if (tty) tty.foreground = group;
		let interrupted: Signal | undefined;
		try {
			for (const { proc } of processes) {
				while (proc.code === undefined) {
					try {
						yield* park(proc.exited);
					} catch (error) {
						if (!(error instanceof Signal) || error.signal !== 'SIGINT') throw error;
						// All children had already exited when the signal arrived, so the shell must handle it.
						if (processes.every((process) => process.proc.isOver)) throw error;
						interrupted = error;
					}
				}
			}
		} finally {
			if (tty) tty.foreground = this.group;
		}
		const last = processes.at(-1)!;
		const { signal } = last.proc;
		if (signal === 'SIGINT' && (interrupted || tty)) throw interrupted ?? new Signal('SIGINT');
		if (signal && signal !== 'SIGPIPE' && signal !== 'SIGINT') yield* this.reportSignal(last, signal, command);
		return last.proc.code ?? 0;
	}

	private *reportSignal(process: ProcessEntry, signal: SignalName, command: string): Process<void> {
		const text = SIGNAL_TEXT[signal] + (CORE_DUMP_SIGNALS.has(signal) ? ' (core dumped)' : '');
		if (this.style === 'interactive' || this.dialect !== 'bash') yield* this.write(2, `${text}\n`);
		else yield* this.write(2, `${this.prefix()}${String(process.pid).padStart(5)} ${text.padEnd(24)}${command}\n`);
	}

	private *runInBackground(statement: Statement): Process<void> {
		const child = this.fork();
		const group = new ProcGroup();
		const command = this.textOf(statement.command);
		if (!this.hasJobControl) {
			child.descriptors.get(0)?.release();
			child.descriptors.set(0, openText(''));
		}
		const entry = this.spawnSubshell(child, group, () => runNode(child, statement.command, { isLast: true }), command);
		entry.isBackground = true;
		const job = this.jobs.add(command, [entry], group);
		this.lastBackgroundPid = entry.pid;
		if (this.hasJobControl) yield* this.write(2, `[${job.id}] ${entry.pid}\n`);
		this.lastStatus = 0;
	}

	/** The descriptors opened by process substitutions in the running commands. */
	substitutedFds: readonly number[] = [];

	/** Exit status of the current command's last `$(…)`. A command that only assigns variables returns this status. */
	substitutionStatus: number | undefined;

	/** Returns the source text of a syntax node. */
	textOf(node: { pos: number; end: number }): string {
		return this.source.slice(node.pos, node.end).trim();
	}

	/** Returns a status line for each newly finished job, and marks those jobs as reported. */
	finishedJobs(): string[] {
		return this.jobs
			.all()
			.filter((job) => this.needsReport(job))
			.map((job) => {
				const line = this.jobs.line(job);
				job.isReported = true;
				return line;
			});
	}

	private needsReport(job: Job): boolean {
		return !job.isReported && job.processes.every((process) => process.proc.isOver);
	}
}

/** Returns the dialect for a shell's name or path, such as 'sh' or '/bin/bash'. */
export function dialectOf(machine: MachineApi, program: string): Dialect {
	if (!/(^|\/)(a|da)?sh$/.test(program)) return 'bash';
	return machine.hasBusybox ? 'ash' : 'dash';
}

function lastCommandOf({ commands }: ParsedScript): object | undefined {
	const { command, background } = commands.at(-1) ?? {};
	if (background) return undefined;
	return command?.type === 'AndOr' ? command.commands.at(-1) : command;
}

function* nothing(): Process<void> {}

export function loginEnvironment(): Map<string, string> {
	return new Map([
		['HOME', '/root'],
		['LANG', 'C.UTF-8'],
		['LOGNAME', 'root'],
		['PATH', DEFAULT_PATH],
		['SHELL', '/bin/bash'],
		['TERM', 'xterm-256color'],
		['USER', 'root']
	]);
}
