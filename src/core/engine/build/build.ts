import type { BuildOptions } from '../../api/wire/build.ts';
import type { ContainerConfig } from '../../api/wire/container.ts';
import type { Files } from '../../sim/fs/files.ts';
import { requireMemory } from '../../sim/limits/limits.ts';
import { spend } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { TarEntry } from '../../formats/tar.ts';
import type { Containers } from '../containers/containers.ts';
import { rootFiles } from '../containers/filesystem/rootfs.ts';
import type { EngineContext } from '../engine-context.ts';
import { completeConfig, imageConfig } from '../images/content.ts';
import { expand, variablesOf, splitWords, type Variables } from '../images/dockerfile-words.ts';
import type { Images } from '../images/images.ts';
import { makeImage, type NewImageOptions } from '../images/make-image.ts';
import { platformOf, platformOfMachine, platformText } from '../images/platform.ts';
import { type ImageSource, PATH } from '../images/source.ts';
import { BuildError, flagOf, parseTriggers, type Dialect, type Instruction, type BuildStage } from './dockerfile.ts';

/** State shared by all steps of one build. */
export interface Build {
	readonly context: EngineContext;
	readonly containers: Containers;
	readonly images: Images;
	readonly options: BuildOptions;
	readonly dialect: Dialect;
	/** The build context sent by the client. */
	readonly files: Files;
	/** Owns the build's processes, and ends when the build ends. */
	readonly scope: Scope;
	/** Total length of the image configs written so far, in characters. Used to limit the build's memory. */
	configChars: number;
	/** Sends one JSON line to the client. */
	send(message: object): void;
}

const CONFIG_COPIES = 8;
const CHARACTERS_PER_STEP = 32;

/** The mutable state of a build stage. */
export class StageState {
	config: ContainerConfig;
	/** The stage's ARGs that have a value, in declaration order. */
	readonly args = new Map<string, string>();
	/** True if this stage has set CMD. ENTRYPOINT only clears a CMD that was inherited from the base image. */
	cmdIsSet = false;
	author = '';
	/** The base image's ONBUILD instructions, which run before the stage's own. */
	readonly triggers: readonly Instruction[];

	constructor(
		private readonly build: Build,
		public image: ImageSource
	) {
		const base = imageConfig(image);
		this.triggers = parseTriggers(base.OnBuild ?? [], build.dialect);
		const env = base.Env ?? [];
		this.config = { ...base, Env: variablesOf(env).has('PATH') ? env : [...env, PATH], OnBuild: null };
	}

	/** The variables available for expansion. ENV overrides an ARG of the same name. */
	get variables(): Variables {
		return new Map([...this.args, ...variablesOf(this.config.Env)]);
	}

	/** Returns a copy of the stage's current file system. */
	files(): Files {
		return filesOf(this.build, this.image);
	}

	/**
	 * Applies a finished step to the image: updates the config, adds a history entry, and adds the layer if it isn't
	 * empty.
	 */
	commit(
		step: Pick<NewImageOptions, 'layer' | 'createdBy' | 'createdMs' | 'comment' | 'dockerVersion' | 'isSilent'>
	): void {
		const { era, registry } = this.build.context;
		const { image: base, config, author } = this;
		this.image = makeImage({ ...step, base, config, author, platform: platformOf(base, era) }, registry);
		// Count the config against the build's memory and CPU limits. It contains the whole history, and every step copies
		// and hashes it.
		const { length } = this.image.content;
		requireMemory(CONFIG_COPIES * (this.build.configChars += length));
		spend(step.layer.reduce((sum, { content }) => sum + content.length, length) / CHARACTERS_PER_STEP);
	}
}

export function filesOf({ context }: Build, source: ImageSource): Files {
	const image = { id: '', source, tags: [], digests: [], pulledMs: 0 };
	return rootFiles(context.sim, image, completeConfig({}));
}

/** Returns the empty image that `FROM scratch` starts from. */
export function emptyImage({ context }: Build): ImageSource {
	const making = { json: '{}', config: completeConfig({}), history: [] };
	return {
		name: '',
		tags: [],
		content: '',
		createdMs: context.sim.wallMs,
		platforms: [platformOfMachine(context.era)],
		layers: [],
		config: {},
		programs: {},
		userland: 'none',
		making: { ...making, author: '', comment: '', dockerVersion: '', container: '' }
	};
}

/** Returns the ARGs declared before the first FROM, plus BuildKit's predefined platform ARGs. */
export function globalArgs(build: Build, instructions: readonly Instruction[]): Map<string, string> {
	const platform = platformOfMachine(build.context.era);
	const values = new Map<string, string>();
	for (const side of build.dialect.isBuildKit ? ['BUILD', 'TARGET'] : []) {
		values.set(`${side}PLATFORM`, platformText(platform));
		values.set(`${side}OS`, platform.os);
		values.set(`${side}ARCH`, platform.architecture);
		values.set(`${side}VARIANT`, platform.variant ?? '');
	}
	for (const instruction of instructions)
		for (const [name, value] of declaredArgs(build, instruction, values, values))
			if (value !== undefined) values.set(name, value);
	return values;
}

/**
 * Returns the names and values that an ARG instruction declares. `--build-arg` overrides the instruction's default,
 * which overrides a global ARG.
 */
export function declaredArgs(
	{ options }: Build,
	{ rest }: Instruction,
	variables: Variables,
	globals: Variables
): [name: string, value: string | undefined][] {
	return splitWords(rest).map((word) => {
		const name = word.split('=', 1)[0]!;
		const own = word.includes('=') ? expand(word.slice(name.length + 1), variables) : undefined;
		return [name, options.args.get(name) ?? own ?? globals.get(name)];
	});
}

/**
 * Returns the image or stage name in a stage's FROM, with variables expanded.
 * @throws BuildError
 */
export function baseNameOf({ context }: Build, { base, from }: BuildStage, globals: Variables): string {
	const name = expand(base, globals);
	if (name === '') throw new BuildError(`base name (${base}) should not be blank`, { at: from });
	const platform = expand(flagOf(from, 'platform') ?? '', globals);
	if (!platformText(platformOfMachine(context.era)).startsWith(platform))
		context.sim.notes.ignored(`FROM --platform=${platform}`);
	return name;
}

/** Finds a stage by name or by index. */
export function findStage(stages: readonly BuildStage[], name: string): BuildStage | undefined {
	return /^\d+$/.test(name) ? stages[Number(name)] : stages.findLast((stage) => stage.name === name.toLowerCase());
}

/** Returns the tar entries that create the missing directories of `path`. */
export function newDirectories(files: Files, path: string, mtimeMs: number): TarEntry[] {
	const names = path.split('/').filter((name) => name !== '');
	return names
		.map((_, i) => names.slice(0, i + 1).join('/'))
		.filter((name) => !files.exists(`/${name}`))
		.map((name) => ({ name: `${name}/`, kind: 'directory', mode: 0o755, mtimeMs, content: '', target: '' }));
}
