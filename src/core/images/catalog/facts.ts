import table from './facts.json' with { type: 'json' };

/** A condition without which a program doesn't start. */
export interface Need {
	/** Variables of which one must be set. */
	oneOf?: string[];
	/** Variables that must be set together, or not at all. */
	together?: string[];
	file?: string;
	arg?: string;
	privileged?: boolean;
	/** Only for tags that match. */
	tags?: string;
	/** Only as long as its volume is empty. */
	unlessVolumeHasData?: boolean;
	exit: number;
}

/** Something else that has to be reachable first. */
export interface WaitsFor {
	for: 'dns' | 'tcp' | 'mysql';
	/** Names it: 'mongodb://mongo:27017' */
	env: string;
	default: string;
	/** Only for tags that match. */
	tags?: string;
	/** A variable with a value: 'NODE_ENV=development' */
	unless?: string;
	tries?: number;
	everySeconds?: number;
}

/** What differs between the tags of an image. */
export interface Running {
	entrypoint?: string[];
	cmd?: string[];
	env?: Record<string, string>;
	ports?: string[];
	/** Where it is not the first port. */
	mainPort?: number;
	volumes?: string[];
	user?: string;
	workdir?: string;
	stopSignal?: string;
	healthcheck?: { test: string; interval?: number; timeout?: number; startPeriod?: number; retries?: number };
	speaks: 'http' | 'redis' | 'postgres' | 'mysql' | 'tcp' | 'none';
	startsSeconds?: number;
	/** Its default command ends by itself, with this code. */
	endsWith?: number;
	endsByItself?: boolean;
	exitOnSigterm?: number;
}

/** A public image as facts: what its Dockerfile and its registry say of it. */
export interface ImageFacts extends Running {
	/** As people write it: 'postgres', 'grafana/grafana', 'ghcr.io/goauthentik/server' */
	name: string;
	/** The image of the table that this one has the database of (relatives.ts). */
	like?: string;
	/** 'latest=18.1 16=16.11 v1': each tag with the version behind it, where that has another name. */
	tags: string;
	/** All tags that exist or existed match it. */
	tagPattern: string;
	missingTags?: string[];
	compressedMb?: number;
	unpackedMb?: number;
	unpackedMbByTag?: Record<string, number>;
	userland: 'none' | 'busybox' | 'alpine' | 'debian' | 'redhat';
	needs?: Need[];
	waitsFor?: WaitsFor[];
	variants?: (Partial<Running> & { /** Of the tags that differ so. */ tags: string })[];
}

/** Generated (README.md): the images that people name most, and the names of all official images. */
export const FACTS = table as unknown as { readonly images: readonly ImageFacts[]; readonly official: string };
