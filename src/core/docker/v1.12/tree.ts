import type { EraId } from '../../era/era.ts';
import { isIn } from '../../era/rows.ts';
import type { Process } from '../../sim/process.ts';
import type { Command, Group } from '../command.ts';
import { COMMAND_TREE } from '../commands/tree.ts';
import { completeWord } from '../complete.ts';
import type { DockerOptions } from '../connection.ts';
import { EngineClient } from '../engine-client.ts';
import { LOCAL_HOST } from '../values/host.ts';
import { inItsWords, inWordsOf, type OldGroup } from './first-groups.ts';
import { info } from './info.ts';
import { SWARM_GROUPS } from './swarm-groups.ts';
import { TOP_COMMANDS } from './top-commands.ts';
import { version } from './version.ts';

/**
 * What the clients of 1.12 knew. Commands of containers, images, networks and volumes are today's rows: what they print
 * has changed in the width of tables only.
 */
const GROUPS: readonly OldGroup[] = [
	{
		path: 'network',
		short: 'Manage Docker networks',
		commands: today('network', {
			connect: ['Connects a container to a network', 'Connect a container to a network'],
			create: ['Create a network', 'Create a network'],
			disconnect: ['Disconnects container from a network', 'Disconnect a container from a network'],
			inspect: [
				'Displays detailed information on one or more networks',
				'Display detailed information on one or more networks'
			],
			ls: ['List networks', 'List networks'],
			rm: ['Remove a network', 'Remove one or more networks']
		})
	},
	...SWARM_GROUPS,
	{
		path: 'volume',
		short: 'Manage Docker volumes',
		commands: today('volume', {
			create: ['Create a volume', 'Create a volume'],
			inspect: ['Return low-level information on a volume', 'Display detailed information on one or more volumes'],
			ls: ['List volumes', 'List volumes'],
			rm: ['Remove a volume', 'Remove one or more volumes']
		})
	}
];

/** Today's rows of a group, with the sentences of rc1 and of 1.12.3. Source: api/client/{network,volume} of each tag. */
function today(group: string, sentences: Record<string, readonly [string, string]>): Command[] {
	return Object.entries(sentences).flatMap(([verb, [rc1, final]]): Command[] => {
		const row = COMMAND_TREE.commands.find((command) => command.path === `${group} ${verb}`)!;
		return [
			{ ...row, short: rc1, until: '1.12.0-rc1' },
			{ ...row, short: final, since: '1.12.3' }
		];
	});
}

export function groupsOf(era: EraId): OldGroup[] {
	return inWordsOf(era, GROUPS);
}

/** A command under `docker` itself; without `run` when Swarmlab leaves it out. */
export function topCommand(name: string, era: EraId): Command | undefined {
	if (name === 'version') return version;
	if (name === 'info') return inItsWords(info, era);
	const text = TOP_COMMANDS.find((row) => row.name === name && isIn(era, row))?.text;
	if (text === undefined || GROUPS.some((group) => group.path === name)) return undefined;
	const row = COMMAND_TREE.commands.find((command) => command.path === name || command.also?.includes(name));
	if (!row) return undefined;
	const { aliases: _aliases, also: _also, long: _long, ...rest } = row;
	return inItsWords({ ...rest, path: name, short: text }, era);
}

/** Every row, for completion. */
export function commandsOf(era: EraId): Command[] {
	const top = TOP_COMMANDS.map((row) => topCommand(row.name, era)).filter((row) => row !== undefined);
	return [...top, ...groupsOf(era).flatMap((group) => group.commands)];
}

export function complete({ era, handler }: DockerOptions, words: readonly string[], word: string): Process<string[]> {
	const groups = groupsOf(era.id).map(({ path, short }): Group => ({ path, short, section: 'management' }));
	const tree = { ...COMMAND_TREE, groups, commands: commandsOf(era.id) };
	return completeWord(tree, new EngineClient(handler, era, LOCAL_HOST), words, word);
}
