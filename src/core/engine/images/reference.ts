import { capabilitiesOf } from '../../era/capabilities.ts';
import type { EraId } from '../../era/era.ts';
import { ApiError } from '../../api/error.ts';
import { createRng } from '../../sim/rng.ts';

/** A parsed image reference. */
export interface ImageReference {
	/** The registry host. Defaults to 'docker.io'. */
	domain: string;
	/** The repository path, such as 'library/nginx'. */
	path: string;
	/** The tag, or '' if the reference only has a digest. */
	tag: string;
	/** The digest with its 'sha256:' prefix, or '' if there is none. */
	digest: string;
}

const COMPONENT = /^[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*$/;
const DOMAIN = /^(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?\.)*[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?::[0-9]+)?$/;
const TAG = /^\w[\w.-]{0,127}$/;
const ID = /^[0-9a-f]{64}$/;
const DIGEST = /^sha256:[0-9a-f]{64}$/;

/**
 * Parses an image reference, and applies Docker's defaults: `docker.io`, `library/` and `latest`. Source:
 * distribution/reference.
 * @throws ApiError (400) if the reference is invalid
 */
export function parseReference(text: string, era?: EraId): ImageReference {
	if (ID.test(text)) {
		throw new ApiError('invalid', `invalid repository name (${text}), cannot specify 64-byte hexadecimal strings`);
	}
	const [, rest = '', digest = ''] = /^([^@]*)(?:@(.*))?$/s.exec(text) ?? [];
	const slash = rest.indexOf('/');
	const first = slash < 0 ? '' : rest.slice(0, slash);
	const hasDomain = /[.:]/.test(first) || first === 'localhost' || (first !== first.toLowerCase() && first !== '');
	const domain = hasDomain ? (first === 'index.docker.io' ? 'docker.io' : first) : 'docker.io';
	const remainder = hasDomain ? rest.slice(slash + 1) : rest;
	const colon = remainder.lastIndexOf(':');
	const name = colon < 0 ? remainder : remainder.slice(0, colon);
	const tag = colon < 0 ? '' : remainder.slice(colon + 1);
	const path = domain === 'docker.io' && !name.includes('/') ? `library/${name}` : name;
	const invalid = (): ApiError => new ApiError('invalid', 'invalid reference format');
	if (name === '' || (text.includes('@') && !DIGEST.test(digest))) throw invalid();
	if (!DOMAIN.test(domain) || (colon >= 0 && !TAG.test(tag))) throw invalid();
	if (path !== path.toLowerCase()) {
		const which = era && capabilitiesOf(era).fullErrors ? `repository name (${path})` : 'repository name';
		throw new ApiError('invalid', `invalid reference format: ${which} must be lowercase`);
	}
	if (!path.split('/').every((component) => COMPONENT.test(component))) throw invalid();
	return { domain, path, tag: tag === '' && digest === '' ? 'latest' : tag, digest };
}

/**
 * Parses a name and a separate tag or digest, which overrides the one in the name. Source: moby v20.10.24
 * daemon/images/image_pull.go, PullImage.
 * @throws ApiError (400)
 */
export function parseTagged(name: string, tag: string, era: EraId): ImageReference {
	const reference = parseReference(name, era);
	if (tag === '') return reference;
	if (DIGEST.test(tag)) return { ...reference, tag: '', digest: tag };
	if (!TAG.test(tag)) throw new ApiError('invalid', 'invalid tag format');
	return { ...reference, tag };
}

/**
 * Parses either a full image ID, which is returned as 'sha256:…', or an image reference.
 * @throws ApiError (400)
 */
export function parseAnyReference(text: string, era: EraId): string | ImageReference {
	if (ID.test(text)) return `sha256:${text}`;
	return DIGEST.test(text) ? text : parseReference(text, era);
}

/** Returns the fully qualified name, such as 'docker.io/library/nginx'. */
export function canonicalName(reference: Pick<ImageReference, 'domain' | 'path'>): string {
	return `${reference.domain}/${reference.path}`;
}

/** Returns the short name that Docker displays, such as 'nginx' or 'hypriot/rpi-whoami'. */
export function familiarName(reference: Pick<ImageReference, 'domain' | 'path'>): string {
	if (reference.domain !== 'docker.io') return `${reference.domain}/${reference.path}`;
	return reference.path.startsWith('library/') ? reference.path.slice('library/'.length) : reference.path;
}

/** Returns the short name with its tag and digest, such as 'nginx:latest@sha256:…'. */
export function familiarReference(reference: ImageReference): string {
	const tag = reference.tag === '' ? '' : `:${reference.tag}`;
	const digest = reference.digest === '' ? '' : `@${reference.digest}`;
	return familiarName(reference) + tag + digest;
}

/** Derives 64 hex digits from `text`, for IDs that must be the same on all machines. */
export function stableHex(text: string): string {
	return createRng(`digest of ${text}`).hex(64);
}

/** Shortens a canonical reference: 'docker.io/library/nginx:latest' becomes 'nginx:latest'. */
export function familiarText(full: string): string {
	return full.replace(/^docker\.io\/(library\/)?/, '');
}

/** Derives the manifest digest of a pushed image from the digest of its config. */
export function pushedDigest(configId: string): string {
	return `sha256:${stableHex(`manifest of ${configId}`)}`;
}
