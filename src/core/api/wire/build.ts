import type { JsonMessage } from './image.ts';

/** The query of POST /build. Its body is the build context, as a tar archive. */
export interface BuildOptions {
	/** Path of the Dockerfile within the build context. */
	dockerfile: string;
	tags: readonly string[];
	args: ReadonlyMap<string, string>;
	labels: ReadonlyMap<string, string>;
	/** The stage to build, or '' for the last stage. */
	target: string;
	/** Network mode for RUN instructions, or '' for the default. */
	network: string;
	extraHosts: readonly string[];
	noCache: boolean;
	pull: boolean;
	isQuiet: boolean;
	/** Which intermediate containers the classic builder removes. */
	removes: 'none' | 'successful' | 'all';
	isBuildKit: boolean;
	/** The client's registry credentials, from the X-Registry-Config header. */
	logins: string;
}

/** Filename prefix for a Dockerfile that the client adds to the build context from outside. */
export const ADDED_DOCKERFILE = '.dockerfile.';

/**
 * A BuildKit progress event, sent as `{"id": "swarmlab.build", "aux": …}`. This replaces real BuildKit's protobuf
 * messages and client session. Steps run one at a time.
 */
export type BuildEvent =
	| { kind: 'begin'; name: string }
	/** A completed sub-step, such as 'exporting layers'. */
	| { kind: 'part'; name: string; amount?: string; ms: number }
	| { kind: 'output'; text: string }
	| { kind: 'warning'; text: string }
	| { kind: 'end'; isCached?: true; error?: string }
	/** The 1-based range of Dockerfile lines that the next error refers to. */
	| { kind: 'lines'; first: number; last: number };

export type BuildMessage =
	| { id: 'swarmlab.build'; aux: BuildEvent }
	| { id?: 'moby.image.id'; aux: { ID: string } }
	| (Omit<JsonMessage, 'aux'> & { aux?: undefined });

export interface BuildCacheRecord {
	ID: string;
	Type: 'regular';
	Description: string;
	InUse: boolean;
	/** True if an image also uses this layer, so pruning it frees no space. */
	Shared: boolean;
	Size: number;
	CreatedAt: string;
	LastUsedAt: string;
	UsageCount: number;
}

export interface BuildPruneResponse {
	CachesDeleted: string[] | null;
	SpaceReclaimed: number;
}
