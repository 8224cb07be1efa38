import type { IncomingMessage, RequestListener } from 'node:http';
import { isIPv4 } from 'node:net';
import { json } from 'node:stream/consumers';
import type { UploadText, ClassStatus, Results, TableChanges } from '../../classroom/live-protocol.ts';
import { pathOf } from '../../site/file-server.ts';
import { formatInternalError } from '../internal-error.ts';
import { isSameToken } from '../connect/guard.ts';
import type { Classroom } from './classroom.ts';
import { LIMITS, RateLimiter, HttpError } from './limits.ts';
import type { ClassSite } from './class-site.ts';

const LEARNER_KEY = /^[0-9a-f]{32}$/;

/**
 * Creates the class server's request handler, which authorises and routes requests (see classroom/live-protocol.ts).
 * @param name this computer's hostname in the learners' link
 */
export function createClassHandler(room: Classroom, site: Pick<ClassSite, 'send'>, name: string): RequestListener {
	const byLearner = new RateLimiter(LIMITS.requestsOfLearner);
	const byAddress = new RateLimiter(LIMITS.requestsOfAddress);

	async function answer(
		request: IncomingMessage,
		id: string,
		path: string
	): Promise<UploadText | ClassStatus | Results | TableChanges> {
		const { host = '', origin = `http://${host}`, authorization = '' } = request.headers;
		if (origin !== `http://${host}`) throw new HttpError(403, 'this server only answers its own page');
		if (id !== room.file.head.id) throw new HttpError(410, 'this class has ended');
		const key = authorization.replace(/^Bearer ?/, '');
		const address = request.socket.remoteAddress ?? '';
		const call = `${request.method} ${path}`;
		const isTeacher = isSameToken(key, room.file.head.secret);
		const isLearner = LEARNER_KEY.test(key);
		// Check the per-learner limit first, so that one learner can't exhaust the limit of a shared address.
		if (isLearner) byLearner.count(key);
		if (!isTeacher) byAddress.count(address);

		const query = new URLSearchParams(request.url!.split('?')[1]);
		if (isTeacher && call === 'GET results') return room.results(query.get('after') ?? '');
		if (isTeacher && call === 'GET hand-in') return room.file.handIns.open(query.get('id') ?? '');
		if (isTeacher && call === 'GET help') return room.file.help.open(query.get('id') ?? '');
		if (isTeacher && call === 'GET table') return room.table(query.get('after') ?? '');
		if (isTeacher && call === 'PUT plan') room.setPlan(await readBody(request));
		else if (isTeacher && call === 'PUT table') room.saveEntries(await readBody(request, LIMITS.tableBytes));
		else if (isTeacher && call === 'PUT offer') room.offer(await readBody(request));
		else if (isTeacher && call === 'PUT poll') room.setPoll(await readBody(request));
		else if (isTeacher && call === 'PUT activity') room.setActivity(await readBody(request));
		else if (isTeacher && call === 'PUT helped') room.closeHelp(await readBody(request));
		else if (isLearner && call === 'PUT work') room.saveWork(key, address, await readBody(request));
		else if (isLearner && call === 'PUT hand-in') room.saveHandIn(key, await readBody(request, LIMITS.handInBytes));
		else if (isLearner && call === 'PUT help') room.saveHelp(key, await readBody(request, LIMITS.handInBytes));
		else if (call !== 'GET news') throw new HttpError(403, "your key doesn't allow this");
		return room.news(key);
	}

	return (request, response) => {
		const reply = (status: number, body: object): void =>
			void response
				.writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' })
				.end(JSON.stringify(body));
		response.setHeader('x-content-type-options', 'nosniff');
		// Check the Host header to prevent DNS rebinding.
		const host = (request.headers.host ?? '').replace(/:\d+$/, '');
		if (!isIPv4(host) && host !== 'localhost' && host !== name)
			return reply(403, { error: `this class is at ${name}. To use another name, start it with --address` });
		const path = pathOf(request.url ?? '/').slice(1);
		const [, id, call = ''] = /^live\/([^/]+)\/(.*)/.exec(path) ?? [];
		if (id === undefined) return site.send(path, request, response);
		answer(request, id, call).then(
			(body) => reply(200, body),
			(error: unknown) => {
				if (error instanceof HttpError) return reply(error.status, { error: error.message });
				process.stderr.write(`swarmlab class: ${formatInternalError(error)}\n`);
				reply(500, { error: 'the request failed' });
			}
		);
	};
}

/**
 * Reads a JSON request body. An oversized body is rejected without being read.
 * @throws HttpError
 */
async function readBody(request: IncomingMessage, maxBytes: number = LIMITS.bytes): Promise<unknown> {
	const length = request.headers['content-length'];
	if (length === undefined) throw new HttpError(411, 'the length is missing');
	if (Number(length) > maxBytes) throw new HttpError(413, `more than ${maxBytes} bytes`);
	const body: unknown = await json(request).catch(() => {
		throw new HttpError(400, "this isn't JSON");
	});
	if (isDeeperThan(body, LIMITS.depth)) throw new HttpError(400, `nested more than ${LIMITS.depth} levels deep`);
	return body;
}

function isDeeperThan(value: unknown, depth: number): boolean {
	if (typeof value !== 'object' || value === null) return false;
	return depth === 0 || Object.values(value).some((inner) => isDeeperThan(inner, depth - 1));
}
