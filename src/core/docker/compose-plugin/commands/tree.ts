import type { Flag } from '../../command.ts';
import type { ComposeCommand } from '../session.ts';
import { build } from './build.ts';
import { config } from './config.ts';
import { down } from './down.ts';
import { exec } from './exec.ts';
import { logs } from './logs.ts';
import { ls } from './ls.ts';
import { ps } from './ps.ts';
import { pull } from './pull.ts';
import { push } from './push.ts';
import { restart } from './restart.ts';
import { start } from './start.ts';
import { stop } from './stop.ts';
import { up } from './up.ts';
import { version } from './version.ts';

export const COMMANDS: readonly ComposeCommand[] = [
	build,
	config,
	down,
	exec,
	logs,
	ls,
	ps,
	pull,
	push,
	restart,
	start,
	stop,
	up,
	version
];

/** Compose commands that appear in help but aren't simulated, with their descriptions. */
export const LEFT_OUT: Readonly<Record<string, string>> = {
	attach: "Attach local standard input, output, and error streams to a service's running container",
	bridge: 'Convert compose files into another model',
	commit: "Create a new image from a service container's changes",
	cp: 'Copy files/folders between a service container and the local filesystem',
	create: 'Creates containers for a service',
	events: 'Receive real time events from containers',
	export: "Export a service container's filesystem as a tar archive",
	images: 'List images used by the created containers',
	kill: 'Force stop service containers',
	pause: 'Pause services',
	port: 'Print the public port for a port binding',
	publish: 'Publish compose application',
	rm: 'Removes stopped service containers',
	run: 'Run a one-off command on a service',
	scale: 'Scale services ',
	stats: 'Display a live stream of container(s) resource usage statistics',
	top: 'Display the running processes',
	unpause: 'Unpause services',
	volumes: 'List volumes',
	wait: 'Block until containers of all (or specified) services stop.',
	watch: 'Watch build context for service and rebuild/refresh containers when files are updated'
};

/** The `--dry-run` flag, which is added to every Compose command. */
export const DRY_RUN: Flag = { name: 'dry-run', type: 'bool', text: 'Execute command in dry run mode', leftOut: true };

/** Flags that go between `docker compose` and the subcommand. */
export const GLOBAL_FLAGS: readonly Flag[] = [
	DRY_RUN,
	{ name: 'all-resources', type: 'bool', text: 'Include all resources, even those not used by services' },
	{
		name: 'ansi',
		type: 'string',
		def: 'auto',
		text: 'Control when to print ANSI control characters ("never"|"always"|"auto")'
	},
	{ name: 'compatibility', type: 'bool', text: 'Run compose in backward compatibility mode', leftOut: true },
	{ name: 'env-file', type: 'list', shownType: 'stringArray', text: 'Specify an alternate environment file' },
	{ name: 'file', short: 'f', type: 'list', shownType: 'stringArray', text: 'Compose configuration files' },
	{ name: 'parallel', type: 'int', def: '-1', text: 'Control max parallelism, -1 for unlimited', leftOut: true },
	{ name: 'profile', type: 'list', shownType: 'stringArray', text: 'Specify a profile to enable' },
	{ name: 'progress', type: 'string', text: 'Set type of progress output (auto, tty, plain, json, quiet)' },
	{
		name: 'project-directory',
		type: 'string',
		text: 'Specify an alternate working directory\n(default: the path of the, first specified, Compose file)'
	},
	{ name: 'project-name', short: 'p', type: 'string', text: 'Project name' },
	{ name: 'version', short: 'v', type: 'bool', hidden: true, text: 'Show the Docker Compose version information' }
];
