import { parseAddress } from '../../api/tcp/address.ts';
import { dialSocket, dialTcp } from '../../api/tcp/client.ts';
import type { ApiHandler } from '../../api/wire/http.ts';
import { listen } from '../../engine/runtime/listen.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { escapeHtml } from '../../formats/html.ts';
import { httpDate, serveHttp, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { DOCKER_DNS } from '../common/proxy/names.ts';
import { splitTarget } from '../common/web-form.ts';
import { within } from '../common/within.ts';
import { emptyPage, swarmPage } from './page.ts';

const PORT = 8080;
const SOCKET = '/var/run/docker.sock';
const STARTS_MS = 2_000;
/** The real page loads at once and stays empty if Docker doesn't answer, so ours doesn't wait long. */
const LIST_MS = 1_000;
/** In a container's memory, once it listens. */
const READY = 'ready';

/** The server and its health check. Source: server.js and healthcheck.js of dockersamples/docker-swarm-visualizer. */
export function* runNode(world: ContainerSys): Process<number> {
	const script = world.argv[1]?.replace(/.*\//, '');
	if (script === 'healthcheck.js') return world.memory.has(READY) ? 0 : 1;
	if (script !== 'server.js') {
		yield* world.stderr.write(`swarmlab does not simulate ${world.argv.join(' ')}\n`);
		return 1;
	}
	if (world.env.get('DOCKER_TLS_VERIFY')) world.machine.sim.notes.ignored("visualizer's variable DOCKER_TLS_VERIFY");
	yield* sleep(STARTS_MS);
	if (!(yield* listen(world, [PORT], (connection) => serveHttp(connection, (request) => respond(world, request)))))
		return 1;
	world.memory.set(READY, true);
	yield* world.stdout.write(`${world.env.get('DOCKER_HOST') ?? 'undefined'}\n`);
	return (yield* world.signal()) === 'SIGINT' ? 130 : 143;
}

function* respond(world: ContainerSys, { method, target }: HttpRequest): Process<HttpResponse> {
	const root = `/${world.env.get('CTX_ROOT') ?? ''}/`.replace(/\/+/g, '/');
	const [path] = splitTarget(target);
	const answer = (status: number, body: string, type = 'text/html'): HttpResponse => ({
		status,
		headers: [
			['X-Powered-By', 'Express'],
			['Content-Type', `${type}; charset=utf-8`],
			['Date', httpDate(world.machine.sim.wallMs)]
		],
		body
	});
	const isGet = method === 'GET' || method === 'HEAD';
	if (isGet && [path, `${path}/`].includes(root)) return answer(200, yield* page(world, root));
	if (!isGet || !path.startsWith(`${root}apis/`)) return answer(404, escapeHtml(`Cannot ${method} ${path}\n`));
	// Whoever can open the page can read all of Docker's API this way.
	const objects = yield* ask(world, path.slice(`${root}apis`.length));
	// Without Docker, the real one never answers.
	while (objects === undefined) yield* sleep(3_600_000);
	return answer(200, JSON.stringify({ objects }), 'application/json');
}

function* page(world: ContainerSys, root: string): Process<string> {
	const lists: never[][] = [];
	for (const path of ['/nodes', '/services', '/tasks']) {
		const list = yield* within(LIST_MS, ask(world, path));
		if (!Array.isArray(list)) return emptyPage(root, (list as { message?: string } | undefined)?.message);
		lists.push(list as never[]);
	}
	return swarmPage(root, lists[0]!, lists[1]!, lists[2]!);
}

/** @returns what Docker answers, also if that's an error; undefined if it can't be reached */
function* ask(world: ContainerSys, path: string): Process<unknown> {
	const host = world.env.get('DOCKER_HOST');
	const response = yield* engineAt(world, host)({ method: 'GET', path });
	response.stream?.close();
	if (response.status !== 0) return response.body;
	const code = host || world.machine.files.exists(SOCKET) ? 'ECONNREFUSED' : 'ENOENT';
	const isUnknown = String(response.body).includes('lookup ');
	const why = isUnknown ? `getaddrinfo ENOTFOUND ${host?.split(':')[0]}` : `connect ${code} ${host || SOCKET}`;
	yield* world.stdout.write(`problem with request: ${why}\n`);
	return undefined;
}

/** The visualizer splits DOCKER_HOST at colons, so it takes the `tcp` of `tcp://…` for a host name. */
function engineAt({ machine: { files, net, hostname } }: ContainerSys, host = ''): ApiHandler {
	const [name, port] = host.split(':');
	const address = name ? parseAddress(`${name}:${Number(port) || 80}`) : undefined;
	return address ? dialTcp({ net, from: hostname, address, nameServer: () => DOCKER_DNS }) : dialSocket(files, SOCKET);
}
