import { byteLength } from '../../sim/utf8.ts';
import { jsonSyntaxError } from '../../formats/json-syntax.ts';
import type { Rng } from '../../sim/rng.ts';
import { sha256Hex } from '../../formats/sha256.ts';
import { pushedDigest } from '../../engine/images/reference.ts';
import { MANIFEST_TYPE, type PushedManifest } from '../../engine/registry/manifest.ts';
import { splitTarget, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import type { Header } from '../../formats/http/message.ts';
import type { Storage } from './storage.ts';

export interface Server {
	storage: Storage;
	rng: Rng;
	scheme: 'http' | 'https';
	/** The secret that signs upload URLs. An upload can only be continued on a registry with the same secret. */
	secret: string;
	canDelete: boolean;
	/** True if a tag can be deleted without its manifest, which registry 3 allows. */
	deletesTags: boolean;
}

/** One request to a repository. */
interface RepositoryRequest {
	server: Server;
	request: HttpRequest;
	name: string;
	/** The last path segment: a tag, digest or upload ID. */
	item: string;
	query: ReadonlyMap<string, string>;
}

const ERRORS = {
	BLOB_UNKNOWN: [404, 'blob unknown to registry'],
	BLOB_UPLOAD_INVALID: [404, 'blob upload invalid'],
	BLOB_UPLOAD_UNKNOWN: [404, 'blob upload unknown to registry'],
	DIGEST_INVALID: [400, 'provided digest did not match uploaded content'],
	MANIFEST_BLOB_UNKNOWN: [400, 'blob unknown to registry'],
	MANIFEST_INVALID: [400, 'manifest invalid'],
	MANIFEST_UNKNOWN: [404, 'manifest unknown'],
	NAME_UNKNOWN: [404, 'repository name not known to registry'],
	UNAUTHORIZED: [401, 'authentication required'],
	UNKNOWN: [500, 'unknown error'],
	UNSUPPORTED: [405, 'The operation is unsupported.']
} as const;

const JSON_TYPE: Header = ['Content-Type', 'application/json; charset=utf-8'];
const TEXT_TYPE: Header = ['Content-Type', 'text/plain; charset=utf-8'];
const DIGEST = /^sha256:[0-9a-f]{64}$/;
const NAME = /^[a-z0-9][\w.-]*$/;

/**
 * Splits an API path into the repository name, the resource kind and the resource ID. Returns undefined for any other
 * path.
 */
export function routeOf(path: string): { name: string; kind: string; item: string } | undefined {
	const [, name = '', kind = '', item = ''] =
		/^\/v2\/(.+?)\/(tags|manifests|blobs\/uploads|blobs)\/(\w[\w.:-]*|)$/.exec(path) ?? [];
	return name.split('/').every((part) => NAME.test(part)) ? { name, kind, item } : undefined;
}

/**
 * Handles a request to the registry's HTTP API. The real responses are recorded in test/support/data/registry.
 * @throws FileError
 */
export function handleRequest(server: Server, request: HttpRequest): HttpResponse {
	const [path, parameters] = splitTarget(request.target);
	const query = new Map(
		parameters.split('&').map((pair) => [
			pair.split('=', 1)[0]!,
			pair
				.replace(/^[^=]*=?/, '')
				.replace(/%3A/gi, ':')
				.replace(/%2F/gi, '/')
		])
	);
	const isRead = request.method === 'GET' || request.method === 'HEAD';
	if (path === '/') return { status: 200, headers: [['Cache-Control', 'no-cache']], body: '' };
	if (path === '/v2') {
		const headers: Header[] = [
			['Content-Type', 'text/html; charset=utf-8'],
			['Location', '/v2/']
		];
		return { status: 301, headers, body: '<a href="/v2/">Moved Permanently</a>.\n\n' };
	}
	if (path === '/v2/') return { status: 200, headers: [JSON_TYPE], body: '{}' };
	if (path === '/v2/_catalog') return isRead ? catalog(server, query) : notAllowed('GET');
	const route = routeOf(path);
	const call = route && { server, request, query, ...route };
	if (call?.kind === 'tags' && call.item === 'list') return isRead ? tags(call) : notAllowed('GET');
	if (call?.kind === 'blobs/uploads') return call.item === '' ? beginUpload(call) : continueUpload(call);
	if (call?.kind === 'blobs' && DIGEST.test(call.item)) return isRead ? blob(call) : errorResponse('UNSUPPORTED');
	if (call?.kind !== 'manifests' || call.item === '')
		return { status: 404, headers: [TEXT_TYPE], body: '404 page not found\n' };
	if (request.method === 'PUT') return putManifest(call);
	if (request.method === 'DELETE') return deleteManifest(call);
	return isRead ? manifest(call) : notAllowed('DELETE, GET, HEAD, PUT');
}

export function errorResponse(
	code: keyof typeof ERRORS,
	detail?: unknown,
	headers: readonly Header[] = []
): HttpResponse {
	const [status, message] = ERRORS[code];
	return { ...json({ errors: [{ code, message, detail }] }, headers), status };
}

function json(value: unknown, headers: readonly Header[] = []): HttpResponse {
	return { status: 200, headers: [JSON_TYPE, ...headers], body: `${JSON.stringify(value)}\n` };
}

function notAllowed(methods: string): HttpResponse {
	return { status: 405, headers: [['Allow', methods], TEXT_TYPE], body: 'Method not allowed\n' };
}

function catalog({ storage }: Server, query: RepositoryRequest['query']): HttpResponse {
	const count = Number(query.get('n') ?? '') || 100;
	const rest = storage.repositories().filter((name) => name > (query.get('last') ?? ''));
	const repositories = rest.slice(0, count);
	const next = `</v2/_catalog?last=${encodeURIComponent(repositories.at(-1) ?? '')}&n=${count}>; rel="next"`;
	return json({ repositories }, rest.length > count ? [['Link', next]] : []);
}

function tags({ server, name }: RepositoryRequest): HttpResponse {
	const found = server.storage.tags(name);
	return found ? json({ name, tags: found.length > 0 ? found : null }) : errorResponse('NAME_UNKNOWN', { name });
}

function manifest({ server: { storage }, name, item }: RepositoryRequest): HttpResponse {
	const digest = DIGEST.test(item) ? item : storage.digestOf(name, item);
	if (digest === undefined) return errorResponse('MANIFEST_UNKNOWN', { Tag: item });
	const body = storage.manifest(name, digest);
	if (body === undefined) return errorResponse('MANIFEST_UNKNOWN', { Name: name, Revision: digest });
	return { status: 200, headers: [['Content-Type', MANIFEST_TYPE], ...digestHeaders(digest)], body };
}

function putManifest(call: RepositoryRequest): HttpResponse {
	const { server, request, name, item } = call;
	const given =
		jsonSyntaxError(request.body) === undefined ? (JSON.parse(request.body) as Partial<PushedManifest> | null) : null;
	if (!given?.config || !Array.isArray(given.layers)) return errorResponse('MANIFEST_INVALID', {});
	const blobs = [given.config, ...given.layers].map((each: { digest?: unknown } | null) => each?.digest);
	const exists = (digest: unknown): boolean =>
		typeof digest === 'string' && DIGEST.test(digest) && server.storage.blob(name, digest) !== undefined;
	if (!blobs.every(exists))
		return errorResponse(
			'MANIFEST_BLOB_UNKNOWN',
			blobs.find((digest) => !exists(digest))
		);
	// Derive the digest from the image config instead of hashing the manifest, so that an image has the same digest in
	// every simulated registry.
	const digest = pushedDigest(given.config.digest);
	server.storage.putManifest(name, digest, request.body, DIGEST.test(item) ? undefined : item);
	return created(call, 'manifests', digest);
}

function deleteManifest({ server, name, item }: RepositoryRequest): HttpResponse {
	const { storage, canDelete, deletesTags } = server;
	const isTag = !DIGEST.test(item);
	if (isTag && !deletesTags) return errorResponse('DIGEST_INVALID');
	if (!isTag && !canDelete) return errorResponse('UNSUPPORTED');
	if ((isTag ? storage.digestOf(name, item) : storage.manifest(name, item)) === undefined)
		return errorResponse('MANIFEST_UNKNOWN');
	if (isTag) storage.removeTag(name, item);
	else storage.removeManifest(name, item);
	return { status: 202, headers: [], body: '' };
}

function blob({ server, name, item }: RepositoryRequest): HttpResponse {
	const body = server.storage.blob(name, item);
	if (body === undefined) return errorResponse('BLOB_UNKNOWN', item);
	return { status: 200, headers: [['Content-Type', 'application/octet-stream'], ...digestHeaders(item)], body };
}

/** Starts a blob upload, or mounts the blob from another repository if the client requests that and the blob exists. */
function beginUpload(call: RepositoryRequest): HttpResponse {
	const { server, request, name, query } = call;
	if (request.method !== 'POST') return notAllowed('POST');
	const [digest = '', from = ''] = [query.get('mount'), query.get('from')];
	const mounted =
		DIGEST.test(digest) && routeOf(`/v2/${from}/tags/list`) ? server.storage.blob(from, digest) : undefined;
	if (mounted === undefined) return accepted({ ...call, item: uuid(server.rng) }, '');
	server.storage.putBlob(name, digest, mounted);
	return created(call, 'blobs', digest);
}

function continueUpload(call: RepositoryRequest): HttpResponse {
	const { server, request, name, item, query } = call;
	if (query.get('_state') !== stateOf(call)) return errorResponse('BLOB_UPLOAD_INVALID', {});
	const before = server.storage.upload(name, item);
	if (before === undefined) return errorResponse('BLOB_UPLOAD_UNKNOWN', {});
	const content = before + request.body;
	if (request.method === 'PATCH') return accepted(call, content);
	if (request.method !== 'PUT') return errorResponse('UNSUPPORTED');
	server.storage.removeUpload(name, item);
	const digest = `sha256:${sha256Hex(content)}`;
	if (query.get('digest') !== digest) return errorResponse('DIGEST_INVALID');
	server.storage.putBlob(name, digest, content);
	return created(call, 'blobs', digest);
}

function accepted(call: RepositoryRequest, content: string): HttpResponse {
	const { server, name, item } = call;
	server.storage.putUpload(name, item, content);
	const headers: Header[] = [
		['Docker-Upload-Uuid', item],
		location(call, `blobs/uploads/${item}?_state=${stateOf(call)}`),
		['Range', `0-${Math.max(0, byteLength(content) - 1)}`]
	];
	return { status: 202, headers, body: '' };
}

function created(call: RepositoryRequest, kind: 'blobs' | 'manifests', digest: string): HttpResponse {
	return { status: 201, headers: [['Docker-Content-Digest', digest], location(call, `${kind}/${digest}`)], body: '' };
}

function location({ server, request: { headers }, name }: RepositoryRequest, rest: string): Header {
	const scheme = headers.get('x-forwarded-proto') ?? server.scheme;
	return ['Location', `${scheme}://${headers.get('host') ?? ''}/v2/${name}/${rest}`];
}

function stateOf({ server, item }: RepositoryRequest): string {
	return sha256Hex(server.secret + item);
}

function digestHeaders(digest: string): Header[] {
	return [
		['Docker-Content-Digest', digest],
		['Etag', `"${digest}"`]
	];
}

export function uuid(rng: Rng): string {
	return [8, 4, 4, 4, 12].map((digits) => rng.hex(digits)).join('-');
}
