import type { BuildOptions } from '../../api/wire/build.ts';
import type { ContainerConfig } from '../../api/wire/container.ts';
import type { Files } from '../../sim/fs/files.ts';
import { requireMemory } from '../../sim/limits/limits.ts';
import { spend } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { TarEntry } from '../../formats/tar.ts';
import type { Containers } from '../containers/containers.ts';
import { rootFiles } from '../containers/files.ts';
import type { EngineContext } from '../engine-context.ts';
import { completeConfig, imageConfig } from '../images/content.ts';
import { expand, variablesOf, wordsOf, type Variables } from '../images/dockerfile-words.ts';
import type { Images } from '../images/images.ts';
import { makeImage, type Recipe } from '../images/making.ts';
import { platformOf, platformOfMachine, platformText } from '../images/platform.ts';
import { type ImageSource, PATH } from '../images/source.ts';
import { BuildError, flagOf, parseTriggers, type Dialect, type Instruction, type Stage } from './dockerfile.ts';

/** What all parts of one build share. */
export interface Build {
	readonly context: EngineContext;
	readonly containers: Containers;
	readonly images: Images;
	readonly options: BuildOptions;
	readonly dialect: Dialect;
	/** What the client has sent. */
	readonly files: Files;
	/** Ends with the build. */
	readonly scope: Scope;
	/** Characters of all configurations that its steps have written. */
	written: number;
	/** Sends a line of the response. */
	tell(message: object): void;
}

const CONFIG_COPIES = 8;
const CHARACTERS_PER_STEP = 32;

/** A stage while it's built. */
export class StageState {
	config: ContainerConfig;
	/** Those that it has declared and that have a value, in that order. */
	readonly args = new Map<string, string>();
	/** ENTRYPOINT removes the base image's CMD, but not the stage's own. */
	cmdIsSet = false;
	author = '';
	/** What the base image wants done first (ONBUILD). */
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

	/** ENV wins over ARG. */
	get variables(): Variables {
		return new Map([...this.args, ...variablesOf(this.config.Env)]);
	}

	/** A copy of the files that it has now. */
	files(): Files {
		return filesOf(this.build, this.image);
	}

	/** Ends a step: the image gets the configuration, a line in its history and the layer, unless that's empty. */
	commit(step: Pick<Recipe, 'layer' | 'createdBy' | 'createdMs' | 'comment' | 'dockerVersion' | 'isSilent'>): void {
		const { era, registry } = this.build.context;
		const { image: base, config, author } = this;
		this.image = makeImage({ ...step, base, config, author, platform: platformOf(base, era) }, registry);
		// Each configuration has the whole history so far, and is copied and hashed.
		const { length } = this.image.content;
		requireMemory(CONFIG_COPIES * (this.build.written += length));
		spend(step.layer.reduce((sum, { content }) => sum + content.length, length) / CHARACTERS_PER_STEP);
	}
}

export function filesOf({ context }: Build, source: ImageSource): Files {
	const image = { id: '', source, tags: [], digests: [], pulledMs: 0 };
	return rootFiles(context.sim, image, completeConfig({}), {});
}

/** FROM scratch */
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

/** The values of the ARGs before the first FROM, and those that BuildKit has by itself. */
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

/** `--build-arg` comes first, then the instruction's own default, then the value from before the first FROM. */
export function declaredArgs(
	{ options }: Build,
	{ rest }: Instruction,
	variables: Variables,
	globals: Variables
): [name: string, value: string | undefined][] {
	return wordsOf(rest).map((word) => {
		const name = word.split('=', 1)[0]!;
		const own = word.includes('=') ? expand(word.slice(name.length + 1), variables) : undefined;
		return [name, options.args.get(name) ?? own ?? globals.get(name)];
	});
}

/** The image or stage that a stage begins with. @throws BuildError */
export function baseNameOf({ context }: Build, { base, from }: Stage, globals: Variables): string {
	const name = expand(base, globals);
	if (name === '') throw new BuildError(`base name (${base}) should not be blank`, { at: from });
	const platform = expand(flagOf(from, 'platform') ?? '', globals);
	if (!platformText(platformOfMachine(context.era)).startsWith(platform))
		context.sim.notes.ignored(`FROM --platform=${platform}`);
	return name;
}

/** The stage of that name, or with that number. */
export function findStage(stages: readonly Stage[], name: string): Stage | undefined {
	return /^\d+$/.test(name) ? stages[Number(name)] : stages.findLast((stage) => stage.name === name.toLowerCase());
}

/** The entries of a layer for the directories of a path that don't exist yet. */
export function newDirectories(files: Files, path: string, mtimeMs: number): TarEntry[] {
	const names = path.split('/').filter((name) => name !== '');
	return names
		.map((_, i) => names.slice(0, i + 1).join('/'))
		.filter((name) => !files.exists(`/${name}`))
		.map((name) => ({ name: `${name}/`, kind: 'directory', mode: 0o755, mtimeMs, content: '', target: '' }));
}
