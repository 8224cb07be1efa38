import type { Era } from '../era/era.ts';
import { rewriteError } from '../era/rows.ts';
import type { Process } from '../sim/process.ts';
import type { Sys } from '../sim/sys.ts';
import type { Command } from './command.ts';
import type { ConfigFile } from './config-file.ts';
import type { ContextStore } from './context-store.ts';
import { isOlder } from '../era/api-version.ts';
import type { EngineClient } from './engine-client.ts';
import { CliError, EngineError } from './errors.ts';
import type { FlagValues } from './flags.ts';
import { MESSAGES } from './messages.ts';
import { InterruptHandler } from './interrupts.ts';
import { parseHost } from './values/host.ts';

/** The arguments, configuration and engine connection of a running command. */
export interface CommandContextInit {
	readonly sys: Sys;
	readonly era: Era;
	readonly engine: EngineClient;
	readonly command: Command;
	/** The command path that the user typed, such as 'ps' or 'container ls'. */
	readonly path: string;
	readonly flags: FlagValues;
	readonly args: readonly string[];
	/** True if `--debug` is set. */
	readonly isDebug: boolean;
	/** The global flags, which come before the command name. */
	readonly globals: FlagValues;
	readonly config: ConfigFile;
	readonly contexts: ContextStore;
	/** The Docker context's name. It's 'default' if `-H` or DOCKER_HOST selects the engine. */
	readonly contextName: string;
}

export class CommandContext implements CommandContextInit {
	readonly sys: Sys;
	readonly era: Era;
	readonly engine: EngineClient;
	readonly command: Command;
	readonly path: string;
	readonly flags: FlagValues;
	readonly args: readonly string[];
	readonly isDebug: boolean;
	readonly globals: FlagValues;
	readonly config: ConfigFile;
	readonly contexts: ContextStore;
	readonly contextName: string;
	readonly interrupts: InterruptHandler;

	constructor(init: CommandContextInit) {
		this.sys = init.sys;
		this.era = init.era;
		this.engine = init.engine;
		this.command = init.command;
		this.path = init.path;
		this.flags = init.flags;
		this.args = init.args;
		this.isDebug = init.isDebug;
		this.globals = init.globals;
		this.config = init.config;
		this.contexts = init.contexts;
		this.interrupts = new InterruptHandler(init.era.capabilities.cancels);
		this.contextName = init.contextName;
	}

	/** Virtual wall clock, milliseconds since 1970. */
	get nowMs(): number {
		return this.sys.machine.sim.wallMs;
	}

	/** Returns the engine address of the default context, even if another context is active. */
	localHost(): string {
		return parseHost(this.globals.list('host')[0] ?? this.sys.env.get('DOCKER_HOST') ?? '');
	}

	/** True if the command should wait for the service to converge. This requires API 1.29 or later. */
	get waitsForTasks(): boolean {
		const canWait = this.era.capabilities.progress && !isOlder(this.engine.apiVersion, '1.29');
		return canWait && !this.flags.bool('detach');
	}

	get isTerminal(): boolean {
		return this.sys.terminal(1) !== undefined;
	}

	*print(text: string): Process<void> {
		if (text !== '') yield* this.sys.stdout.write(text);
	}

	*printLine(text: string): Process<void> {
		yield* this.sys.stdout.write(text + '\n');
	}

	*warn(text: string): Process<void> {
		yield* this.sys.stderr.write(text + '\n');
	}

	/**
	 * Runs the callback for each name, continuing after errors, and prints the errors at the end.
	 * @returns the exit code: 1 if any call failed, otherwise 0
	 */
	*forEach(names: readonly string[], action: (name: string) => Process<void>): Process<number> {
		const errors: CliError[] = [];
		for (const name of names) {
			try {
				yield* action(name);
			} catch (error) {
				if (!(error instanceof CliError)) throw error;
				errors.push(error);
			}
		}
		for (const error of errors) yield* this.warn(rewriteError(this.era.id, error.message, MESSAGES));
		return errors.length > 0 ? 1 : 0;
	}
}

export function isNotFound(error: unknown): boolean {
	return error instanceof EngineError && error.status === 404;
}
