import { goArchitecture } from '../../api/wire/platform-names.ts';
import type { BuildMessage, BuildPruneResponse } from '../../api/wire/build.ts';
import { FileError } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { byteLength } from '../../sim/utf8.ts';
import { humanSize } from '../../formats/go-units.ts';
import type { Process } from '../../sim/process.ts';
import { readTar, writeTar } from '../../formats/tar.ts';
import { confirm } from '../commands/confirm.ts';
import { showMessage } from '../commands/image/progress-stream.ts';
import { jsonLines } from '../commands/json-lines.ts';
import { filtersOf } from '../commands/list-filters.ts';
import type { CommandContext } from '../context.ts';
import { encodeFilters } from '../engine-client.ts';
import { CliError, ConnectionError } from '../errors.ts';
import { readFileOrStdin } from '../files.ts';
import { parseReference } from '../format/image-name.ts';
import { ProgressDisplay } from '../format/progress-display.ts';
import { withDockerfile, type BuildContext } from './build-context.ts';
import { buildImage, packContext, sendBuild, type BuildRequest } from './build-image.ts';
import type { ProgressMode } from './progress.ts';

/** Flags that are accepted but have no effect on the build. */
const IGNORED_FLAGS = [
	'allow',
	'annotation',
	'attest',
	'cache-from',
	'cache-to',
	'no-cache-filter',
	'sbom',
	'memory',
	'ulimit'
];

const DEPRECATED = `DEPRECATED: The legacy builder is deprecated and will be removed in a future release.
            BuildKit is currently disabled; enable it by removing the DOCKER_BUILDKIT=0
            environment-variable.
`;

/** Runs `docker build`. Output of the real command is recorded in test/support/data/build. */
export function* build(context: CommandContext): Process<number> {
	const { era, flags, sys } = context;
	const { buildx } = era.capabilities;
	const isBuildKit = usesBuildKit(context);
	if (buildx && !isBuildKit) yield* context.warn(DEPRECATED);
	try {
		const request = yield* requestOf(context, isBuildKit);
		const packed =
			request.context === '-' ? yield* contextFromStdin(context) : packContext(context, request, isBuildKit);
		const id = isBuildKit ? yield* buildImage(context, request, packed) : yield* buildClassic(context, request, packed);
		if (request.progress === 'quiet') yield* context.printLine(id);
		if (flags.changed('iidfile')) sys.machine.files.write(absolutePath(sys.cwd, flags.string('iidfile')), id);
		return 0;
	} catch (error) {
		if (error instanceof FileError) throw new CliError(`writing image ID file: ${error.message}`);
		if (!(error instanceof CliError) || !isBuildKit || error.message.startsWith('swarmlab')) throw error;
		const isExplained = era.capabilities.containerdStore && !(error instanceof ConnectionError);
		throw new CliError(`ERROR: ${isExplained ? 'failed to build: ' : ''}${error.message}`);
	}
}

function usesBuildKit({ sys, era, path }: CommandContext): boolean {
	const value = sys.env.get('DOCKER_BUILDKIT') ?? '';
	if (path.startsWith('buildx')) return true;
	if (value === '') return era.capabilities.buildx;
	if (/^(1|t|true|0|f|false)$/i.test(value)) return /^[1t]/i.test(value);
	const why = `strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`;
	throw new CliError(`DOCKER_BUILDKIT environment variable expects boolean value: ${why}`);
}

function* requestOf(context: CommandContext, isBuildKit: boolean): Process<BuildRequest> {
	const { flags, args, sys, era } = context;
	const { notes } = sys.machine.sim;
	const tags = flags.list('tag');
	for (const tag of tags) checkTag(context, tag, isBuildKit);
	const push = flags.given.includes('push') && flags.bool('push');
	if (push && !isBuildKit) throw new CliError('unknown flag: --push', 125);
	if (push && tags.length === 0) throw new CliError('tag is needed when pushing to registry');
	for (const name of IGNORED_FLAGS) if (flags.given.includes(name)) notes.ignored(`--${name} of docker build`);
	const nativePlatform = `linux/${goArchitecture(era.hardware.architecture)}`;
	if (flags.list('platform').some((platform) => !platform.startsWith(nativePlatform)))
		notes.show(`Swarmlab doesn't simulate building for other platforms, so the image is for ${nativePlatform}.`);
	const file = flags.string('file');
	if (file === '-' && args[0] === '-')
		throw new CliError("invalid argument: can't use stdin for both build context and dockerfile");
	return {
		context: args[0]!,
		...(file === '-' ? { inline: yield* readFileOrStdin(context, '-') } : { dockerfile: file }),
		tags,
		args: parseKeyValues(flags.list('build-arg'), (name) => sys.env.get(name)),
		labels: parseKeyValues(flags.list('label'), () => ''),
		target: flags.string('target'),
		network: flags.string('network'),
		extraHosts: flags.list('add-host').map((host) => host.replace('=', ':')),
		noCache: flags.bool('no-cache'),
		pull: flags.bool('pull'),
		push,
		progress: progressOf(context)
	};
}

function checkTag({ era, path }: CommandContext, tag: string, isBuildKit: boolean): void {
	try {
		parseReference(tag);
	} catch (error) {
		if (!(error instanceof CliError)) throw error;
		const why = error.message.includes('lowercase') ? 'repository name must be lowercase' : '';
		if (isBuildKit && era.capabilities.buildx)
			throw new CliError(`invalid tag "${tag}": ${why || 'invalid reference format'}`);
		const problem = `invalid argument "${tag}" for "-t, --tag" flag: invalid reference format${why && `: ${why}`}`;
		throw new CliError(`${problem}\nSee 'docker ${path} --help'.`, 125);
	}
}

/**
 * Parses NAME=VALUE strings.
 * @param valueOf supplies the value for a NAME without `=`
 */
function parseKeyValues(texts: readonly string[], valueOf: (name: string) => string | undefined): Map<string, string> {
	const pairs = new Map<string, string>();
	for (const text of texts) {
		const name = text.split('=', 1)[0]!;
		const value = text.includes('=') ? text.slice(name.length + 1) : valueOf(name);
		if (value !== undefined) pairs.set(name, value);
	}
	return pairs;
}

function progressOf({ flags, sys }: CommandContext): ProgressMode {
	if (flags.bool('quiet')) return 'quiet';
	const given = flags.string('progress');
	const mode = (given === 'auto' && sys.env.get('BUILDKIT_PROGRESS')) || given;
	if (mode === 'auto' || mode === 'plain' || mode === 'tty' || mode === 'quiet') return mode;
	if (mode === 'rawjson' || mode === 'none') throw new CliError(`swarmlab does not simulate --progress=${mode}`);
	throw new CliError(`invalid progress mode ${mode}`);
}

/** Reads the build context from stdin, which holds either a tar archive or just a Dockerfile. */
function* contextFromStdin(context: CommandContext): Process<BuildContext> {
	const text = yield* readFileOrStdin(context, '-');
	const entries = readTar(text);
	if (!entries?.length) return withDockerfile([], text);
	return { entries, dockerfile: context.flags.string('file') || 'Dockerfile' };
}

/** Builds with the legacy builder, and returns the image ID. */
function* buildClassic(context: CommandContext, request: BuildRequest, packed: BuildContext): Process<string> {
	const { flags } = context;
	const isQuiet = request.progress === 'quiet';
	const size = humanSize(byteLength(writeTar(packed.entries)));
	yield* context.engine.negotiate();
	if (!isQuiet && context.engine.ping)
		yield* context.print(`Sending build context to Docker daemon ${size.padStart(8)}\r\r\n`);
	const removal = { rm: flags.bool('rm') ? '1' : '0', forcerm: flags.bool('force-rm') ? '1' : '0' };
	const stream = yield* sendBuild(context, request, packed, { version: '1', ...removal });
	let display = new ProgressDisplay(context, 'stdout');
	let id = '';
	yield* jsonLines<BuildMessage>(stream, function* (message) {
		if (message.aux) return void (id = 'ID' in message.aux ? message.aux.ID : id);
		if (message.error !== undefined) throw new CliError(message.error, message.errorDetail?.code ?? 1);
		if (isQuiet) return;
		if (message.stream === undefined) return yield* showMessage(display, message);
		// Start a new display, so that the progress lines of earlier pulls aren't redrawn.
		display = new ProgressDisplay(context, 'stdout');
		yield* context.print(message.stream);
	});
	if (id === '') throw new CliError('unexpected EOF');
	return id;
}

/** Runs `docker builder prune`. */
export function* prune(context: CommandContext): Process<number> {
	const { flags, engine, era } = context;
	const all = flags.bool('all');
	const question = `WARNING! This will remove all ${all ? '' : 'dangling '}build cache. Are you sure you want to continue?`;
	if (!flags.bool('force') && !(yield* confirm(context, question))) return 0;
	const { CachesDeleted: deleted, SpaceReclaimed: bytes } = yield* engine.post<BuildPruneResponse>('/build/prune', {
		all: all ? '1' : undefined,
		filters: encodeFilters(filtersOf(flags))
	});
	if (era.capabilities.buildx) {
		const rows = (deleted ?? []).map((id) => `${id}\ttrue\n`).join('');
		yield* context.printLine(`${rows && `ID\t\t\t\tRECLAIMABLE\n${rows}`}Total:\t${humanSize(bytes)}`);
	} else {
		if (deleted) yield* context.printLine(`Deleted build cache objects:\n${deleted.join('\n')}\n`);
		yield* context.printLine(`Total reclaimed space: ${humanSize(bytes)}`);
	}
	return 0;
}
