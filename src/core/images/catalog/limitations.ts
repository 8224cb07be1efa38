import { listOf } from '../common/ignored.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { MainProgram } from './server.ts';

/** Matches the images of web applications that depend on a database. */
const WITH_DATABASE =
	/^(adminer|drupal|ghost|joomla|kibana|matomo|mongo-express|nextcloud|phpmyadmin|redmine|sonarqube|sameersbn\/gitlab|ghcr\.io\/goauthentik\/server|dockersamples\/atsea_app|swarmpit\/swarmpit|zabbix\/)/;
/** Environment variables that are never reported as ignored, because they're standard or harmless. */
const STANDARD_VARIABLES = ['PATH', 'HOSTNAME', 'HOME', 'TERM', 'TZ', 'LANG', 'PWD', 'OLDPWD', 'SHLVL', '_'];
/** Mounts that every container has. */
const STANDARD_MOUNTS = /^\/(dev|proc|sys|etc\/(hosts|hostname|resolv\.conf|localtime|timezone))(\/|$)/;
/** Programs for which -v and -V mean "verbose" instead of "version". */
const VERBOSE = /^(memcached|mosquitto|nats-server|fluentd)$/;
const CHECKS =
	/^(validate|check|check-config|configtest|--?(check|test|validate|dry-run|config\.test_and_exit)[\w.-]*)$/;

/**
 * Detects whether the command line asks for the version, help or a configuration check. Returns undefined for a normal
 * start.
 */
export function infoCommandOf({ name }: MainProgram, { argv }: ContainerSys): 'version' | 'help' | 'check' | undefined {
	const args = argv.slice(1);
	const only = args.length === 1 ? args[0]! : '';
	if (args.includes('--version') || /^-?version$/.test(args[0] ?? '')) return 'version';
	if (/^-[vV]$/.test(only) && !VERBOSE.test(name)) return 'version';
	if (args.includes('--help') || /^-?help$/.test(args[0] ?? '') || only === '-h') return 'help';
	return only === '-t' || CHECKS.test(args[0] ?? '') ? 'check' : undefined;
}

/**
 * Warns the user that the image is only partly simulated, and lists the variables, options and files that are ignored.
 */
export function noteLimitations(service: MainProgram, sys: ContainerSys): void {
	const { facts, running } = service;
	const { notes } = sys.machine.sim;
	if (WITH_DATABASE.test(facts.name))
		notes.show(
			`Swarmlab only simulates how ${facts.name} starts and stops. It doesn't use its database here, so a page that loads or a task that runs doesn't show that the connection works.`
		);
	else if (running.speaks === 'http')
		notes.show(
			`Swarmlab only simulates how ${facts.name} starts and stops. It answers every request with a placeholder.`
		);
	const unused = [...unusedVariables(service, sys), ...unusedOptions(service, sys), ...unusedFiles(service, sys)];
	if (unused.length > 0)
		notes.show(
			`Swarmlab doesn't simulate how ${facts.name} uses ${listOf(unused)}, so ${unused.length === 1 ? 'it has' : 'they have'} no effect here.`
		);
}

function unusedVariables({ facts, running }: MainProgram, { env }: ContainerSys): string[] {
	const used = [...STANDARD_VARIABLES, ...(facts.waitsFor ?? []).map((wait) => wait.env)];
	if (facts.name === 'rabbitmq') used.push('RABBITMQ_DEFAULT_USER', 'RABBITMQ_DEFAULT_PASS', 'RABBITMQ_DEFAULT_VHOST');
	if (running.env?.['PORT'] !== undefined) used.push('PORT');
	return [...env].flatMap(([name, value]) => (used.includes(name) || running.env?.[name] === value ? [] : [name]));
}

function unusedOptions({ running }: MainProgram, { argv }: ContainerSys): string[] {
	const usual = [...(running.entrypoint ?? []), ...(running.cmd ?? [])].flatMap((word) => word.split(' '));
	return argv.filter((word) => word.startsWith('-') && !usual.includes(word)).map((word) => word.split('=')[0]!);
}

/**
 * Returns the mounts that look like configuration: single files, such as configs and secrets, and directories under
 * /etc.
 */
function unusedFiles({ running }: MainProgram, { machine: { files } }: ContainerSys): string[] {
	return files
		.mountTable()
		.map(([path]) => path)
		.filter((path) => !STANDARD_MOUNTS.test(path) && !running.volumes?.includes(path))
		.filter((path) => path.startsWith('/etc/') || (files.exists(path) && !files.isDirectory(path)));
}
