import type { ClusterView } from '../view/cluster.ts';

/**
 * A placeholder for something that the author can't know in advance, such as `{{worker-token}}`. It's filled in from the
 * state of the cluster, so that learners don't have to copy the value by hand.
 */
interface BlankRow {
	/** What follows the name, for messages; '' for nothing. */
	argument: '' | 'TASK' | 'SERVICE' | 'MACHINE';
	/** The value, or '' if there isn't one yet. */
	value(view: ClusterView, machine: string, argument: string): string;
}

const BLANKS: Readonly<Record<string, BlankRow>> = {
	'worker-token': { argument: '', value: (view) => view.bestStore()?.swarm?.workerToken ?? '' },
	'manager-token': { argument: '', value: (view) => view.bestStore()?.swarm?.managerToken ?? '' },
	'unlock-key': { argument: '', value: (view) => view.bestStore()?.swarm?.unlockKey ?? '' },
	/** The latest token issued by Docker Hub's discovery service, for standalone Swarm. */
	'cluster-token': { argument: '', value: (view) => view.classic.tokens.at(-1) ?? '' },
	/** `{{node-address mgr1}}`: its IPv4 address. A real engine only tells it once it's in a swarm. */
	'node-address': {
		argument: 'MACHINE',
		value: (view, _machine, name) => /^[\d.]+$/.exec(view.machines.get(name)?.address ?? '')?.[0] ?? ''
	},
	/** `{{task web.1}}`: the container name of the running task, `web.1.<task ID>`. */
	task: {
		argument: 'TASK',
		value: (view, machine, name) => runningTask(view, machine, (task) => task === name)?.name ?? ''
	},
	/** `{{container redis1}}`: the short ID of one of the service's containers on the machine that runs the command. */
	container: {
		argument: 'SERVICE',
		value: (view, machine, name) =>
			runningTask(view, machine, (task) => task.startsWith(`${name}.`))?.id.slice(0, 12) ?? ''
	}
};

/** Go templates look similar (`{{json .}}`, `{{end}}`), so only these names count. */
const BLANK = new RegExp(`\\{\\{ *(${Object.keys(BLANKS).join('|')})(?: +([\\w.-]+))? *\\}\\}`, 'g');

function runningTask(
	view: ClusterView,
	machine: string,
	fits: (task: string) => boolean
): { id: string; name: string } | undefined {
	const containers = [...(view.machines.get(machine)?.containers.values() ?? [])];
	return containers.find(
		({ name, state, taskId }) => state === 'running' && taskId && fits(name.split('.').slice(0, 2).join('.'))
	);
}

/** The command to type. A placeholder without a value stays as it is. */
export function fillCommand(text: string, machine: string, view: ClusterView): string {
	return text.replace(
		BLANK,
		(blank, name: string, argument = '') => BLANKS[name]!.value(view, machine, String(argument)) || blank
	);
}

/** What a placeholder stands for: `worker-token`, or `container` with the name of a service. */
interface Blank {
	name: string;
	argument: string;
}

/** The first placeholder that has no value yet: something else has to happen first. */
export function emptyBlank(text: string, machine: string, view: ClusterView): Blank | undefined {
	for (const [, name = '', argument = ''] of text.matchAll(BLANK))
		if (BLANKS[name]!.value(view, machine, argument) === '') return { name, argument };
	return undefined;
}

/** The command to show, with long values shortened in the middle. `wordsFor` says what isn't there yet. */
export function showCommand(
	text: string,
	machine: string,
	view: ClusterView,
	wordsFor?: (name: string, argument: string) => string
): string {
	return text.replace(BLANK, (blank, name: string, argument = '') => {
		const value = fillCommand(blank, machine, view);
		if (value === blank && wordsFor) return `‹${wordsFor(name, String(argument))}›`;
		return value === blank ? value : shorten(value);
	});
}

/**
 * The command to show once it has run as `line`. Its placeholders may have other values by now. They're kept if the line has no ID or
 * token, because then the learner has guessed a value.
 */
export function showRun(text: string, line: string): string {
	return text.search(BLANK) < 0 || !/[a-z\d]{12}|SWM/.test(line)
		? text
		: line.replace(/\S+/g, (word) => (text.includes(word) ? word : shorten(word)));
}

const shorten = (value: string): string => (value.length > 44 ? `${value.slice(0, 16)}…${value.slice(-8)}` : value);

/** Whether a line that ran is this command, with any values for its placeholders. The amount of whitespace doesn't matter. */
export function isSameCommand(line: string, text: string): boolean {
	const plain = (command: string): string => command.replace(/\\\n/g, ' ').replace(/\s+/g, ' ').trim();
	// No line break is left, so one can stand for a placeholder.
	const shown = plain(text).replace(BLANK, '\n').split(' ');
	const words = plain(line).split(' ');
	return words.length === shown.length && shown.every((word, i) => hasPieces(words[i]!, word.split('\n')));
}

/** Whether a word consists of these pieces, with at least one character between each two. */
function hasPieces(word: string, [first = '', ...rest]: readonly string[]): boolean {
	const last = rest.pop();
	if (last === undefined) return word === first;
	let end = first.length;
	for (const piece of rest) {
		const at = word.indexOf(piece, end + 1);
		if (at < 0) return false;
		end = at + piece.length;
	}
	return word.startsWith(first) && word.endsWith(last) && word.length - last.length > end;
}

/** What's wrong with a command's placeholders, or undefined. */
export function blankProblem(text: string): string | undefined {
	const known = Object.entries(BLANKS).map(([id, { argument }]) => `{{${argument ? `${id} ${argument}` : id}}}`);
	for (const [blank, name = '', argument] of text.matchAll(
		/\{\{ *([a-z]+(?:-[a-z]+)*)(?: +([A-Za-z][\w.-]*))? *\}\}/g
	)) {
		const row = BLANKS[name];
		const isTemplate = !row && !name.includes('-');
		if (!isTemplate && (argument !== undefined) !== ((row?.argument ?? '') !== ''))
			return `unknown placeholder \`${blank}\`. Allowed: ${known.join(', ')}.`;
		if (!isTemplate && !row) return `no blank \`${blank}\`. Allowed: ${known.join(', ')}.`;
	}
	return undefined;
}
