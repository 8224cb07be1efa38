import type { JsonMessage } from '../../api/wire/image.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { TarEntry } from '../../formats/tar.ts';
import { historyOf } from '../images/content.ts';
import { expand, variablesOf, splitWords, type Variables } from '../images/dockerfile-words.ts';
import type { StoredImage } from '../images/images.ts';
import { familiarReference, parseReference } from '../images/reference.ts';
import { loginFor } from '../../formats/registry-auth.ts';
import { draw, TIMING } from '../timings.ts';
import { baseNameOf, emptyImage, findStage, globalArgs, StageState, type Build } from './build.ts';
import { copyFiles } from './copy.ts';
import { BuildError, flagOf, parseTriggers, type Dockerfile, type Instruction, type BuildStage } from './dockerfile.ts';
import { commandOf, runCommand, withArgs, workingDirectoryLayer } from './run.ts';
import { applySetting } from './settings.ts';

/**
 * The builder that preceded BuildKit. It runs every stage and creates an intermediate image for each step. These images
 * serve as its cache. Source: moby builder/dockerfile.
 */
export class ClassicBuilder {
	private readonly stages: readonly BuildStage[];
	private readonly results = new Map<BuildStage, StoredImage | undefined>();
	private globals: Variables = new Map();
	/** The image created by the last step, or undefined right after `FROM scratch`. */
	private current: StoredImage | undefined;
	/** False once the current stage has had a cache miss, or with `--no-cache`. */
	private usesCache = true;
	private step = 0;

	/** @throws BuildError for an unknown target */
	constructor(
		private readonly build: Build,
		private readonly dockerfile: Dockerfile
	) {
		const { target, labels } = build.options;
		const last = target === '' ? dockerfile.stages.at(-1) : findStage(dockerfile.stages, target);
		if (!last && build.dialect.isNew) throw new BuildError(`target stage "${target}" could not be found`);
		if (!last) throw new BuildError(`failed to reach build target ${target} in Dockerfile`);
		const labelling = [...labels.keys()].sort().map((key) => {
			const [instruction] = parseTriggers([`LABEL ${quoted(key)}=${quoted(labels.get(key)!)}`], build.dialect);
			return { ...instruction!, text: `LABEL ${key}=${labels.get(key)!}` };
		});
		this.stages = [
			...dockerfile.stages.slice(0, last.index),
			{ ...last, instructions: [...last.instructions, ...labelling] }
		];
	}

	/** @throws ApiError */
	*run(): Process<void> {
		const { build, dockerfile, stages } = this;
		for (const instruction of dockerfile.args) this.printStep(instruction);
		this.globals = globalArgs(build, dockerfile.args);
		for (const stage of stages) yield* this.buildStage(stage);
		const declared = [...dockerfile.args, ...stages.flatMap(({ instructions }) => instructions)]
			.filter(({ name }) => name === 'ARG')
			.flatMap(({ rest }) => splitWords(rest).map((word) => word.split('=', 1)[0]));
		const unused = [...build.options.args.keys()].filter((name) => !declared.includes(name) && !/_proxy$/i.test(name));
		if (unused.length > 0)
			this.print(`[Warning] One or more build-args [${unused.sort().join(' ')}] were not consumed\n`);
		const image = this.current;
		if (!image) throw new BuildError('No image was generated. Is your Dockerfile empty?');
		this.print(`Successfully built ${shortId(image.id)}\n`);
		for (const tag of build.options.tags) {
			const reference = parseReference(tag, build.context.era.id);
			build.images.tagImage(image, reference);
			this.print(`Successfully tagged ${familiarReference(reference)}\n`);
		}
		if (build.options.isQuiet) build.send({ stream: `${image.id}\n` });
	}

	private *buildStage(stage: BuildStage): Process<void> {
		const { build } = this;
		this.printStep(stage.from);
		const name = baseNameOf(build, stage, this.globals);
		this.current = name === 'scratch' ? undefined : yield* this.imageNamed(name, stage);
		this.usesCache = !build.options.noCache;
		const state = new StageState(build, this.current?.source ?? emptyImage(build));
		const count = state.triggers.length;
		if (count > 0) this.print(`# Executing ${count} build trigger${count > 1 ? 's' : ''}\n`);
		for (const trigger of state.triggers) yield* this.dispatch(stage, state, trigger);
		this.print(` ---> ${shortId(this.current?.id ?? '')}\n`);
		for (const instruction of stage.instructions) {
			this.printStep(instruction);
			yield* this.dispatch(stage, state, instruction);
			this.print(` ---> ${shortId(this.current?.id ?? '')}\n`);
		}
		this.results.set(stage, this.current);
		if (this.current) build.send({ aux: { ID: this.current.id } });
	}

	/** Resolves a name to the result of an earlier stage or to an image, which is pulled if necessary. */
	private *imageNamed(name: string, { index }: BuildStage): Process<StoredImage | undefined> {
		const { context, images, options } = this.build;
		const stage = findStage(this.stages.slice(0, index), name);
		if (stage) return this.results.get(stage);
		const local = images.find(name);
		if (local && !options.pull) return local;
		const reference = parseReference(name, context.era.id);
		const onProgress = (message: JsonMessage): void => void (options.isQuiet || this.build.send(message));
		const outcome = yield* images.ensure(name, loginFor(options.logins, reference.domain), onProgress);
		const status = outcome === 'new' ? 'Downloaded newer image for' : 'Image is up to date for';
		onProgress({ status: `Status: ${status} ${familiarReference(reference)}` });
		return images.get(name);
	}

	private *dispatch(stage: BuildStage, state: StageState, instruction: Instruction): Process<void> {
		const { build } = this;
		const { name } = instruction;
		if (name === 'RUN') return yield* this.runStep(state, instruction);
		const nop = (): string => `${(state.config.Shell ?? ['/bin/sh', '-c']).join(' ')} #(nop)`;
		if (name === 'COPY' || name === 'ADD') {
			const from = flagOf(instruction, 'from');
			const image =
				from === undefined ? undefined : ((yield* this.imageNamed(from, stage))?.source ?? emptyImage(build));
			const { layer, kind, checksum, destination } = copyFiles(build, state, instruction, image);
			const owner = expand(flagOf(instruction, 'chown') ?? '', state.variables);
			const createdBy = `${nop()} ${name} ${owner && `--chown=${owner}`}${kind}:${checksum} in ${destination} `;
			if (!this.probeCache(state, createdBy)) yield* this.commit(state, createdBy, layer);
			return;
		}
		const summary = applySetting(build, state, instruction, this.globals);
		const createdBy = `${nop()} ${name === 'WORKDIR' ? '' : ' '}${summary}`;
		if (this.probeCache(state, createdBy)) return;
		// Print a made-up container ID. The real builder creates a container for this step, but never starts it.
		const id = build.context.rng.hex(12);
		this.print(` ---> Running in ${id}\n`);
		yield* this.commit(state, createdBy, name === 'WORKDIR' ? workingDirectoryLayer(build, state) : []);
		if (build.options.removes !== 'none') this.printRemoved(id);
	}

	private *runStep(state: StageState, instruction: Instruction): Process<void> {
		const { build } = this;
		const command = commandOf(build, state, instruction);
		const env = variablesOf(state.config.Env);
		const args = [...state.args].filter(([name]) => !env.has(name)).sort(([a], [b]) => (a < b ? -1 : 1));
		const createdBy = withArgs(command.argv, args);
		if (this.probeCache(state, createdBy)) return;
		const print = (text: string): void => this.print(text);
		const { code, layer, container } = yield* runCommand(build, state, command, {
			created: ({ id }) => print(` ---> Running in ${shortId(id)}\n`),
			*output(stream, text) {
				print(stream === 'stderr' ? `\x1b[91m${text}\x1b[0m` : text);
			}
		});
		const { removes } = build.options;
		if (removes === 'all' || (removes === 'successful' && code === 0)) {
			yield* build.containers.remove(container, { force: true, volumes: true });
			this.printRemoved(shortId(container.id));
		} else if (this.current) Object.assign(container, { imageId: this.current.id, image: this.current.id });
		if (code !== 0)
			throw new BuildError(`The command '${command.argv.join(' ')}' returned a non-zero code: ${code}`, { code });
		yield* this.commit(state, createdBy, layer);
	}

	/** Looks for a cached image for this step. On a hit, makes it the current image and returns true. */
	private probeCache(state: StageState, createdBy: string): boolean {
		const isSame = ({ parent, source }: StoredImage): boolean =>
			parent === this.current?.id &&
			(parent !== undefined || historyOf(source).length === 1) &&
			historyOf(source).at(-1)?.created_by === createdBy;
		const cached = this.usesCache ? this.build.images.newestFirst().find(isSame) : undefined;
		this.usesCache = cached !== undefined;
		if (!cached) return false;
		this.print(' ---> Using cache\n');
		this.current = cached;
		state.image = cached.source;
		return true;
	}

	private *commit(state: StageState, createdBy: string, layer: readonly TarEntry[]): Process<void> {
		const { context, images } = this.build;
		yield* sleep(draw(context.rng, TIMING.cleanup));
		const dockerVersion = context.era.engine.version;
		state.commit({ layer, createdBy, createdMs: context.sim.wallMs, comment: '', dockerVersion });
		this.current = images.put(state.image, this.current?.id);
	}

	private printStep({ text }: Instruction): void {
		const total = this.stages.reduce((sum, stage) => sum + 1 + stage.instructions.length, this.dockerfile.args.length);
		this.print(`Step ${++this.step}/${total} : ${text}`);
		this.print('\n');
	}

	private printRemoved(id: string): void {
		this.print(`${this.build.dialect.isNew ? ' ---> Removed' : 'Removing'} intermediate container ${id}\n`);
	}

	private print(stream: string): void {
		if (!this.build.options.isQuiet) this.build.send({ stream });
	}
}

function shortId(id: string): string {
	return id.replace('sha256:', '').slice(0, 12);
}

function quoted(text: string): string {
	return `"${text.replace(/["\\$]/g, '\\$&').replaceAll('\n', ' ')}"`;
}
