import type { EraId } from '../../era/era.ts';
import { isIn, rowsOf } from '../../era/rows.ts';
import { NO_ARGS, type Command } from '../command.ts';
import { helpTexts } from './help-texts.ts';
import { ls as nodeLs } from './node-ls.ts';
import * as swarm from './swarm.ts';
import * as policies from './swarm-policies.ts';

/** A word before commands, as the clients of 1.12 knew it. */
export interface OldGroup {
	readonly path: string;
	readonly short: string;
	/** In the order of the help screen. */
	readonly commands: readonly Command[];
}

export const SWARM: OldGroup = {
	path: 'swarm',
	short: 'Manage Docker Swarm',
	commands: [
		policies.init,
		policies.join,
		policies.update,
		policies.leave,
		policies.inspect,
		swarm.init,
		swarm.join,
		swarm.joinToken,
		swarm.update,
		swarm.leave
	]
};

/** Only with the command that a first swarm needs. */
export const NODE: OldGroup = { path: 'node', short: 'Manage Docker Swarm nodes', commands: nodeLs };

/** With its flags and its usage line as they were. A volume's name was a flag only. */
export function inItsWords(row: Command, era: EraId): Command {
	const { use = row.use } = helpTexts(row.path, era);
	const flags = rowsOf(era, row.flags);
	return { ...row, use, flags, ...(row.path === 'volume create' ? { args: NO_ARGS } : {}) };
}

/** Groups as one client had them. */
export function inWordsOf(era: EraId, groups: readonly OldGroup[]): OldGroup[] {
	return groups.map((group) => ({
		...group,
		commands: group.commands.filter((row) => isIn(era, row)).map((row) => inItsWords(row, era))
	}));
}
