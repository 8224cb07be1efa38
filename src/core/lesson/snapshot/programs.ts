import type { StartedProgram } from '../../sim/observer.ts';
import type { ClusterView } from '../../view/cluster.ts';
import type { TaskSummary } from '../../trace-events.ts';

/** A finished program, whether it was typed directly or run by a script, a pipeline or `docker exec`. */
export interface ProgramFacts {
	/** The machine that the program ran on. */
	machine: string;
	/**
	 * The container that the program ran in: a task name such as `web.1`, a container name, or '' for the machine itself.
	 */
	container: string;
	/** The program's name. Docker commands are normalized, so `docker container ls` is reported as `docker ps`, and `docker stack up` as `docker stack deploy`. */
	name: string;
	/** The arguments. In Docker commands, IDs and ID prefixes are replaced by the objects' names. */
	args: string[];
	/** The arguments that aren't options, as absolute paths. Empty for Docker commands. */
	files: string[];
	/** The exit code. */
	code: number;
	/** The start time, in virtual seconds. */
	started: number;
	/** The end time, in virtual seconds. */
	ended: number;
	/** Whether the machine's Docker daemon was running when the program started. */
	docker: boolean;
}

const GROUPS = new Set(
	'config container context image network node secret service stack swarm system volume'.split(' ')
);
/** Global docker options that take a value. */
const WITH_VALUE = new Set(['-H', '--host', '-c', '--context', '--config', '-l', '--log-level']);
const SHORT: Readonly<Record<string, string>> = {
	'container ls': 'ps',
	'container ps': 'ps',
	'image ls': 'images',
	'image rm': 'rmi'
};

/**
 * Splits a docker command into the name that expressions know it by, and its arguments. All ways of showing help become
 * `docker help`, and so does `docker --version`. This works without the client's code; spellings.ts resolves the remaining aliases.
 */
export function dockerCommand(words: readonly string[]): { name: string; args: string[] } {
	if (words.length === 1 && ['--version', '-v'].includes(words[0]!))
		return { name: 'docker help', args: ['--version'] };
	const rest = [...words];
	while (rest[0]?.startsWith('-') && rest[0] !== '--help') rest.splice(0, WITH_VALUE.has(rest[0]) ? 2 : 1);
	if (rest.length === 0 || rest.includes('--help')) return { name: 'docker help', args: rest.filter(isNoOption) };
	const [first, second] = rest as [string, string | undefined];
	if (!GROUPS.has(first)) return { name: `docker ${first}`, args: rest.slice(1) };
	if (second === undefined) return { name: 'docker help', args: [first] };
	const path = `${first} ${second === 'list' ? 'ls' : second === 'remove' ? 'rm' : second}`;
	const isOld = first === 'container' || first === 'image' || path === 'system info';
	return { name: `docker ${SHORT[path] ?? (isOld ? path.slice(first.length + 1) : path)}`, args: rest.slice(2) };
}

const programName = (argv: readonly string[]): string => (argv[0] ?? '').replace(/^.*\//m, '');

/** Returns the arguments of the docker client, or undefined for any other program. */
export function dockerWords(argv: readonly string[]): string[] | undefined {
	if (programName(argv) === 'docker-compose') return ['compose', ...argv.slice(1)];
	return programName(argv) === 'docker' ? argv.slice(1) : undefined;
}

function isNoOption(word: string): boolean {
	return !word.startsWith('-');
}

/** Describes a program that is starting. The caller updates `code` and `ended` when it exits. */
export function programFacts(view: ClusterView, { machine, container, argv, cwd }: StartedProgram): ProgramFacts {
	const words = dockerWords(argv);
	const isDocker = words !== undefined;
	const { name, args } = isDocker ? dockerCommand(words) : { name: programName(argv), args: argv.slice(1) };
	return {
		machine,
		container: container === '' ? '' : containerName(view, machine, container),
		name,
		args: isDocker ? args.map((word) => nameOf(view, machine, word)) : args,
		files: isDocker ? [] : args.filter(isNoOption).map((word) => absolute(word, cwd)),
		code: 0,
		started: view.now / 1000,
		ended: view.now / 1000,
		docker: view.machines.get(machine)?.daemon === 'up'
	};
}

function absolute(path: string, cwd: string): string {
	return `${path.startsWith('/') ? '' : cwd.replace(/\/$/, '')}/${path.replace(/^(\.?\/)+/, '')}`.replace(/\/$/, '');
}

function containerName(view: ClusterView, machine: string, id: string): string {
	const container = view.machines.get(machine)?.containers.get(id);
	const task = container && view.bestStore()?.tasks.get(container.taskId);
	return task ? taskName(view, task) : (container?.name ?? '');
}

function taskName(view: ClusterView, { slot, name, serviceId }: TaskSummary): string {
	return slot > 0 ? name : (view.bestStore()?.services.get(serviceId)?.name ?? name);
}

/**
 * Resolves an ID, an ID prefix or a full container name to the object's short name. Other words are returned unchanged.
 */
function nameOf(view: ClusterView, machine: string, word: string): string {
	for (const { id, name } of view.machines.get(machine)?.containers.values() ?? [])
		if (name === word) return containerName(view, machine, id);
	const store = view.bestStore();
	if (!/^[a-z0-9]{2,}$/.test(word)) return word;
	const names = [...(store?.services.values() ?? []), ...(store?.networks.values() ?? [])].map(({ name }) => name);
	if (names.includes(word) || view.machines.has(word)) return word;
	const isIt = ({ id }: { id: string }): boolean => id.startsWith(word);
	const container = [...(view.machines.get(machine)?.containers.values() ?? [])].find(isIt);
	if (container) return containerName(view, machine, container.id);
	const task = [...(store?.tasks.values() ?? [])].find(isIt);
	if (task) return taskName(view, task);
	const node = [...(store?.nodes.values() ?? [])].find(isIt);
	const other = [...(store?.services.values() ?? []), ...(store?.networks.values() ?? [])].find(isIt);
	return node?.hostname ?? other?.name ?? word;
}
