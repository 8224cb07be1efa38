import type { Redirection, Word } from 'unbash';
import { FileError } from '../../sim/fs/files.ts';
import type { Process } from '../../sim/process.ts';
import { openPath, openText, type OpenFile, type OpenMode } from '../process/descriptors.ts';
import { expandHereDocument, expandText, expandWords } from '../expansion/expand.ts';
import type { Interpreter } from './interpreter.ts';
import { ShellError } from './shell-error.ts';
import { socketPathsModule } from './socket-paths.ts';

const MODES: Readonly<Record<string, OpenMode>> = {
	'<': 'read',
	'>': 'write',
	'>|': 'write',
	'>>': 'append',
	'<>': 'both',
	'&>': 'write',
	'&>>': 'append'
};

/**
 * Applies redirections from left to right, and returns a function that undoes them. If one fails, it prints the error,
 * undoes the others and returns undefined.
 */
export function* applyRedirects(
	shell: Interpreter,
	redirects: readonly Redirection[]
): Process<(() => void) | undefined> {
	const saved: [number, OpenFile | undefined][] = [];
	const put = (fd: number, file: OpenFile | undefined): void => {
		saved.push([fd, shell.descriptors.get(fd)]);
		if (file) shell.descriptors.set(fd, file);
		else shell.descriptors.delete(fd);
	};
	const undo = (): void => {
		for (const [fd, file] of saved.splice(0).reverse()) {
			shell.descriptors.get(fd)?.release();
			if (file) shell.descriptors.set(fd, file);
			else shell.descriptors.delete(fd);
		}
	};
	for (const redirect of redirects) {
		const problem = yield* applyOne(shell, redirect, put);
		if (problem === undefined) continue;
		yield* shell.printError(problem);
		undo();
		return undefined;
	}
	return undo;
}

/** Applies redirections permanently, as in `exec > file`. Returns false if one fails. */
export function* applyRedirectsPermanently(shell: Interpreter, redirects: readonly Redirection[]): Process<boolean> {
	for (const redirect of redirects) {
		const put = (fd: number, file: OpenFile | undefined): void => {
			shell.descriptors.get(fd)?.release();
			if (file) shell.descriptors.set(fd, file);
			else shell.descriptors.delete(fd);
		};
		const problem = yield* applyOne(shell, redirect, put);
		if (problem === undefined) continue;
		yield* shell.printError(problem);
		return false;
	}
	return true;
}

type Put = (fd: number, file: OpenFile | undefined) => void;

/** Applies one redirection. Returns an error message, or undefined on success. */
function* applyOne(shell: Interpreter, redirect: Redirection, put: Put): Process<string | undefined> {
	if (redirect.descriptor?.type === 'FileDescriptorVariable')
		throw new ShellError('swarmlab does not simulate {name}> redirections');
	const given = redirect.descriptor?.value;
	if (redirect.type === 'HereDoc') {
		put(given ?? 0, openText(yield* expandHereDocument(shell, redirect)));
		return undefined;
	}
	if (!redirect.target) return undefined;
	if (redirect.type === 'HereString') {
		put(given ?? 0, openText(`${yield* expandText(shell, redirect.target)}\n`));
		return undefined;
	}
	const names = yield* expandWords(shell, [redirect.target]);
	if (names.length !== 1) return `${redirect.target.text}: ambiguous redirect`;
	const target = names[0]!;
	const { operator } = redirect;
	const isBoth = operator.startsWith('&>') || (operator === '>&' && given === undefined && !/^(\d+-?|-)$/.test(target));
	if ((operator === '>&' || operator === '<&') && !isBoth)
		return duplicate(shell, redirect.target, target, given ?? (operator === '>&' ? 1 : 0), put);
	let file: OpenFile | undefined;
	if (shell.dialect === 'bash' && /^\/dev\/(tcp|udp)\/.*\//.test(target)) {
		const socket = yield* (yield* socketPathsModule.load()).openSocketPath(shell, target);
		if (Array.isArray(socket)) {
			const [what, why, error] = socket;
			const prefix = what === 'connect' ? shell.prefix().replace(/line \d+: $/, '') : shell.prefix();
			yield* shell.write(2, `${prefix}${what}: ${why}\n`);
			return `${target}: ${error}`;
		}
		file = socket;
	}
	try {
		if (operator === '>' && shell.options.has('noclobber') && existsAsFile(shell, target))
			return `${target}: cannot overwrite existing file`;
		file ??= openPath(
			shell.machine,
			shell.cwd,
			target,
			isBoth && operator === '>&' ? 'write' : MODES[operator]!,
			0o666 & ~shell.umask,
			shell.descriptors
		);
	} catch (error) {
		if (error instanceof FileError) return openFailure(shell, target, operator === '<', error);
		throw error;
	}
	put(given ?? (operator.startsWith('<') ? 0 : 1), file);
	if (isBoth) put(2, file.retain());
	return undefined;
}

function openFailure({ dialect }: Interpreter, path: string, isReading: boolean, error: FileError): string {
	if (dialect === 'bash') return `${path}: ${error.text}`;
	const words =
		dialect === 'ash'
			? { cannot: "can't", noFile: 'no such file', noDirectory: 'nonexistent directory' }
			: { cannot: 'cannot', noFile: 'No such file', noDirectory: 'Directory nonexistent' };
	const isMissing = error.code === 'ENOENT' || error.code === 'ENOTDIR';
	const why = !isMissing ? error.text : isReading ? words.noFile : words.noDirectory;
	return `${words.cannot} ${isReading ? 'open' : 'create'} ${path}: ${why}`;
}

function duplicate(shell: Interpreter, word: Word, target: string, fd: number, put: Put): string | undefined {
	if (target === '-') {
		put(fd, undefined);
		return undefined;
	}
	const moves = target.endsWith('-');
	const number = Number(target.replace(/-$/, ''));
	if (!/^\d+-?$/.test(target)) return `${word.text}: ambiguous redirect`;
	const source = shell.descriptors.get(number);
	if (!source) return `${target}: Bad file descriptor`;
	put(fd, source.retain());
	if (moves && number !== fd) put(number, undefined);
	return undefined;
}

function existsAsFile(shell: Interpreter, path: string): boolean {
	const absolute = path.startsWith('/') ? path : `${shell.cwd}/${path}`;
	return !absolute.startsWith('/dev/') && shell.machine.files.exists(absolute);
}
