import { atLeast, DEFAULT_ERA, type Era } from '../era/era.ts';
import type { Process } from '../sim/process.ts';
import type { Sys } from '../sim/sys.ts';
import type { Command } from './command.ts';
import { treeOf } from './commands/base-tree.ts';
import { findCommand } from './find-command.ts';
import { FlagError, parseFlags, UnknownFlagError } from './flags.ts';
import { allCommands } from './lazy.ts';

/** Shows a note if an old client is about to refuse a flag in `args` that today's Docker has. */
export function* noteNewerFlag(era: Era, sys: Sys, command: Command, args: readonly string[]): Process<void> {
	if (atLeast(era.id, DEFAULT_ERA) || !command.run) return;
	try {
		parseFlags(command.flags, args, command.interspersed !== false);
	} catch (error) {
		if (!(error instanceof FlagError)) throw error;
		if (error instanceof UnknownFlagError) yield* noteNewerSyntax(era, sys, command.path.split(' '), error.flag);
	}
}

/**
 * Shows a note if today's Docker has a command or flag that an old client doesn't know.
 * @param words the words after `docker`, beginning with the command
 */
export function* noteNewerSyntax(era: Era, sys: Sys, words: readonly string[], flag?: string): Process<void> {
	if (atLeast(era.id, DEFAULT_ERA)) return;
	const found = findCommand(treeOf((yield* allCommands.load()).COMMAND_TREE.commands, DEFAULT_ERA), words);
	if (!found || !('command' in found)) return;
	if (flag && !found.command.flags.some(({ name, short }) => flag === `--${name}` || flag === `-${short}`)) return;
	const syntax = `docker ${found.path}${flag ? ` ${flag}` : ''}`;
	sys.machine.sim.notes.show(`Swarmlab runs Docker ${era.client.version} here, which doesn't have this yet: ${syntax}`);
}
