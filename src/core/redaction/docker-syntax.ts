// Docker's commands and flags, without the client's code, which the page would otherwise download a second time.
import table from './docker-syntax.json' with { type: 'json' };

export interface FlagSyntax {
	name: string;
	short: string;
	/** 'bool', 'number' or 'text'. */
	type: string;
}

export interface CommandSyntax {
	path: string;
	/** False if flags have to come before the arguments, as in `docker run IMAGE ls -l`. */
	interspersed: boolean;
	flags: readonly FlagSyntax[];
}

/** Reads a flag that's written as `name,short,type`. */
function flagOf(text: string): FlagSyntax {
	const [name = '', short = '', type = ''] = text.split(',');
	return { name, short, type };
}

/** Maps each spelling of a command to its syntax. If two commands share a spelling, as with `build`, the first has it. */
export const COMMANDS: ReadonlyMap<string, CommandSyntax> = new Map(
	table.commands.toReversed().flatMap(({ paths, interspersed, flags }) => {
		const command = { path: paths[0]!, interspersed, flags: flags.split(' ').filter(Boolean).map(flagOf) };
		return paths.map((path) => [path, command] as const);
	})
);
export const GROUPS: ReadonlySet<string> = new Set(table.groups);
