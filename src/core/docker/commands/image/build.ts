import { buildPlugin } from '../../build-plugin/lazy.ts';
import { exactArgs, NO_ARGS, type Command, type Flag, type FlagType } from '../../command.ts';
import { NO_CONTENT_TRUST } from '../removed-flags.ts';

/** A flag that only buildx has. */
const buildxFlag = (name: string, type: FlagType, text: string): Flag => ({ name, type, text, since: '28.2' });
/** A flag of the legacy builder. Buildx accepts these flags, but hides them from help. */
const legacyFlag = (name: string, type: FlagType, text: string): Flag => ({
	name,
	type,
	text,
	hidden: true,
	was: { '20.10': { hidden: false } }
});

/** Source: the help screens of buildx and of the client 20.10.24. */
const BUILD_FLAGS: readonly Flag[] = [
	{ name: 'add-host', type: 'list', text: 'Add a custom host-to-IP mapping (host:ip)' },
	buildxFlag('allow', 'list', 'Allow extra privileged entitlement'),
	buildxFlag('annotation', 'list', 'Add annotation to the image'),
	buildxFlag('attest', 'list', 'Attestation parameters (format: "type=sbom,generator=image")'),
	{ name: 'build-arg', type: 'list', text: 'Set build-time variables' },
	{ ...buildxFlag('build-context', 'list', 'Additional build contexts (e.g., name=path)'), leftOut: true },
	{ ...buildxFlag('builder', 'string', 'Override the configured builder instance'), leftOut: true },
	{ name: 'cache-from', type: 'strings', text: 'Images to consider as cache sources' },
	buildxFlag('cache-to', 'list', 'Cache export destinations'),
	{ ...buildxFlag('call', 'string', 'Set method for evaluating build ("check", "outline", "targets")'), leftOut: true },
	{ name: 'cgroup-parent', type: 'string', text: 'Optional parent cgroup for the container' },
	{ ...buildxFlag('check', 'bool', 'Shorthand for "--call=check"'), leftOut: true },
	legacyFlag('compress', 'bool', 'Compress the build context using gzip'),
	legacyFlag('cpu-period', 'int', 'Limit the CPU CFS (Completely Fair Scheduler) period'),
	legacyFlag('cpu-quota', 'int', 'Limit the CPU CFS (Completely Fair Scheduler) quota'),
	{ ...legacyFlag('cpu-shares', 'int', 'CPU shares (relative weight)'), short: 'c' },
	legacyFlag('cpuset-cpus', 'string', 'CPUs in which to allow execution (0-3, 0,1)'),
	legacyFlag('cpuset-mems', 'string', 'MEMs in which to allow execution (0-3, 0,1)'),
	{ ...legacyFlag('disable-content-trust', 'bool', 'Skip image verification'), def: 'true', until: '28.2' },
	NO_CONTENT_TRUST,
	{ name: 'file', short: 'f', type: 'string', text: "Name of the Dockerfile (Default is 'PATH/Dockerfile')" },
	legacyFlag('force-rm', 'bool', 'Always remove intermediate containers'),
	{ name: 'iidfile', type: 'string', text: 'Write the image ID to the file' },
	legacyFlag('isolation', 'string', 'Container isolation technology'),
	{ name: 'label', type: 'list', text: 'Set metadata for an image' },
	buildxFlag('load', 'bool', 'Shorthand for "--output=type=docker"'),
	{ ...legacyFlag('memory', 'bytes', 'Memory limit'), short: 'm' },
	{
		...legacyFlag('memory-swap', 'swap-bytes', "Swap limit equal to memory plus swap: '-1' to enable unlimited swap"),
		shownType: 'bytes'
	},
	{ ...buildxFlag('metadata-file', 'string', 'Write build result metadata to a file'), leftOut: true },
	{
		name: 'network',
		type: 'string',
		def: 'default',
		text: 'Set the networking mode for the RUN instructions during build'
	},
	{ name: 'no-cache', type: 'bool', text: 'Do not use cache when building the image' },
	buildxFlag('no-cache-filter', 'list', 'Do not cache specified stages'),
	{ ...buildxFlag('output', 'list', 'Output destination (format: "type=local,dest=path")'), short: 'o', leftOut: true },
	{ name: 'platform', type: 'strings', text: 'Set target platform for build', was: { '20.10': { hidden: true } } },
	{
		name: 'progress',
		type: 'string',
		def: 'auto',
		text: 'Set type of progress output ("auto", "quiet", "plain", "tty"). Use plain to show container output',
		was: { '20.10': { hidden: true } }
	},
	buildxFlag('provenance', 'string', 'Shorthand for "--attest=type=provenance"'),
	{ name: 'pull', type: 'bool', text: 'Always attempt to pull a newer version of the image' },
	buildxFlag('push', 'bool', 'Shorthand for "--output=type=registry"'),
	{ name: 'quiet', short: 'q', type: 'bool', text: 'Suppress the build output and print image ID on success' },
	{ ...legacyFlag('rm', 'bool', 'Remove intermediate containers after a successful build'), def: 'true' },
	buildxFlag('sbom', 'string', 'Shorthand for "--attest=type=sbom"'),
	{ ...buildxFlag('secret', 'list', 'Secret to expose to the build'), leftOut: true },
	legacyFlag('security-opt', 'strings', 'Security options'),
	{ name: 'shm-size', type: 'bytes', text: 'Size of /dev/shm' },
	{ ...buildxFlag('ssh', 'list', 'SSH agent socket or keys to expose to the build'), leftOut: true },
	{ name: 'tag', short: 't', type: 'list', text: "Name and optionally a tag in the 'name:tag' format" },
	{ name: 'target', type: 'string', text: 'Set the target build stage to build.' },
	{ name: 'ulimit', type: 'ulimit', def: '[]', text: 'Ulimit options' }
];

const build: Command = {
	path: 'image build',
	also: ['build'],
	aliases: ['image build', 'build', 'builder build'],
	use: '[OPTIONS] PATH | URL | -',
	short: 'Build an image from a Dockerfile',
	flags: BUILD_FLAGS,
	args: exactArgs(1),
	*run(context) {
		return yield* (yield* buildPlugin.load()).build(context);
	}
};

export const BUILD_COMMANDS: readonly Command[] = [
	build,
	{ ...build, path: 'builder build', also: ['buildx build', 'buildx b'] },
	{
		path: 'builder prune',
		also: ['buildx prune'],
		use: '',
		short: 'Remove build cache',
		api: '1.39',
		flags: [
			{ name: 'all', short: 'a', type: 'bool', text: 'Remove all unused build cache, not just dangling ones' },
			{ name: 'filter', type: 'filter', text: 'Provide filter values (e.g. "until=24h")' },
			{ name: 'force', short: 'f', type: 'bool', text: 'Do not prompt for confirmation' },
			{ name: 'keep-storage', type: 'bytes', text: 'Amount of disk space to keep for cache', leftOut: true }
		],
		args: NO_ARGS,
		*run(context) {
			return yield* (yield* buildPlugin.load()).prune(context);
		}
	}
];
