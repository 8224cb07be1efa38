import { parseAddress } from '../../api/tcp/address.ts';
import { dialSocket, dialTcp } from '../../api/tcp/client.ts';
import type { ApiHandler } from '../../api/wire/http.ts';
import { listen } from '../../engine/runtime/listen.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { escapeHtml } from '../../formats/html.ts';
import { httpDate, serveHttp, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { DOCKER_DNS } from '../common/proxy/dns.ts';
import { splitTarget } from '../common/web-form.ts';
import { withTimeout } from '../common/timeout.ts';
import { emptyPage, swarmPage } from './page.ts';

const PORT = 8080;
const SOCKET = '/var/run/docker.sock';
const STARTUP_MS = 2_000;
/**
 * Timeout for Docker API requests while rendering the page. It's short, because the real page loads immediately even if
 * Docker doesn't respond.
 */
const LIST_MS = 1_000;
/** Key that is set in the container's `memory` map once the server is listening. */
const READY = 'ready';

/**
 * Runs the visualizer's server or its health check. Source: server.js and healthcheck.js in
 * dockersamples/docker-swarm-visualizer.
 */
export function* runNode(sys: ContainerSys): Process<number> {
	const script = sys.argv[1]?.replace(/^.*\//m, '');
	if (script === 'healthcheck.js') return sys.memory.has(READY) ? 0 : 1;
	if (script !== 'server.js') {
		yield* sys.stderr.write(`swarmlab does not simulate ${sys.argv.join(' ')}\n`);
		return 1;
	}
	if (sys.env.get('DOCKER_TLS_VERIFY')) sys.machine.sim.notes.ignored("visualizer's variable DOCKER_TLS_VERIFY");
	yield* sleep(STARTUP_MS);
	if (!(yield* listen(sys, [PORT], (connection) => serveHttp(connection, (request) => respond(sys, request)))))
		return 1;
	sys.memory.set(READY, true);
	yield* sys.stdout.write(`${sys.env.get('DOCKER_HOST') ?? 'undefined'}\n`);
	return (yield* sys.signal()) === 'SIGINT' ? 130 : 143;
}

function* respond(sys: ContainerSys, { method, target }: HttpRequest): Process<HttpResponse> {
	const root = `/${sys.env.get('CTX_ROOT') ?? ''}/`.replace(/\/+/g, '/');
	const [path] = splitTarget(target);
	const reply = (status: number, body: string, type = 'text/html'): HttpResponse => ({
		status,
		headers: [
			['X-Powered-By', 'Express'],
			['Content-Type', `${type}; charset=utf-8`],
			['Date', httpDate(sys.machine.sim.wallMs)]
		],
		body
	});
	const isGet = method === 'GET' || method === 'HEAD';
	if (isGet && [path, `${path}/`].includes(root)) return reply(200, yield* page(sys, root));
	if (!isGet || !path.startsWith(`${root}apis/`)) return reply(404, escapeHtml(`Cannot ${method} ${path}\n`));
	// Like the real visualizer, forward any GET under /apis/ to Docker without authentication.
	const objects = yield* dockerGet(sys, path.slice(`${root}apis`.length));
	// The real visualizer never responds if Docker is unreachable.
	while (objects === undefined) yield* sleep(3_600_000);
	return reply(200, JSON.stringify({ objects }), 'application/json');
}

function* page(sys: ContainerSys, root: string): Process<string> {
	const lists: never[][] = [];
	for (const path of ['/nodes', '/services', '/tasks']) {
		const list = yield* withTimeout(LIST_MS, dockerGet(sys, path));
		if (!Array.isArray(list)) return emptyPage(root, (list as { message?: string } | undefined)?.message);
		lists.push(list as never[]);
	}
	return swarmPage(root, lists[0]!, lists[1]!, lists[2]!);
}

/**
 * Sends a GET request to Docker. Returns the response body, even for an error status, or undefined if Docker is
 * unreachable.
 */
function* dockerGet(sys: ContainerSys, path: string): Process<unknown> {
	const host = sys.env.get('DOCKER_HOST');
	const response = yield* engineAt(sys, host)({ method: 'GET', path });
	response.stream?.close();
	if (response.status !== 0) return response.body;
	const code = host || sys.machine.files.exists(SOCKET) ? 'ECONNREFUSED' : 'ENOENT';
	const isUnknown = String(response.body).includes('lookup ');
	const why = isUnknown ? `getaddrinfo ENOTFOUND ${host?.split(':')[0]}` : `connect ${code} ${host || SOCKET}`;
	yield* sys.stdout.write(`problem with request: ${why}\n`);
	return undefined;
}

/**
 * Connects to the Docker engine. Like the real visualizer, it splits DOCKER_HOST at colons, so `tcp://…` is misread as
 * the host "tcp".
 */
function engineAt({ machine: { files, net, hostname } }: ContainerSys, host = ''): ApiHandler {
	const [name, port] = host.split(':');
	const address = name ? parseAddress(`${name}:${Number(port) || 80}`) : undefined;
	return address ? dialTcp({ net, from: hostname, address, nameServer: () => DOCKER_DNS }) : dialSocket(files, SOCKET);
}
