import { FACTS } from '../images/catalog/facts.ts';
import { shellPrograms } from '../programs/table.ts';

const words = (text: string): string[] => text.trim().split(/\s+/);

/** Matches boolean and empty values, which are safe to show for any setting. */
export const SWITCH = /^(?:|[01]|true|false|yes|no|on|off)$/i;
/** Matches the template placeholders that Swarm expands for each task. */
export const PLACEHOLDER = /\{\{ *\.(?:Service\.(?:ID|Name)|Node\.(?:ID|Hostname)|Task\.(?:ID|Name|Slot)) *\}\}/g;
export const AMOUNT = /^\d{1,5}(?:\.\d{1,3})?(?:[kmg]i?b?|ms|[sh])?$/i;
const HOST_RULE = /Host\(`[a-z\d.-]+`\)(?: *&& *PathPrefix\(`\/[a-z]{0,12}`\))?/.source;
const ZONES = new Set(['UTC', 'Etc/UTC', ...Intl.supportedValuesOf('timeZone')]);

/** Builds a regex for setting names whose last segment is one of the space-separated `names`. */
export const ending = (names: string): RegExp => new RegExp(`(?:^|[._-])(?:${names.replaceAll(' ', '|')})$`, 'i');
export const oneOf = (values: string): RegExp => new RegExp(`^(?:${values.replaceAll(' ', '|')})$`, 'i');

/** Pairs of a setting's name and the values that are safe to show for it. */
export const SETTINGS: readonly (readonly [name: RegExp, value: Pick<RegExp, 'test'>])[] = [
	[ending('port pgport port.number'), /^\d{1,5}$/],
	[ending('replicas workers threads concurrency retries timeout interval max-time maxmemory'), AMOUNT],
	[/^(?:cache-)?max-(?:size|file|buffer-size)$/, AMOUNT],
	// Sysctls.
	[/^(?:net|fs\.mqueue)\.|^kernel\.(?:msg|sem|shm)/, /^\d+(?:\s+\d+)*$/],
	[ending('level loglevel'), oneOf('trace debug info notice warn warning error fatal')],
	[ending('env environment'), oneOf('prod production staging test dev development')],
	[/^(?:LANG|LC_ALL)$/, /^(?:C|POSIX|[a-z]{2}_[A-Z]{2})(?:\.(?:UTF-8|utf8))?$/],
	[/^TZ$/, { test: (value) => ZONES.has(value) }],
	[/^POSTGRES_HOST_AUTH_METHOD$/, oneOf('trust md5 scram-sha-256')],
	[/^discovery\.type$/, oneOf('single-node')],
	[/^mode$/, oneOf('blocking non-blocking')],
	[/^syslog-facility$/, oneOf(String.raw`kern user mail daemon auth syslog lpr news uucp cron authpriv ftp local\d`)],
	[/^syslog-format$/, oneOf('rfc3164 rfc5424 rfc5424micro')],
	[/^traefik\..*\.rule$/, new RegExp(String.raw`^${HOST_RULE}(?: *\|\| *${HOST_RULE})*$`)],
	[/^traefik\..*\.entrypoints$/i, /^(?:(?:https?|web|websecure)(?:,|$))+$/]
];

/** Matches settings whose value is a host or service name, with an optional port. */
export const ADDRESS_SETTING = ending('host pghost hostname addr address server endpoint connect listen bind url uri');
/** Matches settings whose value names another swarm object. */
export const NAME_SETTING = ending('namespace image network service');
export const LOCAL_HOSTS: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '0.0.0.0', '[::]', '[::1]']);
export const SCHEME = oneOf(
	String.raw`https? wss? tcp tcp\+tls udp postgres postgresql mysql mongodb rediss? amqps? nats`
);
/** Matches URL paths that are safe to show. */
export const SAFE_URL_PATH = /^(?:\/(?:health|healthz|healthcheck|ping|ready|readyz|livez|status|metrics)?)?$/;

const imageWords = FACTS.images.flatMap(({ entrypoint = [], cmd = [] }) => [...entrypoint, ...cmd]);

export const PROGRAM_FOLDER = /^(?:\/usr(?:\/local)?)?\/s?bin$/;
/** Paths that are safe to show, because they're standard on Linux or appear in public images. */
export const PATHS: ReadonlySet<string> = new Set([
	...words(`/ /dev /dev/null /proc /sys /tmp /run /var/run /var/log /etc/hostname /etc/hosts /etc/localtime /etc/timezone
		/var/run/docker.sock /run/docker.sock /var/lib/docker /var/lib/docker/volumes /var/lib/docker/containers`),
	...imageWords.filter((word) => word.startsWith('/')),
	...FACTS.images.flatMap(({ volumes = [], workdir = '/' }) => [...volumes, workdir])
]);

/** Commands and keywords that are followed by another command. */
export const WRAPPERS: ReadonlySet<string> = new Set(
	words('sudo exec env watch time xargs if then elif else while until do ! { docker-entrypoint.sh tini dumb-init')
);
export const SHELLS: ReadonlySet<string> = new Set(words('sh bash ash dash'));
/** Network tools whose arguments name hosts or services, as in `curl -fsS web`. */
export const NETWORK_TOOLS: ReadonlySet<string> = new Set(words('curl wget ping nc nslookup dig telnet ssh ab'));
/** Matches the network tools' flags that take no value. */
export const TOOL_SWITCHES = /^(?:-[fsSLkIivqzO-]{1,4}|--(?:fail|silent|quiet|spider))$/;
export const PROGRAMS: ReadonlySet<string> = new Set([
	...WRAPPERS,
	...SHELLS,
	...NETWORK_TOOLS,
	...shellPrograms.map(({ name }) => name),
	...FACTS.images
		.flatMap(({ entrypoint = [], cmd = [] }) => [entrypoint[0] ?? '', cmd[0] ?? ''])
		.filter((word) => /^[a-z]/.test(word)),
	...words(`: [ } cd done exit export fi for test wait docker service systemctl journalctl iptables ip ss top less vi vim nginx httpd
		haproxy redis-server redis-cli psql pg_isready mysql mysqladmin mariadb mariadb-admin mongo mongosh rabbitmqctl
		rabbitmq-diagnostics node npm python java`)
]);
/** Common subcommands, which are safe to show. */
export const VERBS: ReadonlySet<string> = new Set(
	words('serve server start stop restart run worker agent status ping healthcheck infinity')
);
/**
 * Known long options with a single hyphen. Unknown ones are masked, because they may include a value, as in `mysql
 * -ps3cret`.
 */
export const GO_OPTIONS: ReadonlySet<string> = new Set(words('-text -listen -port -config -jar'));
/** Matches numeric IDs, and user and group names that are common in images. */
export const ACCOUNT = /^(?:\d{1,5}|root|nobody|nogroup|daemon|www-data|nginx|node|postgres|mysql|redis)$/;
