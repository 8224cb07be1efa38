import { parseAddress } from '../../api/tcp/address.ts';
import { dialTcp } from '../../api/tcp/client.ts';
import type { ApiHandler, ApiRequest, ApiResponse } from '../../api/wire/http.ts';
import { FileError, type Files } from '../../sim/fs/files.ts';
import type { Net } from '../../sim/net/net.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Dialect } from '../dialect.ts';
import { SwarmError } from '../error.ts';
import { createEntries, formatEntry, parseFile, parseNodes } from './entries.ts';
import { openStore, type KeyStoreClient } from './stores.ts';
import { discoveryUrl, keyTarget, keyTargetRc1, tokenTarget } from './url.ts';

export interface DiscoveryOptions {
	dialect: Dialect;
	net: Net;
	/** Name of the machine that sends the requests. */
	from: string;
	files: Files;
	heartbeatMs: number;
	/** Time to live of a registration. Undefined for rc1, which derives it from the heartbeat. */
	ttlMs: number | undefined;
	/** Value of the `kv.path` discovery option. */
	path?: string;
}

/** A discovery backend, which stores the addresses of a cluster's engines. */
export interface Discovery {
	/**
	 * Returns all registered addresses.
	 * @throws SwarmError
	 */
	fetch(): Process<string[]>;
	/** @throws SwarmError */
	register(address: string): Process<void>;
	/** Calls `onChange` with the current addresses, and again after every change. Errors are passed to `onError`. */
	watch(onChange: (addresses: string[]) => void, onError: (message: string) => void): Process<void>;
	/** The store and key used for leader election, or undefined if the backend doesn't support locks. */
	readonly lock: { store: KeyStoreClient; key: string } | undefined;
}

const NOT_IMPLEMENTED = 'not implemented in this discovery service';

/** @throws SwarmError if the URL is invalid or its scheme is unsupported */
export function openDiscovery(url: string, options: DiscoveryOptions): Discovery {
	const { dialect } = options;
	const { scheme, uri } = discoveryUrl(url, dialect);
	switch (scheme) {
		case 'nodes':
			return nodesDiscovery(dialect === 'rc1' ? uri.split(',') : parseNodes(uri).map(formatEntry));
		case 'file':
			return fileDiscovery(uri, options);
		case 'token':
			return tokenDiscovery(tokenTarget(uri, dialect), options);
		default: {
			if (dialect === 'rc1') {
				const { endpoints, prefix } = keyTargetRc1(scheme, uri);
				return keyDiscovery(openStore(scheme, endpoints, options), prefix, undefined, options);
			}
			const { endpoints, nodesPath, leaderPath } = keyTarget(uri, options.path);
			return keyDiscovery(openStore(scheme, endpoints, options), nodesPath, leaderPath, options);
		}
	}
}

/** Returns true for a file or a list in the URL itself, in which no address can be registered. */
export const isStatic = (url: string, dialect: Dialect): boolean =>
	['file', 'nodes'].includes(discoveryUrl(url, dialect).scheme);

function nodesDiscovery(addresses: string[]): Discovery {
	return {
		lock: undefined,
		*fetch() {
			return addresses;
		},
		*register() {
			throw new SwarmError(NOT_IMPLEMENTED);
		},
		*watch(onChange) {
			onChange(addresses);
		}
	};
}

function fileDiscovery(path: string, options: DiscoveryOptions): Discovery {
	const { files, dialect, heartbeatMs } = options;
	function* fetch(): Process<string[]> {
		let content: string;
		try {
			content = files.read(path.startsWith('/') ? path : `/root/${path}`);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			throw new SwarmError(`open ${path}: ${error.text[0]!.toLowerCase()}${error.text.slice(1)}`);
		}
		if (dialect === 'rc1') return content.split('\n').filter((line) => line !== '');
		return createEntries(parseFile(content)).map(formatEntry);
	}
	return {
		lock: undefined,
		fetch,
		*register() {
			throw new SwarmError(NOT_IMPLEMENTED);
		},
		watch: (onChange, onError) => poll(fetch, heartbeatMs, onChange, onError)
	};
}

function tokenDiscovery({ url, token }: { url: string; token: string }, options: DiscoveryOptions): Discovery {
	const { dialect, heartbeatMs, ttlMs } = options;
	const send = hubClient(url, options);
	function* fetch(): Process<string[]> {
		const response = yield* send({ method: 'GET', path: `/clusters/${token}` });
		if (response.status !== 200) {
			if (dialect === 'rc1') return [];
			throw new SwarmError(`Failed to fetch entries, Discovery service returned ${response.status} HTTP status code`);
		}
		return Array.isArray(response.body) ? response.body.map(String) : [];
	}
	return {
		lock: undefined,
		fetch,
		*register(address) {
			const query = ttlMs === undefined ? '' : `?ttl=${Math.floor(ttlMs / 1000)}`;
			yield* send({ method: 'POST', path: `/clusters/${token}${query}`, body: address });
		},
		watch: (onChange, onError) => poll(fetch, heartbeatMs, onChange, onError)
	};
}

/**
 * Creates a cluster on Docker Hub for `swarm create`, and returns its token.
 * @throws SwarmError
 */
export function* createCluster(url: string, options: Pick<DiscoveryOptions, 'net' | 'from'>): Process<string> {
	const response = yield* hubClient(url, options)({ method: 'POST', path: '/clusters' });
	return String(response.body ?? '');
}

function hubClient(
	url: string,
	{ net, from }: Pick<DiscoveryOptions, 'net' | 'from'>
): (request: ApiRequest) => Process<ApiResponse> {
	const match = /^https?:\/\/([^/]+)(\/.*)?$/.exec(url);
	const address = parseAddress(match?.[1] ?? '', 443) ?? { host: '', port: 443 };
	const dial: ApiHandler = dialTcp({ net, from, address });
	return function* (request) {
		const response = yield* dial({ ...request, path: `${match?.[2] ?? ''}${request.path}` });
		if (response.status === 0) {
			const verb = request.method[0]! + request.method.slice(1).toLowerCase();
			const why =
				typeof response.body === 'string'
					? response.body
					: `dial tcp ${address.host}:${address.port}: connection refused`;
			throw new SwarmError(`${verb} ${url}${request.path}: ${why.replace(`dial lookup`, 'dial tcp: lookup')}`);
		}
		return response;
	};
}

function* poll(
	fetch: () => Process<string[]>,
	everyMs: number,
	onChange: (addresses: string[]) => void,
	onError: (message: string) => void
): Process<void> {
	for (;;) {
		try {
			onChange(yield* fetch());
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			onError(error.message);
		}
		yield* sleep(everyMs);
	}
}

function keyDiscovery(
	store: KeyStoreClient,
	folder: string,
	leaderPath: string | undefined,
	{ heartbeatMs, ttlMs, dialect }: DiscoveryOptions
): Discovery {
	const prefix = folder.endsWith('/') ? folder : `${folder}/`;
	return {
		lock: leaderPath === undefined ? undefined : { store, key: leaderPath },
		*fetch() {
			return (yield* store.list(prefix)).values;
		},
		*register(address) {
			// In rc1, etcd keys expire after 1.5 heartbeats. Keys in the other stores never expire.
			const ttl = dialect === 'rc1' ? (store.kind === 'etcd' ? Math.floor((heartbeatMs * 3) / 2) : undefined) : ttlMs;
			yield* store.put(`${prefix}${address}`, address, ttl);
		},
		*watch(onChange, onError) {
			let since: number | undefined;
			for (;;) {
				try {
					const { values, index } = yield* store.list(prefix, since);
					since = index;
					onChange(values);
				} catch (error) {
					if (!(error instanceof SwarmError)) throw error;
					onError(since === undefined ? error.message : 'Unexpected watch error');
					since = undefined;
					yield* sleep(heartbeatMs);
				}
			}
		}
	};
}
