import type { SheetCommand, SheetFlag, Topic } from '../../app/catalog/cheat-sheet.ts';
import type { Command, Flag } from '../../core/docker/command.ts';
import { treeOf } from '../../core/docker/commands/base-tree.ts';
import { COMMAND_TREE } from '../../core/docker/commands/tree.ts';
import { COMMANDS as COMPOSE_COMMANDS, GLOBAL_FLAGS } from '../../core/docker/compose-plugin/commands/tree.ts';
import { FlagError, parseFlags, type ParsedArguments } from '../../core/docker/flags.ts';
import { ERA_IDS } from '../../core/era/era.ts';
import { quoted, readShell, UNKNOWN } from './shell-commands.ts';

/** A command used in a lesson, with its flags. */
export interface UsedCommand extends Omit<SheetCommand, 'at' | 'flags'> {
	topic: Topic;
	flags: Omit<SheetFlag, 'at'>[];
}

const LATEST_TREE = treeOf(COMMAND_TREE.commands, ERA_IDS.at(-1)!);

/** Maps each cheat sheet topic to Docker's command groups, in display order. */
export const TOPICS: Readonly<Record<Topic, readonly string[]>> = {
	swarm: ['swarm', 'node', 'context'],
	stacks: ['stack', 'compose'],
	services: ['service'],
	images: ['image', 'builder', 'login', 'logout'],
	networks: ['network'],
	secrets: ['secret', 'config'],
	data: ['volume'],
	containers: ['container', 'system', 'inspect', 'version'],
	others: []
};

/** Commands omitted from the cheat sheet: Swarmlab's own commands, and basic shell utilities. */
const UNLISTED = new Set(
	`fault swarmlab visitors [ [[ : . awk break cat cd chmod continue cp cut date echo exit false grep head local ls mkdir mv printf read
	return rm sed seq set shift sleep sort source tail tee test touch tr true uniq unset wait wc`.split(/\s+/)
);
/** Programs that run another command given as their arguments. */
const RUNNERS = new Set(['env', 'ssh', 'sudo', 'time', 'timeout', 'watch', 'xargs']);
const SHELLS = new Set(['sh', 'bash']);
/** Maximum length of an example in characters, to keep entries compact. */
const MAX_EXAMPLE_LENGTH = 44;

/** Extracts the commands from a command line or script. Skips commands that the latest Docker version would reject. */
export const commandsIn = (text: string): UsedCommand[] => readShell(text).commands.flatMap(used);

function used([program = '', ...words]: readonly string[]): UsedCommand[] {
	if (program === 'docker') return usedDocker(words);
	if (SHELLS.has(program)) return words[0] === '-c' ? commandsIn(words[1] ?? '') : [];
	if (RUNNERS.has(program)) {
		const at = words.findIndex((word) => /^docker( |$)/.test(word));
		if (at >= 0) return words[at] === 'docker' ? used(words.slice(at)) : commandsIn(words[at]!);
	}
	// Also skip programs called by path, which are the lesson's own scripts.
	if (UNLISTED.has(program) || !/^[a-z][\w-]*$/.test(program)) return [];
	return [{ name: program, args: example(words), help: '', topic: 'others', flags: [] }];
}

function usedDocker(all: readonly string[]): UsedCommand[] {
	const words = parsed(LATEST_TREE.root.flags, all, false)?.args ?? [];
	if (words[0] === 'compose') return usedCompose(words.slice(1));
	for (const typed of [words.slice(0, 2), words.slice(0, 1)]) {
		const path = typed.join(' ');
		const command = LATEST_TREE.commands.find((one) =>
			[one.path, ...(one.also ?? []), ...(one.aliases ?? [])].includes(path)
		);
		if (!command) continue;
		const rest = words.slice(typed.length);
		const given = parsed(command.flags, rest, command.interspersed ?? true);
		if (!given) return [];
		// Prefer the short alias that people type, such as `docker ps` for `docker container ls`.
		const name = command.also?.find((other) => !other.includes(' ')) ?? command.path;
		const inside = command.path === 'container exec' ? used(given.args.slice(1)) : [];
		return [described(name, command, flagsOf(command.flags, given, rest)), ...inside];
	}
	return [];
}

function usedCompose(words: readonly string[]): UsedCommand[] {
	const [verb, ...rest] = parsed(GLOBAL_FLAGS, words, false)?.args ?? [];
	const command = COMPOSE_COMMANDS.find(({ path }) => path === verb);
	const given = command && parsed(command.flags, rest, command.interspersed ?? true);
	if (!given) return [];
	const path = `compose ${command.path}`;
	return [described(path, { ...command, path }, flagsOf(command.flags, given, rest))];
}

/** Parses a command's flags. Returns undefined if Docker would reject them, or only print help. */
function parsed(flags: readonly Flag[], words: readonly string[], interspersed: boolean): ParsedArguments | undefined {
	// Accept any flag value, because values may be shell variables.
	const lenient = flags.map(({ name, short, type, text }): Flag => {
		return { name, text, type: type === 'bool' ? 'bool' : 'list', ...(short && { short }) };
	});
	try {
		const given = parseFlags(lenient, words, interspersed);
		return given.help ? undefined : given;
	} catch (error) {
		if (error instanceof FlagError) return undefined;
		throw error;
	}
}

function described(name: string, { path, use, short }: Omit<Command, 'run'>, flags: UsedCommand['flags']): UsedCommand {
	const group = path.split(' ')[0]!;
	return {
		name: `docker ${name}`,
		args: use
			.replace('[OPTIONS]', '')
			.replace(/(?<!\S)(\S+) \[\1\.\.\.\]/, '$1...')
			.replaceAll('...', '…')
			.trim(),
		help: firstSentence(short),
		topic: (Object.keys(TOPICS) as Topic[]).find((topic) => TOPICS[topic].includes(group)) ?? 'containers',
		flags
	};
}

function flagsOf(flags: readonly Flag[], { values }: ParsedArguments, words: readonly string[]): UsedCommand['flags'] {
	return values.given.flatMap((name) => {
		const flag = flags.find((one) => one.name === name)!;
		if (flag.deprecated) return [];
		const text = values.list(name)[0]!;
		const isLong = words.some((word) => word.split('=')[0] === `--${name}`);
		return {
			name: `--${name}`,
			...(!isLong && { short: `-${flag.short}` }),
			value: flag.type !== 'bool' ? ` ${example([text])}` : text === 'true' ? '' : `=${text}`,
			help: firstSentence(flag.text)
		};
	});
}

function example(words: readonly string[]): string {
	const shown = words.map((word) => (/[$`']/.test(word) ? UNKNOWN : quoted(word)));
	if (shown.join(' ').length <= MAX_EXAMPLE_LENGTH) return shown.join(' ');
	while ([...shown, UNKNOWN].join(' ').length > MAX_EXAMPLE_LENGTH) shown.pop();
	return [...shown, UNKNOWN].join(' ');
}

const firstSentence = (text: string): string => text.split(/:?\n|\.(?: |$)| \(/)[0]!;
