import { ApiError } from '../../api/error.ts';
import { familiarName, parseReference, type ImageReference } from '../../engine/images/reference.ts';
import { applicationOf, IMAGES } from '../../images/table.ts';
import { findPublicImage } from '../../images/catalog/catalog.ts';
import { FACTS, type ImageFacts } from '../../images/catalog/facts.ts';
import { redisVariant, derivedFacts } from '../../images/catalog/derived-images.ts';
import { nearestWord } from '../../lesson/lesson-error.ts';
import { UNKNOWN_START_MS } from '../../world/cluster-shape.ts';

/** What Swarmlab knows about an image. */
export interface ImageTraits {
	/**
	 * How well Swarmlab supports the image:
	 * - 'program': its program is simulated.
	 * - 'facts': only its start and stop behaviour is known.
	 * - 'nothing': it's an unknown image, such as the user's own.
	 * - 'missing': no registry has it.
	 */
	knows: 'program' | 'facts' | 'nothing' | 'missing';
	/** Time from container start until the program is listening. */
	startsMs: number;
	isWeb: boolean;
	database: 'postgres' | 'mysql' | 'mongo' | 'redis' | 'other' | undefined;
	/** True for Traefik 2 or later, which reads its routes from service labels. */
	isTraefik: boolean;
	/** Container paths in which the program stores its data. */
	volumes: readonly string[];
	/** The paths in `volumes` for which the simulated image declares no `VOLUME`. */
	inContainer: readonly string[];
	/** True if the image was probably built locally: no registry has it, and its name doesn't look like a typo. */
	isLocal?: boolean;
	healthcheck?: ImageFacts['healthcheck'];
	/** Required environment variables. At least one variable of each group must be set. */
	needs: readonly (readonly string[])[];
}

const OTHER_DATABASES = /(^|\/)(elasticsearch(-oss)?|couchdb|couchbase|clickhouse|influxdb|neo4j|solr|minio|consul)$/;
/**
 * Data paths of stateful images for which the catalog lists no volume. The patterns match the last part of the image
 * name.
 */
const STATE: readonly (readonly [name: RegExp, path: string, isDatabase: boolean])[] = [
	[/^elasticsearch(-oss)?$/, '/usr/share/elasticsearch/data', true],
	[/^opensearch$/, '/usr/share/opensearch/data', true],
	[/^cockroach(db)?$/, '/cockroach/cockroach-data', true],
	[/^clickhouse-server$/, '/var/lib/clickhouse', true],
	[/^qdrant$/, '/qdrant/storage', true],
	[/^meilisearch$/, '/meili_data', true],
	[/^scylla$/, '/var/lib/scylla', true],
	[/^(minio|rethinkdb)$/, '/data', true],
	[/^(docker-)?postgres(ql)?$/, '/var/lib/postgresql/data', true],
	[/^(docker-)?(mysql(-server)?|mariadb|percona-xtradb-cluster)$/, '/var/lib/mysql', true],
	[/^cp-kafka$/, '/var/lib/kafka/data', true],
	[/^cp-zookeeper$/, '/var/lib/zookeeper/data', true],
	[/^grafana(-oss|-enterprise)?$/, '/var/lib/grafana', false],
	[/^(gitea|forgejo)$/, '/data', false],
	[/^uptime-kuma$/, '/app/data', false],
	[/^n8n$/, '/home/node/.n8n', false]
];
const UNKNOWN: ImageTraits = {
	knows: 'nothing',
	startsMs: UNKNOWN_START_MS,
	isWeb: true,
	database: undefined,
	isTraefik: false,
	volumes: [],
	inContainer: [],
	needs: []
};

const factsNamed = (name: string): ImageFacts | undefined => FACTS.images.find((facts) => facts.name === name);

export function traitsOf(image: string): ImageTraits {
	const traits = catalogTraits(image);
	const last = image.replace(/^.*\//, '').replace(/[:@].*/, '');
	const [, path, isDatabase] = STATE.find(([name]) => name.test(last)) ?? [];
	if (path === undefined || traits.volumes.length > 0) return traits;
	return { ...traits, volumes: [path], inContainer: [path], database: isDatabase ? 'other' : undefined };
}

/**
 * Returns true if `name` looks like a typo of a known image: a common wrong name, one wrong letter, or two swapped
 * letters.
 */
function isMisspelt(name: string): boolean {
	const names = FACTS.images.map((facts) => facts.name);
	const letters = (text = ''): string => [...text].sort().join('');
	if (/^(mongodb|postgresql|nodejs|apache2?)$/.test(name)) return true;
	return nearestWord(name, names, 1) !== undefined || letters(nearestWord(name, names, 2)) === letters(name);
}

function catalogTraits(image: string): ImageTraits {
	const reference = referenceOf(image);
	if (!reference) return { ...UNKNOWN, knows: 'missing' };
	const name = familiarName(reference);
	const tag = reference.tag || 'latest';
	const own = IMAGES.filter((source) => source.name === name);
	const isRedis = redisVariant(reference, { tags: [tag], content: tag, createdMs: 0 }) !== undefined;
	const general = factsNamed(isRedis ? 'redis' : name) ?? derivedFacts(name, tag, factsNamed)?.facts;
	const isThere = own.some(({ tags }) => tags.includes(tag)) || typeof findPublicImage(reference, own, 0) !== 'string';
	if (!isThere && !general && own.length === 0 && !isMisspelt(name)) return { ...UNKNOWN, isLocal: true };
	if (!isThere) return { ...UNKNOWN, knows: 'missing' };
	if (!general) return own.length > 0 ? { ...UNKNOWN, knows: 'program', startsMs: 1000 } : UNKNOWN;
	const facts = { ...general, ...general.variants?.find(({ tags }) => new RegExp(tags).test(tag)) };
	const database = databaseOf(facts);
	const application = applicationOf(facts);
	const hasProgram = own.length > 0 || isRedis || (application !== undefined && !application.hasOnlyTools);
	return {
		knows: hasProgram ? 'program' : 'facts',
		startsMs: (facts.startsSeconds ?? 1) * 1000,
		// Base images for languages and distributions can run any command, so assume that they may serve HTTP.
		isWeb: facts.speaks === 'http' || (facts.speaks === 'none' && !facts.ports),
		database,
		isTraefik: name === 'traefik' && !/^v?1\b/.test(tag),
		volumes: facts.volumes ?? [],
		inContainer: [],
		healthcheck: facts.healthcheck,
		needs: (facts.needs ?? []).flatMap(({ oneOf }) => (oneOf ? [oneOf] : []))
	};
}

function databaseOf({ name, like = name, speaks, volumes }: ImageFacts): ImageTraits['database'] {
	if (speaks === 'postgres' || speaks === 'mysql' || speaks === 'redis') return speaks;
	if (like === 'mongo') return 'mongo';
	return OTHER_DATABASES.test(name) || (speaks === 'tcp' && volumes && !/^(docker$|zabbix)/.test(name))
		? 'other'
		: undefined;
}

function referenceOf(image: string): ImageReference | undefined {
	try {
		return parseReference(image);
	} catch (error) {
		if (error instanceof ApiError) return undefined;
		throw error;
	}
}
