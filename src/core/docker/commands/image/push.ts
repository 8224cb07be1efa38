import { exactArgs, type Command } from '../../command.ts';
import { encodeAuth, registryOf } from '../../config-file.ts';
import { CliError } from '../../errors.ts';
import { parseReference } from '../../format/image-name.ts';
import type { CommandContext } from '../../context.ts';
import type { Process } from '../../../sim/process.ts';
import type { JsonMessage } from '../../../api/wire/image.ts';
import { jsonLines } from '../json-lines.ts';
import { formatInfo } from '../info-message.ts';
import { NO_CONTENT_TRUST } from '../removed-flags.ts';
import { platformJson, refuseContentTrust } from './platform.ts';
import { showProgress } from './progress-stream.ts';

/** Source: docker/cli cli/command/image/push.go; recorded by test/core/docker/real-client (images). */
export const push: Command = {
	path: 'image push',
	also: ['push'],
	aliases: ['image push', 'push'],
	use: '[OPTIONS] NAME[:TAG]',
	short: 'Upload an image to a registry',
	was: { '20.10': { short: 'Push an image or a repository to a registry' } },
	flags: [
		{
			name: 'all-tags',
			short: 'a',
			type: 'bool',
			since: '20.10',
			text: 'Push all tags of an image to the repository',
			was: { '20.10': { text: 'Push all tagged images in the repository' } }
		},
		{ name: 'disable-content-trust', type: 'bool', def: 'true', until: '28.2', text: 'Skip image signing' },
		NO_CONTENT_TRUST,
		{
			name: 'platform',
			type: 'string',
			api: '1.46',
			text: `Push a platform-specific manifest as a single-platform image to the registry.
Image index won't be pushed, meaning that other manifests, including attestations won't be preserved.
'os[/arch[/variant]]': Explicit platform (eg. linux/amd64)`
		},
		{ name: 'quiet', short: 'q', type: 'bool', since: '20.10', text: 'Suppress verbose output' }
	],
	args: exactArgs(1),
	completes: 'image',
	*run(context) {
		const { flags } = context;
		const platform = flags.string('platform') === '' ? undefined : yield* pushedPlatform(context);
		const image = parseReference(context.args[0]!);
		refuseContentTrust(context);
		if (image.digest !== undefined) throw new CliError('cannot push a digest reference');
		const all = flags.bool('all-tags');
		const quiet = flags.bool('quiet');
		if (all && image.tag !== undefined) throw new CliError("tag can't be used with --all-tags/-a");
		const { pushesLatest } = context.era.capabilities;
		const tag = image.tag ?? (pushesLatest ? 'latest' : '');
		if (!all && image.tag === undefined && !quiet && pushesLatest)
			yield* context.printLine('Using default tag: latest');
		const response = yield* context.engine.request('POST', `/images/${image.full}/push`, {
			query: { tag: all ? undefined : tag, platform },
			headers: { 'X-Registry-Auth': encodeAuth(context.config.authOf(registryOf(image.domain))) }
		});
		if (response.stream) yield* showProgress(context, response.stream, { to: 'stdout', quiet });
		if (quiet) yield* context.printLine(`${image.full}${all ? '' : `:${tag}`}`);
		return 0;
	}
};

/** Pushes one tag, and passes each progress message to a callback. @throws CliError */
export function* pushImage(
	{ engine, config }: Pick<CommandContext, 'engine' | 'config'>,
	name: string,
	onMessage: (message: JsonMessage) => Process<void>
): Process<void> {
	const image = parseReference(name);
	const { stream } = yield* engine.request('POST', `/images/${image.full}/push`, {
		query: { tag: image.tag ?? 'latest' },
		headers: { 'X-Registry-Auth': encodeAuth(config.authOf(registryOf(image.domain))) }
	});
	if (!stream) return;
	yield* jsonLines<JsonMessage>(stream, function* (message) {
		const error = message.errorDetail?.message ?? message.error;
		if (error !== undefined) throw new CliError(error);
		yield* onMessage(message);
	});
}

const ONE_PLATFORM = `Using --platform pushes only the specified platform manifest of a multi-platform image index.
Other components, like attestations, will not be included.
To push the complete multi-platform image, remove the --platform flag.
`;

function* pushedPlatform(context: CommandContext): Process<string> {
	const text = context.flags.string('platform');
	let platform: string;
	try {
		platform = platformJson(text);
	} catch (error) {
		if (error instanceof CliError) yield* context.sys.stderr.write(`Invalid platform ${text}`);
		throw error;
	}
	yield* context.print(
		`\n${formatInfo(
			context,
			ONE_PLATFORM.split('\n').map((line): [string] => [line])
		)}`
	);
	return platform;
}
