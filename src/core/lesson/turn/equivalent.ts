// Builds CEL expressions that recognize a lesson's command even if the learner spells it differently.
import { needsManager } from '../../view/needs-manager.ts';
import type { BlockOf } from '../lesson-types.ts';
import { matchesProgram } from '../expressions/program-pattern.ts';
import { parseProgram } from '../script/parse-command.ts';
import { simpleCommands } from '../script/simple-commands.ts';
import { dockerCommand, type ProgramFacts } from '../snapshot/programs.ts';

type Program = Pick<ProgramFacts, 'machine' | 'container' | 'name' | 'args'>;

/** Matches helper programs that only feed, filter or wait for a command line's main program. */
const HELPERS = /^(?:awk|cat|cd|cut|echo|export|grep|head|printf|sed|sleep|sort|tail|true|wc|yes)$/;
/** Boolean flags that change a command's effect. Programs other than docker have `-f`, too. */
const SWITCHES = ['--force|-f', '--prune', '--with-registry-auth', '--rollback', '--ingress', '--push'];
/** Options that are ignored when comparing commands, because they only affect output or timeouts. */
const INCIDENTAL: readonly [program: RegExp, option: RegExp][] = [
	[/^docker /, /^--(?:format|filter|tail|detach)$/],
	[/^docker .*\b(?:ps|ls|inspect)$/, /^-q?f$/],
	[/^curl$/, /^-[mow]$/],
	[/^nc$/, /^-w$/],
	[/^ping$/, /^-[cW]$/]
];
const ALIASES: Readonly<Record<string, string>> = { 'apt-get': 'apt-get|apt' };
/** Matches commands that pass everything after the image to the container. */
const TAKES_IMAGE = /^docker (?:run|create|service create)$/;
/** Matches literal words, which have no shell expansions or pattern syntax. */
const LITERAL = /^[\w@%+=:,./-]+$/;

/**
 * Returns a CEL expression that is true once the learner has run an equivalent command, or '' if the command runs no
 * program.
 * @param earlier the step's earlier commands. A command that appears twice must be run twice.
 */
export function equivalentOf(card: BlockOf<'command'>, earlier: readonly BlockOf<'command'>[]): string {
	const before = earlier.filter((one) => card.isMeantToFail ?? !one.isMeantToFail).flatMap(programsOf);
	const conditions = programsOf(card).map((program) => {
		const patterns = [program, ...synonymsOf(program)].map(patternOf);
		const wanted = [
			// Accept exit code 130 too, because Ctrl-C only stops the client from waiting.
			...(card.isMeantToFail ? [] : ['p.code in [0, 130]']),
			// An option after the image has the card's words, but Docker passes it to the container.
			...(endsWithImage(program) ? ['operands(p).size() <= 1'] : [])
		];
		const filter = wanted.length > 0 ? `.filter(p, ${wanted.join(' && ')})` : '';
		const list = patterns.length > 1 ? `['${patterns.join("', '")}']` : `'${patterns[0]}'`;
		const earlierRuns = before.filter((one) => patterns.some((pattern) => matchesProgram(one, pattern)));
		return `runs(${list})${filter}.size() > ${earlierRuns.length}`;
	});
	return [...conditions, ...secretConditionsOf(card)].join(' && ');
}

/** Returns other docker commands that do everything that the program does. */
function synonymsOf(program: Program): Program[] {
	const { name, args } = program;
	const as = (other: string, ...words: string[]): Program[] => [{ ...program, name: `docker ${other}`, args: words }];
	if (/^docker (?:service|node|network|volume) inspect$/.test(name)) return as('inspect', ...args);
	if (name === 'docker compose' && args.includes('push'))
		return as('compose', ...args.flatMap((word) => (word === 'push' ? ['build', '--push'] : word)));
	if (name === 'docker push') return as('build|buildx', '--push', ...args);
	if (name === 'docker stack services') return as('service ls');
	if (name === 'docker service rollback') return as('service update', '--rollback', ...args);
	if (name === 'docker node promote') return as('node update', '--role', 'manager', ...args);
	if (name === 'docker node demote') return as('node update', '--role', 'worker', ...args);
	const [, service, replicas] = /^([\w.-]+)=(\d+)$/.exec(args.join(' ')) ?? [];
	return name === 'docker service scale' && service ? as('service update', '--replicas', replicas!, service) : [];
}

/** Returns true if the program starts containers, and has nothing after the image. */
const endsWithImage = (program: Program): boolean =>
	TAKES_IMAGE.test(program.name) && parseProgram(program).operands.length === 1;

/** For a card that pipes a word into `docker secret create`, returns the condition that the secret contains it. */
function secretConditionsOf({ command }: BlockOf<'command'>): string[] {
	const [, word, name] = /^(?:echo|printf) ([\w-]+) \| docker secret create ([\w.-]+) -$/.exec(command.text) ?? [];
	return name ? [`(!('${name}' in swarm.secretTexts) || swarm.secretTexts['${name}'].trim() == '${word}')`] : [];
}

function programsOf({ command: { node, text } }: BlockOf<'command'>): Program[] {
	const programs = simpleCommands(text.replace(/\{\{[^{}]*\}\}/g, '$$VALUE')).map((words) =>
		programOf(
			node,
			words.map(({ value }) => value)
		)
	);
	const named = programs.filter(({ machine, name }) => /^[\w. -]+$/.test(`${machine} ${name}`));
	const main = named.filter(({ name }) => !HELPERS.test(name));
	return main.length > 0 ? main : named.slice(0, 1);
}

function programOf(machine: string, [path = '', ...args]: readonly string[]): Program {
	const name = path.replace(/^.*\//m, '');
	const hasOperand = /^[\w./]/.test(args[0] ?? '');
	if (hasOperand && ['sudo', 'sh', 'bash'].includes(name)) return programOf(machine, args);
	if (name === 'ssh' && /^[a-z][\w-]*$/.test(args[0] ?? '') && args.length > 1)
		return programOf(args[0]!, args.slice(1).join(' ').split(' '));
	return { machine, container: '', ...(name === 'docker' ? dockerCommand(args) : { name, args }) };
}

/**
 * Builds a pattern that matches a program's invocation. It uses option values rather than names, because most options
 * have several spellings.
 */
function patternOf({ machine, name, args }: Program): string {
	const words = args.flatMap((word) => /^(--[\w-]+)=(.*)/.exec(word)?.slice(1) ?? word);
	const wanted = words.flatMap((word, i) => {
		if (word.startsWith('-')) return SWITCHES.filter((spellings) => spellings.split('|')[0] === word);
		const option = words[i - 1] ?? '';
		const isIncidental = INCIDENTAL.some(([program, options]) => program.test(name) && options.test(option));
		if (isIncidental || !LITERAL.test(word)) return [];
		const value = word.replace(/^(?:\.\/|http:\/\/)(?=.)|(?<=.)\/$/g, '');
		const attached = /^-\w$/.test(option) ? [option + value] : [];
		return [value, `${value}/`, `*=${value}`, `*/${value}`, `*/${value}/`, `*@${value}`, ...attached].join('|');
	});
	const isSwarmWide = needsManager(name) || name.startsWith('docker network');
	return [...(isSwarmWide ? [] : [`${machine}$`]), ALIASES[name] ?? name, ...wanted].join(' ');
}
