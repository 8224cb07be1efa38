import type { EraId } from '../../era/era.ts';
import { isIn, rowsOf } from '../../era/rows.ts';
import { entryOf } from '../../sim/table.ts';
import { NO_ARGS, type Command } from '../command.ts';
import { commandNamed } from '../commands/tree.ts';
import { helpTexts } from './help-texts.ts';
import * as node from './node.ts';
import { ls as nodeLs } from './node-ls.ts';
import * as service from './service.ts';
import { ls as serviceLs } from './service-ls.ts';
import * as swarm from './swarm.ts';
import * as policies from './swarm-policies.ts';

/** A word before commands, as one client of 1.12 knew it. */
export interface OldGroup {
	readonly path: string;
	readonly short: string;
	/** In the order of the help screen. */
	readonly commands: readonly Command[];
}

interface GroupRow {
	readonly short: string;
	/** The rows of each command for all clients, in the order of the help screen. A command line only reads the one it names. */
	readonly verbs: Readonly<Record<string, () => readonly Command[]>>;
}

/** In alphabetical order. Source for networks and volumes: api/client/{network,volume} of each tag. */
const GROUPS: Readonly<Record<string, GroupRow>> = {
	network: {
		short: 'Manage Docker networks',
		verbs: {
			connect: () =>
				asToday('network connect', 'Connects a container to a network', 'Connect a container to a network'),
			create: () => asToday('network create', 'Create a network'),
			disconnect: () =>
				asToday('network disconnect', 'Disconnects container from a network', 'Disconnect a container from a network'),
			inspect: () =>
				asToday(
					'network inspect',
					'Displays detailed information on one or more networks',
					'Display detailed information on one or more networks'
				),
			ls: () => asToday('network ls', 'List networks'),
			rm: () => asToday('network rm', 'Remove a network', 'Remove one or more networks')
		}
	},
	node: {
		short: 'Manage Docker Swarm nodes',
		verbs: {
			accept: () => [node.accept],
			demote: () => node.demote,
			inspect: () => node.inspect,
			ls: () => nodeLs,
			promote: () => node.promote,
			rm: () => node.rm,
			tasks: () => [node.tasks],
			ps: () => [node.ps],
			update: () => [node.update]
		}
	},
	service: {
		short: 'Manage Docker services',
		verbs: {
			create: () => [service.create],
			inspect: () => service.inspect,
			tasks: () => [service.tasks],
			ps: () => [service.ps],
			ls: () => serviceLs,
			rm: () => service.rm,
			scale: () => service.scale,
			update: () => [service.update]
		}
	},
	swarm: {
		short: 'Manage Docker Swarm',
		verbs: {
			init: () => [policies.init, swarm.init],
			join: () => [policies.join, swarm.join],
			'join-token': () => [swarm.joinToken],
			update: () => [policies.update, swarm.update],
			leave: () => [policies.leave, swarm.leave],
			inspect: () => [policies.inspect]
		}
	},
	volume: {
		short: 'Manage Docker volumes',
		verbs: {
			create: () => asToday('volume create', 'Create a volume'),
			inspect: () =>
				asToday(
					'volume inspect',
					'Return low-level information on a volume',
					'Display detailed information on one or more volumes'
				),
			ls: () => asToday('volume ls', 'List volumes'),
			rm: () => asToday('volume rm', 'Remove a volume', 'Remove one or more volumes')
		}
	}
};

/** Today's row with the sentences of rc1 and of 1.12.3. What these commands print has only changed in the width of tables. */
function asToday(path: string, rc1: string, final = rc1): Command[] {
	const row = commandNamed(path.split(' '))!;
	return [
		{ ...row, short: rc1, until: '1.12.0-rc1' },
		{ ...row, short: final, since: '1.12.3' }
	];
}

/** The group with this name. If `verb` is one of its commands, it only has that one. */
export function groupNamed(path: string, era: EraId, verb = ''): OldGroup | undefined {
	const group = entryOf(GROUPS, path);
	if (!group) return undefined;
	const known = (rows: readonly Command[]): Command[] =>
		rows.filter((row) => isIn(era, row)).map((row) => inItsWords(row, era));
	const named = known(entryOf(group.verbs, verb)?.() ?? []);
	const commands = named.length > 0 ? named : Object.values(group.verbs).flatMap((read) => known(read()));
	return { path, short: group.short, commands };
}

export function allGroups(era: EraId): OldGroup[] {
	return Object.keys(GROUPS).map((path) => groupNamed(path, era)!);
}

/** With its flags and its usage line as they were. A volume's name was a flag only. */
export function inItsWords(row: Command, era: EraId): Command {
	const { use = row.use } = helpTexts(row.path, era);
	const flags = rowsOf(era, row.flags);
	return { ...row, use, flags, ...(row.path === 'volume create' ? { args: NO_ARGS } : {}) };
}
