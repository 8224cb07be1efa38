// Tells from a command's syntax what it can change. Whatever isn't known to be harmless counts as a change.
import { forEachChild, parse, type Command, type SyntaxNode } from 'unbash';
import { memoized } from '../../sim/memo.ts';
import { dockerCommand, dockerWords } from '../snapshot/programs.ts';
import { usesClientMachine } from './client-machine.ts';
import { FILTERS, onlyReads, PURE } from './reading-programs.ts';

const set = (names: string): ReadonlySet<string> => new Set(names.split(/\s+/));

/** Commands that show something, or only change the shell that runs them. */
const LOOKS_AROUND = set('[ cd clear export help history man test tree type unset which');
/** Programs that only show something if they have no arguments. */
const LOOKS_IF_BARE = set('env visitors');

/** Programs that run their arguments, with the options of theirs that take a value. */
const WRAPPERS = new Map([
	['timeout', /^-[sk]$/],
	['watch', /^-n$/],
	['xargs', /^-[nIPLd]$/]
]);

/** Returns true if no command of a line changes anything. */
export function changesNothing(line: string): boolean {
	return everyCommand(line, (words) => onlyReads(words[0] === 'sudo' ? words.slice(1) : words));
}

/** Returns true if a line can't change the cluster or its files. Unlike for `changesNothing`, it may change its shell. */
export const onlyLooks = memoized((line: string): boolean =>
	everyCommand(
		line,
		(all) => {
			const words = all[0] === 'sudo' ? all.slice(1) : all;
			const [name, ...args] = words;
			if (name === undefined || LOOKS_AROUND.has(name) || args.at(-1) === '--help') return true;
			return (args.length === 0 && LOOKS_IF_BARE.has(name)) || onlyReads(words);
		},
		true
	)
);

/** Returns the programs of a line, also those in pipes, loops and substitutions. Docker's are named like `docker ps`. */
export const programsIn = memoized((line: string): { name: string; args: string[] }[] => {
	const programs: { name: string; args: string[] }[] = [];
	const visit = (node: SyntaxNode): void => {
		if (node.type === 'Command') {
			const words = wordsOf(node).filter((word, i) => i > 0 || word !== 'sudo');
			const forDocker = dockerWords(words);
			programs.push(forDocker ? dockerCommand(forDocker) : { name: words[0] ?? '', args: words.slice(1) });
		}
		forEachChild(node, visit);
	};
	visit(parse(line));
	return programs;
});

/** Returns true if a line redirects some of its output to a file. */
export function redirectsToFile(line: string): boolean {
	let isRedirected = false;
	const visit = (node: SyntaxNode): void => {
		if (node.type === 'Redirect' && /^&?>[>|]?$/.test(node.operator))
			isRedirected ||= !node.target?.value.startsWith('/dev/');
		forEachChild(node, visit);
	};
	visit(parse(line));
	return isRedirected;
}

/**
 * Returns true if a line only needs a docker client, so that it does the same on any computer whose client points at the
 * engine. `sudo docker` doesn't count, because sudo drops the variables that choose the engine.
 * @param mayLook true to also allow commands that look at the computer that runs the line
 */
export function onlyTalksToDocker(line: string, mayLook = false): boolean {
	return everyCommand(line, (words, isPiped) => {
		const [name, ...args] = words;
		if (name === undefined || name === 'export' || PURE.has(name)) return true;
		if (name === 'docker') return !usesClientMachine(args);
		return (mayLook || (isPiped && FILTERS.has(name))) && onlyReads(words);
	});
}

/**
 * Tests each command of a line, also in loops and substitutions. Returns false if the line can't be parsed, redirects to or
 * from a file, or sets a variable that chooses programs or engines.
 * @param maySetAny true to allow those variables
 */
function everyCommand(line: string, test: (words: string[], isPiped: boolean) => boolean, maySetAny = false): boolean {
	const passes = (node: SyntaxNode, isPiped: boolean): boolean => {
		if (node.type === 'Redirect') {
			const harmless = node.operator.endsWith('&') ? /^(?:[\d-]|\/dev\/null)$/ : /^\/dev\/(?:null|stdout|stderr)$/;
			return harmless.test(node.target?.value ?? '');
		}
		if (node.type === 'Assignment' && !maySetAny && /^(?:DOCKER_\w+|PATH|HOME)\+?=/.test(node.text)) return false;
		if (
			node.type === 'Command' &&
			!test(wordsOf(node), isPiped || node.redirects.some(({ type }) => type !== 'Redirect'))
		)
			return false;
		const children: SyntaxNode[] = [];
		forEachChild(node, (child) => void children.push(child));
		return children.every((child) => passes(child, node.type === 'Pipeline' && child !== node.commands[0]));
	};
	const script = parse(line);
	return !script.errors?.length && passes(script, false);
}

/** Returns the words of the program that a command runs, without wrappers such as `timeout 5`. */
function wordsOf({ name, args }: Command): string[] {
	const words = [...(name ? [name] : []), ...args].map((word) => (word.type === 'Word' ? word.value : word.text));
	// `watch` hands its arguments to a shell.
	while (WRAPPERS.has(words[0] ?? '') && !(words[0] === 'watch' && /[;&|<>`$]/.test(words.join()))) {
		const takesValue = WRAPPERS.get(words.shift()!)!;
		while (/^[-\d]/.test(words[0] ?? '')) words.splice(0, takesValue.test(words[0]!) ? 2 : 1);
	}
	return words;
}
