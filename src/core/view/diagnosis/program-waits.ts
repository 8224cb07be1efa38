import { needsManager } from '../needs-manager.ts';
import type { RunningProgram } from '../../trace-events.ts';

/** What a running program waits for. */
export interface ProgramWait {
	/** The program's short name, such as `ping` or `docker service logs`. */
	name: string;
	args: readonly string[];
	/**
	 * 'time' is a sleep or a timeout. 'tasks' and 'manager' both need a leader.
	 */
	waitsFor: 'interrupt' | 'time' | 'next command' | 'tasks' | 'manager' | 'container' | 'answer';
	/** True if the program reads the terminal without showing a prompt, whatever it waits for afterwards. */
	readsSilently: boolean;
}

const DOCKER_GROUP =
	/^(?:buildx|compose|config|container|image|network|node|secret|service|stack|swarm|system|volume)$/;
const WAITS_FOR_TASKS = /^docker (?:service (?:create|update|scale|rollback)|stack (?:deploy|up))$/;
const FILTER = /^(?:cat|grep|sort|wc|head|tail|tee|sed|awk|jq|tr|cut|uniq|xargs|base64)$/;
/** Options without a value, of docker itself, `docker compose`, `run` and `exec`. */
const DOCKER_SWITCH =
	/^-[DPTdiqt]+$|^-[^-].|=|^--(?:debug|detach|init|interactive|no-deps|no-healthcheck|privileged|publish-all|quiet|read-only|rm|tls|tlsverify|tty)$/;
const SSH_SWITCH = /^-[46ACfNnqTtvXx]+$|^-[^-]./;

/** Returns the waits of the innermost programs. A script or a loop only waits for those. */
export function waitsOf(programs: readonly RunningProgram[]): ProgramWait[] {
	return programs.flatMap((program) => {
		const own = waitOf(program.argv, program.readsTerminal);
		if (own.waitsFor === 'interrupt' || own.name === 'timeout' || program.children.length === 0) return own;
		return waitsOf(program.children);
	});
}

function waitOf(argv: readonly string[], readsTerminal: boolean): ProgramWait {
	const { name, args } = commandOf(argv);
	const readsSilently = readsTerminal && (FILTER.test(name) || args.at(-1) === '-');
	// Programs on other machines and in containers aren't reported, so use the command that they were started with.
	const inner = innerCommands(name, args).map((words) => waitOf(words, false).waitsFor);
	const own = kindOf(name, args);
	const decisive = own === 'container' ? (['interrupt'] as const) : (['interrupt', 'tasks', 'time'] as const);
	return { name, args, readsSilently, waitsFor: decisive.find((one) => inner.includes(one)) ?? own };
}

const DETACH = /^-[a-ce-z]*d[a-z]*$|^--(?:detach|wait|no-start)(?:=true)?$/;
const hasOption = (args: readonly string[], option: RegExp): boolean => args.some((arg) => option.test(arg));

/** Returns true if `docker run` or `exec` detaches. Options after the image belong to the container's program. */
const isDetached = (args: readonly string[]): boolean =>
	hasOption(args.slice(0, args.length - operandsOf(args, DOCKER_SWITCH).length), DETACH);

function kindOf(name: string, args: readonly string[]): ProgramWait['waitsFor'] {
	if (isEndless(name, args)) return 'interrupt';
	if (name === 'sleep' || name === 'timeout') return 'time';
	if (/^(?:-?(?:ba)?sh|su|sudo)$/.test(name)) return 'next command';
	if (WAITS_FOR_TASKS.test(name)) return 'tasks';
	// On a manager, even listing networks waits for the leader.
	if (needsManager(name) || name.startsWith('docker network')) return 'manager';
	return isAttached(name, args) ? 'container' : 'answer';
}

function isEndless(name: string, args: readonly string[]): boolean {
	if (/^(?:tail|journalctl|docker .*logs)$/.test(name)) return hasOption(args, /^-[a-eg-z]*f[a-z]*$|^--follow\b/i);
	if (/^docker (?:\w+ )?(?:events|stats)$/.test(name)) return !hasOption(args, /^--(?:until|no-stream)/);
	if (name === 'ping') return !hasOption(args, /^-[a-z]*[cw]/);
	if (name === 'tcpdump') return !hasOption(args, /^-[a-z]*c/);
	if (name === 'sleep') return hasOption(args, /^inf/);
	if (name === 'swarm') return args.includes('manage') || args.includes('join');
	return ['watch', 'top', 'yes', 'while'].includes(name);
}

function isAttached(name: string, args: readonly string[]): boolean {
	if (/^docker (?:\w+ )?run$/.test(name)) return !isDetached(args);
	if (/^docker (?:container )?start$/.test(name)) return hasOption(args, /^-[ai]+$|^--(?:attach|interactive)$/);
	return name === 'docker compose up' ? !hasOption(args, DETACH) : /^docker (?:\w+ )?attach$/.test(name);
}

/** Splits a program's words into its name, with Docker's subcommands, and its arguments. */
function commandOf([path = '', ...rest]: readonly string[]): Pick<ProgramWait, 'name' | 'args'> {
	const program = path.replace(/^.*\//, '');
	if (program === 'sudo' && /^[^-]/.test(rest[0] ?? '')) return commandOf(rest);
	if (program === 'docker-compose') return commandOf(['docker', 'compose', ...rest]);
	if (program !== 'docker') return { name: program, args: rest };
	const [first = '', ...args] = operandsOf(rest, DOCKER_SWITCH);
	if (!DOCKER_GROUP.test(first)) return { name: `docker ${first}`, args };
	const [second = '', ...others] = operandsOf(args, DOCKER_SWITCH);
	return { name: `docker ${first} ${second}`, args: others };
}

/** Skips the leading options. Those that don't match `isSwitch` take the next word as their value. */
function operandsOf(args: readonly string[], isSwitch: RegExp): readonly string[] {
	let i = 0;
	while (args[i]?.startsWith('-')) i += isSwitch.test(args[i]!) ? 1 : 2;
	return args.slice(i);
}

/** Returns the commands that ssh runs on another machine, or that docker runs in a container. */
function innerCommands(name: string, args: readonly string[]): (readonly string[])[] {
	const split = (line: string): string[][] => line.split(/[;&|]+/).map((part) => part.trim().split(/\s+/));
	if (name === 'ssh') return split(operandsOf(args, SSH_SWITCH).slice(1).join(' '));
	if (!/^docker (?:\w+ )?(?:run|exec)$/.test(name) || isDetached(args)) return [];
	const [image = '', ...words] = operandsOf(args, DOCKER_SWITCH);
	if (/^swarm(?::|$)/.test(image)) return [['swarm', ...words]];
	return /sh$/.test(words[0] ?? '') && words[1] === '-c' ? split(words[2] ?? '') : [words];
}
