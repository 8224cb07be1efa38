import { ApiError } from '../../api/error.ts';
import type { JsonMessage } from '../../api/wire/image.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { toResolverError } from '../images/containerd-store.ts';
import { diffIdsOf } from '../images/content.ts';
import { pullLayers, pullSpeed } from '../images/download.ts';
import { noteStandIn } from '../images/pull.ts';
import { canonicalName, parseReference, stableHex, type ImageReference } from '../images/reference.ts';
import type { ImageSource } from '../images/source.ts';
import { loginFor } from '../../formats/registry-auth.ts';
import { findImage } from '../registry/find.ts';
import { connectionErrorMessage, NO_CREDENTIALS, type LookupFailure } from '../registry/registry.ts';
import { draw, TIMING } from '../timings.ts';
import type { Build } from './build.ts';
import { BuildError, type Instruction } from './dockerfile.ts';
import { formatTransferSize, inStep, sendEvent } from './steps.ts';

/** An image that a BuildKit stage starts from or copies files from. */
export interface BaseImage {
	source: ImageSource;
	/**
	 * The name shown in build output, such as 'docker.io/library/alpine:latest'. Includes the digest if a registry
	 * resolved it.
	 */
	title: string;
}

/**
 * Finds a base image on this machine, or else in its registry.
 * @throws BuildError
 */
export function* resolveBase(build: Build, name: string, at: Instruction): Process<BaseImage> {
	const { context, images, options } = build;
	let reference: ImageReference;
	try {
		reference = parseReference(name, context.era.id);
	} catch (error) {
		if (!(error instanceof ApiError)) throw error;
		throw new BuildError(`failed to parse stage name "${name}": ${error.message}`, { at });
	}
	const { tag, digest } = reference;
	const tagged = canonicalName(reference) + (tag && `:${tag}`);
	const full = tagged + (digest && `@${digest}`);
	const local = options.pull ? undefined : images.find(full);
	let base: BaseImage | undefined = local && { source: local.source, title: full };
	yield* inStep(build, `[internal] load metadata for ${full}`, function* () {
		if (base) return false;
		yield* sleep(draw(context.rng, TIMING.manifest));
		const lookup = yield* findImage(context, reference, loginFor(options.logins, reference.domain));
		if (!('manifest' in lookup)) {
			const prefix = `${name}: failed to resolve source metadata for ${full}: `;
			throw new BuildError(lookupErrorMessage(build, reference, full, lookup), { at, prefix });
		}
		base = { source: lookup.manifest.source, title: `${tagged}@${lookup.manifest.digest}` };
		noteStandIn(context, reference, base.source);
		return false;
	});
	return base!;
}

/** Returns the error message that containerd's resolver gives for a failed image lookup. */
function lookupErrorMessage({ context }: Build, reference: ImageReference, full: string, miss: LookupFailure): string {
	const { domain, path, tag, digest } = reference;
	const { missing } = miss;
	if (missing === 'repository' && domain === 'docker.io')
		return 'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed';
	if (missing === 'repository' || missing === 'tag') return `${full}: not found`;
	const fault = miss.fault ?? connectionErrorMessage(domain, missing, context.era.id, context.registryClient);
	return toResolverError(fault ?? NO_CREDENTIALS, `${path}/manifests/${digest || tag}`);
}

/** Pulls the missing layers of a base image into the build cache. The base image isn't added to `docker images`. */
export function* pullBase(build: Build, { source, title }: BaseImage): Process<void> {
	const { context, images } = build;
	const diffIds = diffIdsOf(source);
	const present = new Set(diffIds.filter((diffId) => images.hasLayer(diffId) || images.buildCache.has(diffId)));
	if (title.includes('@')) sendEvent(build, { kind: 'part', name: `resolve ${title}`, ms: 0 });
	const digests = diffIds.map((diffId) => `sha256:${stableHex(`compressed ${diffId}`)}`);
	let since = context.sim.now;
	const onProgress = ({ status, id = '' }: JsonMessage): void => {
		const i = digests.findIndex((digest) => digest.startsWith(id, 'sha256:'.length));
		if (status !== 'Download complete' && status !== 'Pull complete') return;
		const { compressed, unpacked } = source.layers[i]!;
		const ms = context.sim.now - since;
		since = context.sim.now;
		if (status === 'Download complete') {
			const amount = formatTransferSize(compressed);
			return sendEvent(build, { kind: 'part', name: digests[i]!, amount: `${amount} / ${amount}`, ms });
		}
		sendEvent(build, { kind: 'part', name: `extracting ${digests[i]!}`, ms });
		images.cacheStep(diffIds[i]!, {
			description: `pulled from ${title}`,
			layer: [],
			diffId: diffIds[i]!,
			bytes: unpacked
		});
	};
	if (present.size === new Set(diffIds).size) return;
	yield* pullLayers(
		source,
		pullSpeed(context.era.hardware.architecture),
		present,
		onProgress,
		() => context.registry.slowness
	);
}
