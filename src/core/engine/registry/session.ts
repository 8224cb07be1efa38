import { base64 } from '../../formats/base64.ts';
import { readCertificates } from '../../formats/tls/certificate.ts';
import { byteLength } from '../../sim/utf8.ts';
import { sendHttpRequest, dial, type ClientResponse } from '../../formats/http/client.ts';
import { jsonSyntaxError } from '../../formats/json-syntax.ts';
import { NetError, NO_ROUTE_MS, type Connection } from '../../sim/net/connection.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { goCertificateError, startTls, type Certificate } from '../../formats/tls/tls.ts';
import { isInSubnet, isIpAddress } from '../../sim/net/ip-address.ts';
import type { EngineContext } from '../engine-context.ts';
import { contentOf, layerArchive } from '../images/content.ts';
import type { PushTarget } from '../images/push.ts';
import type { ImageReference } from '../images/reference.ts';
import type { ImageSource } from '../images/source.ts';
import { reason } from '../../formats/http/server.ts';
import { headerOf, type Header } from '../../formats/http/message.ts';
import type { Credentials } from '../../formats/registry-auth.ts';
import { MANIFEST_TYPE, manifestOf, type PushedManifest } from './manifest.ts';
import { NO_CREDENTIALS, RegistryError, TIMED_OUT, type Lookup, type Manifest } from './registry.ts';

/** Timeout for connecting to a registry. */
const CONNECT_MS = 15_000;

/**
 * HTTP client for a registry that runs in the cluster. Like Docker, it opens a connection per request, so requests may
 * reach different replicas. Source: moby registry and distribution; recorded in test/support/data/registry.
 */
export class RegistrySession {
	scheme: 'https' | 'http' = 'https';
	private requiresAuth = false;
	private readonly host: string;

	constructor(
		private readonly context: EngineContext,
		private readonly domain: string,
		private readonly address: string,
		private readonly credentials: Credentials | undefined
	) {
		this.host = domain.replace(/:\d+$/, '');
	}

	/**
	 * Detects whether the registry uses TLS and whether it requires a login.
	 * @throws RegistryError
	 */
	*ping(): Process<void> {
		let response: ClientResponse;
		try {
			response = yield* this.send('GET', '/v2/');
		} catch (error) {
			if (!(error instanceof RegistryError) || !this.isInsecure) throw error;
			this.scheme = 'http';
			response = yield* this.send('GET', '/v2/');
		}
		this.requiresAuth = response.status === 401;
	}

	/** @throws RegistryError */
	*login(): Process<void> {
		yield* this.ping();
		const { status } = yield* this.send('GET', '/v2/');
		if (status === 200) return;
		const problem = `login attempt to ${this.scheme}://${this.domain}/v2/ failed with status: ${status} ${reason(status)}`;
		throw new RegistryError(problem, status === 401 ? 'unauthorized' : 'system');
	}

	/**
	 * Lists a repository's tags, or returns undefined if it doesn't exist.
	 * @throws RegistryError
	 */
	*tags({ path }: ImageReference): Process<string[] | undefined> {
		yield* this.ping();
		const response = yield* this.request('GET', `/v2/${path}/tags/list`, [200, 404]);
		const { tags } = parsed<{ tags?: unknown }>(response);
		return Array.isArray(tags) && tags.length > 0 ? tags.map(String) : undefined;
	}

	*find({ path, tag, digest }: ImageReference): Process<Lookup> {
		try {
			yield* this.ping();
			if (this.requiresAuth && !this.credentials) return { missing: 'credentials', scheme: this.scheme };
			const response = yield* this.request('GET', `/v2/${path}/manifests/${digest || tag}`, [200, 401, 404]);
			if (response.status === 401) return { missing: 'account', scheme: this.scheme };
			if (response.status === 404) return { missing: 'tag' };
			const { config, layers = [] } = parsed<PushedManifest>(response);
			const source = this.context.registry.pushed.get(config?.digest ?? '');
			const found = headerOf(response.headers, 'docker-content-digest');
			if (!source || found === undefined)
				throw new RegistryError(
					`swarmlab does not simulate pulling from ${this.domain} what docker push hasn't put there`
				);
			const fetch = (hasLayer: (diffId: string) => boolean): Process<void> =>
				this.fetch(
					path,
					layers.map((layer) => layer.digest).filter((each) => !hasLayer(each))
				);
			return {
				manifest: { source, digest: found, platforms: source.platforms, size: byteLength(response.body), fetch }
			};
		} catch (error) {
			if (!(error instanceof RegistryError)) throw error;
			return { missing: 'port', fault: error.message };
		}
	}

	private *fetch(path: string, digests: readonly string[]): Process<void> {
		for (const digest of digests) {
			const { status } = yield* this.request('GET', `/v2/${path}/blobs/${digest}`, [200, 404]);
			if (status === 404) throw new RegistryError('unknown blob');
		}
	}

	/** Returns the push target for a repository. Call `ping` first. */
	destination({ path }: ImageReference): PushTarget {
		return {
			findLayer: (diffId) => this.findLayer(path, diffId),
			sendLayer: (source, index, diffId) => this.upload(path, diffId, layerArchive(source, index)),
			sendManifest: (source, tag) => this.sendManifest(path, source, tag)
		};
	}

	/** Returns the repository that already has a layer. If that isn't `path`, mounts the layer into `path` first. */
	private *findLayer(path: string, diffId: string): Process<string | undefined> {
		if (this.requiresAuth && !this.credentials) throw new RegistryError(NO_CREDENTIALS);
		if (yield* this.has(path, diffId)) return path;
		const other = this.context.registry.repositoryOf({ domain: this.domain, path }, diffId);
		if (other === undefined || other === path) return undefined;
		const { status } = yield* this.request(
			'POST',
			`/v2/${path}/blobs/uploads/?from=${other}&mount=${diffId}`,
			[201, 202]
		);
		return status === 201 ? other : undefined;
	}

	private *has(path: string, digest: string): Process<boolean> {
		return (yield* this.request('HEAD', `/v2/${path}/blobs/${digest}`, [200, 404])).status === 200;
	}

	private *upload(path: string, digest: string, content: string): Process<void> {
		const { headers } = yield* this.request('POST', `/v2/${path}/blobs/uploads/`, [202]);
		const target = (headerOf(headers, 'location') ?? '').replace(/^https?:\/\/[^/]*/, '');
		yield* this.request('PUT', `${target}&digest=${digest}`, [201], content);
	}

	private *sendManifest(path: string, source: ImageSource, tag: string): Process<Pick<Manifest, 'digest' | 'size'>> {
		const content = contentOf(source, source.platforms[0]!);
		if (!(yield* this.has(path, content.id))) yield* this.upload(path, content.id, content.json);
		const text = JSON.stringify(manifestOf(source, content), undefined, 3);
		const { headers } = yield* this.request('PUT', `/v2/${path}/manifests/${tag}`, [201], text);
		this.context.registry.pushed.set(content.id, source);
		this.context.registry.recordLayers({ domain: this.domain, path }, content.diffIds);
		return { digest: headerOf(headers, 'docker-content-digest') ?? '', size: byteLength(text) };
	}

	/**
	 * Sends a request.
	 * @throws RegistryError if it fails or its status isn't in `expected`
	 */
	private *request(method: string, target: string, expected: readonly number[], body = ''): Process<ClientResponse> {
		const response = yield* this.send(method, target, body);
		const { status } = response;
		if (expected.includes(status)) return response;
		if (status === 401) throw new RegistryError('unauthorized: authentication required');
		const [, code, message = ''] = /^\{"errors":\[\{"code":"(\w+)","message":"([^"]*)/.exec(response.body) ?? [];
		if (code === undefined || status >= 500)
			throw new RegistryError(`received unexpected HTTP status: ${status} ${reason(status)}`);
		throw new RegistryError(`${code.toLowerCase().replaceAll('_', ' ')}: ${message}`);
	}

	private *send(method: string, target: string, body = ''): Process<ClientResponse> {
		const { context, credentials, domain } = this;
		const headers: Header[] = [
			['Host', domain],
			['User-Agent', `docker/${context.era.engine.version} os/linux`],
			[
				body === '' ? 'Accept' : 'Content-Type',
				target.includes('/manifests/') ? MANIFEST_TYPE : 'application/octet-stream'
			],
			['Connection', 'close']
		];
		if (this.requiresAuth && credentials)
			headers.push(['Authorization', `Basic ${base64(`${credentials.username}:${credentials.password}`)}`]);
		const failed = (why: string): RegistryError =>
			new RegistryError(`${method[0]!}${method.slice(1).toLowerCase()} "${this.scheme}://${domain}${target}": ${why}`);
		const port = Number(/:(\d+)$/.exec(domain)?.[1] ?? (this.scheme === 'https' ? 443 : 80));
		let connection: Connection | undefined;
		try {
			connection = yield* dial({ net: context.net, hostname: context.where }, this.address, port, CONNECT_MS);
			const problem = this.scheme === 'https' ? yield* this.handshake(connection) : undefined;
			if (problem !== undefined) throw failed(problem);
			const response = yield* sendHttpRequest(connection, { method, target, headers, body });
			if (typeof response === 'string') throw failed(response === 'garbage' ? 'malformed HTTP response' : 'EOF');
			return response;
		} catch (error) {
			if (!(error instanceof NetError)) throw error;
			if (error.kind === 'unknown host') yield* sleep(NO_ROUTE_MS);
			if (error.kind === 'timeout') throw failed(TIMED_OUT);
			if (error.kind === 'reset') throw failed('read: connection reset by peer');
			throw failed(
				`dial tcp ${this.address}:${port}: connect: ${error.kind === 'refused' ? 'connection refused' : 'no route to host'}`
			);
		} finally {
			connection?.close();
		}
	}

	/** Performs the TLS handshake. Returns an error message if it fails. */
	private *handshake(connection: Connection): Process<string | undefined> {
		const { era, sim } = this.context;
		const session = yield* startTls(connection, this.host, ['http/1.1']);
		if (!session) return 'http: server gave HTTP response to HTTPS client';
		const problem = this.isInsecure
			? undefined
			: goCertificateError(session.certificate, this.host, sim.wallMs, this.authorities());
		return problem && era.capabilities.tlsErrors ? `tls: failed to verify certificate: ${problem}` : problem;
	}

	/** Returns the trusted CA certificates, from /etc/docker/certs.d and the system bundle. */
	private authorities(): Certificate[] {
		const { files } = this.context;
		const directory = `/etc/docker/certs.d/${this.domain}`;
		const own = files.isDirectory(directory) ? files.list(directory).filter((name) => name.endsWith('.crt')) : [];
		return [...own.map((name) => `${directory}/${name}`), '/etc/ssl/certs/ca-certificates.crt']
			.filter((path) => files.exists(path) && !files.isDirectory(path))
			.flatMap((path) => readCertificates(files.read(path)));
	}

	/** True if the registry is on loopback or matches `insecure-registries` in daemon.json. */
	private get isInsecure(): boolean {
		return ['127.0.0.0/8', ...this.context.config.insecureRegistries].some((entry) => {
			if (!/\/\d+$/.test(entry) || !isIpAddress(entry.split('/')[0]!)) return entry === this.domain;
			return isInSubnet(this.address, entry);
		});
	}
}

function parsed<T>({ body }: ClientResponse): Partial<T> {
	return (jsonSyntaxError(body) === undefined ? (JSON.parse(body) as Partial<T> | null) : null) ?? {};
}
