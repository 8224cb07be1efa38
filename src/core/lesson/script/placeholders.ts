import type { ClusterView } from '../../view/cluster.ts';

/**
 * A placeholder for something that the author can't know in advance, such as `{{worker-token}}`. It's filled in from the
 * state of the cluster, so that learners don't have to copy the value by hand.
 */
interface PlaceholderKind {
	/** The name of the placeholder's argument, for error messages. Empty if it takes no argument. */
	argument: '' | 'TASK' | 'SERVICE' | 'MACHINE';
	/** Returns the placeholder's value, or an empty string if it isn't available yet. */
	value(view: ClusterView, machine: string, argument: string): string;
}

const PLACEHOLDERS: Readonly<Record<string, PlaceholderKind>> = {
	'worker-token': { argument: '', value: (view) => view.bestStore()?.swarm?.workerToken ?? '' },
	'manager-token': { argument: '', value: (view) => view.bestStore()?.swarm?.managerToken ?? '' },
	'unlock-key': { argument: '', value: (view) => view.bestStore()?.swarm?.unlockKey ?? '' },
	/** The latest token issued by Docker Hub's discovery service, for standalone Swarm. */
	'cluster-token': { argument: '', value: (view) => view.classic.tokens.at(-1) ?? '' },
	/** `{{node-address mgr1}}` is the machine's IPv4 address. A real engine only reports it after joining a swarm. */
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

/** Matches only known placeholder names, because Go templates such as `{{end}}` use the same braces. */
export const PLACEHOLDER = new RegExp(`\\{\\{ *(${Object.keys(PLACEHOLDERS).join('|')})(?: +([\\w.-]+))? *\\}\\}`, 'g');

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

/** Substitutes a command's placeholders. Placeholders that have no value yet are left unchanged. */
export function fillCommand(text: string, machine: string, view: ClusterView): string {
	return text.replace(
		PLACEHOLDER,
		(placeholder, name: string, argument = '') =>
			PLACEHOLDERS[name]!.value(view, machine, String(argument)) || placeholder
	);
}

/** A parsed placeholder. For example, `{{container web}}` has the name `container` and the argument `web`. */
interface Placeholder {
	name: string;
	argument: string;
}

/** Returns the command's first placeholder that has no value yet, if any. */
export function firstUnfilledPlaceholder(text: string, machine: string, view: ClusterView): Placeholder | undefined {
	for (const [, name = '', argument = ''] of text.matchAll(PLACEHOLDER))
		if (PLACEHOLDERS[name]!.value(view, machine, argument) === '') return { name, argument };
	return undefined;
}

/**
 * Formats a command for display, substituting placeholders and shortening long values.
 * @param wordsFor returns a description of a placeholder that has no value yet
 */
export function showCommand(
	text: string,
	machine: string,
	view: ClusterView,
	wordsFor?: (name: string, argument: string) => string
): string {
	return text.replace(PLACEHOLDER, (placeholder, name: string, argument = '') => {
		const value = fillCommand(placeholder, machine, view);
		if (value === placeholder && wordsFor) return `‹${wordsFor(name, String(argument))}›`;
		return value === placeholder ? value : shorten(value);
	});
}

/**
 * Formats a command that has already run, using the values in the executed `line`. If `line` contains no ID or token,
 * the learner guessed the value, so the placeholders are shown instead.
 */
export function showRun(text: string, line: string): string {
	return text.search(PLACEHOLDER) < 0 || !/[a-z\d]{12}|SWM/.test(line)
		? text
		: line.replace(/\S+/g, (word) => (text.includes(word) ? word : shorten(word)));
}

const shorten = (value: string): string => (value.length > 44 ? `${value.slice(0, 16)}…${value.slice(-8)}` : value);

/** Returns an error message if the command has an invalid placeholder. */
export function placeholderProblem(text: string): string | undefined {
	const known = Object.entries(PLACEHOLDERS).map(([id, { argument }]) => `{{${argument ? `${id} ${argument}` : id}}}`);
	for (const [placeholder, name = '', argument] of text.matchAll(
		/\{\{ *([a-z]+(?:-[a-z]+)*)(?: +([A-Za-z][\w.-]*))? *\}\}/g
	)) {
		const row = PLACEHOLDERS[name];
		const isTemplate = !row && !name.includes('-');
		if (!isTemplate && (argument !== undefined) !== ((row?.argument ?? '') !== ''))
			return `unknown placeholder \`${placeholder}\`. Allowed: ${known.join(', ')}.`;
		if (!isTemplate && !row) return `no blank \`${placeholder}\`. Allowed: ${known.join(', ')}.`;
	}
	return undefined;
}
