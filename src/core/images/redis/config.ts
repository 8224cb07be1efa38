import type { Files } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import { noteIgnored, unknownVariables } from '../common/ignored.ts';
import type { ContainerWorld } from '../../engine/runtime/program.ts';

/** Settings that make a difference here, and what CONFIG GET is asked for most. */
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

/** Settings that we follow, and those that only tune the server or its log. */
const HARMLESS =
	/^(port|requirepass|dbfilename|save|appendonly|appenddirname|appendfilename|appendfsync|dir|pidfile|loglevel|supervised|hz|dynamic-hz|activerehashing|always-show-logo|set-proc-title|proc-title-template|locale-collate|disable-thp|oom-score-adj.*|jemalloc-.*|tcp-.*|rdb.*|aof-.*|auto-aof-.*|no-appendfsync-.*|lazyfree-.*|repl-.*|replica-.*|slowlog-.*|latency-.*|acllog-.*|client-output-.*|stop-writes-on-bgsave-error|maxmemory-policy|\w+-(max|node-max|sparse-max|compress)-.*)$/;
/** Values with which a setting does what we do anyway. */
const HARMLESS_VALUES =
	/^(bind .*(0\.0\.0\.0|\*).*|protected-mode no|daemonize no|cluster-enabled no|maxmemory 0|timeout 0|databases 16|logfile |notify-keyspace-events )$/;

/** Says which settings Redis goes on without. */
export function noteSettings(world: ContainerWorld, settings: Iterable<readonly [name: string, value: string]>): void {
	const ignored = [...settings].filter(
		([name, value]) => !HARMLESS.test(name) && !HARMLESS_VALUES.test(`${name} ${value}`)
	);
	noteIgnored(
		world,
		"Redis' setting",
		ignored.map(([name]) => name)
	);
}

/** For other vendors' images, whose entrypoints turn variables into settings. The official image has none. */
export function noteVariables(world: ContainerWorld): void {
	noteIgnored(world, "this Redis image's variable", unknownVariables(world, /^(REDIS|VALKEY)_/, /_VERSION$/));
}

/** `redis-server /etc/redis.conf --requirepass secret`. @throws FileError without that file */
export function readConfig({ argv, cwd }: ContainerWorld, files: Files): Map<string, string> {
	const config = new Map(Object.entries({ ...DEFAULTS, dir: cwd }));
	const given = new Map<string, string[]>();
	const set = (name: string, words: readonly string[]): void => {
		// Several `save` lines add up, unless the first one is empty.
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
