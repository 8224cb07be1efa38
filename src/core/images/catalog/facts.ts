import table from './facts.json' with { type: 'json' };

/** A condition that must be met for an image's program to start. */
export interface Requirement {
	/** At least one of these environment variables must be set. */
	oneOf?: string[];
	/** Environment variables that must be set together or not at all. */
	together?: string[];
	file?: string;
	arg?: string;
	privileged?: boolean;
	/** A regex that limits the requirement to matching tags. */
	tags?: string;
	/**
	 * True if the real image only checks this requirement while its volume is empty. The simulation doesn't read this
	 * field.
	 */
	unlessVolumeHasData?: boolean;
	exit: number;
}

/** Another service that must be reachable before the program starts. */
export interface Dependency {
	for: 'dns' | 'tcp' | 'mysql';
	/** The environment variable that holds the dependency's address, such as 'mongodb://mongo:27017'. */
	env: string;
	default: string;
	/** A regex that limits the dependency to matching tags. */
	tags?: string;
	/** An environment setting that disables the dependency, such as 'NODE_ENV=development'. */
	unless?: string;
	tries?: number;
	everySeconds?: number;
}

/** An image's configuration and run-time behaviour, which can vary by tag. */
export interface RuntimeFacts {
	entrypoint?: string[];
	cmd?: string[];
	env?: Record<string, string>;
	ports?: string[];
	/** The program's main port. Defaults to the first entry in `ports`. */
	mainPort?: number;
	volumes?: string[];
	user?: string;
	workdir?: string;
	stopSignal?: string;
	healthcheck?: { test: string; interval?: number; timeout?: number; startPeriod?: number; retries?: number };
	speaks: 'http' | 'redis' | 'postgres' | 'mysql' | 'tcp' | 'none';
	startsSeconds?: number;
	/** The exit code of the default command, if that command exits on its own. */
	endsWith?: number;
	endsByItself?: boolean;
	exitOnSigterm?: number;
}

/** Metadata about a public image, taken from its Dockerfile and its registry. */
export interface ImageFacts extends RuntimeFacts {
	/** The image's familiar name, such as 'postgres', 'grafana/grafana' or 'ghcr.io/goauthentik/server'. */
	name: string;
	/** The name of the image in facts.json that contains the same application. Set by derived-images.ts. */
	like?: string;
	/** Space-separated tags. An alias is followed by its version, as in 'latest=18.1 16=16.11 v1'. */
	tags: string;
	/** A regex that matches all of the image's current and former tags. */
	tagPattern: string;
	missingTags?: string[];
	compressedMb?: number;
	unpackedMb?: number;
	unpackedMbByTag?: Record<string, number>;
	userland: 'none' | 'busybox' | 'alpine' | 'debian' | 'redhat';
	needs?: Requirement[];
	waitsFor?: Dependency[];
	variants?: (Partial<RuntimeFacts> & { /** A regex for the tags that this variant applies to. */ tags: string })[];
}

/** Metadata for the most popular images, and the names of all official images. The data is generated; see README.md. */
export const FACTS = table as unknown as { readonly images: readonly ImageFacts[]; readonly official: string };
