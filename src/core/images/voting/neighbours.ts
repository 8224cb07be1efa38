import { dial } from '../../formats/http/client.ts';
import type { Connection } from '../../sim/net/connection.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { PostgresLink } from '../postgres/connection.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Reply } from '../redis/commands.ts';
import { encodeCommand, parseReply } from '../redis/protocol.ts';
import { within } from '../common/within.ts';

/** The app has these names and this password in its code. No setting changes them. */
export const REDIS = 'redis';
const DATABASE = { host: 'db', port: 5432, user: 'postgres', password: 'postgres', database: 'postgres' };
export const REDIS_PORT = 6379;
export const QUEUE = 'votes';
/** The timeout of the Redis clients in the vote page and in the worker. */
const REDIS_TIMEOUT_MS = 5_000;
export const RETRY_MS = 1_000;
/** How long each part takes from its start to its first log line. It's an estimate, like the memory that each part takes. */
export const STARTS_MS = 1_000;
export const MB = 1024 * 1024;

/** Logs a line every second until PostgreSQL lets it in. @returns undefined if all tries have failed */
export function* waitForDatabase(world: ContainerSys, tries: number): Process<PostgresLink | undefined> {
	for (let i = 0; i < tries; i++) {
		const link = yield* openDatabase(world);
		if (link) return link;
		yield* world.stderr.write('Waiting for db\n');
		yield* sleep(RETRY_MS);
	}
	return undefined;
}

export function* openDatabase(world: ContainerSys): Process<PostgresLink | undefined> {
	const link = yield* PostgresLink.open(world, DATABASE, function* () {
		return undefined;
	});
	return typeof link === 'string' ? undefined : link;
}

export class RedisLink {
	private constructor(private readonly connection: Connection) {}

	/** @throws NetError */
	static *open({ machine }: ContainerSys, host: string): Process<RedisLink> {
		return new RedisLink(yield* dial(machine, host, REDIS_PORT, REDIS_TIMEOUT_MS));
	}

	/** @param waitsMs how long the command itself may wait */
	*ask(words: readonly string[], waitsMs = 0): Process<Reply | 'closed' | 'timeout'> {
		yield* this.connection.write(encodeCommand(words));
		return (yield* within(waitsMs + REDIS_TIMEOUT_MS, this.reply())) ?? 'timeout';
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
