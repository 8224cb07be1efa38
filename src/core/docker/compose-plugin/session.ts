import type { Process } from '../../sim/process.ts';
import type { Command } from '../command.ts';
import type { CommandContext } from '../context.ts';
import type { EngineClient } from '../engine-client.ts';
import { CliError } from '../errors.ts';
import { readFileOrStdin } from '../files.ts';
import type { FlagValues } from '../flags.ts';
import { projectFromLabels } from './containers.ts';
import { Progress } from './progress.ts';
import { Disk } from './project/disk.ts';
import { environmentOf, isOn, unsupportedKeys, loadProject, type ProjectOptions } from './project/load.ts';
import { withoutUnused, type Project } from './project/project.ts';

/** A Compose subcommand. `path` is the word after `docker compose`. */
export interface ComposeCommand extends Omit<Command, 'run'> {
	run(session: Session): Process<number>;
}

/** The state of one `docker compose` invocation. */
export class Session {
	readonly engine: EngineClient;
	readonly flags: FlagValues;
	readonly args: readonly string[];
	readonly progress: Progress;
	/** The shell's variables, merged with those from `.env`. */
	readonly environment: ReadonlyMap<string, string>;
	readonly hasColours: boolean;

	/** @param globals the flags between `compose` and the command */
	static *open(context: CommandContext, globals: FlagValues): Process<Session> {
		const piped = new Map<string, string>();
		for (const path of [...globals.list('file'), ...globals.list('env-file')]) {
			if (/^(-|\/dev\/(stdin|fd\/\d+))$/.test(path)) piped.set(path, yield* readFileOrStdin(context, path));
		}
		return new Session(context, globals, piped);
	}

	private constructor(
		readonly context: CommandContext,
		private readonly globals: FlagValues,
		private readonly piped: ReadonlyMap<string, string>
	) {
		({ engine: this.engine, flags: this.flags, args: this.args } = context);
		this.environment = environmentOf(this.projectOptions([]));
		const ansi = (!globals.changed('ansi') && this.environment.get('COMPOSE_ANSI')) || globals.string('ansi');
		const mode = globals.string('progress') || this.environment.get('COMPOSE_PROGRESS') || 'auto';
		const isColourless = ansi === 'never' || Boolean(context.sys.env.get('NO_COLOR'));
		this.hasColours = !isColourless && (ansi === 'always' || context.isTerminal);
		this.progress = new Progress(context.sys, {
			mode: mode === 'auto' && ansi === 'never' ? 'plain' : mode,
			isColourless,
			stream: this.isSet('COMPOSE_STATUS_STDOUT') ? 'stdout' : 'stderr'
		});
		for (const name of ['COMPOSE_COMPATIBILITY', 'COMPOSE_PARALLEL_LIMIT', 'DOCKER_DEFAULT_PLATFORM']) {
			if (this.environment.get(name)) this.ignored(`variable ${name}`);
		}
	}

	/** Returns true if a boolean environment variable, such as COMPOSE_REMOVE_ORPHANS, is enabled. */
	isSet(variable: string): boolean {
		return isOn(this.environment.get(variable));
	}

	/** The `--timeout` value as a query parameter, or undefined if the flag isn't set. */
	get timeout(): string | undefined {
		return this.flags.changed('timeout') ? String(this.flags.number('timeout')) : undefined;
	}

	ignored(what: string): void {
		this.context.sys.machine.sim.notes.ignored(`Compose's ${what}`);
	}

	/**
	 * Loads the project from the Compose files, and prints any warnings.
	 * @param services the services to select, along with their dependencies. If empty, all are selected.
	 * @throws CliError
	 */
	*project(services: readonly string[], { readsEnvFiles = true } = {}): Process<Project> {
		const warnings: string[] = [];
		try {
			const project = loadProject(this.projectOptions(warnings), services, readsEnvFiles);
			for (const key of unsupportedKeys(project)) this.ignored(`key ${key}`);
			return this.globals.bool('all-resources') ? project : withoutUnused(project);
		} finally {
			for (const text of warnings) yield* this.progress.warn(text);
		}
	}

	/**
	 * Loads the project for commands that act on existing containers. If a project name is given, container labels can
	 * replace the Compose file. @throws CliError
	 */
	*runningProject(services: readonly string[]): Process<Project> {
		const name = this.globals.string('project-name');
		if (name !== '' && !this.globals.changed('file')) return yield* projectFromLabels(this.engine, name);
		try {
			return yield* this.project(services, { readsEnvFiles: false });
		} catch (error) {
			const named = this.environment.get('COMPOSE_PROJECT_NAME');
			if (!(error instanceof CliError) || !named) throw error;
			return yield* projectFromLabels(this.engine, named);
		}
	}

	private projectOptions(warnings: string[]): ProjectOptions {
		const { globals } = this;
		const { sys } = this.context;
		return {
			files: globals.list('file'),
			name: globals.string('project-name'),
			directory: globals.string('project-directory'),
			envFiles: globals.list('env-file'),
			profiles: globals.list('profile'),
			cwd: sys.cwd,
			environment: sys.env,
			disk: new Disk(sys.machine.files, this.piped),
			warn: (text) => warnings.push(text)
		};
	}
}
