import { NetError } from '../../sim/net/connection.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { PostgresConnection } from '../postgres/connection.ts';
import { quoted } from '../common/sql/tokens.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { withTimeout } from '../common/timeout.ts';
import { MB, QUEUE, REDIS, RedisConnection, RETRY_MS, STARTUP_MS, waitForDatabase } from './connections.ts';
import { parseJson } from '../../formats/lenient.ts';

const MEMORY_MB = 30;
/** The worker's delay between processing two votes. */
const PAUSE_MS = 100;
/** How often an idle worker checks its database connection. */
const IDLE_SECONDS = 5;
/** The statement timeout of Npgsql, the real worker's PostgreSQL driver. */
const STATEMENT_MS = 30_000;
const TABLE = 'create table if not exists votes (id varchar(255) not null unique, vote varchar(255) not null)';

/** An unhandled .NET exception that terminates the worker. The message is the first line of the stack trace. */
class Crash extends Error {
	override name = 'Crash';
}

/**
 * Runs the worker service, which moves votes from Redis to PostgreSQL. It exits if the host `redis` doesn't resolve or
 * the database connection is lost. Source: worker/Program.cs in dockersamples/example-voting-app.
 */
export function* runWorker(sys: ContainerSys): Process<number> {
	sys.useMemory(MEMORY_MB * MB);
	yield* sleep(STARTUP_MS);
	const database = (yield* waitForDatabase(sys, Infinity))!;
	let redis: RedisConnection | undefined;
	try {
		yield* sys.stderr.write('Connected to db\n');
		yield* mustRun(database, TABLE);
		for (;;) {
			redis = yield* waitForRedis(sys);
			yield* moveVotes(sys, redis, database);
			redis.close();
			yield* sleep(PAUSE_MS);
			yield* sys.stdout.write('Reconnecting Redis\n');
		}
	} catch (error) {
		if (!(error instanceof Crash)) throw error;
		yield* sys.stderr.write(`${error.message}\n`);
		return 1;
	} finally {
		redis?.close();
		database.close();
	}
}

/** Connects to Redis. Like the real worker, it resolves the name only once, and keeps retrying that address. */
function* waitForRedis(sys: ContainerSys): Process<RedisConnection> {
	const address = sys.machine.net.find(REDIS, sys.machine.hostname)?.address;
	if (address === undefined)
		throw new Crash('System.AggregateException: One or more errors occurred. (Name or service not known)');
	yield* sys.stdout.write(`Found redis at ${address}\n`);
	for (;;) {
		yield* sys.stderr.write('Connecting to redis\n');
		try {
			const redis = yield* RedisConnection.open(sys, address);
			const reply = yield* redis.send(['PING']);
			if (typeof reply === 'object' && reply.type === 'status') return redis;
			redis.close();
		} catch (error) {
			if (!(error instanceof NetError)) throw error;
		}
		yield* sys.stderr.write('Waiting for redis\n');
		yield* sleep(RETRY_MS);
	}
}

/**
 * Processes votes until the Redis connection is lost. The real worker polls ten times a second, which is expensive to
 * simulate. This version blocks with BLMOVE until a vote arrives, checks the database, and then pops the vote.
 */
function* moveVotes(sys: ContainerSys, redis: RedisConnection, database: PostgresConnection): Process<void> {
	for (;;) {
		yield* sleep(PAUSE_MS);
		const first = yield* redis.send(
			['BLMOVE', QUEUE, QUEUE, 'LEFT', 'LEFT', String(IDLE_SECONDS)],
			IDLE_SECONDS * 1000
		);
		if (typeof first === 'string') return;
		yield* mustRun(database, 'select 1');
		if (first.type === 'bulk' && first.text === undefined) continue;
		const entry = yield* redis.send(['LPOP', QUEUE]);
		if (typeof entry === 'string') return;
		if (entry.type === 'error')
			throw new Crash(`System.AggregateException: One or more errors occurred. (${entry.text})`);
		if (entry.type === 'bulk' && entry.text !== undefined) yield* storeVote(sys, database, entry.text);
	}
}

/** Stores a vote. Each voter has one row, so a second vote replaces the first. */
function* storeVote(sys: ContainerSys, database: PostgresConnection, entry: string): Process<void> {
	const { voter, vote } = readVote(entry);
	yield* sys.stdout.write(`Processing vote for '${vote}' by '${voter}'\n`);
	const [id, value] = [quoted(voter, 'postgres'), quoted(vote, 'postgres')];
	const error = yield* run(database, `insert into votes (id, vote) values (${id}, ${value})`);
	if (error !== undefined) yield* mustRun(database, `update votes set vote = ${value} where id = ${id}`);
}

function readVote(entry: string): { voter: string; vote: string } {
	const { voter_id: voter, vote } = (parseJson(entry) ?? {}) as Record<string, unknown>;
	if (typeof voter === 'string' && typeof vote === 'string') return { voter, vote };
	throw new Crash(`swarmlab: the worker can't read the entry ${entry}. The real one ends here too, with an exception.`);
}

/** Runs a query. Returns the server's error message, or undefined on success. */
function* run(database: PostgresConnection, query: string): Process<string | undefined> {
	const reply = yield* withTimeout(STATEMENT_MS, database.request({ query }));
	if (!reply) throw new Crash('Npgsql.NpgsqlException (0x80004005): Exception while reading from stream');
	return reply.error?.message ?? reply.refusal;
}

function* mustRun(database: PostgresConnection, query: string): Process<void> {
	const error = yield* run(database, query);
	if (error !== undefined) throw new Crash(`Npgsql.PostgresException (0x80004005): ${error}`);
}
