import type { Process } from '../../../sim/process.ts';
import { goQuote } from '../../../formats/go-quote.ts';
import { ANY_ARGS } from '../../command.ts';
import { CliError } from '../../errors.ts';
import type { FlagValues } from '../../flags.ts';
import { cutPair } from '../../values/csv.ts';
import { AttachedRun } from '../attached.ts';
import { createProject } from '../create.ts';
import { withServices, type Project, type Service } from '../project/project.ts';
import type { ComposeCommand, Session } from '../session.ts';
import { startProject } from '../start.ts';

export const up: ComposeCommand = {
	path: 'up',
	use: '[OPTIONS] [SERVICE...]',
	short: 'Create and start containers',
	flags: [
		{
			name: 'abort-on-container-exit',
			type: 'bool',
			text: 'Stops all containers if any container was stopped. Incompatible with -d'
		},
		{
			name: 'abort-on-container-failure',
			type: 'bool',
			text: 'Stops all containers if any container exited with failure. Incompatible with -d'
		},
		{
			name: 'always-recreate-deps',
			type: 'bool',
			text: 'Recreate dependent containers. Incompatible with --no-recreate.'
		},
		{
			name: 'attach',
			type: 'list',
			shownType: 'stringArray',
			text: 'Restrict attaching to the specified services. Incompatible with --attach-dependencies.'
		},
		{ name: 'attach-dependencies', type: 'bool', text: 'Automatically attach to log output of dependent services' },
		{ name: 'build', type: 'bool', text: 'Build images before starting containers' },
		{ name: 'detach', short: 'd', type: 'bool', text: 'Detached mode: Run containers in the background' },
		{
			name: 'exit-code-from',
			type: 'string',
			text: 'Return the exit code of the selected service container. Implies --abort-on-container-exit'
		},
		{
			name: 'force-recreate',
			type: 'bool',
			text: "Recreate containers even if their configuration and image haven't changed"
		},
		{
			name: 'menu',
			type: 'bool',
			text: 'Enable interactive shortcuts when running attached. Incompatible with --detach. Can also be enable/disable by setting COMPOSE_MENU environment var.'
		},
		{
			name: 'no-attach',
			type: 'list',
			shownType: 'stringArray',
			text: 'Do not attach (stream logs) to the specified services'
		},
		{ name: 'no-build', type: 'bool', text: "Don't build an image, even if it's policy" },
		{ name: 'no-color', type: 'bool', text: 'Produce monochrome output' },
		{ name: 'no-deps', type: 'bool', text: "Don't start linked services" },
		{ name: 'no-log-prefix', type: 'bool', text: "Don't print prefix in logs" },
		{
			name: 'no-recreate',
			type: 'bool',
			text: "If containers already exist, don't recreate them. Incompatible with --force-recreate."
		},
		{ name: 'no-start', type: 'bool', text: "Don't start the services after creating them" },
		{ name: 'pull', type: 'string', def: 'policy', text: 'Pull image before running ("always"|"missing"|"never")' },
		{ name: 'quiet-build', type: 'bool', text: 'Suppress the build output' },
		{ name: 'quiet-pull', type: 'bool', text: 'Pull without printing progress information' },
		{ name: 'remove-orphans', type: 'bool', text: 'Remove containers for services not defined in the Compose file' },
		{
			name: 'renew-anon-volumes',
			short: 'V',
			type: 'bool',
			text: 'Recreate anonymous volumes instead of retrieving data from the previous containers'
		},
		{
			name: 'scale',
			type: 'list',
			shownType: 'scale',
			text: 'Scale SERVICE to NUM instances. Overrides the scale setting in the Compose file if present.'
		},
		{
			name: 'timeout',
			short: 't',
			type: 'int',
			text: 'Use this timeout in seconds for container shutdown when attached or when containers are already running'
		},
		{ name: 'timestamps', type: 'bool', text: 'Show timestamps' },
		{ name: 'wait', type: 'bool', text: 'Wait for services to be running|healthy. Implies detached mode.' },
		{
			name: 'wait-timeout',
			type: 'int',
			text: 'Maximum duration in seconds to wait for the project to be running|healthy'
		},
		{
			name: 'watch',
			short: 'w',
			type: 'bool',
			text: 'Watch source code and rebuild/refresh containers when files are updated.',
			leftOut: true
		},
		{ name: 'yes', short: 'y', type: 'bool', text: 'Assume "yes" as answer to all prompts and run non-interactively' }
	],
	args: ANY_ARGS,
	*run(session) {
		const { flags, args, progress } = session;
		checkFlags(flags);
		const whole = yield* session.project(args);
		if (whole.services.size === 0) throw new CliError('no service selected');
		applyFlags(flags, whole);
		const project = flags.bool('no-deps') ? withServices(whole, args) : whole;
		if (flags.bool('no-start')) {
			yield* progress.withTable('create', createProject(session, project));
			return 0;
		}
		progress.showsStarts = flags.bool('detach');
		if (flags.bool('detach') || flags.bool('wait')) {
			yield* progress.withTable('up', createAndStart(session, project));
			return 0;
		}
		const shown = shownServices(session, project);
		if (flags.bool('menu')) session.ignored('menu of keys');
		yield* progress.withTable('up', createProject(session, project));
		return yield* new AttachedRun(session, project).run(shown);
	}
};

function* createAndStart(session: Session, project: Project): Process<void> {
	yield* createProject(session, project);
	yield* startProject(session, project);
}

const INCOMPATIBLE = [
	['build', 'no-build'],
	['no-recreate', 'renew-anon-volumes'],
	['force-recreate', 'no-recreate'],
	['always-recreate-deps', 'no-recreate']
] as const;

function checkFlags(flags: FlagValues): void {
	if (flags.number('wait-timeout') < 0) throw new CliError('--wait-timeout must be a non-negative integer');
	if (flags.bool('abort-on-container-exit') && flags.bool('abort-on-container-failure')) {
		throw new CliError('--abort-on-container-failure cannot be combined with --abort-on-container-exit');
	}
	const attaches = flags.anyChanged('abort-on-container-exit', 'exit-code-from', 'attach', 'attach-dependencies');
	if (attaches && flags.bool('wait')) {
		throw new CliError('--wait cannot be combined with --abort-on-container-exit, --attach or --attach-dependencies');
	}
	const detaches = ['wait', 'detach'].find((name) => flags.bool(name));
	if (detaches && (attaches || flags.bool('abort-on-container-failure'))) {
		throw new CliError(
			`--${detaches} cannot be combined with --abort-on-container-exit, --abort-on-container-failure, --attach, --attach-dependencies or --watch`
		);
	}
	for (const [one, other] of INCOMPATIBLE) {
		if (flags.bool(one) && flags.bool(other)) throw new CliError(`--${one} and --${other} are incompatible`);
	}
}

/** Overrides the project's settings with `--pull`, `--build` and `--scale`. */
function applyFlags(flags: FlagValues, project: Project): void {
	const policy = flags.string('pull').replace('if_not_present', 'missing');
	if (flags.changed('pull') && !['always', 'never', 'build', 'missing'].includes(policy)) {
		throw new CliError(`invalid --pull option ${goQuote(policy)}`);
	}
	for (const service of project.services.values()) {
		if (flags.changed('pull')) service.pull_policy = policy;
		if (flags.bool('build') && service.build) service.pull_policy = 'build';
	}
	for (const text of flags.list('scale')) {
		const { key, value } = cutPair(text);
		if (!value) throw new CliError(`invalid --scale option ${goQuote(text)}. Should be SERVICE=NUM`);
		if (!/^[-+]?\d+$/.test(value)) throw new CliError(`strconv.Atoi: parsing ${goQuote(value)}: invalid syntax`);
		serviceOf(project, key).scale = Math.max(Number(value), 0);
	}
	if (flags.changed('exit-code-from')) serviceOf(project, flags.string('exit-code-from'));
}

function serviceOf(project: Project, name: string): Service {
	const service = project.services.get(name);
	if (!service)
		throw new CliError(`no such service: ${name}: ${project.disabled.has(name) ? 'disabled' : 'not found'}`);
	return service;
}

function shownServices({ flags, args }: Session, { services }: Project): string[] {
	const wanted = flags.list('attach');
	const unknown = wanted.filter((name) => !services.has(name));
	if (unknown.length > 0) throw new CliError(`cannot attach to services not included in up: ${unknown.join(', ')}`);
	const named = args.length === 0 || flags.bool('attach-dependencies') ? [...services.keys()] : args;
	const shown = wanted.length > 0 ? wanted : named.filter((name) => services.get(name)!.attach !== false);
	return shown.filter((name) => !flags.list('no-attach').includes(name));
}
