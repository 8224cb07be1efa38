import { escapeRegExp } from '../../formats/regex/escape.ts';
import { byteLength } from '../../sim/utf8.ts';
import { regexOf, type Regex } from '../../formats/regex/regex.ts';

export type Reply =
	| { type: 'status' | 'error'; text: string }
	| { type: 'integer'; value: number }
	| { type: 'bulk'; text: string | undefined }
	| { type: 'array'; items: Reply[] };

type Value =
	| { type: 'string'; text: string }
	| { type: 'list' | 'set'; items: string[] }
	| { type: 'hash'; fields: Record<string, string> };

/** A key's value and expiry time. This must be plain data, because it's saved as JSON. */
export interface Entry {
	value: Value;
	expiresMs?: number;
}
/** All entries, indexed by database number and then by key. */
export type Keys = Record<string, Record<string, Entry>>;

export interface Session {
	/** The database number chosen with SELECT. */
	database: number;
	isAuthenticated: boolean;
}

/** The server state and callbacks used by commands such as INFO, CONFIG and SAVE. */
export interface ServerContext {
	version: string;
	nowMs: () => number;
	startedMs: number;
	/** The settings that CONFIG GET reports. */
	config: Map<string, string>;
	lastSaveMs: () => number;
	/** Writes a snapshot, and returns true on success. */
	save: () => boolean;
	/** Called after CONFIG SET changes a setting. */
	onSet: (name: string, value: string) => void;
	shutDown: (isSaving: boolean) => void;
}

export interface Database {
	run(words: readonly string[], session: Session): Reply;
	keys: Keys;
	/** The number of write commands since the last snapshot. */
	changes: number;
}

const OK: Reply = { type: 'status', text: 'OK' };
const NIL: Reply = { type: 'bulk', text: undefined };
const WRONG_TYPE = 'WRONGTYPE Operation against a key holding the wrong kind of value';
const NOT_INTEGER = 'ERR value is not an integer or out of range';
const SYNTAX = 'ERR syntax error';
const integer = (value: number | boolean): Reply => ({ type: 'integer', value: Number(value) });
const bulk = (text: string | undefined): Reply => ({ type: 'bulk', text });
const bulks = (texts: readonly (string | undefined)[]): Reply => ({ type: 'array', items: texts.map(bulk) });
const DATABASES = 16;

/** The minimum and maximum number of arguments for each command. */
const ARITY: Readonly<Record<string, readonly [number, number]>> = {
	PING: [0, 1], ECHO: [1, 1], AUTH: [1, 2], SELECT: [1, 1], HELLO: [0, Infinity], CLIENT: [1, Infinity], COMMAND: [0, Infinity],
	SET: [2, 6], SETEX: [3, 3], SETNX: [2, 2], GET: [1, 1], GETSET: [2, 2], GETDEL: [1, 1], MGET: [1, Infinity], MSET: [2, Infinity],
	INCR: [1, 1], DECR: [1, 1], INCRBY: [2, 2], DECRBY: [2, 2], APPEND: [2, 2], STRLEN: [1, 1],
	DEL: [1, Infinity], UNLINK: [1, Infinity], EXISTS: [1, Infinity], KEYS: [1, 1], TYPE: [1, 1], RENAME: [2, 2],
	EXPIRE: [2, 2], PERSIST: [1, 1], TTL: [1, 1], PTTL: [1, 1], DBSIZE: [0, 0], FLUSHALL: [0, 1], FLUSHDB: [0, 1],
	LPUSH: [2, Infinity], RPUSH: [2, Infinity], LPOP: [1, 1], RPOP: [1, 1], LLEN: [1, 1], LRANGE: [3, 3],
	LMOVE: [4, 4], BLMOVE: [5, 5],
	HSET: [3, Infinity], HGET: [2, 2], HGETALL: [1, 1], HDEL: [2, Infinity], HLEN: [1, 1], HKEYS: [1, 1], HEXISTS: [2, 2],
	SADD: [2, Infinity], SREM: [2, Infinity], SMEMBERS: [1, 1], SCARD: [1, 1], SISMEMBER: [2, 2],
	INFO: [0, Infinity], ROLE: [0, 0], PUBLISH: [2, 2], SCAN: [1, Infinity], TIME: [0, 0], CONFIG: [1, Infinity], SAVE: [0, 0], BGSAVE: [0, 1], LASTSAVE: [0, 0], SHUTDOWN: [0, 1]
}; // prettier-ignore
/** Real Redis commands that aren't simulated. */
const UNSIMULATED_COMMANDS =
	/^(ACL|ASKING|BGREWRITEAOF|BIT\w+|BL?R?Z?M?(POP\w*|MOVE)|BRPOPLPUSH|CLUSTER|COPY|DEBUG|DISCARD|DUMP|EVAL\w*|EXEC|EXPIREAT|EXPIRETIME|FAILOVER|FCALL\w*|FUNCTION|GEO\w+|GETBIT|GETEX|GETRANGE|H\w+|INCRBYFLOAT|LATENCY|LCS|LINDEX|LINSERT|LMPOP|LOLWUT|LPOS|LPUSHX|LREM|LSET|LTRIM|MEMORY|MIGRATE|MODULE|MONITOR|MOVE|MSETNX|MULTI|OBJECT|PEXPIRE\w*|PF\w+|PSETEX|PSUBSCRIBE|PSYNC|PUBSUB|PUNSUBSCRIBE|RANDOMKEY|READONLY|READWRITE|RENAMENX|REPLICAOF|RESET|RESTORE|RPOPLPUSH|RPUSHX|S(CRIPT|DIFF\w*|ETBIT|ETRANGE|INTER\w*|LAVEOF|LOWLOG|MISMEMBER|MOVE|ORT\w*|POP|PUBLISH|RANDMEMBER|SCAN|SUBSCRIBE|UBSCRIBE|UBSTR|UNION\w*|UNSUBSCRIBE|WAPDB|YNC)|TOUCH|UNSUBSCRIBE|UNWATCH|WAIT\w*|WATCH|X[A-Z]+|Z[A-Z]+)$/;
/** Commands that don't modify any keys. */
const READ_ONLY_COMMANDS =
	/^(PING|ECHO|AUTH|SELECT|HELLO|CLIENT|COMMAND|GET|MGET|STRLEN|EXISTS|KEYS|TYPE|P?TTL|DBSIZE|LLEN|LRANGE|HGET|HGETALL|HLEN|HKEYS|HEXISTS|SMEMBERS|SCARD|SISMEMBER|INFO|ROLE|PUBLISH|SCAN|TIME|CONFIG|SAVE|BGSAVE|LASTSAVE|SHUTDOWN)$/;

/** Thrown when a command fails. The message is sent to the client as an error reply. */
class CommandError extends Error {
	override name = 'CommandError';
}

/** Creates an in-memory Redis database that supports strings, lists, hashes, sets and key expiry. */
export function createDatabase(server: ServerContext, keys: Keys = {}): Database {
	const database: Database = { keys, changes: 0, run: runCommand };
	let commands = 0;
	return database;

	function runCommand(words: readonly string[], session: Session): Reply {
		const name = (words[0] ?? '').toUpperCase();
		const args = words.slice(1);
		const arity = Object.hasOwn(ARITY, name) ? ARITY[name] : undefined;
		commands++;
		try {
			if (!arity) {
				if (UNSIMULATED_COMMANDS.test(name)) throw new CommandError(`ERR swarmlab does not simulate ${name}`);
				const beginning = args.map((arg) => `'${arg}' `).join('');
				throw new CommandError(
					`ERR unknown command '${words[0]}'${beginning === '' && isNew() ? '' : `, with args beginning with: ${beginning}`}`
				);
			}
			if (args.length < arity[0] || args.length > arity[1])
				throw new CommandError(`ERR wrong number of arguments for '${name.toLowerCase()}' command`);
			if (!session.isAuthenticated && !['AUTH', 'HELLO'].includes(name))
				throw new CommandError('NOAUTH Authentication required.');
			const reply = execute(name, args, session);
			const poppedNothing = /POP$|MOVE$/.test(name) && reply.type === 'bulk' && reply.text === undefined;
			if (!READ_ONLY_COMMANDS.test(name) && !poppedNothing) database.changes++;
			return reply;
		} catch (error) {
			if (error instanceof CommandError) return { type: 'error', text: error.message };
			throw error;
		}
	}

	/** Returns true for Redis 8.8 and later, which shorten the error for an unknown command without arguments. */
	function isNew(): boolean {
		return Number.parseFloat(server.version) >= 8.8;
	}

	function execute(name: string, args: readonly string[], session: Session): Reply {
		const all = (keys[session.database] ??= {});
		const [first = '', second = '', third = ''] = args;
		const find = (key: string): Entry | undefined => {
			const entry = Object.hasOwn(all, key) ? all[key] : undefined;
			if (!entry || entry.expiresMs === undefined || entry.expiresMs > server.nowMs()) return entry;
			delete all[key];
			return undefined;
		};
		const get = <T extends Value['type']>(type: T, key = first): (Value & { type: T }) | undefined => {
			const value = find(key)?.value;
			if (value && value.type !== type) throw new CommandError(WRONG_TYPE);
			return value as (Value & { type: T }) | undefined;
		};
		const text = (key = first): string | undefined => get('string', key)?.text;
		const setText = (key: string, value: string): void => void (all[key] = { value: { type: 'string', text: value } });
		const remove = (key: string): boolean => find(key) !== undefined && delete all[key];
		const items = (type: 'list' | 'set'): string[] => get(type)?.items ?? [];
		const put = (type: 'list' | 'set', next: string[]): void => {
			if (next.length === 0) delete all[first];
			else all[first] = { ...find(first), value: { type, items: next } };
		};
		const fields = (): Record<string, string> => get('hash')?.fields ?? {};
		const add = (by: number): Reply => {
			const old = text() ?? '0';
			if (!/^-?\d{1,15}$/.test(old) || !Number.isSafeInteger(by)) throw new CommandError(NOT_INTEGER);
			const sum = Number(old) + by;
			all[first] = { ...find(first), value: { type: 'string', text: String(sum) } };
			return integer(sum);
		};
		const number = (word: string): number => {
			if (!/^-?\d+$/.test(word)) throw new CommandError(NOT_INTEGER);
			return Number(word);
		};

		switch (name) {
			case 'PING':
				return args.length === 0 ? { type: 'status', text: 'PONG' } : bulk(first);
			case 'ECHO':
				return bulk(first);
			case 'AUTH':
				return authenticate(args, session);
			case 'SELECT':
				if (number(first) < 0 || Number(first) >= DATABASES) throw new CommandError('ERR DB index is out of range');
				session.database = Number(first);
				return OK;
			case 'SET':
				return set(args);
			case 'SETEX':
				if (number(second) <= 0) throw new CommandError("ERR invalid expire time in 'setex' command");
				setText(first, third);
				all[first]!.expiresMs = server.nowMs() + Number(second) * 1000;
				return OK;
			case 'SETNX':
				if (find(first)) return integer(0);
				setText(first, second);
				return integer(1);
			case 'GET':
				return bulk(text());
			case 'GETSET':
			case 'GETDEL': {
				const old = text();
				if (name === 'GETSET') setText(first, second);
				else remove(first);
				return bulk(old);
			}
			case 'MGET':
				return bulks(args.map((key) => (find(key)?.value.type === 'string' ? text(key) : undefined)));
			case 'MSET':
				if (args.length % 2 === 1) throw new CommandError("ERR wrong number of arguments for 'mset' command");
				for (let i = 0; i < args.length; i += 2) setText(args[i]!, args[i + 1]!);
				return OK;
			case 'INCR':
			case 'DECR':
				return add(name === 'INCR' ? 1 : -1);
			case 'INCRBY':
			case 'DECRBY':
				return add(number(second) * (name === 'INCRBY' ? 1 : -1));
			case 'APPEND':
				all[first] = { ...find(first), value: { type: 'string', text: (text() ?? '') + second } };
				return integer(byteLength(text()!));
			case 'STRLEN':
				return integer(byteLength(text() ?? ''));
			case 'DEL':
			case 'UNLINK':
				return integer(args.filter(remove).length);
			case 'EXISTS':
				return integer(args.filter(find).length);
			case 'KEYS': {
				const pattern = globPattern(first);
				return bulks(Object.keys(all).filter((key) => find(key) && pattern.test(key)));
			}
			case 'SCAN': {
				const at = args.findIndex((word) => word.toUpperCase() === 'MATCH');
				const pattern = globPattern(at < 0 ? '*' : (args[at + 1] ?? '*'));
				return {
					type: 'array',
					items: [bulk('0'), bulks(Object.keys(all).filter((key) => find(key) && pattern.test(key)))]
				};
			}
			case 'PUBLISH':
				// SUBSCRIBE isn't simulated, so a message never has any receivers.
				return integer(0);
			case 'TYPE':
				return { type: 'status', text: find(first)?.value.type ?? 'none' };
			case 'RENAME': {
				const entry = find(first);
				if (!entry) throw new CommandError('ERR no such key');
				delete all[first];
				all[second] = entry;
				return OK;
			}
			case 'EXPIRE': {
				const seconds = number(second);
				const entry = find(first);
				if (entry) entry.expiresMs = server.nowMs() + seconds * 1000;
				return integer(entry !== undefined);
			}
			case 'PERSIST': {
				const entry = find(first);
				const wasTemporary = entry?.expiresMs !== undefined;
				delete entry?.expiresMs;
				return integer(wasTemporary);
			}
			case 'TTL':
			case 'PTTL': {
				const entry = find(first);
				if (entry?.expiresMs === undefined) return integer(entry ? -1 : -2);
				const left = entry.expiresMs - server.nowMs();
				return integer(name === 'TTL' ? Math.round(left / 1000) : Math.round(left));
			}
			case 'DBSIZE':
				return integer(Object.keys(all).filter(find).length);
			case 'FLUSHALL':
				for (const each of Object.keys(keys)) delete keys[each];
				return OK;
			case 'FLUSHDB':
				delete keys[session.database];
				return OK;
			case 'LPUSH':
			case 'RPUSH': {
				const old = items('list');
				put('list', name === 'LPUSH' ? [...args.slice(1).reverse(), ...old] : [...old, ...args.slice(1)]);
				return integer(items('list').length);
			}
			case 'LPOP':
			case 'RPOP': {
				const rest = [...items('list')];
				const item = name === 'LPOP' ? rest.shift() : rest.pop();
				if (item !== undefined) put('list', rest);
				return bulk(item);
			}
			// BLMOVE doesn't block here. Instead, server.ts retries it until it succeeds or times out.
			case 'BLMOVE':
			case 'LMOVE': {
				const [from, to] = args.slice(2, 4).map((side) => side.toUpperCase());
				if (![from, to].every((side) => side === 'LEFT' || side === 'RIGHT')) throw new CommandError(SYNTAX);
				if (name === 'BLMOVE' && !/^\d{1,9}(\.\d+)?$/.test(args[4]!))
					throw new CommandError('ERR timeout is not a float or out of range');
				// Check the destination's type first, so that a WRONGTYPE error leaves the source unchanged.
				get('list', second);
				const taken = execute(from === 'LEFT' ? 'LPOP' : 'RPOP', [first], session);
				if (taken.type === 'bulk' && taken.text !== undefined)
					execute(to === 'LEFT' ? 'LPUSH' : 'RPUSH', [second, taken.text], session);
				return taken;
			}
			case 'LLEN':
				return integer(items('list').length);
			case 'LRANGE': {
				const list = items('list');
				const end = number(third) < 0 ? list.length + Number(third) + 1 : Number(third) + 1;
				return bulks(list.slice(number(second), Math.max(0, end)));
			}
			case 'HSET': {
				if (args.length % 2 === 0) throw new CommandError("ERR wrong number of arguments for 'hset' command");
				const next = { ...fields() };
				const before = Object.keys(next).length;
				for (let i = 1; i < args.length; i += 2) next[args[i]!] = args[i + 1]!;
				all[first] = { ...find(first), value: { type: 'hash', fields: next } };
				return integer(Object.keys(next).length - before);
			}
			case 'HGET':
				return bulk(Object.hasOwn(fields(), second) ? fields()[second] : undefined);
			case 'HEXISTS':
				return integer(Object.hasOwn(fields(), second));
			case 'HGETALL':
				return bulks(Object.entries(fields()).flat());
			case 'HKEYS':
				return bulks(Object.keys(fields()));
			case 'HLEN':
				return integer(Object.keys(fields()).length);
			case 'HDEL': {
				const next = Object.entries(fields()).filter(([field]) => !args.slice(1).includes(field));
				const deleted = Object.keys(fields()).length - next.length;
				if (next.length === 0) remove(first);
				else all[first] = { ...find(first), value: { type: 'hash', fields: Object.fromEntries(next) } };
				return integer(deleted);
			}
			case 'SADD':
			case 'SREM': {
				const old = items('set');
				const given = args.slice(1);
				const next = name === 'SADD' ? [...new Set([...old, ...given])] : old.filter((item) => !given.includes(item));
				put('set', next);
				return integer(Math.abs(next.length - old.length));
			}
			case 'SMEMBERS':
				return bulks(items('set'));
			case 'SCARD':
				return integer(items('set').length);
			case 'SISMEMBER':
				return integer(items('set').includes(second));
			case 'INFO':
				return bulk(info(args.map((word) => word.toLowerCase())));
			case 'ROLE':
				return { type: 'array', items: [bulk('master'), integer(0), { type: 'array', items: [] }] };
			case 'TIME':
				return bulks([String(Math.trunc(server.nowMs() / 1000)), String(Math.trunc((server.nowMs() % 1000) * 1000))]);
			case 'CONFIG':
				return configure(args);
			case 'SAVE':
			case 'BGSAVE':
				if (!server.save() && name === 'SAVE') throw new CommandError('ERR');
				return name === 'SAVE' ? OK : { type: 'status', text: 'Background saving started' };
			case 'LASTSAVE':
				return integer(Math.trunc(server.lastSaveMs() / 1000));
			case 'SHUTDOWN':
				server.shutDown(first.toUpperCase() !== 'NOSAVE');
				return OK;
			case 'HELLO':
				return {
					type: 'array',
					items: [bulk('server'), bulk('redis'), bulk('version'), bulk(server.version), bulk('proto'), integer(2)]
				};
			default:
				return name === 'COMMAND' ? { type: 'array', items: [] } : OK;
		}

		function set([, value = '', ...options]: readonly string[]): Reply {
			let expiresMs: number | undefined;
			let condition: string | undefined;
			let isReturning = false;
			for (let i = 0; i < options.length; i++) {
				const option = options[i]!.toUpperCase();
				if (option === 'NX' || option === 'XX') condition = option;
				else if (option === 'GET') isReturning = true;
				else if ((option === 'EX' || option === 'PX') && options[i + 1] !== undefined) {
					const amount = number(options[++i]!);
					if (amount <= 0) throw new CommandError("ERR invalid expire time in 'set' command");
					expiresMs = server.nowMs() + amount * (option === 'EX' ? 1000 : 1);
				} else throw new CommandError(SYNTAX);
			}
			const old = isReturning ? text() : undefined;
			if (condition !== undefined && (find(first) !== undefined) !== (condition === 'XX'))
				return isReturning ? bulk(old) : NIL;
			setText(first, value);
			if (expiresMs !== undefined) all[first]!.expiresMs = expiresMs;
			return isReturning ? bulk(old) : OK;
		}
	}

	function authenticate(args: readonly string[], session: Session): Reply {
		const password = server.config.get('requirepass') ?? '';
		if (password === '' && args.length === 1) {
			throw new CommandError(
				'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?'
			);
		}
		const user = args.length === 2 ? args[0] : 'default';
		if (user !== 'default' || (password !== '' && args.at(-1) !== password))
			throw new CommandError('WRONGPASS invalid username-password pair or user is disabled.');
		session.isAuthenticated = true;
		return OK;
	}

	function configure([verb = '', name = '', value]: readonly string[]): Reply {
		if (verb.toUpperCase() === 'GET') {
			const pattern = globPattern(name.toLowerCase());
			return bulks([...server.config].filter(([key]) => pattern.test(key)).flat());
		}
		if (verb.toUpperCase() !== 'SET')
			throw new CommandError(`ERR swarmlab does not simulate CONFIG ${verb.toUpperCase()}`);
		if (!server.config.has(name.toLowerCase()) || value === undefined)
			throw new CommandError(`ERR Unknown option or number of arguments for CONFIG SET - '${name}'`);
		const [, amount, unit] = /^(\d+)(kb|mb|gb)$/i.exec(value) ?? [];
		const bytes = amount && Number(amount) * 1024 ** (['kb', 'mb', 'gb'].indexOf(unit!.toLowerCase()) + 1);
		server.config.set(name.toLowerCase(), String(bytes ?? value));
		server.onSet(name.toLowerCase(), value);
		return OK;
	}

	function info(sections: readonly string[]): string {
		const all: Readonly<Record<string, readonly string[]>> = {
			Server: [
				`redis_version:${server.version}`,
				'redis_mode:standalone',
				'process_id:1',
				'tcp_port:6379',
				`uptime_in_seconds:${Math.trunc((server.nowMs() - server.startedMs) / 1000)}`
			],
			Persistence: [
				`rdb_last_save_time:${Math.trunc(server.lastSaveMs() / 1000)}`,
				`aof_enabled:${Number(server.config.get('appendonly') === 'yes')}`
			],
			Stats: [`total_commands_processed:${commands}`],
			Replication: ['role:master', 'connected_slaves:0'],
			Keyspace: Object.entries(keys).flatMap(([number, entries]) => {
				const temporary = Object.values(entries).filter(({ expiresMs }) => expiresMs !== undefined).length;
				const count = Object.keys(entries).length;
				return count === 0 ? [] : [`db${number}:keys=${count},expires=${temporary},avg_ttl=0`];
			})
		};
		const wanted = Object.entries(all).filter(
			([name]) =>
				sections.length === 0 ||
				/^(all|default|everything)$/.test(sections[0]!) ||
				sections.includes(name.toLowerCase())
		);
		return wanted.map(([name, lines]) => [`# ${name}`, ...lines, ''].join('\r\n')).join('\r\n');
	}
}

/** Compiles a Redis glob pattern, which supports ?, *, [ab] and backslash escapes. */
function globPattern(glob: string): Regex {
	let pattern = '';
	for (let i = 0; i < glob.length; i++) {
		const c = glob[i]!;
		if (c === '*') pattern += '.*';
		else if (c === '?') pattern += '.';
		else if (c === '[' && glob.includes(']', i)) {
			const end = glob.indexOf(']', i);
			pattern += `[${glob.slice(i + 1, end).replace(/[\\[]/g, '\\$&')}]`;
			i = end;
		} else {
			const literal = c === '\\' && i + 1 < glob.length ? glob[++i]! : c;
			pattern += escapeRegExp(literal);
		}
	}
	return regexOf(`^${pattern}$`, 's');
}
