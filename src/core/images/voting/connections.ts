import { dial } from '../../formats/http/client.ts';
import type { Connection } from '../../sim/net/connection.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { PostgresConnection } from '../postgres/connection.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Reply } from '../redis/commands.ts';
import { encodeCommand, parseReply } from '../redis/protocol.ts';
import { withTimeout } from '../common/timeout.ts';

/** The real app hard-codes these host names and credentials. */
export const REDIS = 'redis';
const DATABASE = { host: 'db', port: 5432, user: 'postgres', password: 'postgres', database: 'postgres' };
export const REDIS_PORT = 6379;
export const QUEUE = 'votes';
/** The Redis client timeout of the vote and worker services. */
const REDIS_TIMEOUT_MS = 5_000;
export const RETRY_MS = 1_000;
/** The estimated time from a service's start to its first log line. */
export const STARTUP_MS = 1_000;
export const MB = 1024 * 1024;

/** Connects to PostgreSQL, logging and retrying every second. Returns undefined if all attempts fail. */
export function* waitForDatabase(sys: ContainerSys, tries: number): Process<PostgresConnection | undefined> {
	for (let i = 0; i < tries; i++) {
		const link = yield* openDatabase(sys);
		if (link) return link;
		yield* sys.stderr.write('Waiting for db\n');
		yield* sleep(RETRY_MS);
	}
	return undefined;
}

export function* openDatabase(sys: ContainerSys): Process<PostgresConnection | undefined> {
	const link = yield* PostgresConnection.open(sys, DATABASE, function* () {
		return undefined;
	});
	return typeof link === 'string' ? undefined : link;
}

export class RedisConnection {
	private constructor(private readonly connection: Connection) {}

	/**
	 * Connects to Redis.
	 * @throws NetError
	 */
	static *open({ machine }: ContainerSys, host: string): Process<RedisConnection> {
		return new RedisConnection(yield* dial(machine, host, REDIS_PORT, REDIS_TIMEOUT_MS));
	}

	/**
	 * Sends a command and waits for the reply.
	 * @param blockMs extra time to allow for a blocking command
	 */
	*send(words: readonly string[], blockMs = 0): Process<Reply | 'closed' | 'timeout'> {
		yield* this.connection.write(encodeCommand(words));
		return (yield* withTimeout(blockMs + REDIS_TIMEOUT_MS, this.reply())) ?? 'timeout';
	}

	close(): void {
		this.connection.close();
	}

	private *reply(): Process<Reply | 'closed'> {
		for (let buffer = ''; ;) {
			const chunk = yield* this.connection.read();
			if (chunk === undefined) return 'closed';
			buffer += chunk;
			const parsed = parseReply(buffer);
			if (parsed) return parsed.reply;
		}
	}
}
