import { isOlder } from '../era/api-version.ts';
import type { Era } from '../era/era.ts';
import type { Process } from '../sim/process.ts';
import type { Program, Sys } from '../sim/sys.ts';
import type { Command, Flag, Group } from './command.ts';
import { FIRST_COMMANDS } from './commands/first-commands.ts';
import { treeOf } from './commands/base-tree.ts';
import { completeWord } from './complete.ts';
import { composePlugin } from './compose-plugin/lazy.ts';
import { engineForHelp, openContext, type DockerOptions } from './connection.ts';
import type { CommandContext } from './context.ts';
import { EngineClient } from './engine-client.ts';
import { CliError } from './errors.ts';
import { findCommand } from './find-command.ts';
import { FlagError, parseFlags, type FlagValues, type ParsedArguments } from './flags.ts';
import { commandHelp, groupHelp, topHelp, type CommandTree } from './help.ts';
import { allCommands, firstLists } from './lazy.ts';
import { noteNewerFlag } from './newer-syntax.ts';
import { parseWithTree } from './parse-command.ts';
import type { ParsedCommand } from './parsed-command.ts';
import { runWithLatency } from './run.ts';
import { isHiddenBySwarm } from './swarm-requirements.ts';
import { LOCAL_HOST } from './values/host.ts';

/** Source: logrus ParseLevel. */
const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'warning', 'error', 'fatal', 'panic'];

/** The width of help screens if stdin isn't a terminal. */
const DEFAULT_COLUMNS = 80;

/** Creates the `docker` program for Docker 1.13 and later. */
export function clientProgram(options: DockerOptions): Required<Program> {
	const { era, handler } = options;
	return {
		name: 'docker',
		run: (sys) => runWithLatency(runClient, options, sys),
		*complete(_machine, words, word) {
			const tree = yield* treeFor(era, words.slice(1));
			return yield* completeWord(tree, new EngineClient(handler, era, LOCAL_HOST), words, word);
		}
	};
}

/** Parses the words after `docker`, using the commands that have been loaded. */
export function parseCommand(era: Era, words: readonly string[]): ParsedCommand | undefined {
	const first = [...FIRST_COMMANDS, ...(firstLists.isLoaded ? firstLists.loaded.FIRST_LISTS : [])];
	const commands = allCommands.isLoaded ? allCommands.loaded.COMMAND_TREE.commands : first;
	return parseWithTree(treeOf(commands, era.id), era, words);
}

export const wholeTree = (era: Era): Process<CommandTree> => treeFor(era, []);

/** Returns the smallest command tree that contains the requested command, to avoid loading all commands. */
function* treeFor({ id }: Era, [group, verb]: readonly string[]): Process<CommandTree> {
	const isMeant = ({ path }: { path: string }): boolean => path === `${group} ${verb}`;
	if (FIRST_COMMANDS.some(isMeant)) return treeOf(FIRST_COMMANDS, id);
	const { FIRST_LISTS } = yield* firstLists.load();
	return treeOf(FIRST_LISTS.some(isMeant) ? FIRST_LISTS : (yield* allCommands.load()).COMMAND_TREE.commands, id);
}

function* runClient(options: DockerOptions, sys: Sys): Process<number> {
	const { era } = options;
	const tree = yield* treeFor(era, sys.argv.slice(1));
	const columns = sys.terminal(0)?.columns ?? DEFAULT_COLUMNS;
	const globals = parseOrFail(tree.root.flags, sys.argv.slice(1), false, {
		usage: 'docker [OPTIONS] COMMAND [ARG...]',
		help: 'docker',
		era,
		// Omit `completion`, because cobra only adds that command after parsing the flags.
		screen: () => topHelp({ ...tree, listed: [] }, columns, era)
	});
	// If a command follows, `--version` is ignored and `--help` applies to that command.
	const isAlone = globals.args.length === 0;
	if (globals.help && isAlone) {
		if (globals.help === '-h') yield* sys.stderr.write(shorthandNote(era));
		yield* sys.stdout.write(yield* topScreen(tree, era, options, sys, globals.values, columns));
		return 0;
	}
	if (globals.values.bool('version') && isAlone) {
		yield* sys.stdout.write(`Docker version ${era.client.version}, build ${era.client.gitCommit}\n`);
		return 0;
	}
	refuseLeftOut(tree.root.flags, globals, '');
	const level = globals.values.string('log-level');
	if (!LOG_LEVELS.includes(level)) throw new CliError(`Unable to parse logging level: ${level}`);
	const words = globals.args;
	if (words.length === 0) {
		yield* sys.stderr.write(yield* topScreen(tree, era, options, sys, globals.values, columns));
		return 0;
	}
	const [first, ...others] = words[0] === 'help' ? [...words.slice(1), '--help'] : words;
	if (first === 'compose' && era.capabilities.composePlugin) {
		const { runCompose } = yield* composePlugin.load();
		return yield* runCompose(options, sys, globals.values, globals.help ? [...others, '--help'] : others);
	}
	if (words[0] === 'help') {
		if (words.length === 1) {
			yield* sys.stdout.write(yield* topScreen(tree, era, options, sys, globals.values, columns));
			return 0;
		}
		const engine = engineForHelp(options, sys, globals.values);
		return yield* printHelpTopic(sys, tree, era, engine, words.slice(1), columns);
	}
	const isBuildx = words[0] === 'buildx';
	const found = isBuildx && !era.capabilities.buildx ? undefined : findCommand(tree, words);
	if (!found && isBuildx && era.capabilities.buildx) throw notSimulated(words.slice(0, 2).join(' '));
	if (!found) throw unknownCommand(era, words[0]!);
	if ('group' in found) {
		const engine = engineForHelp(options, sys, globals.values);
		return yield* runGroup(sys, tree, era, engine, found.group, found.rest, columns);
	}
	const { command, path, rest } = found;
	// Some unsimulated commands have no flag definitions, so reject them before parsing their flags.
	if (!command.run && command.flags.length === 0 && !rest.includes('--help')) throw notSimulated(path);
	const usage = { usage: `docker ${path}${command.use === '' ? '' : ` ${command.use}`}`, help: `docker ${path}`, era };
	yield* noteNewerFlag(era, sys, command, rest);
	const parsed = parseOrFail(command.flags, rest, command.interspersed !== false, usage);
	const asksHelp = globals.help ?? parsed.help ?? (parsed.values.changed('help') ? '--help' : undefined);
	yield* sys.stdout.write(parsed.values.deprecationNotices.join(''));
	const context = yield* openContext(options, sys, globals.values, { command, path, parsed });
	if (asksHelp || (command.helpWithoutFlags && parsed.values.given.length === 0 && parsed.args.length === 0)) {
		yield* context.engine.tryNegotiate();
		const shown = withSupportedFlags(command, context.engine);
		yield* sys.stdout.write((asksHelp === '-h' ? shorthandNote(era) : '') + commandHelp(shown, path, columns, era));
		return 0;
	}
	// Check the API version before the argument count, like docker/cli (cmd/docker/docker.go, setValidateArgs).
	yield* checkApiVersion(context);
	checkArity(command, path, parsed.args, usage);
	if (!command.run) throw notSimulated(path);
	refuseLeftOut(command.flags, parsed, path);
	return yield* command.run(context);
}

function notSimulated(path: string): CliError {
	return new CliError(`swarmlab does not simulate docker ${path}`);
}

function shorthandNote(era: Era): string {
	return `Flag shorthand -h has been deprecated, ${era.capabilities.saysPlease ? 'please ' : ''}use --help\n`;
}

interface UsageLines {
	usage: string;
	help: string;
	era: Era;
	/** Returns the help screen that older clients append to flag errors for commands with subcommands. */
	screen?: () => string;
}

/** Parses flags. @throws CliError with exit code 125 and the usage text */
function parseOrFail(
	flags: readonly Flag[],
	words: readonly string[],
	interspersed: boolean,
	lines: UsageLines
): ParsedArguments {
	try {
		return parseFlags(flags, words, interspersed);
	} catch (error) {
		if (!(error instanceof FlagError)) throw error;
		if (!lines.era.capabilities.problemFirst) {
			const screen = lines.screen ? `\n${lines.screen().trimEnd()}\n` : '';
			throw new CliError(`${error.message}\nSee '${lines.help} --help'.${screen}`, 125);
		}
		throw new CliError(
			`${error.message}\n\nUsage:  ${lines.usage}\n\nRun '${lines.help} --help' for more information`,
			125
		);
	}
}

/** Removes the commands that help should hide because of the engine's API version or swarm state. */
function supportedCommands(tree: CommandTree, engine: EngineClient, era: Era): CommandTree {
	const commands = tree.commands.filter((command) => isSupported(engine, command));
	if (!era.capabilities.sortedHelp) return { ...tree, commands };
	const isShown = ({ path }: { path: string }): boolean => !isHiddenBySwarm(path, engine);
	return { ...tree, groups: tree.groups.filter(isShown), commands: commands.filter(isShown) };
}

/** Returns `docker --help`. Newer clients ping the engine first, and hide the groups that it can't run. */
function* topScreen(
	tree: CommandTree,
	era: Era,
	options: DockerOptions,
	sys: Sys,
	globals: FlagValues,
	columns: number
): Process<string> {
	if (!era.capabilities.sortedHelp) return topHelp(tree, columns, era);
	const engine = engineForHelp(options, sys, globals);
	yield* engine.tryNegotiate();
	return topHelp({ ...supportedCommands(tree, engine, era), commands: tree.commands }, columns, era);
}

function withSupportedFlags(command: Command, engine: EngineClient): Command {
	return { ...command, flags: command.flags.filter((flag) => isSupported(engine, flag)) };
}

function isSupported({ apiVersion }: EngineClient, { api }: Pick<Flag, 'api'>): boolean {
	return api === undefined || !isOlder(apiVersion, api);
}

/** Rejects a command or flags that need a newer API version. Source: docker/cli cmd/docker/docker.go, isSupported. */
function* checkApiVersion({ command, path, flags, engine }: CommandContext): Process<void> {
	const given = command.flags
		.filter(({ name }) => flags.given.includes(name))
		.sort((a, b) => (a.name < b.name ? -1 : 1));
	if ([command, ...given].every(({ api }) => api === undefined)) return;
	yield* engine.tryNegotiate();
	const refusal = (what: string, { api = '' }: Pick<Flag, 'api'>): string =>
		`${what} requires API version ${api}, but the Docker daemon API version is ${engine.apiVersion}`;
	if (!isSupported(engine, command)) throw new CliError(refusal(`docker ${path}`, command));
	const refusals = given.filter((flag) => !isSupported(engine, flag)).map((flag) => refusal(`"--${flag.name}"`, flag));
	if (refusals.length > 0) throw new CliError(refusals.join('\n'));
}

/** Rejects flags that Swarmlab doesn't simulate, so that they're never silently ignored. */
function refuseLeftOut(flags: readonly Flag[], parsed: ParsedArguments, path: string): void {
	for (const name of parsed.values.given) {
		if (flags.find((flag) => flag.name === name)?.leftOut) {
			throw new CliError(`swarmlab does not simulate --${name} of docker${path === '' ? '' : ` ${path}`}`);
		}
	}
}

/** Validates the number of arguments. The messages match client 28.2.2. */
function checkArity(command: Command, path: string, args: readonly string[], { usage, era }: UsageLines): void {
	const { min, max } = command.args;
	if (args.length >= min && (max === undefined || args.length <= max)) return;
	if (command.args.plain) throw new CliError(`accepts ${min} arg(s), received ${args.length}`);
	const count = (n: number): string => `${n} argument${n === 1 ? '' : 's'}`;
	let problem: string;
	let verb = 'Run';
	if (!era.capabilities.problemFirst) throw oldArityError(command, path, usage);
	if (max === 0) problem = 'accepts no arguments';
	else if (max === min) problem = `requires ${count(min)}`;
	else if (max === undefined) {
		problem = `requires at least ${count(min)}`;
		verb = 'See';
	} else if (min === 0) {
		problem = `requires at most ${count(max)}`;
		// The real client has this typo.
		verb = 'SRun';
	} else problem = `requires at least ${min} and at most ${count(max)}`;
	throw new CliError(
		`docker: 'docker ${path}' ${problem}\n\nUsage:  ${usage}\n\n${verb} 'docker ${path} --help' for more information`
	);
}

/** Creates the error for a wrong number of arguments, as worded by client 20.10.24. */
function oldArityError({ args: { min, max }, short }: Command, path: string, usage: string): CliError {
	const count = (n: number): string => `${n} argument${n === 1 ? '' : 's'}`;
	let problem: string;
	if (max === 0) problem = 'accepts no arguments';
	else if (max === min) problem = `requires exactly ${count(min)}`;
	else if (max === undefined) problem = `requires at least ${count(min)}`;
	else if (min === 0) problem = `requires at most ${count(max)}`;
	else problem = `requires at least ${min} and at most ${count(max)}`;
	return new CliError(`"docker ${path}" ${problem}.\nSee 'docker ${path} --help'.\n\nUsage:  ${usage}\n\n${short}`);
}

function unknownCommand(era: Era, name: string): CliError {
	return new CliError(
		era.capabilities.problemFirst
			? `docker: unknown command: docker ${name}\n\nRun 'docker --help' for more information`
			: `docker: '${name}' is not a docker command.\nSee 'docker --help'`
	);
}

function* runGroup(
	sys: Sys,
	tree: CommandTree,
	era: Era,
	engine: EngineClient,
	group: Group,
	rest: readonly string[],
	columns: number
): Process<number> {
	if (group.leftOut && rest[0] !== undefined) throw notSimulated(`${group.path} ${rest[0]}`);
	const usage = `docker ${group.path}${group.use ? ` ${group.use}` : ''}`;
	const screen = (withHidden = false): string =>
		groupHelp(supportedCommands(tree, engine, era), group, columns, era, withHidden);
	const parsed = parseOrFail(group.flags ?? [], rest, !era.capabilities.problemFirst, {
		usage,
		help: `docker ${group.path}`,
		era,
		screen: () => screen(true)
	});
	const word = parsed.args[0];
	if (!parsed.help && word !== undefined) {
		if (!era.capabilities.problemFirst) {
			yield* sys.stderr.write(screen(true));
			return 1;
		}
		throw new CliError(
			`docker: unknown command: docker ${group.path} ${word}\n\nUsage:  ${usage}\n\nRun 'docker ${group.path} --help' for more information`
		);
	}
	if (group.leftOut) throw notSimulated(group.path);
	yield* engine.tryNegotiate();
	if (parsed.help === '-h') yield* sys.stdout.write(shorthandNote(era) + screen());
	else yield* (parsed.help ? sys.stdout : sys.stderr).write(screen());
	return 0;
}

/** Implements `docker help COMMAND`. */
function* printHelpTopic(
	sys: Sys,
	tree: CommandTree,
	era: Era,
	engine: EngineClient,
	words: readonly string[],
	columns: number
): Process<number> {
	const found = findCommand(tree, words);
	if (!found) throw new CliError(`unknown help topic: ${words.join(' ')}`);
	yield* engine.tryNegotiate();
	if ('group' in found)
		yield* sys.stdout.write(groupHelp(supportedCommands(tree, engine, era), found.group, columns, era));
	else yield* sys.stdout.write(commandHelp(withSupportedFlags(found.command, engine), found.path, columns, era));
	return 0;
}
