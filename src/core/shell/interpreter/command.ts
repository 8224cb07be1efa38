import type { Command, Redirection, Word } from 'unbash';
import { requireMemory, WORD_SIZE } from '../../sim/limits/limits.ts';
import { nested, self, spend, type Proc, type Process } from '../../sim/process.ts';
import { assign, assignElements, traceAssignments, valueOf } from './assignment.ts';
import { builtins } from '../builtins/table.ts';
import { shareDescriptors } from '../process/descriptors.ts';
import { expandText, expandWords } from '../expansion/expand.ts';
import { quoteForShell } from '../format/quote.ts';
import { Interpreter } from './interpreter.ts';
import { findCommand, type LookupResult } from './lookup.ts';
import { processesOf } from '../process/processes.ts';
import { applyRedirects, applyRedirectsPermanently } from './redirect.ts';
import type { RunOptions } from './run.ts';
import { runNode } from './run.ts';
import { Jump } from './shell-error.ts';
import { ProgramSys, runProgram, reportFullDisk } from '../process/program-sys.ts';
import { dropHandlers, untilSignal } from './traps.ts';

type Assigned = readonly [name: string, value: string];

/**
 * Runs a simple command. Expands aliases and words, applies redirections and assignments, and then calls the function,
 * builtin or program.
 */
export function* runCommand(shell: Interpreter, node: Command, options: RunOptions): Process<number> {
	const aliased = aliasOf(shell, node);
	if (aliased !== undefined) return yield* runAlias(shell, node, aliased);
	const assignments = node.prefix.filter((item) => item.type === 'Assignment');
	const redirects = node.redirects;
	shell.substitutionStatus = undefined;
	const { words, arrays } = yield* expandArguments(shell, node);
	if (words.length === 0) {
		if (shell.options.has('xtrace')) yield* traceAssignments(shell, assignments);
		const undo = yield* redirected(shell, redirects);
		if (!undo) return 1;
		try {
			for (const assignment of assignments) yield* assign(shell, assignment);
		} finally {
			undo();
		}
		return shell.substitutionStatus ?? 0;
	}
	const [name, ...args] = words as [string, ...string[]];
	if (name === 'exec') return yield* runExec(shell, args, redirects);
	const assigned: Assigned[] = [];
	for (const assignment of assignments) {
		if (assignment.value.type === 'Word') assigned.push([assignment.name, yield* valueOf(shell, assignment)]);
	}
	if (shell.options.has('xtrace')) {
		const lines = [
			...assigned.map(([key, value]) => `${key}=${quoteIfNeeded(value)}`),
			words.map(quoteIfNeeded).join(' ')
		];
		yield* shell.write(2, lines.map((line) => `${shell.variables.get('PS4') ?? '+ '}${line}\n`).join(''));
	}
	const undo = yield* redirected(shell, redirects);
	if (!undo) return shell.dialect === 'dash' ? 2 : 1;
	try {
		const isFinal = node === shell.lastCommand && shell.traps.size === 0;
		const replaces = isFinal && shell.execsLastCommand && (shell.dialect === 'ash' || redirects.length === 0);
		const status = yield* dispatch(shell, name, args, assigned, shell.textOf(node), { ...options, replaces });
		for (const [variable, elements] of arrays) yield* assignElements(shell, variable, elements, false);
		shell.machine.advise?.(words, status);
		return status;
	} finally {
		undo();
	}
}

/** Runs the function, builtin or program called `name`, searching in that order. */
export function* dispatch(
	shell: Interpreter,
	name: string,
	args: readonly string[],
	assigned: readonly Assigned[],
	text: string,
	options: RunOptions & { skipFunctions?: boolean }
): Process<number> {
	const defined = options.skipFunctions ? undefined : shell.functions.get(name);
	const builtin = builtins.get(name);
	if (!defined && !builtin)
		return yield* runFound(shell, find(shell, name, assigned), [name, ...args], assigned, text, options);
	if (assigned.length > 0) shell.variables.push(assigned);
	try {
		if (defined) return yield* runFunction(shell, name, args);
		const running = builtin!(shell, args, name);
		return yield* name === 'wait' || name === 'read' ? untilSignal(shell, running) : running;
	} catch (error) {
		if (defined) throw error;
		// BusyBox's shell omits the builtin's name from write errors.
		const writer = shell.machine.hasBusybox ? shell.name : `${shell.prefix()}${name}`;
		yield* reportFullDisk(error, writer, { write: (text) => shell.write(2, text) });
		return 1;
	} finally {
		if (assigned.length > 0) shell.variables.pop();
	}
}

function find(shell: Interpreter, name: string, assigned: readonly Assigned[]): LookupResult {
	const path = assigned.find(([key]) => key === 'PATH')?.[1] ?? shell.variables.get('PATH');
	const found = findCommand(shell.machine, name, shell.cwd, path);
	// If PATH is empty, bash treats the name as a file path, which changes the error message.
	return found.kind === 'failure' && !path && !name.includes('/')
		? { ...found, text: 'No such file or directory' }
		: found;
}

const STEPS_PER_CALL = 8;

function* runFunction(shell: Interpreter, name: string, args: readonly string[]): Process<number> {
	spend(STEPS_PER_CALL);
	const { node, source } = shell.functions.get(name)!;
	const outer = {
		positional: shell.positional,
		source: shell.source,
		position: shell.position,
		loopDepth: shell.loopDepth
	};
	shell.positional = [...args];
	shell.source = source;
	shell.loopDepth = 0;
	shell.returnDepth++;
	shell.functionDepth++;
	shell.variables.push();
	try {
		return yield* shell.runNested('function', name, () =>
			node.body.type === 'CompoundList' ? shell.runList(node.body) : runNode(shell, node.body)
		);
	} catch (error) {
		if (!(error instanceof Jump) || error.kind !== 'return') throw error;
		return error.status;
	} finally {
		shell.variables.pop();
		shell.returnDepth--;
		shell.functionDepth--;
		Object.assign(shell, outer);
	}
}

function* runFound(
	shell: Interpreter,
	found: LookupResult,
	argv: readonly string[],
	assigned: readonly Assigned[],
	text: string,
	options: RunOptions
): Process<number> {
	if (found.kind === 'failure') {
		const isBash = shell.dialect === 'bash';
		const name = isBash && /[\x00-\x1f]/.test(argv[0]!) ? quoteForShell(argv[0]!) : argv[0];
		yield* shell.printError(`${name}: ${isBash ? found.text : found.code === 127 ? 'not found' : 'Permission denied'}`);
		return found.code;
	}
	const environment = shell.variables.environment();
	for (const [name, value] of assigned) environment.set(name, value);
	environment.set('_', found.path);
	if (isTooLong([...argv, ...[...environment].map((pair) => pair.join('='))])) {
		yield* shell.printError(`${found.path}: Argument list too long`);
		return 126;
	}
	if (options.replaces && mayReplace(yield* self())) {
		dropHandlers(shell, yield* self(), argv);
		return yield* nested(runInProcess(shell, found, argv, environment));
	}
	if (options.isLast) return yield* runInProcess(shell, found, argv, environment);
	const group = shell.jobGroup();
	const child = shell.fork();
	const entry = shell.spawnSubshell(child, group, () => runInProcess(child, found, argv, environment), argv.join(' '));
	return yield* shell.waitForeground([entry], group, text);
}

/**
 * Maximum number of times that a process can `exec` in place. Replaced programs stay in memory, so after this limit we
 * fork instead.
 */
const REPLACEMENTS_MAX = 100;
const replacements = new WeakMap<Proc, number>();

function mayReplace(proc: Proc): boolean {
	replacements.set(proc, (replacements.get(proc) ?? 0) + 1);
	return replacements.get(proc)! <= REPLACEMENTS_MAX;
}

/** Linux's size limits for arguments and environment, in bytes: in total, and per string. Source: execve(2). */
const ARG_MAX = 2 << 20;
const MAX_ARG_STRLEN = 128 << 10;

function isTooLong(words: readonly string[]): boolean {
	// Each string takes 9 extra bytes: an 8-byte pointer and the terminating NUL.
	return (
		words.some(({ length }) => length >= MAX_ARG_STRLEN) ||
		words.reduce((sum, { length }) => sum + length + 9, 0) > ARG_MAX
	);
}

/**
 * CPU steps charged per argument. This bounds the cost of long chains of wrappers such as `timeout`, which each copy
 * the arguments.
 */
const STEPS_PER_ARGUMENT = 2;

/** Runs a program or script in the shell's own process, without forking. */
function* runInProcess(
	shell: Interpreter,
	found: Exclude<LookupResult, { kind: 'failure' }>,
	argv: readonly string[],
	environment: Map<string, string>
): Process<number> {
	spend(STEPS_PER_ARGUMENT * argv.length);
	const entry = processesOf(shell.machine).find(shell.ownPid);
	if (entry) {
		entry.command = argv.join(' ');
		entry.program = { argv, readsTerminal: shell.descriptors.get(0)?.terminal !== undefined };
	}
	if (found.kind === 'program') {
		return yield* runProgram(found.program, new ProgramSys(shell, argv, environment));
	}
	const path = argv[0]!.includes('/') ? argv[0]! : found.path;
	if (found.interpreter) {
		const { program, words } = found.interpreter;
		return yield* runProgram(program, new ProgramSys(shell, [...words, path, ...argv.slice(1)], environment));
	}
	const script = new Interpreter({
		machine: shell.machine,
		scope: shell.scope,
		descriptors: shareDescriptors(shell.descriptors),
		environment,
		cwd: shell.cwd,
		name: path,
		dialect: shell.dialect,
		positional: argv.slice(1),
		style: 'line',
		group: shell.group,
		pid: shell.ownPid,
		parentPid: shell.parentPid
	});
	return yield* script.asProcess(() => script.runText(found.content));
}

/** Implements `exec`. With a command, replaces the shell. Without a command, makes the redirections permanent. */
function* runExec(shell: Interpreter, args: readonly string[], redirects: readonly Redirection[]): Process<number> {
	if (redirects.length > 0 && !(yield* applyRedirectsPermanently(shell, redirects))) {
		if (shell.hasJobControl) return 1;
		throw new Jump('exit', 1);
	}
	if (args.length === 0) return 0;
	const found = find(shell, args[0]!, []);
	if (found.kind === 'failure') {
		yield* shell.printError(`exec: ${args[0]}: ${found.code === 127 ? 'not found' : `cannot execute: ${found.text}`}`);
		if (shell.hasJobControl) return found.code;
		throw new Jump('exit', found.code);
	}
	// Only replace the process if it is a container's PID 1, because the new program must receive the container's
	// signals.
	const replaces = shell.isProcess && shell.ownPid === 1;
	const status = yield* runFound(shell, found, args, [], args.join(' '), { replaces });
	throw new Jump('exit', status);
}

function* redirected(shell: Interpreter, redirects: readonly Redirection[]): Process<(() => void) | undefined> {
	return redirects.length === 0 ? () => {} : yield* applyRedirects(shell, redirects);
}

/** Expands a word, with a fast path for plain literals. */
function* expandArgument(shell: Interpreter, word: Word): Process<string[]> {
	if (!word.parts && !/[\\~]/.test(word.text)) return [word.text];
	return yield* expandWords(shell, [word]);
}

function* expandArguments(
	shell: Interpreter,
	node: Command
): Process<{ words: string[]; arrays: [string, readonly Word[]][] }> {
	const words: string[] = [];
	const arrays: [string, readonly Word[]][] = [];
	let size = 0;
	const add = (word: string): void => {
		requireMemory((size += word.length + WORD_SIZE));
		words.push(word);
	};
	if (node.name) (yield* expandArgument(shell, node.name)).forEach(add);
	for (const arg of node.args) {
		if (arg.type === 'Word') (yield* expandArgument(shell, arg)).forEach(add);
		else if (arg.value.type === 'Word')
			add(`${arg.name}=${yield* expandText(shell, arg.value, { isAssignment: true })}`);
		else {
			words.push(arg.name);
			arrays.push([arg.name, arg.value.elements]);
		}
	}
	return { words, arrays };
}

/** Quotes a word if it contains special characters, for the output of `set -x`. */
export function quoteIfNeeded(word: string): string {
	return /^[\w@%+=:,./-]+$/.test(word) ? word : quoteForShell(word);
}

/**
 * Returns the alias text for the command's name, or undefined if no alias applies. Only interactive shells expand
 * aliases.
 */
function aliasOf(shell: Interpreter, node: Command): string | undefined {
	if (shell.style !== 'interactive' || !node.name || shell.aliases.size === 0) return undefined;
	const value = shell.aliases.get(node.name.text);
	if (value === undefined || shell.expandingAliases.has(node.name.text)) return undefined;
	return node.redirects.some((redirect) => redirect.type === 'HereDoc') ? undefined : value;
}

function* runAlias(shell: Interpreter, node: Command, value: string): Process<number> {
	const name = node.name!.text;
	const before = shell.source.slice(node.pos, node.name!.pos);
	const after = shell.source.slice(node.name!.end, node.end);
	shell.expandingAliases.add(name);
	try {
		return yield* shell.evaluate(`${before}${value}${after}`);
	} finally {
		shell.expandingAliases.delete(name);
	}
}
