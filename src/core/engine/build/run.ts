import { ApiError } from '../../api/error.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { packTree, unpackTree, type TarEntry } from '../../formats/tar.ts';
import { changedLayer } from '../containers/filesystem/changes.ts';
import type { ContainerRecord } from '../containers/record.ts';
import { findUser } from '../containers/user.ts';
import { expand, jsonList } from '../images/dockerfile-words.ts';
import { missingEntry } from '../images/layer.ts';
import type { ImageSource } from '../images/source.ts';
import type { Output } from '../runtime/container-instance.ts';
import { filesOf, newDirectories, type Build, type StageState } from './build.ts';
import { needsBuildKit } from './copy.ts';
import { BuildError, flagOf, type Instruction } from './dockerfile.ts';
import { SkippedCommands } from './stand-in.ts';

/** The command of a RUN instruction. All fields are part of the cache key. */
export interface Command {
	argv: readonly string[];
	env: readonly string[];
	user: string;
	directory: string;
	network: string;
	/** Files that are mounted during the step and left out of its layer. */
	mounts: readonly { target: string; entries: readonly TarEntry[] }[];
}

export interface RunResult {
	code: number;
	layer: TarEntry[];
	/** The exited container. The caller is responsible for removing it. */
	container: ContainerRecord;
}

/** Matches the proxy build arguments, which work without an ARG declaration. */
const PROXY_ARGS = /^(https?|ftp|no|all)_proxy$/i;
/** The directory in which a here-document with a `#!` line is mounted to be executed. */
const SCRIPT_DIRECTORY = '/.pipes';

/**
 * Converts a RUN instruction to a command.
 * @param imageOf resolves the name in `--mount=from=…`
 * @throws ApiError
 */
export function commandOf(
	build: Build,
	state: StageState,
	instruction: Instruction,
	imageOf: (name: string) => ImageSource | undefined = () => undefined
): Command {
	const { config } = state;
	const { rest, documents, flags } = instruction;
	const [flag] = flags[0] ?? [];
	if (flag !== undefined && !build.dialect.isBuildKit) throw needsBuildKit(flag);
	if (flagOf(instruction, 'security') !== undefined) build.context.sim.notes.ignored('RUN --security');
	const mounts = mountsOf(state, instruction).flatMap((fields) => resolveMount(build, state, fields, imageOf));
	const shell = config.Shell ?? ['/bin/sh', '-c'];
	const [document] = documents;
	let line = [rest, ...documents.map(({ content, name }) => content + name)].join('\n');
	if (document && /^<<\S+$/.test(rest)) line = document.content;
	if (document && line.startsWith('#!')) {
		const name = `${SCRIPT_DIRECTORY}/${document.name}`;
		mounts.push({
			target: SCRIPT_DIRECTORY,
			entries: [{ name, kind: 'file', mode: 0o755, mtimeMs: 0, content: line, target: '' }]
		});
		line = name;
	}
	const proxies = [...build.options.args].filter(([name]) => PROXY_ARGS.test(name));
	return {
		argv: jsonList(rest) ?? [...shell, line],
		env: [...new Map([...proxies, ...state.variables])].map((pair) => pair.join('=')),
		user: config.User,
		directory: config.WorkingDir || '/',
		network: flagOf(instruction, 'network') ?? build.options.network,
		mounts
	};
}

/** Parses each `--mount` flag into a map of its fields. */
export function mountsOf({ variables }: Pick<StageState, 'variables'>, { flags }: Instruction): Map<string, string>[] {
	return flags
		.filter(([name]) => name === 'mount')
		.map(([, value]) => expand(value, variables).split(','))
		.map((fields) => new Map(fields.map((field) => [field.split('=', 1)[0]!, field.replace(/^[^=]*=?/, '')])));
}

function resolveMount(
	build: Build,
	{ config }: StageState,
	fields: ReadonlyMap<string, string>,
	imageOf: (name: string) => ImageSource | undefined
): Command['mounts'] {
	const type = fields.get('type') ?? 'bind';
	const given = fields.get('target') ?? fields.get('dst') ?? fields.get('destination');
	if (given === undefined || !['bind', 'cache', 'tmpfs'].includes(type)) {
		build.context.sim.notes.ignored(`RUN --mount=type=${type}`);
		return [];
	}
	const target = absolutePath(config.WorkingDir || '/', given);
	if (type === 'cache')
		build.context.sim.notes.show("Swarmlab doesn't keep what is in a cache mount, so each RUN finds it empty.");
	if (type !== 'bind')
		return [
			{ target, entries: [{ name: target, kind: 'directory', mode: 0o777, mtimeMs: 0, content: '', target: '' }] }
		];
	const image = imageOf(fields.get('from') ?? '');
	const files = image ? filesOf(build, image) : build.files;
	const source = absolutePath('/', fields.get('source') ?? fields.get('src') ?? '/');
	if (!files.exists(source))
		throw new BuildError(`"${source}": not found`, { prefix: 'failed to compute cache key: ' });
	return [{ target, entries: packTree(files, source, target).map((entry) => ({ ...entry, mtimeMs: 0 })) }];
}

/** Formats a command and its build arguments for `docker history`, such as '|2 A=1 B=2 /bin/sh -c make'. */
export function withArgs(argv: readonly string[], args: readonly (readonly [string, string])[]): string {
	return [...(args.length > 0 ? [`|${args.length}`] : []), ...args.map((pair) => pair.join('=')), ...argv].join(' ');
}

/**
 * Runs a command in a container of the stage's image.
 * @param listener receives the new container before it starts, and then its output
 * @throws ApiError if the container can't be started
 */
export function* runCommand(
	build: Build,
	state: StageState,
	command: Command,
	listener: { created(container: ContainerRecord): void; output: Output }
): Process<RunResult> {
	const { context, containers, images, options } = build;
	const skipped = new SkippedCommands(state.image, context.commands);
	const image = skipped.imageFor(state.files());
	const temporary = images.addTemporary(build.dialect.isBuildKit ? withoutVolumes(image) : image);
	build.scope.onEnd(temporary.release);
	const container = yield* containers.create('', {
		Image: temporary.id,
		Entrypoint: command.argv.slice(0, 1),
		Cmd: command.argv.slice(1),
		Env: [...command.env],
		User: command.user,
		WorkingDir: command.directory,
		Healthcheck: { Test: ['NONE'] },
		...(build.dialect.isBuildKit && { Hostname: 'buildkitsandbox' }),
		HostConfig: { NetworkMode: command.network || 'default', ExtraHosts: [...options.extraHosts] }
	});
	let isOver = false;
	build.scope.onEnd(() => {
		if (!isOver && !context.scope.isEnded) containers.discard(container);
	});
	listener.created(container);
	for (const { entries } of command.mounts) unpackTree(container.files, '/', entries);
	const unwatch = containers.watch(container, function* (stream, text) {
		skipped.recordOutput(text);
		yield* listener.output(stream, text);
	});
	yield* containers.start(container);
	let code = yield* containers.wait(container, 'not-running');
	isOver = true;
	unwatch();
	if (container.isRemoved) throw new ApiError('notFound', `No such container: ${container.id}`);
	if (skipped.hitUnsupported(command.argv.at(-1)!.slice(0, 60), code)) code = 0;
	const isMounted = ({ name }: TarEntry): boolean =>
		command.mounts.some(({ target }) => `/${name}/`.startsWith(`${target}/`));
	const layer = changedLayer(container).filter((entry) => !isMounted(entry));
	if (skipped.commands.length > 0) {
		layer.push(missingEntry([...(state.image.missing ?? []), ...skipped.programs]));
		const what = [...new Set(skipped.commands)].join(', ');
		context.sim.notes.show(
			`Swarmlab goes on with this build without ${what}, which it can't simulate. The image will be a stand-in: it has your files and settings, but in the place of a missing program, it only answers HTTP requests with one line.`
		);
	}
	return { code, layer, container };
}

/**
 * Returns the image without its VOLUMEs, so that writes to those paths end up in the layer, as they do with BuildKit.
 */
function withoutVolumes(image: ImageSource): ImageSource {
	const { making } = image;
	if (making) return { ...image, making: { ...making, config: { ...making.config, Volumes: null } } };
	return { ...image, config: { ...image.config, volumes: [] } };
}

/** Returns the layer that creates the directory of a WORKDIR instruction. */
export function workingDirectoryLayer(build: Build, state: StageState): TarEntry[] {
	const files = state.files();
	const { WorkingDir: path, User: user } = state.config;
	const entries = newDirectories(files, path, build.context.sim.wallMs);
	if (entries.length === 0 || user === '' || !build.dialect.isBuildKit) return entries;
	const { uid, gid } = findUser(user, files, state.image.anyProgram !== undefined);
	return entries.map((entry) => ({ ...entry, uid, gid }));
}
