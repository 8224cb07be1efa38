import type { JsonMessage } from './image.ts';

/** The query of POST /build. Its body is the build context, as a tar archive. */
export interface BuildOptions {
	/** Where the Dockerfile is in the context. */
	dockerfile: string;
	tags: readonly string[];
	args: ReadonlyMap<string, string>;
	labels: ReadonlyMap<string, string>;
	/** '' for the last stage. */
	target: string;
	/** Of the containers of RUN; '' for the default. */
	network: string;
	extraHosts: readonly string[];
	noCache: boolean;
	pull: boolean;
	isQuiet: boolean;
	/** Which containers of the classic builder are removed. */
	removes: 'none' | 'successful' | 'all';
	isBuildKit: boolean;
	/** X-Registry-Config: the client's logins. */
	logins: string;
}

/** Before the name of a Dockerfile that was only put into the context to get it to the engine. */
export const ADDED_DOCKERFILE = '.dockerfile.';

/**
 * What BuildKit tells about a build. The real one sends protocol buffers and needs a session with its client. Ours sends these,
 * as `{"id": "swarmlab.build", "aux": …}`, and works on one step at a time.
 */
export type BuildEvent =
	| { kind: 'begin'; name: string }
	/** A part of the step that is done: 'exporting layers' */
	| { kind: 'part'; name: string; amount?: string; ms: number }
	| { kind: 'output'; text: string }
	| { kind: 'warning'; text: string }
	| { kind: 'end'; isCached?: true; error?: string }
	/** The lines of the Dockerfile that the following error is about, from 1. */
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
	/** An image has it, too, so removing it frees nothing. */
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
