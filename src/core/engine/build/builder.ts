import { ChunkStream } from '../../api/chunk-stream.ts';
import { ApiError } from '../../api/error.ts';
import { ADDED_DOCKERFILE, type BuildOptions } from '../../api/wire/build.ts';
import type { ApiStream } from '../../api/wire/http.ts';
import { Budget } from '../../sim/limits/budget.ts';
import { FileError, Files } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { byteLength } from '../../sim/utf8.ts';
import type { Process } from '../../sim/process.ts';
import { unpackTree } from '../../formats/tar.ts';
import { withinLimits } from '../../sim/limits/within-limits.ts';
import { checkDiskSpace } from '../daemon/disk-space.ts';
import { untar } from '../images/make-image.ts';
import { parseReference } from '../images/reference.ts';
import type { Build } from './build.ts';
import { BuildKit } from './buildkit.ts';
import { ClassicBuilder } from './classic.ts';
import { BuildError, parseDockerfile } from './dockerfile.ts';
import { sendEvent, transfer } from './steps.ts';
import { warningsOf } from './warnings.ts';

export { runStandIn } from './stand-in.ts';

/**
 * Handles POST /build. The build is cancelled if the client disconnects.
 * @returns a stream of BuildMessage lines
 * @throws ApiError if the request fails before streaming starts
 */
export function startBuild(
	parts: Pick<Build, 'context' | 'containers' | 'images'>,
	archive: string,
	options: BuildOptions
): ApiStream {
	const { context } = parts;
	for (const tag of options.tags) parseReference(tag, context.era.id);
	checkDiskSpace(context, 'mkdir', 'tmp/docker-builder#');
	const files = new Files(context.sim, {});
	try {
		unpackTree(files, '/', untar(archive, context.era.id));
	} catch (error) {
		throw error instanceof FileError ? new ApiError('system', `Error processing tar file: ${error.message}`) : error;
	}
	const path = absolutePath('/', options.dockerfile);
	const text = files.exists(path) && !files.isDirectory(path) ? files.read(path) : undefined;
	if (text !== undefined && options.dockerfile.startsWith(ADDED_DOCKERFILE)) files.unlink(path);
	const dialect = { isBuildKit: options.isBuildKit, isNew: context.era.capabilities.buildx };
	const scope = context.scope.child('build');
	const stream = new ChunkStream({ onClose: () => scope.end() });
	scope.onEnd(() => stream.end());
	const build: Build = {
		...parts,
		options,
		dialect,
		files,
		scope,
		configChars: 0,
		send: (message) => void stream.pushJson(message)
	};
	try {
		const work = options.isBuildKit ? withBuildKit(build, text) : classicBuilder(build, text).run();
		const limited = withinLimits(reportingErrors(build, work), function* (line) {
			sendError(build, new BuildError(line.trimEnd()));
		});
		scope.spawn(limited, { name: 'build', budget: new Budget(context.sim), onExit: () => scope.end() });
	} catch (error) {
		scope.end();
		throw error;
	}
	return stream;
}

function classicBuilder(build: Build, text: string | undefined): ClassicBuilder {
	const name = build.options.dockerfile;
	if (text === undefined) throw new ApiError('system', `Cannot locate specified Dockerfile: ${name}`);
	if (text === '') throw new ApiError('invalid', `the Dockerfile (${name}) cannot be empty`);
	return new ClassicBuilder(build, parseDockerfile(text, build.dialect));
}

function* withBuildKit(build: Build, text: string | undefined): Process<void> {
	const name = build.options.dockerfile.replace(ADDED_DOCKERFILE, '').replace(/^.*\//, '');
	const load = (warnings: readonly string[] = []): Process<void> =>
		transfer(build, `load build definition from ${name}`, 'dockerfile', byteLength(text ?? '') + 2, warnings);
	let dockerfile;
	try {
		if (text === undefined) throw new BuildError(`failed to read dockerfile: open ${name}: no such file or directory`);
		if (text === '') throw new BuildError('the Dockerfile cannot be empty');
		dockerfile = parseDockerfile(text, build.dialect);
	} catch (error) {
		yield* load();
		throw error;
	}
	yield* load(build.dialect.isNew ? warningsOf(dockerfile.stages) : []);
	yield* new BuildKit(build, dockerfile).run();
}

function* reportingErrors(build: Build, work: Process<void>): Process {
	try {
		yield* work;
	} catch (error) {
		if (!(error instanceof ApiError) && !(error instanceof FileError)) throw error;
		sendError(build, error instanceof BuildError ? error : new BuildError(error.message));
	}
	return 0;
}

function sendError(build: Build, { message, details: { at, code, prefix = '' } }: BuildError): void {
	if (at?.lines && build.dialect.isBuildKit) sendEvent(build, { kind: 'lines', first: at.lines[0], last: at.lines[1] });
	build.send({
		errorDetail: { ...(code !== undefined && { code }), message: prefix + message },
		error: prefix + message
	});
}
