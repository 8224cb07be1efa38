import { ADDED_DOCKERFILE, type BuildMessage } from '../../api/wire/build.ts';
import type { ApiStream } from '../../api/wire/http.ts';
import { base64 } from '../../formats/base64.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { noteRemoteBuild } from '../../sim/remote-build-note.ts';
import type { Process } from '../../sim/process.ts';
import { writeTar } from '../../formats/tar.ts';
import { pushImage } from '../commands/image/push.ts';
import { jsonLines } from '../commands/json-lines.ts';
import type { CommandContext } from '../context.ts';
import { CliError } from '../errors.ts';
import { parseReference } from '../format/image-name.ts';
import { packDirectory, withDockerfile, type BuildContext } from './build-context.ts';
import { BuildProgress, excerpt, type ProgressMode } from './progress.ts';

type Client = Pick<CommandContext, 'sys' | 'era' | 'engine' | 'config'>;

export interface BuildRequest {
	/** The path of the context directory. */
	context: string;
	/** The path of the Dockerfile. Defaults to the Dockerfile in the context directory. */
	dockerfile?: string;
	/** Dockerfile contents to use instead of reading a file. */
	inline?: string;
	tags: readonly string[];
	args?: ReadonlyMap<string, string>;
	labels?: ReadonlyMap<string, string>;
	target?: string;
	network?: string;
	extraHosts?: readonly string[];
	noCache?: boolean;
	pull?: boolean;
	/** If true, all tags are pushed after the build. */
	push?: boolean;
	progress?: ProgressMode;
	/** The Compose service being built. Step names include it: '[web 1/3] FROM …'. */
	service?: string;
	/** The stream to write progress to. Defaults to stderr. */
	to?: 'stdout' | 'stderr';
}

/**
 * Builds an image with BuildKit and shows its progress.
 * @param packed the context, if it doesn't come from a directory
 * @returns the image's ID
 * @throws CliError
 */
export function* buildImage(client: Client, request: BuildRequest, packed?: BuildContext): Process<string> {
	const { sys } = client;
	const context = packed ?? packContext(client, request, true);
	const stream = yield* sendBuild(client, request, context, { version: '2' });
	const progress = new BuildProgress(sys, request.to ?? 'stderr', request.progress ?? 'auto', request.service);
	let id = '';
	let where = '';
	try {
		yield* jsonLines<BuildMessage>(stream, function* (message) {
			if (message.aux === undefined) {
				const { error = '' } = message;
				throw new CliError(error.startsWith('swarmlab') ? error : `failed to solve: ${error}`);
			}
			if (message.id !== 'swarmlab.build') return void (id = message.aux.ID);
			if (message.aux.kind !== 'lines') return yield* progress.show(message.aux);
			const text = context.entries.find(({ name }) => name === context.dockerfile)?.content ?? '';
			const name = context.dockerfile.replace(ADDED_DOCKERFILE, '').replace(/^.*\//, '');
			where = excerpt(name, text, message.aux.first, message.aux.last);
		});
		if (id === '')
			throw new CliError(
				'failed to receive status: rpc error: code = Unavailable desc = error reading from server: EOF'
			);
		for (const tag of request.push ? request.tags : []) yield* push(client, progress, tag);
	} catch (error) {
		if (error instanceof CliError) yield* progress.finish();
		if (where !== '') yield* sys.stderr.write(where);
		throw error;
	}
	yield* progress.finish();
	return id;
}

/** @throws CliError */
export function packContext({ sys }: Client, request: BuildRequest, isBuildKit: boolean): BuildContext {
	const { files } = sys.machine;
	if (/^(https?:\/\/|git@|git:\/\/|github\.com\/)/.test(request.context)) {
		noteRemoteBuild(sys.machine.sim.notes);
		throw new CliError('swarmlab does not simulate a build context from a URL');
	}
	const directory = absolutePath(sys.cwd, request.context);
	if (!files.isDirectory(directory))
		throw new CliError(`unable to prepare context: path "${request.context}" not found`);
	const usual = absolutePath(directory, 'Dockerfile');
	const lower = absolutePath(directory, 'dockerfile');
	const dockerfile = request.dockerfile
		? absolutePath(sys.cwd, request.dockerfile)
		: !files.exists(usual) && files.exists(lower)
			? lower
			: usual;
	if (request.inline === undefined && !isBuildKit && !files.exists(dockerfile)) {
		const why = `lstat ${dockerfile}: no such file or directory`;
		throw new CliError(`unable to prepare context: unable to evaluate symlinks in Dockerfile path: ${why}`);
	}
	const packed = packDirectory(files, directory, dockerfile, isBuildKit);
	if (request.inline === undefined) return packed;
	return withDockerfile(
		packed.entries.filter(({ name }) => !name.startsWith(ADDED_DOCKERFILE)),
		request.inline
	);
}

/** Sends POST /build, and returns a stream with one JSON BuildMessage per line. */
export function* sendBuild(
	{ engine, config }: Client,
	request: BuildRequest,
	{ entries, dockerfile }: BuildContext,
	extraQuery: Record<string, string>
): Process<ApiStream> {
	const { stream } = yield* engine.request('POST', '/build', {
		query: {
			dockerfile,
			t: request.tags,
			buildargs: JSON.stringify(Object.fromEntries(request.args ?? [])),
			labels: JSON.stringify(Object.fromEntries(request.labels ?? [])),
			target: request.target,
			networkmode: request.network,
			extrahosts: request.extraHosts,
			nocache: request.noCache ? '1' : undefined,
			pull: request.pull ? '1' : undefined,
			...extraQuery
		},
		body: writeTar(entries),
		headers: { 'Content-Type': 'application/x-tar', 'X-Registry-Config': base64(JSON.stringify(config.logins)) }
	});
	if (!stream) throw new CliError('swarmlab does not simulate builds on this endpoint');
	return stream;
}

/** Pushes an image, and shows the push as an extra build step. Source: buildx build/build.go, pushWithMoby. */
function* push(client: Client, progress: BuildProgress, tag: string): Process<void> {
	const { sim } = client.sys.machine;
	const { familiar, tag: given } = parseReference(tag);
	yield* progress.show({ kind: 'begin', name: `pushing ${familiar}${given ? `:${given}` : ''} with docker` });
	let since = sim.now;
	try {
		yield* pushImage(client, tag, function* ({ status = '', id }) {
			if (id === undefined || !/^(Pushed|Layer already|Mounted)/.test(status)) return;
			yield* progress.show({ kind: 'part', name: `pushing layer ${id}`, ms: sim.now - since });
			since = sim.now;
		});
	} catch (error) {
		if (error instanceof CliError) yield* progress.show({ kind: 'end', error: error.message });
		throw error;
	}
	yield* progress.show({ kind: 'end' });
}
