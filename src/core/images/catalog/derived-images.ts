import type { ImageReference } from '../../engine/images/reference.ts';
import type { ImageSource } from '../../engine/images/source.ts';
import { redisCli, vendorServer } from '../redis/image.ts';
import { IMAGES } from '../table.ts';
import type { ImageFacts } from './facts.ts';
import type { ImageRelease } from './image-from-facts.ts';

/** A third-party image that contains the same application as an image in facts.json. */
interface DerivedImage {
	name: RegExp;
	/** The name of the original image in facts.json. */
	of: string;
	/** The data directory, if it differs from the original image's. */
	volume?: string;
	/** True if the image can start without a password. */
	isLenient?: boolean;
}

const DERIVED_IMAGES: readonly DerivedImage[] = [
	{
		name: /^(postgis\/postgis|pgvector\/pgvector|ankane\/pgvector|timescale\/timescaledb|imresamu\/postgis)$/,
		of: 'postgres'
	},
	{ name: /^bitnami(legacy)?\/postgresql$/, of: 'postgres', volume: '/bitnami/postgresql', isLenient: true },
	{ name: /^(percona|percona\/percona-server|container-registry\.oracle\.com\/mysql\/community-server)$/, of: 'mysql' },
	{ name: /^bitnami(legacy)?\/mysql$/, of: 'mysql', volume: '/bitnami/mysql', isLenient: true },
	{
		name: /^(linuxserver\/mariadb|lscr\.io\/linuxserver\/mariadb)$/,
		of: 'mariadb',
		volume: '/config',
		isLenient: true
	},
	{ name: /^bitnami(legacy)?\/mariadb$/, of: 'mariadb', volume: '/bitnami/mariadb', isLenient: true },
	{ name: /^(mongodb\/mongodb-community-server|percona\/percona-server-mongodb)$/, of: 'mongo' },
	{ name: /^bitnami(legacy)?\/mongodb$/, of: 'mongo', volume: '/bitnami/mongodb', isLenient: true },
	{ name: /^((manomarks|bretfisher)\/visualizer|alexellis2\/visualizer-arm)$/, of: 'dockersamples/visualizer' }
];

/**
 * Returns the metadata of a derived image, based on the original image's. The application's version is parsed from the
 * tag, such as 'pg16' or '16-3.4'.
 */
export function derivedFacts(
	name: string,
	tag: string,
	find: (name: string) => ImageFacts | undefined
): { facts: ImageFacts; version: string } | undefined {
	const derived = DERIVED_IMAGES.find((each) => each.name.test(name));
	const facts = derived && find(derived.of);
	if (!derived || !facts) return undefined;
	const latest = /latest=([\d.]+)/.exec(facts.tags)?.[1] ?? '';
	const version = /(?:pg|^|v)(\d+(?:\.\d+)*)/.exec(tag)?.[1] ?? latest;
	const variant = facts.variants?.find(({ tags }) => new RegExp(tags).test(version));
	const { variants: _, needs = [], ...rest } = { ...facts, ...variant };
	return {
		version,
		facts: {
			...rest,
			name,
			like: derived.of,
			tags: tag,
			...(derived.volume === undefined ? {} : { volumes: [derived.volume], env: {} }),
			needs: derived.isLenient ? [] : needs
		}
	};
}

/** Matches third-party images that contain Redis or its fork, Valkey. */
const REDIS_VARIANTS =
	/^(valkey\/valkey|redis\/redis-stack(-server)?|bitnami(legacy)?\/(redis|valkey)|redislabs\/\w+)$/;

export function redisVariant({ domain, path }: ImageReference, release: ImageRelease): ImageSource | undefined {
	if (domain !== 'docker.io' || !REDIS_VARIANTS.test(path)) return undefined;
	const redis = IMAGES.find(({ name, userland }) => name === 'redis' && userland === 'debian')!;
	const isValkey = path.includes('valkey');
	return {
		...redis,
		...release,
		name: path,
		config: { ...redis.config, ...(isValkey ? { cmd: ['valkey-server'] } : {}) },
		programs: { ...redis.programs, 'valkey-cli': redisCli, 'redis-server': vendorServer, 'valkey-server': vendorServer }
	};
}
