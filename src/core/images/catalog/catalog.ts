import { isOlder } from '../../era/api-version.ts';
import type { ImageSource } from '../../engine/images/source.ts';
import { familiarName, stableHex, type ImageReference } from '../../engine/images/reference.ts';
import { withCapabilityChecks } from './capabilities.ts';
import { FACTS } from './facts.ts';
import { imageFromFacts } from './image-from-facts.ts';
import { NETSHOOT, netshoot } from './netshoot.ts';
import { redisVariant, derivedFacts } from './derived-images.ts';
import { standIn } from './stand-in.ts';

const BY_NAME = new Map(FACTS.images.map((facts) => [facts.name, facts]));
const OFFICIAL = new Set(FACTS.official.split(' '));

const DAY_MS = 86_400_000;

/** Maps an image name to the first version that runs as a non-root user. */
const NON_ROOT_SINCE: Readonly<Record<string, string>> = { haproxy: '2.4' };

/**
 * Looks up an image in the simulated public registries. Images that aren't in facts.json usually get a generic stand-in
 * image.
 * @param known the repository's built-in images
 * @param nowMs the simulation's start time, in ms since the Unix epoch
 * @returns the image, or 'repository' or 'tag' if that part of the reference doesn't exist
 */
export function findPublicImage(
	reference: ImageReference,
	known: readonly ImageSource[],
	nowMs: number
): ImageSource | 'repository' | 'tag' {
	const name = familiarName(reference);
	const facts = BY_NAME.get(name);
	const tag = reference.tag || 'latest';
	// Make the image 2 to 42 days old, because public images are rebuilt every few weeks.
	const createdMs = (content: string): number =>
		nowMs - DAY_MS * (2 + (parseInt(stableHex(`age of ${name} ${content}`).slice(0, 6), 16) % 40_000) / 1000);
	if (facts) {
		if (facts.missingTags?.includes(tag) || !new RegExp(facts.tagPattern).test(tag)) return 'tag';
		const versions = versionsOf(facts.tags);
		const content = versions.get(tag) ?? tag;
		const same = [...versions].flatMap(([other, version]) => (version === content && other !== tag ? [other] : []));
		const release = { tags: [tag, ...same], content, createdMs: Math.trunc(createdMs(content)) };
		return withCapabilityChecks(
			known.length > 0 ? deriveVersion(known, release) : imageFromFacts(facts, reference, release)
		);
	}
	if (known.length > 0) return 'tag';
	const isOfficial = reference.domain === 'docker.io' && !name.includes('/');
	if (isOfficial && !OFFICIAL.has(name)) return 'repository';
	const derived = derivedFacts(name, tag, (other) => BY_NAME.get(other));
	const release = { tags: [tag], content: tag, createdMs: Math.trunc(createdMs(tag)) };
	if (name === NETSHOOT) return netshoot(release);
	if (derived) return withCapabilityChecks(imageFromFacts(derived.facts, reference, release, derived.version));
	const redis = redisVariant(reference, release);
	return redis ? withCapabilityChecks(deriveVersion([redis], release)) : standIn(reference, release);
}

/** Returns true if the repository is known to exist. Other repositories are only assumed to exist. */
export function isKnownRepository(reference: ImageReference): boolean {
	const name = familiarName(reference);
	return BY_NAME.has(name) || OFFICIAL.has(name) || name === NETSHOOT;
}

/**
 * Returns true if the tag probably exists in the real repository: it's listed in facts.json or looks like a version
 * number.
 */
export function isKnownTag(reference: ImageReference): boolean {
	const facts = BY_NAME.get(familiarName(reference));
	if (!facts) return isKnownRepository(reference) && reference.tag === 'latest';
	return versionsOf(facts.tags).has(reference.tag) || /^v?\d+(\.\d+)*(-(alpine|slim))?$/.test(reference.tag);
}

/** Parses a tag list into a map from tag to version. For example, 'latest=18.1 18.1' maps both tags to 18.1. */
function versionsOf(tags: string): Map<string, string> {
	return new Map(
		tags.split(' ').map((entry) => {
			const [tag = '', version = tag] = entry.split('=');
			return [tag, version];
		})
	);
}

/** Derives another version of a built-in image. The new image runs the same programs. */
function deriveVersion(
	known: readonly ImageSource[],
	release: Pick<ImageSource, 'tags' | 'content' | 'createdMs'>
): ImageSource {
	const isAlpine = release.content.includes('alpine');
	const model = known.find(({ userland }) => isAlpine === (userland === 'busybox')) ?? known[0]!;
	const version = /\d+(\.\d+)*/.exec(release.content)?.[0];
	const env = model.config.env?.map((text) =>
		version === undefined ? text : text.replace(/^(\w+_VERSION)=.*/, `$1=${version}`)
	);
	const isRoot = version !== undefined && isOlder(version, NON_ROOT_SINCE[model.name] ?? '0');
	const last = model.layers.length - 1;
	return {
		...model,
		...release,
		layers: model.layers.map((layer, i) => (i === last ? { ...layer, content: release.content } : layer)),
		config: { ...model.config, ...(env && { env }), ...(isRoot && { user: '' }) }
	};
}
