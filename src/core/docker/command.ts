import type { Versioned } from '../era/rows.ts';
import type { Process } from '../sim/process.ts';
import type { Stringer } from '../template/value.ts';
import type { CommandContext } from './context.ts';

/** The type of a flag's value. Most names match those on Docker's help screens. The parsers are in flag-types.ts. */
export type FlagType =
	| 'bool'
	| 'bytes'
	| 'command'
	| 'config'
	| 'credential-spec'
	| 'swap-bytes'
	| 'throttle-bytes'
	| 'throttle-count'
	| 'weight-device'
	| 'decimal'
	| 'duration'
	| 'external-ca'
	| 'filter'
	| 'float'
	| 'gpu-request'
	| 'int'
	| 'ip'
	| 'ipNetSlice'
	| 'ipSlice'
	| 'list'
	| 'map'
	| 'mount'
	| 'network'
	| 'node-addr'
	| 'pem-file'
	| 'port'
	| 'pref'
	| 'secret'
	| 'strict-mount'
	| 'string'
	| 'stringToString'
	| 'strings'
	| 'uint'
	| 'uint16'
	| 'uint32'
	| 'ulimit'
	| 'value';

export interface Flag extends Versioned<Flag> {
	readonly name: string;
	readonly short?: string;
	readonly type: FlagType;
	/** The default value as shown in help, without quotes. If omitted, the default is the type's zero value. */
	readonly def?: string;
	readonly text: string;
	/** Extra validation, in addition to that of the flag's type. @throws ValueError */
	readonly check?: (text: string) => void;
	/** True if Swarmlab doesn't simulate this flag. Using the flag is then an error. */
	readonly leftOut?: true;
	/** Makes this flag an alias: its value is stored under this other flag name. */
	readonly as?: string;
	/** The type name to show in help, if it differs from `type`. */
	readonly shownType?: 'list' | 'bytes' | 'mount' | 'value' | 'string' | 'stringArray' | 'scale';
	/** The error message for repeating the flag. If empty or omitted, the flag may be repeated. */
	readonly once?: string;
	/** True if the flag is omitted from help. */
	readonly hidden?: boolean;
	/** The deprecation notice to print whenever the flag is used. */
	readonly deprecated?: string;
}

/** How many arguments a command takes. */
export interface Arity {
	readonly min: number;
	readonly max?: number;
	/** True if a wrong argument count gives cobra's built-in error message instead of Docker's. */
	readonly plain?: true;
}

export const NO_ARGS: Arity = { min: 0, max: 0 };
export const ANY_ARGS: Arity = { min: 0 };
export function exactArgs(count: number): Arity {
	return { min: count, max: count };
}
export function minArgs(count: number): Arity {
	return { min: count };
}

/** The kinds of objects whose names can be tab-completed. */
export type CompletionKind = 'node' | 'service' | 'container' | 'network' | 'image' | 'secret' | 'config' | 'volume';

/** The definition of a command. For example, `docker service scale` has the path 'service scale'. */
export interface Command extends Versioned<Command> {
	/** The words that follow `docker` on the command line. */
	readonly path: string;
	/** Additional paths for this command, each with its own help screen, such as 'ps' for 'container ls'. */
	readonly also?: readonly string[];
	/** Paths listed under "Aliases:" in the help screen; empty for none. */
	readonly aliases?: readonly string[];
	/** Rest of the usage line: '[OPTIONS] NODE [NODE...]'. */
	readonly use: string;
	readonly short: string;
	/** A longer description that replaces `short` on the command's own help screen. */
	readonly long?: string;
	/** The "Examples:" section of the help screen. */
	readonly example?: string;
	readonly flags: readonly Flag[];
	readonly args: Arity;
	/** If false, flag parsing stops at the first positional argument, as in `docker run IMAGE ls -l`. */
	readonly interspersed?: false;
	/** If true, the command prints its help when run without flags, like `docker swarm update`. */
	readonly helpWithoutFlags?: true;
	/** The kind of object to suggest when tab-completing arguments. */
	readonly completes?: CompletionKind;
	/** Runs the command and returns its exit code. Omitted for commands that aren't simulated. */
	run?(context: CommandContext): Process<number>;
}

/** A group of subcommands, such as `docker service`. */
export interface Group extends Versioned<Group> {
	readonly path: string;
	readonly short: string;
	/** The section of `docker --help` that lists the group. */
	readonly section: 'management' | 'swarm';
	/** True if none of the group's commands are simulated. */
	readonly leftOut?: true;
	/** Overrides the rest of the usage line, for groups with their own options, such as `docker stack`. */
	readonly use?: string;
	/** Flags that old clients accept before the subcommand. */
	readonly flags?: readonly Flag[];
}

/** One column of a table. */
export interface Column<T> extends Versioned<Column<T>> {
	/** Name in Go templates ({{.Name}}). */
	readonly name: string;
	/** The column heading. Omitted for fields that have no heading in Docker. */
	readonly header?: string;
	readonly value: (
		row: T
	) => string | Stringer | number | boolean | null | readonly object[] | ((argument: string) => string);
}
