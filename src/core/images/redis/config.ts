import type { Files } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import { noteIgnored, unknownVariables } from '../common/ignored.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';

/** Default values of the simulated settings, and of a few others that are often queried with CONFIG GET. */
const DEFAULTS: Readonly<Record<string, string>> = {
	port: '6379',
	requirepass: '',
	dbfilename: 'dump.rdb',
	save: '3600 1 300 100 60 10000',
	appendonly: 'no',
	appenddirname: 'appendonlydir',
	maxmemory: '0',
	'maxmemory-policy': 'noeviction'
};

/** Settings that need no warning, because they're simulated or only affect tuning or logging. */
const HARMLESS =
	/^(port|requirepass|dbfilename|save|appendonly|appenddirname|appendfilename|appendfsync|dir|pidfile|loglevel|supervised|hz|dynamic-hz|activerehashing|always-show-logo|set-proc-title|proc-title-template|locale-collate|disable-thp|oom-score-adj.*|jemalloc-.*|tcp-.*|rdb.*|aof-.*|auto-aof-.*|no-appendfsync-.*|lazyfree-.*|repl-.*|replica-.*|slowlog-.*|latency-.*|acllog-.*|client-output-.*|stop-writes-on-bgsave-error|maxmemory-policy|\w+-(max|node-max|sparse-max|compress)-.*)$/;
/** Setting values that need no warning, because they match the simulated behaviour. */
const HARMLESS_VALUES =
	/^(bind (?=.*(0\.0\.0\.0|\*)).*|protected-mode no|daemonize no|cluster-enabled no|maxmemory 0|timeout 0|databases 16|logfile |notify-keyspace-events )$/;

/** Warns the user about Redis settings that aren't simulated. */
export function noteSettings(sys: ContainerSys, settings: Iterable<readonly [name: string, value: string]>): void {
	const ignored = [...settings].filter(
		([name, value]) => !HARMLESS.test(name) && !HARMLESS_VALUES.test(`${name} ${value}`)
	);
	noteIgnored(
		sys,
		"Redis' setting",
		ignored.map(([name]) => name)
	);
}

/**
 * Warns that REDIS_* and VALKEY_* variables are ignored. Only third-party images use such variables for configuration.
 */
export function noteVariables(sys: ContainerSys): void {
	noteIgnored(sys, "this Redis image's variable", unknownVariables(sys, /^(REDIS|VALKEY)_/, /_VERSION$/));
}

/**
 * Reads the configuration from a command line such as `redis-server /etc/redis.conf --requirepass secret`.
 * @throws FileError if the configuration file can't be read
 */
export function readConfig({ argv, cwd }: ContainerSys, files: Files): Map<string, string> {
	const config = new Map(Object.entries({ ...DEFAULTS, dir: cwd }));
	const given = new Map<string, string[]>();
	const set = (name: string, words: readonly string[]): void => {
		// Repeated `save` lines accumulate. For any other setting, the last value wins.
		const before = name === 'save' ? (given.get(name) ?? []) : [];
		given.set(
			name,
			[...before, ...words].filter((word) => word !== '' && word !== '""')
		);
	};
	const words = argv.slice(1);
	if (words[0] !== undefined && !words[0].startsWith('-')) {
		for (const line of files.read(joinPath(cwd, words.shift()!)).split('\n')) {
			const [name = '', ...values] = line.trim().split(/\s+/);
			if (name !== '' && !name.startsWith('#'))
				set(
					name.toLowerCase(),
					values.map((value) => value.replace(/^"(.*)"$/, '$1'))
				);
		}
	}
	while (words.length > 0) {
		const name = words.shift()!.replace(/^--/, '').toLowerCase();
		const values: string[] = [];
		while (words[0] !== undefined && !words[0].startsWith('--')) values.push(...words.shift()!.split(' '));
		set(name, values);
	}
	for (const [name, values] of given) config.set(name, values.join(' '));
	config.set('dir', joinPath(cwd, config.get('dir')!));
	return config;
}
