import { ApiError } from '../../api/error.ts';
import { lacksCapability } from '../../engine/containers/capabilities.ts';
import { familiarName, parseReference } from '../../engine/images/reference.ts';
import type { ImageSource } from '../../engine/images/source.ts';
import type { ContainerProgram, ContainerSys } from '../../engine/runtime/program.ts';
import { isOlder } from '../../era/api-version.ts';
import { StartupError, genericStartupError } from '../common/databases/startup.ts';
import { baseName } from './image-from-facts.ts';
import { isLauncher } from './launcher.ts';

/** The Linux capabilities that an image uses when it starts as root. */
interface CapabilityRule {
	name: RegExp;
	since?: string;
	before?: string;
	/** Capabilities that are sufficient for the image to start, regardless of its volume's contents. */
	uses: readonly string[];
	/**
	 * Capabilities that the image always needs to start. Unset for nginx, Apache and WordPress, whose programs do their
	 * own checks.
	 */
	needs?: readonly string[];
	/** The user that the entrypoint switches to with gosu. */
	account?: string;
	/**
	 * A directory that only the server's user can read, relative to the data directory. The entrypoint's `find` fails on
	 * it unless root can bypass file permissions.
	 */
	closed?: string;
	/**
	 * Path of an executable that has a file capability. The kernel refuses to run it, for any user, if the container
	 * lacks that capability.
	 */
	file?: string;
}

const SWITCH_USER = ['SETGID', 'SETUID'];
const CHOWN = ['CHOWN', ...SWITCH_USER];
const CHOWN_RECURSIVE = ['CHOWN', 'DAC_OVERRIDE', ...SWITCH_USER];
const CHMOD = ['CHOWN', 'DAC_OVERRIDE', 'FOWNER', ...SWITCH_USER];
const BIND = ['NET_BIND_SERVICE'];
const gosu = (account: string): Omit<CapabilityRule, 'name'> => ({
	account,
	uses: CHOWN_RECURSIVE,
	needs: SWITCH_USER
});

/** Source: the images' entrypoints, docker-library/postgres#649 and #907, caddyserver/caddy-docker#396. */
const RULES: readonly CapabilityRule[] = [
	{ name: /^nginx$/, uses: CHOWN },
	{ name: /^httpd$/, uses: SWITCH_USER },
	{ name: /^wordpress$/, uses: CHMOD },
	{ name: /^(postgres|\w+\/(postgis|pgvector)|timescale\/timescaledb)$/, ...gosu('postgres'), closed: '' },
	{ name: /^(mysql|mariadb)$/, ...gosu('mysql'), closed: '/mysql' },
	{ name: /^mongo$/, ...gosu('mongodb'), closed: '/journal' },
	// From version 8, Redis keeps running as root if it can't switch users.
	{ name: /^redis$/, before: '8', ...gosu('redis') },
	{ name: /^rabbitmq$/, ...gosu('rabbitmq') },
	{ name: /^cassandra$/, ...gosu('cassandra') },
	{ name: /^ghost$/, ...gosu('node') },
	{ name: /^(valkey\/valkey|eclipse-mosquitto)$/, uses: CHOWN_RECURSIVE, needs: SWITCH_USER },
	{ name: /^(couchdb|redmine)$/, uses: CHMOD, needs: SWITCH_USER },
	{ name: /^influxdb$/, since: '2', before: '3', uses: CHMOD, needs: SWITCH_USER },
	{ name: /^telegraf$/, since: '1.21', uses: SWITCH_USER, needs: SWITCH_USER },
	{ name: /^zookeeper$/, uses: CHOWN_RECURSIVE, needs: CHOWN },
	{ name: /^nextcloud$/, uses: CHMOD, needs: CHOWN },
	{ name: /^(nginxdemos\/hello|jwilder\/nginx-proxy)$/, uses: CHOWN, needs: ['CHOWN'] },
	{ name: /^caddy$/, since: '2.7', uses: BIND, needs: BIND, file: '/usr/bin/caddy' }
];

/**
 * Returns the capabilities that a service's image is known to use but the service lacks, as a suggestion for `cap_add`.
 */
export function capabilitiesToAdd(service: {
	image: string;
	user?: string | undefined;
	capAdd?: readonly string[] | undefined;
	capDrop?: readonly string[] | undefined;
}): string[] {
	const { image, user = '', capAdd = [], capDrop = [] } = service;
	try {
		const rule = findRule(familiarName(parseReference(image)));
		if (!rule || (!rule.file && !/^(root|0|)(:|$)/.test(user))) return [];
		return rule.uses.filter((name) => lacksCapability(name, { CapAdd: [...capAdd], CapDrop: [...capDrop] }));
	} catch (error) {
		if (error instanceof ApiError) return [];
		throw error;
	}
}

/** Wraps an image's entrypoint so that it fails if the container lacks a capability needed to start the server. */
export function withCapabilityChecks(image: ImageSource): ImageSource {
	const rule = image.registry === undefined ? findRule(image.name) : undefined;
	if (!rule?.needs || !isForVersion(rule, image.content)) return image;
	const { entrypoint = [], cmd = [] } = image.config;
	const server = baseName(cmd[0] ?? '');
	const name = baseName(entrypoint.findLast(isLauncher) ?? server);
	const program = image.programs[name];
	if (!program) return image;
	const checked: ContainerProgram = {
		...program,
		*main(sys) {
			const word = baseName(sys.argv[1] ?? '');
			const startsServer = word === server || /^-|\.conf$|^mysqld$/.test(word);
			const applies = rule.file !== undefined || (startsServer && sys.machine.files.user.uid === 0);
			const failure = applies
				? (dataAccessError(rule, image, sys) ?? missingCapabilityError(rule, image, sys))
				: undefined;
			if (!failure) return yield* program.main(sys);
			yield* sys.stderr.write(failure.message);
			return failure.code;
		}
	};
	return { ...image, programs: { ...image.programs, [name]: checked } };
}

const findRule = (image: string): CapabilityRule | undefined => RULES.find(({ name }) => name.test(image));

/** Returns true if the image's version is in the rule's range. A tag without a number counts as the latest version. */
function isForVersion({ since = '0', before }: CapabilityRule, content: string): boolean {
	const version = /^\d+(\.\d+)*/.exec(content)?.[0];
	if (version === undefined) return before === undefined;
	// Append ".99", because a short tag such as '2' means the latest 2.x.
	return !isOlder(`${version}.99`, since) && (before === undefined || isOlder(version, before));
}

function dataAccessError(
	{ closed }: CapabilityRule,
	{ config }: ImageSource,
	sys: ContainerSys
): StartupError | undefined {
	const { files } = sys.machine;
	const directory = sys.env.get('PGDATA') ?? config.volumes?.[0];
	if (closed === undefined || directory === undefined) return undefined;
	if (sys.lacks('CHOWN') && (!files.isDirectory(directory) || files.stat(directory).uid === 0))
		return new StartupError([`chown: changing ownership of '${directory}': Operation not permitted`]);
	const isShutOut = sys.lacks('DAC_OVERRIDE') && sys.lacks('DAC_READ_SEARCH');
	if (isShutOut && files.isDirectory(directory) && files.list(directory).length > 0)
		return new StartupError([`find: '${directory}${closed}': Permission denied`]);
	return undefined;
}

function missingCapabilityError(
	{ needs = [], account, file }: CapabilityRule,
	{ name }: ImageSource,
	sys: ContainerSys
): StartupError | undefined {
	const missing = needs.filter((capability) => sys.lacks(capability));
	if (missing.length === 0) return undefined;
	if (file) return new StartupError([`exec ${file}: operation not permitted`], 255);
	if (account) return new StartupError([`error: failed switching to "${account}": operation not permitted`]);
	return genericStartupError(`${name} can't start without these capabilities: ${missing.join(', ')}.`);
}
