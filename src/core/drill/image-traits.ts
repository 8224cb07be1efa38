import { ApiError } from '../api/error.ts';
import { familiarName, parseReference, type ImageReference } from '../engine/images/reference.ts';
import { applicationOf, IMAGES } from '../images/table.ts';
import { findPublicImage } from '../images/catalog/catalog.ts';
import { FACTS, type ImageFacts } from '../images/catalog/facts.ts';
import { likeRedis, relativeFacts } from '../images/catalog/relatives.ts';

/** What Swarmlab knows about an image. */
export interface ImageTraits {
	/**
	 * 'program': it simulates the program. 'facts': it knows how it starts and stops. 'nothing': somebody's own image.
	 * 'missing': no registry has it.
	 */
	knows: 'program' | 'facts' | 'nothing' | 'missing';
	/** From the start of its container until it's listening. */
	startsMs: number;
	isWeb: boolean;
	database: 'postgres' | 'mysql' | 'mongo' | 'redis' | 'other' | undefined;
	/** It reads routes from the labels of services. */
	isTraefik: boolean;
	/** Where it keeps its data. */
	volumes: readonly string[];
	/** For each group of variables of which it needs one, their names. */
	needs: readonly (readonly string[])[];
}

const OTHER_DATABASES = /(^|\/)(elasticsearch(-oss)?|couchdb|couchbase|clickhouse|influxdb|neo4j|solr|minio)$/;
/** How long we suppose that an unknown program takes until it's listening. */
export const UNKNOWN_START_MS = 3000;
const UNKNOWN: ImageTraits = {
	knows: 'nothing',
	startsMs: UNKNOWN_START_MS,
	isWeb: true,
	database: undefined,
	isTraefik: false,
	volumes: [],
	needs: []
};

const factsNamed = (name: string): ImageFacts | undefined => FACTS.images.find((facts) => facts.name === name);

export function traitsOf(image: string): ImageTraits {
	const reference = referenceOf(image);
	if (!reference) return { ...UNKNOWN, knows: 'missing' };
	const name = familiarName(reference);
	const tag = reference.tag || 'latest';
	const own = IMAGES.filter((source) => source.name === name);
	const isRedis = likeRedis(reference, { tags: [tag], content: tag, createdMs: 0 }) !== undefined;
	const general = factsNamed(isRedis ? 'redis' : name) ?? relativeFacts(name, tag, factsNamed)?.facts;
	const isThere = own.some(({ tags }) => tags.includes(tag)) || typeof findPublicImage(reference, own, 0) !== 'string';
	if (!isThere) return { ...UNKNOWN, knows: 'missing' };
	if (!general) return own.length > 0 ? { ...UNKNOWN, knows: 'program', startsMs: 1000 } : UNKNOWN;
	const facts = { ...general, ...general.variants?.find(({ tags }) => new RegExp(tags).test(tag)) };
	const database = databaseOf(facts);
	const application = applicationOf(facts);
	const hasProgram = own.length > 0 || isRedis || (application !== undefined && !application.hasOnlyTools);
	return {
		knows: hasProgram ? 'program' : 'facts',
		startsMs: (facts.startsSeconds ?? 1) * 1000,
		// Languages and distributions are whatever their command makes of them.
		isWeb: facts.speaks === 'http' || (facts.speaks === 'none' && !facts.ports),
		database,
		isTraefik: name === 'traefik' && !/^v?1\b/.test(tag),
		volumes: facts.volumes ?? [],
		needs: (facts.needs ?? []).flatMap(({ oneOf }) => (oneOf ? [oneOf] : []))
	};
}

function databaseOf({ name, like = name, speaks, volumes }: ImageFacts): ImageTraits['database'] {
	if (speaks === 'postgres' || speaks === 'mysql' || speaks === 'redis') return speaks;
	if (like === 'mongo') return 'mongo';
	return OTHER_DATABASES.test(name) || (speaks === 'tcp' && volumes) ? 'other' : undefined;
}

function referenceOf(image: string): ImageReference | undefined {
	try {
		return parseReference(image);
	} catch (error) {
		if (error instanceof ApiError) return undefined;
		throw error;
	}
}
