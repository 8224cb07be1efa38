import { ApiError } from '../../api/error.ts';
import { lacksCapability } from '../../engine/containers/capabilities.ts';
import { familiarName, parseReference } from '../../engine/images/reference.ts';
import type { ImageSource } from '../../engine/images/source.ts';
import type { ContainerProgram, ContainerWorld } from '../../engine/runtime/program.ts';
import { isOlder } from '../../era/api-version.ts';
import { Refusal, refusalOfOurs } from '../common/databases/startup.ts';
import { baseName } from './factual-image.ts';
import { isLauncher } from './launcher.ts';

/** The capabilities that an image uses when it starts as root. */
interface Use {
	name: RegExp;
	since?: string;
	before?: string;
	/** With these, it starts, whatever is in its volume. */
	uses: readonly string[];
	/** Without one of these, it never starts. nginx, Apache and WordPress check for themselves. */
	needs?: readonly string[];
	/** Its entrypoint switches to this account with gosu. */
	account?: string;
	/** Its entrypoint goes through its data, where the server has closed this directory to others. */
	closed?: string;
	/** Its program has a file capability, so the kernel doesn't run it without that, for any user. */
	file?: string;
}

const SWITCH = ['SETGID', 'SETUID'];
const CHOWN = ['CHOWN', ...SWITCH];
const HAND_OVER = ['CHOWN', 'DAC_OVERRIDE', ...SWITCH];
const CHMOD = ['CHOWN', 'DAC_OVERRIDE', 'FOWNER', ...SWITCH];
const BIND = ['NET_BIND_SERVICE'];
const gosu = (account: string): Omit<Use, 'name'> => ({ account, uses: HAND_OVER, needs: SWITCH });

/** Source: the images' entrypoints, docker-library/postgres#649 and #907, caddyserver/caddy-docker#396. */
const USES: readonly Use[] = [
	{ name: /^nginx$/, uses: CHOWN },
	{ name: /^httpd$/, uses: SWITCH },
	{ name: /^wordpress$/, uses: CHMOD },
	{ name: /^(postgres|\w+\/(postgis|pgvector)|timescale\/timescaledb)$/, ...gosu('postgres'), closed: '' },
	{ name: /^(mysql|mariadb)$/, ...gosu('mysql'), closed: '/mysql' },
	{ name: /^mongo$/, ...gosu('mongodb'), closed: '/journal' },
	// Since then, it stays root if it can't switch.
	{ name: /^redis$/, before: '8', ...gosu('redis') },
	{ name: /^rabbitmq$/, ...gosu('rabbitmq') },
	{ name: /^cassandra$/, ...gosu('cassandra') },
	{ name: /^ghost$/, ...gosu('node') },
	{ name: /^(valkey\/valkey|eclipse-mosquitto)$/, uses: HAND_OVER, needs: SWITCH },
	{ name: /^(couchdb|redmine)$/, uses: CHMOD, needs: SWITCH },
	{ name: /^influxdb$/, since: '2', before: '3', uses: CHMOD, needs: SWITCH },
	{ name: /^telegraf$/, since: '1.21', uses: SWITCH, needs: SWITCH },
	{ name: /^zookeeper$/, uses: HAND_OVER, needs: CHOWN },
	{ name: /^nextcloud$/, uses: CHMOD, needs: CHOWN },
	{ name: /^(nginxdemos\/hello|jwilder\/nginx-proxy)$/, uses: CHOWN, needs: ['CHOWN'] },
	{ name: /^caddy$/, since: '2.7', uses: BIND, needs: BIND, file: '/usr/bin/caddy' }
];

/** What to put into `cap_add` for a service whose tasks fail for lack of capabilities. Nothing, if we know of none that it lacks. */
export function capabilitiesToAdd(service: {
	image: string;
	user?: string | undefined;
	capAdd?: readonly string[] | undefined;
	capDrop?: readonly string[] | undefined;
}): string[] {
	const { image, user = '', capAdd = [], capDrop = [] } = service;
	try {
		const use = useOf(familiarName(parseReference(image)));
		if (!use || (!use.file && !/^(root|0|)(:|$)/.test(user))) return [];
		return use.uses.filter((name) => lacksCapability(name, { CapAdd: [...capAdd], CapDrop: [...capDrop] }));
	} catch (error) {
		if (error instanceof ApiError) return [];
		throw error;
	}
}

/** Makes an image's entrypoint fail without the capabilities that it needs to start the server. */
export function needingCapabilities(image: ImageSource): ImageSource {
	const use = image.registry === undefined ? useOf(image.name) : undefined;
	if (!use?.needs || !isForVersion(use, image.content)) return image;
	const { entrypoint = [], cmd = [] } = image.config;
	const server = baseName(cmd[0] ?? '');
	const name = baseName(entrypoint.findLast(isLauncher) ?? server);
	const program = image.programs[name];
	if (!program) return image;
	const checked: ContainerProgram = {
		...program,
		*main(world) {
			const word = baseName(world.argv[1] ?? '');
			const startsServer = word === server || /^-|\.conf$|^mysqld$/.test(word);
			const applies = use.file !== undefined || (startsServer && world.machine.files.user.uid === 0);
			const refusal = applies ? (refusalOfData(use, image, world) ?? refusalOfStart(use, image, world)) : undefined;
			if (!refusal) return yield* program.main(world);
			yield* world.stderr.write(refusal.message);
			return refusal.code;
		}
	};
	return { ...image, programs: { ...image.programs, [name]: checked } };
}

const useOf = (image: string): Use | undefined => USES.find(({ name }) => name.test(image));

/** A tag without a number stands for the latest version. */
function isForVersion({ since = '0', before }: Use, content: string): boolean {
	const version = /^\d+(\.\d+)*/.exec(content)?.[0];
	if (version === undefined) return before === undefined;
	// '2' is the latest 2.x.
	return !isOlder(`${version}.99`, since) && (before === undefined || isOlder(version, before));
}

function refusalOfData({ closed }: Use, { config }: ImageSource, world: ContainerWorld): Refusal | undefined {
	const { files } = world.machine;
	const directory = world.env.get('PGDATA') ?? config.volumes?.[0];
	if (closed === undefined || directory === undefined) return undefined;
	if (world.lacks('CHOWN') && (!files.isDirectory(directory) || files.stat(directory).uid === 0))
		return new Refusal([`chown: changing ownership of '${directory}': Operation not permitted`]);
	const isShutOut = world.lacks('DAC_OVERRIDE') && world.lacks('DAC_READ_SEARCH');
	if (isShutOut && files.isDirectory(directory) && files.list(directory).length > 0)
		return new Refusal([`find: '${directory}${closed}': Permission denied`]);
	return undefined;
}

function refusalOfStart(
	{ needs = [], account, file }: Use,
	{ name }: ImageSource,
	world: ContainerWorld
): Refusal | undefined {
	const missing = needs.filter((capability) => world.lacks(capability));
	if (missing.length === 0) return undefined;
	if (file) return new Refusal([`exec ${file}: operation not permitted`], 255);
	if (account) return new Refusal([`error: failed switching to "${account}": operation not permitted`]);
	return refusalOfOurs(`${name} can't start without these capabilities: ${missing.join(', ')}.`);
}
