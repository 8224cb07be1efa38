import { sortKeys } from '../../api/compact.ts';
import { ApiError } from '../../api/error.ts';
import { byteLength } from '../../sim/utf8.ts';
import { goQuote } from '../../formats/go-quote.ts';
import { pause, sleep, type Process } from '../../sim/process.ts';
import { sha256Hex } from '../../formats/sha256.ts';
import { packTree, type TarEntry } from '../../formats/tar.ts';
import { platformManifest } from '../images/containerd-store.ts';
import { diffIdOf, diffIdsOf } from '../images/content.ts';
import { expand, type Variables } from '../images/dockerfile-words.ts';
import { unpackedBytes } from '../images/layer.ts';
import { canonicalName, parseReference } from '../images/reference.ts';
import type { ImageSource } from '../images/source.ts';
import { draw, TIMING } from '../timings.ts';
import { pullBase, resolveBase, type BaseImage } from './base-image.ts';
import { baseNameOf, emptyImage, findStage, globalArgs, StageState, type Build } from './build.ts';
import { copyFiles } from './copy.ts';
import { BuildError, flagOf, suggestion, type Dockerfile, type Instruction, type BuildStage } from './dockerfile.ts';
import { commandOf, mountsOf, runCommand, withArgs, workingDirectoryLayer, type Command } from './run.ts';
import { applySetting } from './settings.ts';
import { inStep, sendEvent, transfer } from './steps.ts';

/** The instructions that BuildKit shows as numbered steps. */
const STEP_INSTRUCTIONS = ['ADD', 'COPY', 'RUN', 'WORKDIR'];
const AUTHORSHIP = { comment: 'buildkit.dockerfile.v0', dockerVersion: '' };

/** A running or finished build stage. */
interface StageProgress {
	state: StageState;
	/** Cache key that covers the base image and all steps so far. */
	key: string;
	/** Returns the label of the next step, such as '[build 2/5]'. */
	label(): string;
}

/** Simulates BuildKit, which builds only the stages that the target needs and caches the layer of each step. */
export class BuildKit {
	private readonly stages: readonly BuildStage[];
	private readonly globals: Variables;
	private readonly bases = new Map<string, BaseImage>();
	private readonly pulled = new Set<BaseImage>();
	private readonly built = new Map<BuildStage, StageProgress>();
	private hasContext = false;

	constructor(
		private readonly build: Build,
		dockerfile: Dockerfile
	) {
		this.stages = dockerfile.stages;
		this.globals = globalArgs(build, dockerfile.args);
	}

	/** @throws ApiError */
	*run(): Process<void> {
		const { build, stages } = this;
		const { target } = build.options;
		const last = target === '' ? stages.at(-1) : findStage(stages, target);
		const names = stages.map(({ name }) => name).filter((name) => name !== '');
		if (!last) throw new BuildError(`target stage "${target}" could not be found${suggestion(target, names)}`);
		const needed = yield* this.resolve(last);
		const { files } = build;
		const ignored = files.exists('/.dockerignore') ? files.stat('/.dockerignore').size : 2;
		yield* transfer(build, 'load .dockerignore', 'context', ignored);
		for (const stage of needed) yield* this.buildStage(stage);
		yield* this.export(this.built.get(last)!.state);
	}

	/**
	 * Resolves the base images that the target stage depends on.
	 * @returns the target and the stages it depends on, in Dockerfile order
	 */
	private *resolve(last: BuildStage): Process<BuildStage[]> {
		const needed = new Set([last]);
		for (const stage of needed) {
			const uses: [string, Instruction][] = [[baseNameOf(this.build, stage, this.globals), stage.from]];
			for (const each of stage.instructions) for (const name of sourcesOf(each)) uses.push([name, each]);
			for (const [name, at] of uses) {
				const other = findStage(at === stage.from ? this.stages.slice(0, stage.index) : this.stages, name);
				if (other && other.index >= stage.index) {
					const problem = `it needs to be defined before current stage "${nameOf(stage)}"`;
					throw new BuildError(`cannot copy from stage "${name}", ${problem}`, { at });
				}
				if (other) needed.add(other);
				else if (name !== 'scratch' && !this.bases.has(name))
					this.bases.set(name, yield* resolveBase(this.build, name, at));
			}
		}
		return [...needed].sort((a, b) => a.index - b.index);
	}

	private *buildStage(stage: BuildStage): Process<void> {
		const { build } = this;
		const name = baseNameOf(build, stage, this.globals);
		const earlier = findStage(this.stages.slice(0, stage.index), name);
		const before = earlier && this.built.get(earlier)!;
		const base = before ? undefined : this.bases.get(name);
		const state = new StageState(build, before?.state.image ?? base?.source ?? emptyImage(build));
		for (const [key, value] of before?.state.args ?? []) state.args.set(key, value);
		const instructions = [...state.triggers, ...stage.instructions];
		const total = String(instructions.filter((each) => STEP_INSTRUCTIONS.includes(each.name)).length + (base ? 1 : 0));
		const title = this.stages.length > 1 ? `${nameOf(stage)} ` : '';
		let count = 0;
		const progress: StageProgress = {
			state,
			key: before?.key ?? diffIdsOf(state.image).join(),
			label: () => `[${title}${String(++count).padStart(total.length)}/${total}]`
		};
		if (base) yield* this.pull(base, `${progress.label()} `);
		if (instructions.some((each) => readsContext(each))) yield* this.loadContext();
		for (const instruction of instructions) {
			yield* pause();
			try {
				yield* this.dispatch(progress, instruction);
			} catch (error) {
				if (!(error instanceof ApiError)) throw error;
				throw new BuildError(error.message, { ...(error instanceof BuildError && error.details), at: instruction });
			}
		}
		this.built.set(stage, progress);
	}

	private *pull(base: BaseImage, label: string): Process<void> {
		const { build } = this;
		if (this.pulled.has(base)) return;
		this.pulled.add(base);
		yield* inStep(build, `${label}FROM ${base.title}`, function* () {
			yield* pullBase(build, base);
			return false;
		});
	}

	private *loadContext(): Process<void> {
		if (this.hasContext) return;
		this.hasContext = true;
		const bytes = packTree(this.build.files, '/', '').reduce(
			(sum, { name, content }) => sum + byteLength(name + content),
			1
		);
		yield* transfer(this.build, 'load build context', 'context', bytes);
	}

	private imageNamed(name: string): ImageSource | undefined {
		const stage = name === '' ? undefined : findStage(this.stages, name);
		if (name === 'scratch') return emptyImage(this.build);
		return stage ? this.built.get(stage)?.state.image : this.bases.get(name)?.source;
	}

	private *dispatch(progress: StageProgress, instruction: Instruction): Process<void> {
		const { build } = this;
		const { state } = progress;
		const { name } = instruction;
		if (!STEP_INSTRUCTIONS.includes(name))
			return this.commit(state, applySetting(build, state, instruction, this.globals));
		for (const source of sourcesOf(instruction)) {
			const base = this.bases.get(source);
			if (base) yield* this.pull(base, '');
		}
		const title = `${progress.label()} ${titleOf(instruction, state.variables)}`;
		if (name === 'WORKDIR' && expand(instruction.rest, state.variables) === '/')
			return this.commit(state, applySetting(build, state, instruction, this.globals));
		yield* inStep(build, title, () => this.layerStep(progress, instruction));
	}

	/** Runs a step that creates a layer. Returns true on a cache hit. */
	private *layerStep(progress: StageProgress, instruction: Instruction): Process<boolean> {
		const { build } = this;
		const { context, images } = build;
		const { state } = progress;
		const { createdBy, inputs, work } = this.plan(state, instruction);
		progress.key = sha256Hex(JSON.stringify([progress.key, inputs]));
		const cached = build.options.noCache ? undefined : images.buildCache.get(progress.key);
		let step = cached;
		if (!step) {
			const layer = Array.isArray(work) ? work : yield* this.execute(state, work);
			yield* sleep(draw(context.rng, TIMING.create));
			step = images.cacheStep(progress.key, {
				description: createdBy,
				layer,
				diffId: diffIdOf(layer),
				bytes: unpackedBytes(layer)
			});
		}
		step.uses++;
		step.usedMs = context.sim.wallMs;
		// Add the result's ID to the cache key, so that rerunning this step invalidates all later steps.
		progress.key += step.id;
		this.commit(state, createdBy, step);
		return cached !== undefined;
	}

	/**
	 * Prepares a step. Returns its history line, the inputs of its cache key, and either its layer or the command to run.
	 */
	private plan(
		state: StageState,
		instruction: Instruction
	): { createdBy: string; inputs: unknown; work: TarEntry[] | Command } {
		const { build } = this;
		const { name } = instruction;
		if (name === 'RUN') {
			const command = commandOf(build, state, instruction, (from) => this.imageNamed(from));
			const args = [...state.args.keys()].map((key) => [key, state.variables.get(key)!] as const);
			return { createdBy: `RUN ${withArgs(command.argv, args)} # buildkit`, inputs: command, work: command };
		}
		if (name === 'WORKDIR') {
			const createdBy = applySetting(build, state, instruction, this.globals);
			return { createdBy, inputs: [createdBy, state.config.User], work: workingDirectoryLayer(build, state) };
		}
		const image = this.imageNamed(flagOf(instruction, 'from') ?? '');
		const { layer, checksum, sources, destination } = copyFiles(build, state, instruction, image);
		const flags = instruction.flags.filter(([key]) => key.startsWith('ch')).map(([key, value]) => `--${key}=${value}`);
		const createdBy = [name, ...flags, ...sources, destination, '# buildkit'].join(' ');
		return { createdBy, inputs: [createdBy, checksum], work: layer };
	}

	private *execute(state: StageState, command: Command): Process<TarEntry[]> {
		const { build } = this;
		const failed = (why: string): BuildError =>
			new BuildError(`process ${goQuote(command.argv.join(' '))} did not complete successfully: ${why}`);
		let outcome;
		try {
			outcome = yield* runCommand(build, state, command, {
				created: () => {},
				*output(_, text) {
					sendEvent(build, { kind: 'output', text });
				}
			});
		} catch (error) {
			if (!(error instanceof ApiError)) throw error;
			const runc = /unable to start container process: .*(?=: unknown)/.exec(error.message)?.[0];
			if (runc === undefined) throw failed(error.message);
			sendEvent(build, { kind: 'output', text: `runc run failed: ${runc}\n` });
			throw failed('exit code: 1');
		}
		build.containers.discard(outcome.container);
		if (outcome.code !== 0) throw failed(`exit code: ${outcome.code}`);
		return outcome.layer;
	}

	/**
	 * Commits a step. A step without a layer reuses the previous timestamp, so that a rebuild gives the same image ID.
	 */
	private commit(state: StageState, createdBy: string, step?: { layer: readonly TarEntry[]; createdMs: number }): void {
		const { layer = [], createdMs = state.image.createdMs } = step ?? {};
		state.commit({ ...AUTHORSHIP, layer, createdBy, createdMs });
	}

	private *export(state: StageState): Process<void> {
		const { build } = this;
		const { context, images, options } = build;
		if (options.labels.size > 0) {
			state.config = {
				...state.config,
				Labels: sortKeys({ ...state.config.Labels, ...Object.fromEntries(options.labels) })
			};
			state.commit({ ...AUTHORSHIP, layer: [], createdBy: '', createdMs: state.image.createdMs, isSilent: true });
		}
		const part = (name: string, ms = 0): void => sendEvent(build, { kind: 'part', name, ms });
		yield* inStep(build, 'exporting to image', function* () {
			const ms = draw(context.rng, TIMING.create);
			yield* sleep(ms);
			part('exporting layers', ms);
			const image = images.put(state.image);
			const { containerdStore } = context.era.capabilities;
			if (containerdStore) {
				part(`exporting manifest ${platformManifest(image.id, context.era).digest}`);
				part(`exporting config ${images.contentOf(image.source).id}`);
				part(`exporting manifest list ${image.id}`);
			} else part(`writing image ${image.id}`);
			for (const tag of options.tags) {
				const reference = parseReference(tag, context.era.id);
				images.tagImage(image, reference);
				const hasTag = containerdStore || tag.endsWith(`:${reference.tag}`);
				const shown = canonicalName(reference) + (hasTag ? `:${reference.tag}` : '');
				part(`naming to ${shown}`);
				if (containerdStore && tag === options.tags[0]) part(`unpacking to ${shown}`);
			}
			build.send({ id: 'moby.image.id', aux: { ID: image.id } });
			return false;
		});
	}
}

function nameOf({ name, index }: BuildStage): string {
	return name || `stage-${index}`;
}

/**
 * Returns the names of the stages and images that an instruction reads files from.
 * @throws BuildError
 */
function sourcesOf(instruction: Instruction): string[] {
	const from = flagOf(instruction, 'from');
	if (from?.includes('$')) {
		const advice = 'define a new stage with FROM using ARG from global scope as a workaround';
		throw new BuildError(`variable expansion is not supported for --from, ${advice}`, { at: instruction });
	}
	const mounted = mountsOf({ variables: new Map() }, instruction).map((fields) => fields.get('from'));
	return [from, ...mounted].filter((name): name is string => Boolean(name));
}

function readsContext(instruction: Instruction): boolean {
	return (
		['ADD', 'COPY'].includes(instruction.name) &&
		sourcesOf(instruction).length === 0 &&
		instruction.documents.length === 0
	);
}

function titleOf({ name, text, rest, documents: [document], lines }: Instruction, variables: Variables): string {
	let title = name + text.slice(name.length);
	try {
		title = expand(title, variables, 'title');
	} catch (error) {
		// Keep the unexpanded title if expansion fails, because the line may still be valid for the shell.
		if (!(error instanceof ApiError)) throw error;
	}
	const [first = '', ...more] = document?.content.trim().split('\n') ?? [];
	const summary = name === 'RUN' && /^<<\S+$/.test(rest) ? ` (${first}${more.length > 0 ? '...' : ''})` : '';
	return `${lines ? '' : 'ONBUILD '}${title}${summary}`;
}
