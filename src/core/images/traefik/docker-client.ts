import { parseAddress } from '../../api/tcp/address.ts';
import { dialSocket, dialTcp } from '../../api/tcp/client.ts';
import type { ApiHandler, ApiResponse } from '../../api/wire/http.ts';
import type { Process } from '../../sim/process.ts';
import { DOCKER_DNS } from '../common/proxy/dns.ts';
import { TraefikError } from './configuration.ts';
import type { Instance } from './instance.ts';

/** The fixed Docker API version of Traefik releases that lack version negotiation. Docker 29 rejects it. */
const OLD_API = '1.24';

/** A Docker Engine API client, with the same error messages as Docker's Go client. */
export class DockerClient {
	private readonly api: ApiHandler;
	private prefix = '';

	/** @throws TraefikError if the endpoint is invalid or unsupported */
	constructor(
		private readonly endpoint: string,
		private readonly traefik: Instance
	) {
		const { files, net, hostname } = traefik.sys.machine;
		const address = /^(tcp|http):/.test(endpoint) ? parseAddress(endpoint.replace(/^\w+:\/\//, '')) : undefined;
		if (endpoint.startsWith('unix://')) this.api = dialSocket(files, endpoint.slice('unix://'.length));
		else if (address) this.api = dialTcp({ net, from: hostname, address, nameServer: () => DOCKER_DNS });
		else if (endpoint.includes('://')) throw new TraefikError(`swarmlab does not simulate the endpoint ${endpoint}`);
		else throw new TraefikError(`unable to parse docker host \`${endpoint}\``);
	}

	/**
	 * Checks the connection and selects the API version.
	 * @throws TraefikError
	 */
	*connect(): Process<void> {
		if (!this.traefik.version.since('3.6.1', '2.11.31')) this.prefix = `/v${OLD_API}`;
		const { ApiVersion } = yield* this.get<{ ApiVersion: string }>('/version');
		this.prefix ||= `/v${ApiVersion}`;
	}

	/**
	 * Sends a GET request and returns the JSON body.
	 * @throws TraefikError
	 */
	*get<T>(path: string, filters?: Record<string, string[]>): Process<T> {
		const { body } = yield* this.request(path, filters);
		if (typeof body === 'object' && body !== null) return body as T;
		throw new TraefikError(`swarmlab does not simulate Docker's API at ${this.endpoint}`);
	}

	/**
	 * Sends a GET request.
	 * @throws TraefikError if the engine is unreachable or returns an error status
	 */
	*request(path: string, filters?: Record<string, string[]>): Process<ApiResponse> {
		const query = filters ? `?filters=${encodeURIComponent(JSON.stringify(filters))}` : '';
		const response = yield* this.api({ method: 'GET', path: this.prefix + path + query });
		const { status, body } = response;
		if (status === 0) throw new TraefikError(this.unreachable(String(body ?? ''), this.prefix + path));
		if (status < 400) return response;
		throw new TraefikError(
			`Error response from daemon: ${typeof body === 'string' ? body.trim() : (body as { message?: string } | undefined)?.message}`
		);
	}

	private unreachable(why: string, path: string): string {
		const { endpoint } = this;
		const hasNewClient = this.traefik.version.since('3.6.16');
		const url = `http://${endpoint.replace(/^\w+:\/\//, '').replaceAll('/', '%2F')}${path}`;
		if (why.endsWith('permission denied')) {
			return hasNewClient
				? `permission denied while trying to connect to the docker API at ${endpoint}`
				: `permission denied while trying to connect to the Docker daemon socket at ${endpoint}: Get "${url}": ${why}`;
		}
		if (hasNewClient && why.endsWith('no such file or directory'))
			return `failed to connect to the docker API at ${endpoint}; check if the path is correct and if the daemon is running: ${why}`;
		if (/^$|^dial unix|connection refused$|timeout$/.test(why))
			return `Cannot connect to the Docker daemon at ${endpoint}. Is the docker daemon running?`;
		return `error during connect: Get "${url}": ${why}`;
	}
}
