import { commentText, shellQuote, singleQuoted } from '../../../formats/shell-quote.ts';
import { addressOf, joinsAtStart, type ClusterShape } from '../../../world/cluster-shape.ts';
import { HOME } from '../../../world/file-inputs.ts';
import { shortPath } from '../../files/file-names.ts';
import type { CommandPart } from '../real-values.ts';
import { INTERRUPTED, type Failure } from '../strict/failures.ts';
import type { FileFinder } from '../strict/script-files.ts';
import { strictCommand } from '../strict/strict-command.ts';
import type { Credential, Source } from './credentials.ts';
import { lineOf } from './effects.ts';
import type { Program, TypedCommand } from './history.ts';
import type { Command } from './plan.ts';
import { protectingLines } from './private-files.ts';
import { variableOf, wholeAddressOf } from './settings.ts';

/** Replaces simulated addresses, tokens and hidden values with placeholders. A string is neither a file nor a command. */
export type Generalize = (source: Source | string, machine: string) => string;

export interface LineContext {
	cluster: ClusterShape;
	credentials: readonly Credential[];
	generalize: Generalize;
	findFile: FileFinder;
	/** The machine that has created the swarm. */
	manager: string;
}

const SYSTEM_TOOLS = /^(apt(-get|-mark)?|ufw|ip6?tables|systemctl|hostnamectl|ip)$/;
const ASSIGNED = /^(?:export )?(\w+)=/;

/** Returns the setup.sh lines that create the lesson's initial swarm. */
export function swarmSetupLines({ formed, machines }: ClusterShape): string[] {
	const [first, ...others] = formed ? machines.filter(joinsAtStart) : [];
	if (!first) return [];
	const address = (name: string): string => `__ADDRESS_${variableOf(name)}__`;
	return [
		`run ${first.name} 'docker swarm init --advertise-addr ${address(first.name)} --default-addr-pool 10.20.0.0/16'`,
		...others.map(
			({ name, role }) =>
				`run ${name} 'docker swarm join --advertise-addr ${address(name)} --token __${role.toUpperCase()}_TOKEN__ ${address(first.name)}:2377'`
		)
	];
}

/** Converts a command to lines of setup.sh. */
export function commandLines(command: Command, context: LineContext): string[] {
	const { typed, changes } = command;
	const { text, allowsFailure } = commandText(command, context);
	const isOwnComputer = (name: string): boolean =>
		context.cluster.machines.some((one) => one.outside && one.name === name);
	if (
		changes.some(
			({ machine, container, name }) => isOwnComputer(machine) && container === '' && SYSTEM_TOOLS.test(name)
		)
	)
		return [`# Skipped, because it would change your own computer's system: ${commentText(text)}`];
	const made = context.credentials.find(({ source }) => source === typed);
	const file = made && typed.written.find((one) => one.text?.includes(made.value));
	if (made && !file) {
		const name = ASSIGNED.exec(typed.text)?.[1];
		return [
			`remember ${made.name} ${typed.machine} ${quoted(name === undefined ? text : `${text} && echo "$${name}"`)}`
		];
	}
	const has = (pattern: RegExp): boolean => changes.some(({ name }) => pattern.test(name));
	const { before, after } = protectingLines(typed, context.generalize);
	return [
		...before,
		...(allowsFailure
			? ['# Part of the next command failed in your session, so the same failure is allowed here.']
			: []),
		`${verbFor(command)} ${machineFor(typed)} ${quoted(text)}`,
		...after,
		...(file
			? [
					`remember ${made.name} ${file.machine} ${quoted(`set -o pipefail; grep . ${shellQuote(context.generalize(shortPath(file.path), ''))} | tail -n 1${file.text!.includes(`=${made.value}`) ? ' | cut -d= -f2-' : ''}`)}`
				]
			: []),
		...(has(/^docker (stack|network) rm$/) ? ['sleep 15'] : []),
		...changes.flatMap((one) => ingressLines(one, context.manager)),
		// Sleep after restarting Docker, so that the manager can rejoin before the next manager restarts.
		...(changes.some((one) => /^(systemctl restart docker|service docker restart)/.test(lineOf(one)))
			? ['sleep 30']
			: []),
		...(has(/^docker (stack (deploy|up)|service)/) ? ['settle'] : [])
	];
}

/** If a program creates an ingress network, returns the lines that make all nodes join it. */
function ingressLines({ name, args }: Program, manager: string): string[] {
	if (name !== 'docker network create' || !args.some((word) => /^--ingress(=true)?$/.test(word))) return [];
	return [
		'# Nodes only join a new ingress network when they are updated or get a task.',
		`retry ${manager} 'ids=$(docker node ls -q) && for id in $ids; do docker node update $id || exit; done'`
	];
}

const quoted = (text: string): string =>
	text.includes("'") && !/["$`\\!]/.test(text) ? `"${text}"` : singleQuoted(text);

function commandText({ typed, definitions }: Command, context: LineContext): ReturnType<typeof strictCommand> {
	const { cluster, credentials, generalize, findFile } = context;
	const textOf = (one: TypedCommand): string => generalize({ text: typedText(one, cluster) }, one.machine);
	const before = definitions.map((one) => {
		const made = credentials.find(({ source }) => source === one);
		if (made) return `${ASSIGNED.exec(one.text)?.[0] ?? ''}'__${made.name}__'; `;
		return one.text.startsWith('alias ') ? `shopt -s expand_aliases; ${textOf(one)}\n` : `${textOf(one)}; `;
	});
	if (typed.cwd !== HOME) before.unshift(`cd ${shellQuote(generalize(shortPath(typed.cwd), ''))} || exit; `);
	let text = textOf(typed);
	if (typed.code === INTERRUPTED) text = text.replace(/service (create|update|scale)/, '$& --detach');
	if (!text.includes('|') && typed.programs.some(({ output }) => /\[y[/|]n\]|\(y\|n\)/i.test(output)))
		text = `echo y | ${text}`;
	const failures = [...definitions, typed].flatMap((one) =>
		one.failures.map((failure) => generalized(failure, context))
	);
	// The script has already created the folders for `mkdir`, and doesn't create the files that `rm` discarded.
	const strict = strictCommand(before.join('') + text, { failures, findFile, isIdempotent: true });
	const hasRunApt = typed.programs.some(({ name }) => /^apt(-get)?$/.test(name)) || !/\bdocker /.test(text);
	return {
		...strict,
		text: strict.text
			// Don't let the deploy block, because its image may only be pushed later. `settle` does the waiting instead.
			.replace(/(stack deploy.{0,500}) --detach=false/, '$1')
			// Always pass -y, because the real apt may prompt for dependencies that aren't simulated.
			.replace(/\bapt(-get)? install(?![^;&|\n]{0,500} -\w*y)/g, hasRunApt ? '$& -y' : '$&')
	};
}

/** Gives a failure's variables the values that they have in the exported command. */
function generalized(failure: Failure, { generalize }: LineContext): Failure {
	const variables = Object.entries(failure.variables).map(([name, value]): [string, string] => [
		name,
		generalize(wholeAddressOf(failure.text, name, value), '')
	]);
	return { ...failure, variables: Object.fromEntries(variables) };
}

/** Returns a command with names in place of the simulation's IDs. */
export const typedText = ({ parts }: TypedCommand, cluster: ClusterShape): string =>
	parts.map((part) => partText(part, cluster)).join('');

function partText(part: CommandPart, cluster: ClusterShape): string {
	if (typeof part === 'string') return part;
	switch (part.type) {
		case 'address':
			return addressOf(
				cluster,
				cluster.machines.find(({ name }) => name === part.machine)!
			);
		case 'secret':
			return part.value;
		case 'node':
			return part.name;
		case 'task':
			return `$(docker service ps -q --no-trunc ${part.task && `-f name=${part.task} `}${part.service} | sed -n 1p)`;
		case 'container':
			return `$(docker ps -q -f ${part.filter} | sed -n 1p)`;
		default:
			return part satisfies never;
	}
}

function verbFor({ typed: { text, programs }, changes }: Command): string {
	const asks = programs.some(
		({ name, args, output }) =>
			(/(password|username|country name.{0,80}): /i.test(output) && /^(docker login|htpasswd|openssl)$/.test(name)) ||
			(/^docker (exec|run)$/.test(name) && args.some((word) => /^-(it|ti|t)$/.test(word))) ||
			(name === 'docker secret create' && args.includes('-') && programs.length === 1)
	);
	if (asks && !/[|<]/.test(text)) return 'interact';
	return changes.length > 0 &&
		changes.every(
			({ name, args }) => /^docker (login|push|pull|node)/.test(name) || args.some((word) => /^(--)?push$/.test(word))
		)
		? 'retry'
		: 'run';
}

/**
 * Returns the machine to run a command on. Commands in a task's container look the machine up, because the real swarm
 * may schedule the task elsewhere. Commands with pipes or redirections stay on their original machine.
 */
function machineFor({ machine, text, programs }: TypedCommand): string {
	const task = programs.find((one) => one.machine === machine && /\.\d+$/.test(one.container))?.container;
	return task !== undefined && !/[<>|]/.test(text)
		? `"$(machine_of ${shellQuote(task.replace(/\.\d+$/, ''))})"`
		: machine;
}
