import { FileError } from '../../sim/fs/files.ts';
import { appendOutput } from '../../sim/observer.ts';
import type { Proc, ProcGroup, Process } from '../../sim/process.ts';
import type { ReadEnd, WriteEnd } from '../../sim/stream.ts';
import type { MachineApi, Program, Sys, TerminalControl } from '../../sim/sys.ts';
import { checkProcessLimit } from '../../sim/limits/within-limits.ts';
import { CLOSED_WRITER, EMPTY_READER, OpenFile, type Descriptors } from './descriptors.ts';
import { Interpreter } from '../interpreter/interpreter.ts';
import { processesOf } from './processes.ts';

/** Runs a program in the calling process, and notifies the machine when it starts and exits. */
export function* runProgram(program: Program, sys: ProgramSys): Process<number> {
	const ended = sys.machine.started?.(sys.argv, sys.cwd, sys.env);
	if (ended) sys.output = '';
	let code = 130;
	try {
		code = yield* program.run(sys);
		return code;
	} catch (error) {
		yield* reportFullDisk(error, sys.argv[0] ?? program.name, sys.stderr);
		return (code = 1);
	} finally {
		ended?.(code, sys.output);
	}
}

/** Prints a write error if `error` means that the disk is full. Rethrows any other error. */
export function* reportFullDisk(error: unknown, name: string, stderr: Pick<WriteEnd, 'write'>): Process<void> {
	if (!(error instanceof FileError) || error.code !== 'ENOSPC') throw error;
	try {
		yield* stderr.write(`${name}: write error: ${error.text}\n`);
	} catch (again) {
		// Ignore this failure, because stderr may be redirected to the same full disk.
		if (!(again instanceof FileError)) throw again;
	}
}

/** The `Sys` implementation for programs that a shell starts. */
export class ProgramSys implements Sys {
	readonly machine: MachineApi;
	readonly cwd: string;
	readonly stdin: ReadEnd;
	readonly stdout: WriteEnd;
	readonly stderr: WriteEnd;
	/**
	 * The interpreter that started the program.
	 * @internal For programs such as bash and env, which start other commands.
	 */
	readonly shell: Interpreter;
	/** A copy of the program's stdout and stderr. Only collected if the machine has an observer. */
	output: string | undefined;

	constructor(
		shell: Interpreter,
		readonly argv: readonly string[],
		readonly env: ReadonlyMap<string, string>
	) {
		this.shell = shell;
		this.machine = shell.machine;
		this.cwd = shell.cwd;
		this.stdin = shell.descriptors.get(0)?.reader ?? EMPTY_READER;
		this.stdout = this.writer(1);
		this.stderr = this.writer(2);
	}

	terminal(fd: 0 | 1 | 2): TerminalControl | undefined {
		return this.shell.descriptors.get(fd)?.terminal;
	}

	descriptor(fd: number): OpenFile | undefined {
		return this.shell.descriptors.get(fd);
	}

	spawn(commandLine: string, io: { stdin?: ReadEnd; stdout?: WriteEnd; stderr?: WriteEnd }, group?: ProcGroup): Proc {
		checkProcessLimit();
		const { shell } = this;
		const descriptors: Descriptors = new Map();
		const share = (fd: number, given: OpenFile | undefined): void => {
			const file = given ?? shell.descriptors.get(fd)?.retain();
			if (file) descriptors.set(fd, file);
		};
		share(0, io.stdin && new OpenFile({ reader: io.stdin }));
		share(1, io.stdout && new OpenFile({ writer: io.stdout }));
		share(
			2,
			io.stderr && (io.stderr === io.stdout ? descriptors.get(1)!.retain() : new OpenFile({ writer: io.stderr }))
		);
		const child = new Interpreter({
			machine: this.machine,
			scope: shell.scope,
			descriptors,
			environment: this.env,
			cwd: this.cwd,
			name: 'sh',
			style: 'line',
			group: group ?? shell.group,
			parentPid: shell.ownPid
		});
		return processesOf(this.machine).spawn(
			shell.scope,
			child.asProcess(() => child.runText(commandLine)),
			{
				command: `sh -c ${commandLine}`,
				parentPid: shell.ownPid,
				terminal: shell.terminalName(),
				group: group ?? shell.group,
				pid: child.ownPid
			}
		).proc;
	}

	/** Returns the writer for stdout or stderr. Closing it only releases this process's reference to the file. */
	private writer(fd: 1 | 2): WriteEnd {
		const { descriptors } = this.shell;
		const file = descriptors.get(fd);
		if (!file?.writer) return CLOSED_WRITER;
		const { writer } = file;
		return {
			write: (text: string): Process<void> => {
				if (this.output !== undefined) this.output = appendOutput(this.output, text);
				return writer.write(text);
			},
			close: () => {
				if (descriptors.get(fd) !== file) return;
				descriptors.delete(fd);
				file.release();
			}
		};
	}
}
