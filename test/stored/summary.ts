import type { Snapshot } from '../../src/core/lesson/snapshot/snapshot.ts';

/** A cluster's state without IDs, the leader and task placement, which may change between versions. */
export interface Summary {
	/** Each node's role and state, such as `manager ready`. */
	nodes: Record<string, string>;
	/** Each service's image, replicas and ports, such as `nginx 3/3 :8080`. */
	services: Record<string, string>;
	secrets: string[];
}

/** A command line to run in a restored cluster, and its trimmed output. */
export type Probe = [machine: string, command: string, output: string];

/** What a stored session has to restore. */
export interface Session extends Partial<Summary> {
	/** The lesson and its step, as `lesson/step`. */
	at?: string;
	/** The version of Docker. */
	era?: string;
	/** A text that only this variant of the lesson has. */
	variantSays?: string;
	/** Something that the learner has typed. */
	typed?: string;
	/** The number of inputs. */
	inputs?: number;
	probes?: Probe[];
	/** A puzzle's sentence, what's wrong with each of its goals, and a command on mgr1 that solves it. */
	puzzle?: { symptom: string; wrong: string[]; fix: string };
	/** The other branches. */
	branches?: Session[];
}

export function summaryOf(snapshot: unknown): Summary {
	const { nodes, services, secrets } = snapshot as Snapshot;
	const each = <T>(things: Record<string, T>, text: (thing: T) => string): Record<string, string> =>
		Object.fromEntries(Object.entries(things).map(([name, thing]) => [name, text(thing)]));
	return {
		nodes: each(nodes, ({ role, state }) => `${role} ${state}`),
		services: each(services, ({ image, running, desired, ports }) =>
			[image.replace(/(:latest)?(@.*)?$/, ''), `${running}/${desired}`, ...ports.map((port) => `:${port}`)].join(' ')
		),
		secrets
	};
}
