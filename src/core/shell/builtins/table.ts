import type { Process } from '../../sim/process.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { alias, command, hash, type, unalias } from './commands.ts';
import {
	breakLoop,
	colon,
	continueLoop,
	evalText,
	exit,
	falseBuiltin,
	returnFrom,
	source,
	trueBuiltin
} from './control.ts';
import { cd, pwd, umask } from './directory.ts';
import { echo } from './echo.ts';
import { help } from './help.ts';
import { bg, disown, fg, jobs, kill, wait } from './jobs.ts';
import { history, set, shift, shopt, times, trap } from './settings.ts';
import { test } from './test.ts';
import { printf, read } from './text.ts';
import { declare, exportVariables, letArithmetic, local, readonly, unset } from './variables.ts';

/** A command that is built into the shell. `args` doesn't include the command name. */
export type Builtin = (shell: Interpreter, args: readonly string[], name: string) => Process<number>;

/** Bash builtins that print "swarmlab does not simulate this builtin" instead of "command not found". */
const NOT_SIMULATED = [
	'bind',
	'caller',
	'compgen',
	'complete',
	'compopt',
	'dirs',
	'enable',
	'fc',
	'getopts',
	'mapfile',
	'popd',
	'pushd',
	'readarray',
	'suspend',
	'ulimit'
];

const SIMULATED: Readonly<Record<string, Builtin>> = {
	':': colon,
	'.': source,
	break: breakLoop,
	builtin,
	cd,
	continue: continueLoop,
	echo,
	eval: evalText,
	exec: colon,
	exit,
	false: falseBuiltin,
	logout: exit,
	pwd,
	return: returnFrom,
	source,
	true: trueBuiltin,
	umask,
	'[': test,
	alias,
	bg,
	command,
	declare,
	disown,
	export: exportVariables,
	fg,
	hash,
	help,
	history,
	jobs,
	kill,
	let: letArithmetic,
	local,
	printf,
	read,
	readonly,
	set,
	shift,
	shopt,
	test,
	times,
	trap,
	type,
	typeset: declare,
	unalias,
	unset,
	wait
};

function* refuse(shell: Interpreter, _args: readonly string[], name: string): Process<number> {
	yield* shell.printError(`${name}: swarmlab does not simulate this builtin`);
	return 1;
}

function* builtin(shell: Interpreter, args: readonly string[]): Process<number> {
	const [name, ...rest] = args;
	if (name === undefined) return 0;
	const found = builtins.get(name);
	if (found) return yield* found(shell, rest, name);
	yield* shell.printError(`builtin: ${name}: not a shell builtin`);
	return 1;
}

export const builtins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
	...Object.entries(SIMULATED),
	...NOT_SIMULATED.map((name): [string, Builtin] => [name, refuse])
]);

export const KEYWORDS: readonly string[] = [
	'!',
	'[[',
	']]',
	'case',
	'coproc',
	'do',
	'done',
	'elif',
	'else',
	'esac',
	'fi',
	'for',
	'function',
	'if',
	'in',
	'select',
	'then',
	'time',
	'until',
	'while',
	'{',
	'}'
];
