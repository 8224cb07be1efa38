import { ApiError, type ApiErrorKind } from '../../api/error.ts';
import { capabilitiesOf } from '../../era/capabilities.ts';
import type { EraId } from '../../era/era.ts';
import type { Credentials } from './credentials.ts';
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
import { publicImages } from './late.ts';

/** What a registry answers for one manifest. */
export interface Manifest {
	source: ImageSource;
	/** 'sha256:…' of the manifest (list): what a pinned image carries. */
	digest: string;
	platforms: readonly Platform[];
	/** Bytes of the manifest itself. */
	size: number;
	/** Of a registry on a machine: asks it for the layers that aren't there yet. @throws RegistryError */
	fetch?(isThere: (diffId: string) => boolean): Process<void>;
}

export type Lookup = { manifest: Manifest } | Miss;

export interface Miss {
	missing: Obstacle | 'repository' | 'tag';
	/** Of a registry on a machine: why it can't be spoken to, and how it was tried. */
	fault?: string;
	scheme?: 'http' | 'https';
}

/** A registry can't be reached, or has refused something. */
export class RegistryError extends ApiError {
	constructor(message: string, kind: ApiErrorKind = 'system') {
		super(kind, message);
	}
}

/**
 * What stands between a machine and a registry: no connection to the internet, a firewall that swallows everything, no such
 * name, nobody at the port, no TLS, a certificate of unknown origin, no login, or a wrong login.
 */
type Obstacle = 'internet' | 'firewall' | 'registry' | 'port' | 'plain' | 'certificate' | 'credentials' | 'account';

/** Who asks a registry. */
export interface Client {
	machine: string;
	address: string;
	/** The DNS server that resolves the names of registries. */
	nameServer: () => string;
	/** Registries that are spoken to without TLS, or with any certificate (daemon.json). */
	insecure: readonly string[];
	/** Whether a certificate of its CA is in /etc/docker/certs.d. */
	trusts: (domain: string) => boolean;
}

/** A registry besides Docker Hub. */
export interface PrivateRegistry {
	/** 'registry:5000' */
	domain: string;
	/** Names and passwords; without them it is open to everybody. */
	accounts?: Readonly<Record<string, string>>;
	/** It speaks no TLS, or has a certificate that no machine trusts from the beginning. */
	tls?: 'none' | 'unknown';
}

/** The login for the private registries. */
const ACCOUNTS = { learner: 'swarmlab' };
/** Every world has these. The last one is a company's. */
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
 * How long an engine waits for an answer that never comes: from its name server, or from a registry
 * behind a firewall that drops what is sent to port 443. Measured with Docker 20.10.24.
 */
const TIMEOUT_MS: Readonly<Partial<Record<string, number>>> = { internet: 5000, firewall: 15_000 };
/** Where the host `registry` is. */
const ADDRESS = '10.0.0.254';
/** Names that no public registry can have: RFC 2606, RFC 6762 and what people call the machines at home. */
const RESERVED = /(^|\.)(example(\.\w+)?|test|invalid|localhost|local|internal|lan|home|corp)$/;

/** How old an image is that hadn't been made yet when the world begins. */
const AGE_MS = 14 * 86_400_000;

/** Images of today in a world of 2016, by their date there. Their digests take a while to compute, so they're shared. */
const AGED = new WeakMap<ImageSource, Map<number, ImageSource>>();

function madeBefore(source: ImageSource, nowMs: number): ImageSource {
	if (source.createdMs <= nowMs) return source;
	const latest = nowMs - AGE_MS;
	const known = AGED.get(source) ?? new Map<number, ImageSource>();
	AGED.set(source, known);
	const aged = known.get(latest) ?? { ...source, createdMs: latest };
	known.set(latest, aged);
	return aged;
}

/**
 * Docker Hub and the other public registries, as far as this world needs them: which images there are. They are no
 * machines: every machine reaches them unless `isReachable` says otherwise, with a bandwidth of its own.
 */
export class Registry {
	private readonly manifests = new Map<string, Manifest>();
	private readonly sources = new Map<string, ImageSource>();
	private readonly repositories = new Set<string>();
	/** Repositories that hold what was pushed in this world, and nothing else. */
	private readonly closed = new Set<string>();
	/** What was taken from the table of public images when somebody first named it. */
	private readonly taken = new Set<ImageSource>();
	/** Names that images were given on machines, with their tags: 'docker.io/someone/thing' → '1.0' */
	private readonly madeNames = new Map<string, Set<string>>();
	/** What was pushed to registries on machines, by the checksum of its configuration. Their files can't hold programs. */
	readonly pushed = new Map<string, ImageSource>();
	/** Of pushed images: 'registry:5000/web sha256:9b39…' */
	private readonly layers = new Set<string>();
	/** Asked with the name of the machine. */
	isReachable: (machine: string) => boolean = () => true;
	/** Whether there's a connection to the internet, where nearly all registries are. */
	isOnline: () => boolean = () => true;
	/** Repositories that the catalog isn't asked for: 'acme/shop', or 'acme/*' for all that begin like that. */
	missing: readonly string[] = [];
	/** How all registries answer: as they should, slowly, or not at all. */
	state: 'up' | 'slow' | 'down' = 'up';
	/** How many times longer a download takes while they're slow. */
	slowedBy = 1;
	/** For the trace: the event that last changed it. */
	stateBecause = 0;

	constructor(
		sources: readonly ImageSource[],
		private readonly others: readonly PrivateRegistry[] = PRIVATE_REGISTRIES,
		/** Whether there are other public images besides the sources. */
		private readonly hasPublicImages = false,
		private readonly nowMs = 0
	) {
		for (const source of sources) {
			const aged = nowMs === 0 ? source : madeBefore(source, nowMs);
			this.put(aged);
			const former = source.formerLatest?.find(({ untilMs }) => nowMs > 0 && nowMs < untilMs);
			if (former)
				this.put({ ...aged, tags: ['latest'], content: former.content, config: { ...aged.config, ...former.config } });
		}
	}

	/** How many times longer than usual a download takes. */
	get slowness(): number {
		return this.state === 'slow' ? this.slowedBy : 1;
	}

	/** A program that an archive names. @param key sourceKey of its image */
	program(key: string, name: string): ContainerProgram | undefined {
		const source = this.sources.get(key);
		return source && programOf(source, name);
	}

	/** The programs of all versions of an image. What's pushed under its name from a machine doesn't count. */
	programsOf(image: string): ContainerProgram[] {
		const name = canonicalName(parseReference(image));
		return [...this.sources.values()].flatMap((source) =>
			nameOf(source) === name ? Object.values(source.programs) : []
		);
	}

	/** Pushes an image; tags that exist move to it. Its repository is the pusher's own. */
	add(source: ImageSource): void {
		this.closed.add(this.put(source));
	}

	/** @returns its canonical name */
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

	/** Its author takes a repository away; machines that have the image keep it. */
	remove(name: string): void {
		const repository = `docker.io/${name.includes('/') ? name : `library/${name}`}`;
		this.repositories.delete(repository);
		this.closed.add(repository);
	}

	/**
	 * Somebody has given an image this name on a machine. So it's their own, and no stand-in is made up for it.
	 * @param isSame whether that image is the one that a registry has
	 */
	noteMade(reference: ImageReference, isSame: (source: ImageSource) => boolean): void {
		const name = canonicalName(reference);
		const key = `${name}:${reference.tag}`;
		const source = this.manifests.get(key)?.source;
		if (source && (!source.anyProgram || !this.taken.has(source) || isSame(source))) return;
		this.madeNames.set(name, (this.madeNames.get(name) ?? new Set<string>()).add(reference.tag));
		// A stand-in was a guess, and a wrong one. Services that are pinned to its digest still find it.
		this.manifests.delete(key);
	}

	/** Pushes an image of a machine's disk. @returns its manifest there */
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

	/** These layers have been pushed to a repository. */
	noteLayers(repository: Pick<ImageReference, 'domain' | 'path'>, diffIds: readonly string[]): void {
		for (const diffId of diffIds) this.layers.add(`${canonicalName(repository)} ${diffId}`);
	}

	/** Which repository of its registry has a layer: the reference's own, if it has. */
	repositoryOf(reference: Pick<ImageReference, 'domain' | 'path'>, layer: string): string | undefined {
		const own = canonicalName(reference);
		if (this.layers.has(`${own} ${layer}`)) return reference.path;
		const found = [...this.layers].find((key) => key.startsWith(`${reference.domain}/`) && key.endsWith(` ${layer}`));
		return found?.slice(reference.domain.length + 1, -layer.length - 1);
	}

	/** What stands between a client and a registry before anything is asked for; undefined: nothing. */
	obstacle(domain: string, client: Client, credentials: Credentials | undefined): Obstacle | undefined {
		const host = domain.replace(/:\d+$/, '');
		if (!this.isOnline() && mayBePublic(host)) return 'internet';
		const isBlocked = this.state === 'down' || (host === domain && !this.isReachable(client.machine));
		if (this.isPublic(domain)) return isBlocked ? 'firewall' : undefined;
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

	/** Whether a registry is open to all for pulling; nobody here has an account there. */
	isPublic(domain: string): boolean {
		if (domain === 'docker.io') return true;
		const isName = /\.[a-z]{2,}$/.test(domain) && !RESERVED.test(domain);
		return this.hasPublicImages && isName && !this.others.some((other) => other.domain === domain);
	}

	/** Whether a lesson defines this repository, or another one of the same author. Then the catalog isn't asked. */
	private isOwn(name: string): boolean {
		const author = name.slice(0, name.lastIndexOf('/') + 1);
		const isShared = author === 'docker.io/library/';
		return this.closed.has(name) || (!isShared && [...this.closed].some((other) => other.startsWith(author)));
	}

	private isMissing(name: string): boolean {
		return this.missing.some((one) => (one.endsWith('*') ? name.startsWith(one.slice(0, -1)) : name === one));
	}

	/** The tags of a repository, in the order they came. */
	tagsOf(reference: ImageReference): string[] {
		const start = `${canonicalName(reference)}:`;
		return [...this.manifests.keys()].filter((key) => key.startsWith(start)).map((key) => key.slice(start.length));
	}

	/** Asks for an image. The first time that somebody names one that not every world has, the catalog is loaded. */
	*find(reference: ImageReference, client: Client, credentials?: Credentials): Process<Lookup> {
		const found = this.lookup(reference, client, credentials);
		const timeout = 'missing' in found ? timeoutOf(found.missing) : 0;
		if (timeout > 0) yield* sleep(timeout);
		const isAsked = 'missing' in found && (found.missing === 'repository' || found.missing === 'tag');
		const name = canonicalName(reference);
		if (!isAsked || !this.hasPublicImages || !this.isPublic(reference.domain) || this.isOwn(name)) return found;
		if (this.isMissing(familiarName(reference))) return found;
		const catalog = yield* publicImages.load();
		const made = this.madeNames.get(name);
		if (made) {
			const isRepository = catalog.isKnownRepository(reference) || this.tagsOf(reference).length > 0;
			if (!isRepository) return { missing: 'repository' };
			if (made.has(reference.tag) && !catalog.isKnownTag(reference)) return { missing: 'tag' };
		}
		const known = [...this.sources.values()].filter((source) => nameOf(source) === name && !this.taken.has(source));
		const image = catalog.findPublicImage(reference, known, this.nowMs);
		if (typeof image === 'string') return { missing: image };
		// Its other tags, such as latest, stay where they are if they mean something already.
		const source = { ...image, tags: image.tags.filter((tag, i) => i === 0 || !this.manifests.has(`${name}:${tag}`)) };
		this.taken.add(source);
		this.put(source);
		const manifest = this.manifests.get(`${name}:${reference.tag || source.tags[0]}`)!;
		if (reference.digest === '') return { manifest };
		// A digest that was copied from the real registry.
		const pinned = { ...manifest, digest: reference.digest };
		this.manifests.set(`${name}@${reference.digest}`, pinned);
		return { manifest: pinned };
	}

	/** What was pushed in this world, and what every world has. */
	lookup(reference: ImageReference, client: Client, credentials?: Credentials): Lookup {
		const missing = this.obstacle(reference.domain, client, credentials);
		if (missing) return { missing };
		const name = canonicalName(reference);
		if (!this.repositories.has(name)) return { missing: 'repository' };
		const key = reference.digest === '' ? `${name}:${reference.tag}` : `${name}@${reference.digest}`;
		const manifest = this.manifests.get(key);
		return manifest ? { manifest } : { missing: 'tag' };
	}
}

/** 'docker.io/library/nginx' */
function nameOf({ registry, name }: ImageSource): string {
	return canonicalName(parseReference(registry ? `${registry}/${name}` : name));
}

/** How long an engine waits before it gives up; 0 if it gets an answer. */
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

/** The name server says nothing. Source: a real swarm without internet. */
function noNameServer(domain: string, { address, nameServer }: Client): string {
	const host = hostOf(domain);
	// A port that is free at that moment.
	const port = 32_768 + (Number.parseInt(stableHex(`${address} asks for ${host}`).slice(0, 4), 16) % 28_232);
	const server = `${nameServer()}:53`;
	const why = `read udp ${address}:${port}->${server}: i/o timeout`;
	return `Get "https://${host}/v2/": dial tcp: lookup ${host.replace(/:\d+$/, '')} on ${server}: ${why}`;
}

/**
 * Why a registry cannot be spoken to; undefined when it can. Source: docker/distribution's registry and the engine
 * 20.10.24 (test/testdata/engine/registry-recorded.txt); Go words a wrong certificate longer since 1.20.
 */
export function connectionFault(domain: string, obstacle: Obstacle, era: EraId, client: Client): string | undefined {
	const failed = (why: string): string => `Get "https://${domain}/v2/": ${why}`;
	switch (obstacle) {
		case 'internet':
			return noNameServer(domain, client);
		case 'firewall':
			return `Get "https://${hostOf(domain)}/v2/": ${TIMED_OUT}`;
		case 'registry':
			return noSuchHost(domain);
		case 'port':
			return failed(`dial tcp ${ADDRESS}:${/\d+$/.exec(domain)?.[0] ?? '443'}: connect: connection refused`);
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
