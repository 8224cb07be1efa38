import { sleep, type Process } from '../../sim/process.ts';
import type { PostgresConnection } from '../postgres/connection.ts';
import { serveHttp, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import { ListenError, type ContainerSys } from '../../engine/runtime/program.ts';
import { splitTarget } from '../common/web-form.ts';
import { withTimeout } from '../common/timeout.ts';
import { MB, openDatabase, RETRY_MS, STARTUP_MS, waitForDatabase } from './connections.ts';
import { page } from './page.ts';

const MEMORY_MB = 30;
const TRIES = 1000;
const DEFAULT_PORT = 4000;
const QUERY = 'select vote, count(id) as count from votes group by vote';
/** Timeout for querying the vote counts while rendering the page. */
const COUNT_MS = 1_000;

/**
 * Runs the result service. It serves its page while waiting for the database, but exits if an established connection is
 * lost. Source: result/server.js in dockersamples/example-voting-app.
 */
export function* runResult(sys: ContainerSys): Process<number> {
	const port = Number(sys.env.get('PORT')) || DEFAULT_PORT;
	let isConnected = false;
	sys.useMemory(MEMORY_MB * MB);
	yield* sleep(STARTUP_MS);
	try {
		sys.listen(port, (connection) => serveHttp(connection, (request) => respond(sys, request, isConnected)));
	} catch (error) {
		if (!(error instanceof ListenError)) throw error;
		const why = error.errno === 13 ? 'EACCES: permission denied' : 'EADDRINUSE: address already in use';
		yield* sys.stderr.write(`Error: listen ${why} :::${port}\n`);
		return 1;
	}
	yield* sys.stdout.write(`App running on port ${port}\n`);
	const database = yield* waitForDatabase(sys, TRIES);
	if (!database) {
		yield* sys.stderr.write('Giving up\n');
		yield* sys.signal();
		return 143;
	}
	try {
		isConnected = true;
		yield* sys.stdout.write('Connected to db\n');
		yield* waitForTable(sys, database);
		yield* database.closed();
	} finally {
		database.close();
	}
	yield* sys.stderr.write("      throw er; // Unhandled 'error' event\n\nError: Connection terminated unexpectedly\n");
	return 1;
}

/** Waits until the worker service has created the `votes` table. */
function* waitForTable(sys: ContainerSys, database: PostgresConnection): Process<void> {
	for (;;) {
		const error = (yield* database.request({ query: QUERY }))?.error;
		if (!error) return;
		yield* sys.stderr.write(`Error performing query: error: ${error.message}\n`);
		yield* sleep(RETRY_MS);
	}
}

/**
 * Renders the results with the counts embedded and a reload link. The real page receives the counts over a WebSocket
 * instead.
 */
function* respond(sys: ContainerSys, { target }: HttpRequest, isConnected: boolean): Process<HttpResponse> {
	if (!['/', '/index.html'].includes(splitTarget(target)[0])) return page(sys, 404, 'Error', '<h1>Not Found</h1>');
	const rows = (isConnected ? yield* withTimeout(COUNT_MS, countVotes(sys)) : undefined) ?? [];
	const [cats = 0, dogs = 0] = ['a', 'b'].map((key) => Number(rows.find(([vote]) => vote === key)?.[1] ?? 0));
	const total = cats + dogs;
	const percent = total === 0 ? 50 : Math.round((100 * cats) / total);
	const bar = (name: string, share: number): string =>
		`<p>${name} ${share.toFixed(1)}%<progress max="100" value="${share}"></progress></p>\n`;
	const sum = total === 0 ? 'No votes yet' : `${total} vote${total === 1 ? '' : 's'}`;
	const body = `<h1>Cats vs Dogs</h1>\n${bar('Cats', percent)}${bar('Dogs', 100 - percent)}<p>${sum}</p>\n<p><a href="/">Reload</a></p>`;
	return page(sys, 200, 'Cats vs Dogs -- Result', body);
}

function* countVotes(sys: ContainerSys): Process<(string | null)[][] | undefined> {
	const database = yield* openDatabase(sys);
	try {
		return database && (yield* database.request({ query: QUERY }))?.answers[0]?.rows;
	} finally {
		database?.close();
	}
}
