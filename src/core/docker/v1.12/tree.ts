import type { EraId } from '../../era/era.ts';
import { isIn } from '../../era/rows.ts';
import type { Process } from '../../sim/process.ts';
import type { Command } from '../command.ts';
import { FIRST_TREE } from '../commands/first-tree.ts';
import { allCommands, commandsFor } from '../commands/late.ts';
import { completeWord } from '../complete.ts';
import type { DockerOptions } from '../connection.ts';
import { EngineClient } from '../engine-client.ts';
import type { CommandTree } from '../help.ts';
import { oldSwarmCommands } from '../late.ts';
import { LOCAL_HOST } from '../values/host.ts';
import { inItsWords, inWordsOf, type OldGroup } from './first-groups.ts';
import { info } from './info.ts';
import { TOP_COMMANDS } from './top-commands.ts';
import { version } from './version.ts';

/**
 * Groups whose commands are today's rows: what they print has changed in the width of tables only. So it is with the commands
 * of containers and images. Each has the sentences of rc1 and of 1.12.3. Source: api/client/{network,volume} of each tag.
 */
const AS_TODAY: readonly { path: string; short: string; verbs: Record<string, readonly [string, string]> }[] = [
	{
		path: 'network',
		short: 'Manage Docker networks',
		verbs: {
			connect: ['Connects a container to a network', 'Connect a container to a network'],
			create: ['Create a network', 'Create a network'],
			disconnect: ['Disconnects container from a network', 'Disconnect a container from a network'],
			inspect: [
				'Displays detailed information on one or more networks',
				'Display detailed information on one or more networks'
			],
			ls: ['List networks', 'List networks'],
			rm: ['Remove a network', 'Remove one or more networks']
		}
	},
	{
		path: 'volume',
		short: 'Manage Docker volumes',
		verbs: {
			create: ['Create a volume', 'Create a volume'],
			inspect: ['Return low-level information on a volume', 'Display detailed information on one or more volumes'],
			ls: ['List volumes', 'List volumes'],
			rm: ['Remove a volume', 'Remove one or more volumes']
		}
	}
];

/** @param today has the rows of the group */
function groupOf({ path, short, verbs }: (typeof AS_TODAY)[number], today: readonly Command[], era: EraId): OldGroup {
	const commands = Object.entries(verbs).flatMap(([verb, [rc1, final]]): Command[] => {
		const row = today.find((command) => command.path === `${path} ${verb}`)!;
		return [
			{ ...row, short: rc1, until: '1.12.0-rc1' },
			{ ...row, short: final, since: '1.12.3' }
		];
	});
	return inWordsOf(era, [{ path, short, commands }])[0]!;
}

/** The group with this name, unless it's one for swarms. */
export function* groupNamed(name: string, era: EraId): Process<OldGroup | undefined> {
	const group = AS_TODAY.find(({ path }) => path === name);
	return group && groupOf(group, yield* commandsFor(name, () => true), era);
}

const rowNamed = (name: string, today: readonly Command[]): Command | undefined =>
	today.find((command) => command.path === name || command.also?.includes(name));

/** A command under `docker` itself; without `run` when Swarmlab leaves it out. */
export function* topCommand(name: string, era: EraId): Process<Command | undefined> {
	const today =
		name === 'version' || name === 'info' ? [] : yield* commandsFor(name, (some) => rowNamed(name, some) !== undefined);
	return topCommandOf(name, today, era);
}

function topCommandOf(name: string, today: readonly Command[], era: EraId): Command | undefined {
	if (name === 'version') return version;
	if (name === 'info') return inItsWords(info, era);
	const text = TOP_COMMANDS.find((row) => row.name === name && isIn(era, row))?.text;
	const row = rowNamed(name, today);
	if (text === undefined || !row) return undefined;
	const { aliases: _aliases, also: _also, long: _long, ...rest } = row;
	return inItsWords({ ...rest, path: name, short: text }, era);
}

/**
 * Everything that the client of an era knew.
 * @param today all commands of today's client
 */
export function oldTree(era: EraId, today: readonly Command[], swarmGroups: readonly OldGroup[]): CommandTree {
	const groups = [...AS_TODAY.map((group) => groupOf(group, today, era)), ...inWordsOf(era, swarmGroups)].sort(
		(a, b) => (a.path < b.path ? -1 : 1)
	);
	const top = TOP_COMMANDS.flatMap(({ name }) => topCommandOf(name, today, era) ?? []);
	return {
		...FIRST_TREE,
		groups: groups.map(({ path, short }) => ({ path, short, section: 'management' })),
		commands: [...top, ...groups.flatMap(({ commands }) => commands)]
	};
}

export function* complete({ era, handler }: DockerOptions, words: readonly string[], word: string): Process<string[]> {
	const tree = oldTree(era.id, yield* allCommands.load(), yield* oldSwarmCommands.load());
	return yield* completeWord(tree, new EngineClient(handler, era, LOCAL_HOST), words, word);
}
