import { ApiError, type ApiErrorKind } from '../../api/error.ts';
import { capabilitiesOf } from '../../era/capabilities.ts';
import type { EraId } from '../../era/era.ts';
import type { Credentials } from '../../formats/registry-auth.ts';
import { sourceKey } from '../images/layer.ts';
import type { ContainerProgram } from '../runtime/program.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { mayBePublic } from '../../sim/net/uplink.ts';
import {
	canonicalName,
	parseReference,
	pushedDigest,
	stableHex,
	type ImageReference,
	familiarName
} from '../images/reference.ts';
import { programOf, type ImageSource, type Platform } from '../images/source.ts';
import { publicImages } from './lazy.ts';

/** An image manifest returned by a registry. */
export interface Manifest {
	source: ImageSource;
	/** The digest of the manifest or manifest list, as used in `image@sha256:…`. */
	digest: string;
	platforms: readonly Platform[];
	/** The size of the manifest itself, in bytes. */
	size: number;
	/** The Docker Hub image that stands in for one in the registry of a post's author. */
	original?: string;
	/**
	 * Requests the missing layers. Only set for registries in the cluster.
	 * @throws RegistryError
	 */
	fetch?(isThere: (diffId: string) => boolean): Process<void>;
}

export type Lookup = { manifest: Manifest } | LookupFailure;

export interface LookupFailure {
	missing: Obstacle | 'repository' | 'tag';
	/** The error message of a failed request to a registry in the cluster. */
	fault?: string;
	scheme?: 'http' | 'https';
}

/** Thrown when a registry is unreachable or rejects a request. */
export class RegistryError extends ApiError {
	constructor(message: string, kind: ApiErrorKind = 'system') {
		super(kind, message);
	}
}

/**
 * Reasons why a machine can't use a registry:
 * - 'internet': no internet connection
 * - 'firewall': packets are dropped
 * - 'registry': unknown host
 * - 'port': connection refused
 * - 'plain': the registry has no TLS
 * - 'certificate': untrusted certificate
 * - 'credentials': not logged in
 * - 'account': wrong user name or password
 */
type Obstacle = 'internet' | 'firewall' | 'registry' | 'port' | 'plain' | 'certificate' | 'credentials' | 'account';

/** A machine's address and trust settings for contacting registries. */
export interface RegistryClient {
	machine: string;
	address: string;
	/** The DNS server that resolves the names of registries. */
	nameServer: () => string;
	/** The `insecure-registries` from daemon.json, which may use plain HTTP or any certificate. */
	insecure: readonly string[];
	/** True if /etc/docker/certs.d has a CA certificate for the registry. */
	trusts: (domain: string) => boolean;
}

/** A simulated private registry outside the cluster. */
export interface PrivateRegistry {
	/** The host and port, such as 'registry:5000'. */
	domain: string;
	/** Passwords by user name. If undefined, no login is required. */
	accounts?: Readonly<Record<string, string>>;
	/** 'none' for plain HTTP, or 'unknown' for an untrusted certificate. The default is valid TLS. */
	tls?: 'none' | 'unknown';
}

/** The login for the private registries. */
const ACCOUNTS = { learner: 'swarmlab' };
/** The private registries available in every simulation. The last one imitates a company's registry for a lesson. */
const PRIVATE_REGISTRIES: readonly PrivateRegistry[] = [
	{ domain: 'registry:5000', accounts: ACCOUNTS },
	{ domain: 'registry:5001', tls: 'none' },
	{ domain: 'registry:5002', accounts: ACCOUNTS, tls: 'unknown' },
	{ domain: 'registry:5004' },
	{ domain: 'docker-registry-cn.easemob.com', accounts: ACCOUNTS }
];
/** A registry's errors for a client that hasn't logged in, and for a wrong name or password. Source: docker/distribution; the engine 20.10.24. */
export const NO_CREDENTIALS = 'no basic auth credentials';
export const UNKNOWN_ACCOUNT = 'unauthorized: authentication required';
export const TIMED_OUT =
	'net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)';
/**
 * How long the engine waits when DNS doesn't respond, and when a firewall drops the connection. Measured with Docker
 * 20.10.24.
 */
const TIMEOUT_MS: Readonly<Partial<Record<string, number>>> = { internet: 5000, firewall: 15_000 };
/** The IP address of the host named `registry`. */
const ADDRESS = '10.0.0.254';
/** Matches host names that can't be public: those reserved by RFC 2606 and RFC 6762, and common LAN suffixes. */
const RESERVED = /(^|\.)(example(\.\w+)?|test|invalid|localhost|local|internal|lan|home|corp)$/;

/** Registries where projects publish their own images, so that a name such as `redis` needn't mean Docker Hub's. */
const WELL_KNOWN = /(^|\.)((docker|ghcr|quay|gcr|lscr|k8s)\.io|(microsoft|oracle|redhat)\.com|elastic\.co)$/;

/** Images newer than the simulation's start date are backdated to this long before it. */
const AGE_MS = 14 * 86_400_000;

/** Caches backdated images by creation time, because their digests are slow to compute. */
const BACKDATED = new WeakMap<ImageSource, Map<number, ImageSource>>();

function backdate(source: ImageSource, nowMs: number): ImageSource {
	if (source.createdMs <= nowMs) return source;
	const latest = nowMs - AGE_MS;
	const known = BACKDATED.get(source) ?? new Map<number, ImageSource>();
	BACKDATED.set(source, known);
	const aged = known.get(latest) ?? { ...source, createdMs: latest };
	known.set(latest, aged);
	return aged;
}

/**
 * Simulates all registries outside the cluster, including Docker Hub. Engines call this class directly instead of using
 * the simulated network, and don't compete for bandwidth.
 */
export class Registry {
	private readonly manifests = new Map<string, Manifest>();
	private readonly sources = new Map<string, ImageSource>();
	private readonly repositories = new Set<string>();
	/** Repositories that were explicitly added or removed, and must not fall back to the public catalog. */
	private readonly closed = new Set<string>();
	/** Images that were loaded on demand from the public catalog. */
	private readonly fromCatalog = new Set<ImageSource>();
	/** Tags that were created locally on any machine, keyed by canonical repository name. */
	private readonly localTags = new Map<string, Set<string>>();
	/**
	 * Images pushed to registries in the cluster, by config digest. They're kept here because simulated programs can't be
	 * stored in files.
	 */
	readonly pushed = new Map<string, ImageSource>();
	/** Pushed layers, as '<repository> <diff ID>'. */
	private readonly layers = new Set<string>();
	/** True if the named machine can reach external registries. */
	isReachable: (machine: string) => boolean = () => true;
	/** True if the cluster has an internet connection. */
	isOnline: () => boolean = () => true;
	/** Repositories to hide from the public catalog, such as 'acme/shop'. A trailing `*` matches any suffix. */
	missing: readonly string[] = [];
	/** True in a blog post: every external registry exists, and accepts any login and push. */
	hasStandIns = false;
	/** True once a machine has looked up a registry's own image, so the cluster may be running one. */
	mayRunInCluster = false;
	/** The availability of all external registries. */
	state: 'up' | 'slow' | 'down' = 'up';
	/** The factor by which downloads take longer while `state` is 'slow'. */
	slowedBy = 1;
	/** The ID of the trace event that last changed `state`. */
	stateCause = 0;

	constructor(
		sources: readonly ImageSource[],
		private readonly others: readonly PrivateRegistry[] = PRIVATE_REGISTRIES,
		/** True to look up images that aren't in `sources` in the public catalog. */
		private readonly hasPublicImages = false,
		private readonly nowMs = 0
	) {
		for (const source of sources) {
			const aged = nowMs === 0 ? source : backdate(source, nowMs);
			this.put(aged);
			const former = source.formerLatest?.find(({ untilMs }) => nowMs > 0 && nowMs < untilMs);
			if (former)
				this.put({ ...aged, tags: ['latest'], content: former.content, config: { ...aged.config, ...former.config } });
		}
	}

	/** The current download slowdown factor, or 1 at normal speed. */
	get slowness(): number {
		return this.state === 'slow' ? this.slowedBy : 1;
	}

	/**
	 * Finds the program that a stub file in an archive refers to.
	 * @param key the `sourceKey` of the program's image
	 */
	program(key: string, name: string): ContainerProgram | undefined {
		const source = this.sources.get(key);
		return source && programOf(source, name);
	}

	/** Returns the programs of all versions of an image, excluding versions pushed from a machine. */
	programsOf(image: string): ContainerProgram[] {
		const name = canonicalName(parseReference(image));
		return [...this.sources.values()].flatMap((source) =>
			nameOf(source) === name ? Object.values(source.programs) : []
		);
	}

	/** Publishes an image, overwriting existing tags. Its repository no longer falls back to the public catalog. */
	add(source: ImageSource): void {
		this.closed.add(this.put(source));
	}

	/** Indexes an image by tag and digest, and returns its canonical name. */
	private put(source: ImageSource): string {
		const name = nameOf(source);
		const manifest: Manifest = {
			source,
			digest: `sha256:${stableHex(`manifest ${source.name} ${source.content}`)}`,
			platforms: source.platforms,
			size: 527 + 210 * (source.layers.length - 1)
		};
		this.sources.set(sourceKey(source), source);
		this.repositories.add(name);
		for (const tag of source.tags) this.manifests.set(`${name}:${tag}`, manifest);
		this.manifests.set(`${name}@${manifest.digest}`, manifest);
		return name;
	}

	/** Deletes a Docker Hub repository. Machines keep their local copies. */
	remove(name: string): void {
		const repository = `docker.io/${name.includes('/') ? name : `library/${name}`}`;
		this.repositories.delete(repository);
		this.closed.add(repository);
	}

	/**
	 * Records that a tag was created on a machine, so that pulling it fails instead of returning a stand-in image.
	 * @param isSame tests whether the tagged image is identical to a registry image
	 */
	recordLocalTag(reference: ImageReference, isSame: (source: ImageSource) => boolean): void {
		const name = canonicalName(reference);
		const key = `${name}:${reference.tag}`;
		const source = this.manifests.get(key)?.source;
		if (source && (!source.anyProgram || !this.fromCatalog.has(source) || isSame(source))) return;
		this.localTags.set(name, (this.localTags.get(name) ?? new Set<string>()).add(reference.tag));
		// Drop the stand-in image generated earlier for this tag. It remains available by digest, for pinned services.
		this.manifests.delete(key);
	}

	/** Stores an image pushed by a machine, and returns its manifest. */
	push(reference: ImageReference, source: ImageSource, imageId: string): Manifest {
		const name = canonicalName(reference);
		const manifest: Manifest = {
			source,
			digest: pushedDigest(imageId),
			platforms: source.platforms.slice(0, 1),
			size: 527 + 210 * (source.layers.length - 1)
		};
		this.repositories.add(name);
		this.manifests.set(`${name}:${reference.tag}`, manifest);
		this.manifests.set(`${name}@${manifest.digest}`, manifest);
		return manifest;
	}

	/** Records that layers have been pushed to a repository. */
	recordLayers(repository: Pick<ImageReference, 'domain' | 'path'>, diffIds: readonly string[]): void {
		for (const diffId of diffIds) this.layers.add(`${canonicalName(repository)} ${diffId}`);
	}

	/** Returns a repository in the same registry that has the layer, preferring the reference's own. */
	repositoryOf(reference: Pick<ImageReference, 'domain' | 'path'>, layer: string): string | undefined {
		const own = canonicalName(reference);
		if (this.layers.has(`${own} ${layer}`)) return reference.path;
		const found = [...this.layers].find((key) => key.startsWith(`${reference.domain}/`) && key.endsWith(` ${layer}`));
		return found?.slice(reference.domain.length + 1, -layer.length - 1);
	}

	/** Returns the reason why a client can't connect or log in to a registry, or undefined if it can. */
	obstacle(domain: string, client: RegistryClient, credentials: Credentials | undefined): Obstacle | undefined {
		const host = domain.replace(/:\d+$/, '');
		if (!this.isOnline() && mayBePublic(host)) return 'internet';
		const isBlocked = this.state === 'down' || (host === domain && !this.isReachable(client.machine));
		if (this.hasStandIns || this.isPublic(domain)) return isBlocked ? 'firewall' : undefined;
		const registry = this.others.find((other) => other.domain === domain);
		if (!registry) return this.others.some((other) => other.domain.startsWith(`${host}:`)) ? 'port' : 'registry';
		if (isBlocked) return 'firewall';
		const isInsecure = client.insecure.includes(domain);
		if (registry.tls === 'none' && !isInsecure) return 'plain';
		if (registry.tls === 'unknown' && !isInsecure && !client.trusts(domain)) return 'certificate';
		if (!registry.accounts) return undefined;
		if (!credentials) return 'credentials';
		return registry.accounts[credentials.username] === credentials.password ? undefined : 'account';
	}

	requiresLogin(domain: string): boolean {
		return !this.hasStandIns && this.others.some((other) => other.domain === domain && other.accounts !== undefined);
	}

	/** True for public registries, which allow anonymous pulls but have no simulated accounts. */
	isPublic(domain: string): boolean {
		if (domain === 'docker.io') return true;
		const isName = /\.[a-z]{2,}$/.test(domain) && !RESERVED.test(domain);
		return this.hasPublicImages && isName && !this.others.some((other) => other.domain === domain);
	}

	/** True if the domain is taken to be the registry of a post's author. */
	private standsInFor(domain: string): boolean {
		return this.hasStandIns && !WELL_KNOWN.test(domain);
	}

	/**
	 * True if a lesson defines this repository or another in the same namespace. Such names aren't looked up in the
	 * catalog.
	 */
	private isLessonRepository(name: string): boolean {
		const author = name.slice(0, name.lastIndexOf('/') + 1);
		const isShared = author === 'docker.io/library/';
		return this.closed.has(name) || (!isShared && [...this.closed].some((other) => other.startsWith(author)));
	}

	private isMissing(name: string): boolean {
		return this.missing.some((one) => (one.endsWith('*') ? name.startsWith(one.slice(0, -1)) : name === one));
	}

	/** Returns a repository's tags in the order they were added. */
	tagsOf(reference: ImageReference): string[] {
		const start = `${canonicalName(reference)}:`;
		return [...this.manifests.keys()].filter((key) => key.startsWith(start)).map((key) => key.slice(start.length));
	}

	/** Looks up an image, falling back to the lazily loaded catalog of public images. */
	*find(reference: ImageReference, client: RegistryClient, credentials?: Credentials): Process<Lookup> {
		this.mayRunInCluster ||= /(^|\/)registry$/.test(reference.path);
		const found = this.lookup(reference, client, credentials);
		const timeout = 'missing' in found ? timeoutOf(found.missing) : 0;
		if (timeout > 0) yield* sleep(timeout);
		const isNotFound = 'missing' in found && (found.missing === 'repository' || found.missing === 'tag');
		const name = canonicalName(reference);
		const isOpen = this.hasStandIns || this.isPublic(reference.domain);
		if (!isNotFound || !this.hasPublicImages || !isOpen || this.isLessonRepository(name)) return found;
		if (this.isMissing(familiarName(reference))) return found;
		const catalog = yield* publicImages.load();
		const made = this.localTags.get(name);
		if (made) {
			const isRepository = catalog.isKnownRepository(reference) || this.tagsOf(reference).length > 0;
			if (!isRepository) return { missing: 'repository' };
			if (made.has(reference.tag) && !catalog.isKnownTag(reference)) return { missing: 'tag' };
		}
		const mirrored = this.standsInFor(reference.domain) && (yield* this.mirror(reference, client));
		if (mirrored) return { manifest: mirrored };
		const known = [...this.sources.values()].filter(
			(source) => nameOf(source) === name && !this.fromCatalog.has(source)
		);
		const image = catalog.findPublicImage(reference, known, this.nowMs);
		if (typeof image === 'string') return { missing: image };
		// Add the image's other tags, such as `latest`, only if they don't exist yet.
		const source = { ...image, tags: image.tags.filter((tag, i) => i === 0 || !this.manifests.has(`${name}:${tag}`)) };
		this.fromCatalog.add(source);
		this.put(source);
		const manifest = this.manifests.get(`${name}:${reference.tag || source.tags[0]}`)!;
		if (reference.digest === '') return { manifest };
		// Accept the requested digest, since it was probably copied from the real registry.
		const pinned = { ...manifest, digest: reference.digest };
		this.manifests.set(`${name}@${reference.digest}`, pinned);
		return { manifest: pinned };
	}

	/** Publishes Docker Hub's image of the same name under the reference. Returns undefined if there's none. */
	private *mirror(reference: ImageReference, client: RegistryClient): Process<Manifest | undefined> {
		const catalog = yield* publicImages.load();
		if (catalog.isKnownRepository(reference)) return undefined;
		const segments = reference.path.split('/');
		const original = [`library/${segments.at(-1)!}`, segments.slice(-2).join('/')]
			.map((path) => ({ ...reference, domain: 'docker.io', path, digest: '' }))
			.find((one) => catalog.isKnownRepository(one) || this.repositories.has(canonicalName(one)));
		if (!original) return undefined;
		// The author's tags, such as `prod`, needn't exist on Docker Hub.
		for (const tag of [reference.tag || 'latest', 'latest']) {
			const found = yield* this.find({ ...original, tag }, client);
			if (!('manifest' in found)) continue;
			const digest = reference.digest || found.manifest.digest;
			const manifest = { ...found.manifest, digest, original: `${familiarName(original)}:${tag}` };
			const name = canonicalName(reference);
			this.repositories.add(name);
			if (reference.digest === '') this.manifests.set(`${name}:${reference.tag}`, manifest);
			this.manifests.set(`${name}@${digest}`, manifest);
			return manifest;
		}
		return undefined;
	}

	/** Looks up an image among those already known, without loading the catalog. */
	lookup(reference: ImageReference, client: RegistryClient, credentials?: Credentials): Lookup {
		const missing = this.obstacle(reference.domain, client, credentials);
		if (missing) return { missing };
		const name = canonicalName(reference);
		if (!this.repositories.has(name)) return { missing: 'repository' };
		const key = reference.digest === '' ? `${name}:${reference.tag}` : `${name}@${reference.digest}`;
		const manifest = this.manifests.get(key);
		return manifest ? { manifest } : { missing: 'tag' };
	}
}

/** Returns an image's canonical name, such as 'docker.io/library/nginx'. */
function nameOf({ registry, name }: ImageSource): string {
	return canonicalName(parseReference(registry ? `${registry}/${name}` : name));
}

/** Returns the time in ms until a failed request times out, or 0 if it fails immediately. */
export function timeoutOf(missing: string | undefined): number {
	return TIMEOUT_MS[missing ?? ''] ?? 0;
}

export function noSuchHost(domain: string): string {
	const host = hostOf(domain);
	return `Get "https://${host}/v2/": dial tcp: lookup ${host.replace(/:\d+$/, '')}: no such host`;
}

function hostOf(domain: string): string {
	return domain === 'docker.io' ? 'registry-1.docker.io' : domain;
}

/** Returns the error message for a DNS timeout. Source: a real swarm without internet access. */
function dnsTimeoutMessage(domain: string, { address, nameServer }: RegistryClient): string {
	const host = hostOf(domain);
	// Pick a deterministic source port in Linux's ephemeral range (32768 to 60999).
	const port = 32_768 + (Number.parseInt(stableHex(`${address} asks for ${host}`).slice(0, 4), 16) % 28_232);
	const server = `${nameServer()}:53`;
	const why = `read udp ${address}:${port}->${server}: i/o timeout`;
	return `Get "https://${host}/v2/": dial tcp: lookup ${host.replace(/:\d+$/, '')} on ${server}: ${why}`;
}

/**
 * Returns the message for a failed registry connection, or undefined for login errors. Go 1.20 added a prefix to
 * certificate errors. Source: Docker 20.10.24 with docker/distribution (test/support/data/engine/registry-recorded.txt).
 */
export function connectionErrorMessage(
	domain: string,
	obstacle: Obstacle,
	era: EraId,
	client: RegistryClient
): string | undefined {
	const failed = (why: string): string => `Get "https://${domain}/v2/": ${why}`;
	switch (obstacle) {
		case 'internet':
			return dnsTimeoutMessage(domain, client);
		case 'firewall':
			return `Get "https://${hostOf(domain)}/v2/": ${TIMED_OUT}`;
		case 'registry':
			return noSuchHost(domain);
		case 'port':
			return failed(`dial tcp ${ADDRESS}:${/(?<!\d)\d+$/.exec(domain)?.[0] ?? '443'}: connect: connection refused`);
		case 'plain':
			return failed('http: server gave HTTP response to HTTPS client');
		case 'certificate': {
			const why = 'x509: certificate signed by unknown authority';
			return failed(capabilitiesOf(era).tlsErrors ? `tls: failed to verify certificate: ${why}` : why);
		}
		default:
			return undefined;
	}
}
