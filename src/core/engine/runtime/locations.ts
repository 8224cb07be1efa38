import { isOlder } from '../../era/api-version.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { entryOf } from '../../sim/table.ts';
import { programStubs } from '../images/layer.ts';
import { programOf, type ImageSource } from '../images/source.ts';
import { baseName } from './executable.ts';
import { distributionOf } from './userland.ts';

const SCRIPT = 'docker-entrypoint.sh';
const LOCAL = '/usr/local/bin';
const STANDARD = ['/usr/local/sbin', LOCAL, '/usr/sbin', '/usr/bin', '/sbin', '/bin'];
const APACHE = ['/usr/local/apache2/bin'];

/** Where the official images install their programs. We assume that other programs are in every standard directory. */
const INSTALLED: Readonly<Record<string, readonly string[]>> = {
	apachectl: APACHE,
	haproxy: ['/usr/local/sbin'],
	httpd: APACHE,
	'httpd-foreground': [LOCAL],
	nginx: ['/usr/sbin', '/sbin'],
	node: [LOCAL],
	python: [LOCAL],
	python3: [LOCAL],
	'redis-cli': [LOCAL],
	'redis-server': [LOCAL]
};

/** The commands that Alpine has in /bin. Its /bin and /usr/bin are separate directories, unlike Debian's. */
const ALPINE_BIN =
	/^(base64|bash|cat|ch(grp|mod|own)|cp|date|dd|df|echo|[ef]?grep|false|hostname|kill|ln|ls|mkdir|mktemp|mount|mv|netstat|ping|printenv|ps|pwd|rev|rm|rmdir|sed|sh|sleep|stat|stty|tar|touch|true|uname|watch)$/;

/** Further paths of docker-entrypoint.sh, mostly links for old stack files, with the first version that lacks them. */
const LINKS: Readonly<Record<string, readonly [path: string, before?: string]>> = {
	haproxy: ['/docker-entrypoint.sh', '2.4'],
	mariadb: ['/docker-entrypoint.sh', '10.5'],
	memcached: ['/entrypoint.sh'],
	mysql: ['/entrypoint.sh', '8.1'],
	postgres: ['/docker-entrypoint.sh', '12'],
	redis: ['/entrypoint.sh', '4'],
	solr: ['/opt/solr/docker/scripts/docker-entrypoint.sh'],
	'zabbix/zabbix-web-nginx-mysql': ['/usr/bin/docker-entrypoint.sh']
};

const directoryOf = (path: string): string => absolutePath(path, '..');

/** Returns the paths that an image's command and layers give for one of its own programs. */
function knownPaths(image: ImageSource, name: string): string[] {
	const { entrypoint = [], cmd = [], workingDir = '/' } = image.config;
	return [...entrypoint, ...cmd, ...programStubs(image, name)]
		.filter((word) => baseName(word) === name)
		.map((word) => absolutePath(word.includes('/') ? workingDir : LOCAL, word));
}

/** Returns true for an image's entrypoint script. Unlike other programs, it's only found at its real path. */
export const isEntrypointScript = (image: ImageSource, name: string): boolean =>
	name.includes('entrypoint') && programOf(image, name) !== undefined && knownPaths(image, name).length > 0;

/** Returns the directories of which PATH needs one to find a simulated program. */
export function directoriesOf(image: ImageSource, name: string): readonly string[] {
	if (programOf(image, name)) {
		const known = knownPaths(image, name).map(directoryOf);
		if (isEntrypointScript(image, name)) return known;
		// An image whose own PATH lacks the official directory must have the program somewhere else.
		const own = (image.making?.config.Env ?? image.config.env)?.find((text) => text.startsWith('PATH=')) ?? '';
		const official = entryOf(INSTALLED, name) ?? [];
		return own.split(/[=:]/).some((one) => official.includes(one)) ? official : [...known, ...STANDARD];
	}
	if (name === 'docker') return STANDARD;
	if (distributionOf(image) !== 'alpine') return ['/usr/bin', '/bin'];
	if (ALPINE_BIN.test(name)) return ['/bin'];
	return [/^(apk|ip)$/.test(name) ? '/sbin' : /^add(user|group)$/.test(name) ? '/usr/sbin' : '/usr/bin'];
}

/** Returns the name of the simulated program that an absolute path may stand for. */
export function nameAt(image: ImageSource, path: string): string | undefined {
	const [link, before] = entryOf(LINKS, image.baseName ?? image.name) ?? [];
	// A locally built image doesn't record its base's version, so it gets the link.
	const version = /^\d+(\.\d+)*/.exec(image.content)?.[0];
	const hasLink = image.making !== undefined || !before || (version !== undefined && isOlder(version, before));
	if (path === link && hasLink && programOf(image, SCRIPT)) return SCRIPT;
	const name = baseName(path);
	const directories = [...directoriesOf(image, name), ...(isEntrypointScript(image, name) ? [] : STANDARD)];
	return directories.includes(directoryOf(path)) ? name : undefined;
}
