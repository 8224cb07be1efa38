import { FileError } from '../../sim/fs/files.ts';
import { self, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { OpenFile, shareDescriptors } from '../../shell/process/descriptors.ts';
import { dialectOf, Interpreter } from '../../shell/interpreter/interpreter.ts';
import { findImageScript } from '../../shell/interpreter/lookup.ts';
import { runSession } from '../../shell/shell.ts';
import { ProgramSys } from '../../shell/process/program-sys.ts';
import { Tty } from '../../shell/terminal/tty.ts';
import { readAll } from '../../sim/stream.ts';
import { openInput } from '../common/input.ts';

/** Creates the `bash` or `sh` program, which runs `-c` text, a file, standard input, or an interactive session. */
function shellProgram(name: string): Program {
	return {
		name,
		*run(sys) {
			const options: string[] = [];
			const args = sys.argv.slice(1);
			let isInteractive = false;
			let command: string | undefined;
			let readsInput = false;
			for (let first = args[0]; first !== undefined && /^[-+]./.test(first); first = args[0]) {
				args.shift();
				if (first === '--' || first === '-') break;
				if (
					first === '--login' ||
					first === '-l' ||
					first === '--norc' ||
					first === '--noprofile' ||
					first === '--posix'
				)
					continue;
				if (first === '--version') {
					yield* sys.stdout.write('GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)\n');
					return 0;
				}
				for (const letter of first.slice(1)) {
					if (letter === 'c') command = '';
					else if (letter === 'o') options.push(args.shift() ?? '');
					else if (letter === 's') readsInput = true;
					else if (letter === 'i') isInteractive = true;
					else if (LETTERS[letter]) options.push(LETTERS[letter]);
					else if (letter !== 'l') {
						yield* sys.stderr.write(`${name}: ${first}: invalid option\n`);
						return 2;
					}
				}
			}
			if (command !== undefined) {
				command = args.shift();
				if (command === undefined) {
					yield* sys.stderr.write(`${name}: -c: option requires an argument\n`);
					return 2;
				}
			}
			return yield* start(sys, name, options, { command, readsInput, isInteractive, args });
		}
	};
}

export const bash = shellProgram('bash');
export const sh = shellProgram('sh');

/** The default prompts in containers, from Debian's /etc/bash.bashrc and BusyBox's sh. */
const CONTAINER_BASH_PROMPT = '\\u@\\h:\\w\\$ ';
const CONTAINER_SH_PROMPT = '\\w \\$ ';

const LETTERS: Readonly<Record<string, string>> = {
	a: 'allexport',
	E: 'errtrace',
	e: 'errexit',
	u: 'nounset',
	x: 'xtrace',
	f: 'noglob',
	C: 'noclobber'
};

interface StartOptions {
	command: string | undefined;
	readsInput: boolean;
	isInteractive: boolean;
	args: string[];
}

/** Creates the interpreter for a shell that has no parent shell, such as a container's first process. */
export function* createRootShell(sys: Sys, name: string): Process<Interpreter> {
	const proc = yield* self();
	const open = (fd: 0 | 1 | 2, end: ConstructorParameters<typeof OpenFile>[0]): [number, OpenFile] => {
		const terminal = sys.terminal(fd);
		return [fd, new OpenFile(terminal ? { ...end, terminal } : end)];
	};
	return new Interpreter({
		machine: sys.machine,
		scope: proc.scope,
		descriptors: new Map([
			open(0, { reader: sys.stdin }),
			open(1, { writer: sys.stdout }),
			open(2, { writer: sys.stderr })
		]),
		environment: sys.env,
		cwd: sys.cwd,
		name,
		style: 'line',
		group: proc.group,
		...(sys.machine.isFirst?.(proc) && { pid: 1, parentPid: 0 })
	});
}

function* start(
	sys: Sys,
	name: string,
	options: readonly string[],
	{ command, readsInput, isInteractive, args }: StartOptions
): Process<number> {
	const outer = sys instanceof ProgramSys ? sys.shell : yield* createRootShell(sys, name);
	const make = (zero: string, positional: readonly string[]): Interpreter => {
		const shell = new Interpreter({
			machine: sys.machine,
			scope: outer.scope,
			descriptors: shareDescriptors(outer.descriptors),
			environment: sys.env,
			cwd: sys.cwd,
			name: zero,
			positional,
			dialect: dialectOf(sys.machine, name),
			style: 'line',
			group: outer.group,
			pid: outer.ownPid,
			parentPid: outer.parentPid
		});
		for (const option of options) shell.options.add(option);
		shell.variables.exportsAll = shell.options.has('allexport');
		return shell;
	};
	if (command !== undefined) {
		const shell = make(args[0] ?? sys.argv[0] ?? name, args.slice(1));
		shell.syntaxPrefix = '-c: ';
		// Debian's dash doesn't exec its last command. That is why a container's shell-form command receives no signals on
		// Debian.
		shell.execsLastCommand = shell.pid === 1 && shell.dialect !== 'dash';
		return yield* shell.asProcess(() => shell.runText(command));
	}
	const [path, ...rest] = args;
	if (path !== undefined && !readsInput) {
		let text: string;
		try {
			text = yield* readAll(openInput(sys, path));
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			const dialect = dialectOf(sys.machine, name);
			// Only bash searches PATH for a script.
			const script = findImageScript(sys.machine, path, sys.cwd, dialect === 'bash' ? sys.env.get('PATH') : undefined);
			if (script && error.code === 'ENOENT') return yield* script.run(new ProgramSys(outer, args, sys.env));
			const why = dialect === 'dash' && error.code === 'ENOENT' ? 'No such file' : error.text;
			const subject = { bash: path, ash: `can't open '${path}'`, dash: `0: cannot open ${path}` }[dialect];
			yield* sys.stderr.write(`${sys.argv[0] ?? name}: ${subject}: ${why}\n`);
			return dialect !== 'bash' ? 2 : error.code === 'ENOENT' ? 127 : 126;
		}
		const shell = make(path, rest);
		return yield* shell.asProcess(() => shell.runText(text));
	}
	const terminal = sys.terminal(0);
	if ((isInteractive || !readsInput) && terminal instanceof Tty) {
		return yield* runSession({
			machine: sys.machine,
			scope: outer.scope,
			tty: terminal,
			environment: sys.env,
			cwd: sys.cwd,
			name,
			pid: outer.ownPid,
			parentPid: outer.parentPid,
			group: outer.group,
			...(sys instanceof ProgramSys ? {} : { prompt: name === 'bash' ? CONTAINER_BASH_PROMPT : CONTAINER_SH_PROMPT })
		});
	}
	const text = yield* readAll(sys.stdin);
	const shell = make(name, args);
	return yield* shell.asProcess(() => shell.runText(text));
}
