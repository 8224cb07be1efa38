import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Snapshot } from '../../src/core/lesson/snapshot/snapshot.ts';

/** A cluster's state without IDs, the leader and task placement, which may change between versions. */
export interface Summary {
	nodes: Record<string, string>;
	services: Record<string, string>;
	secrets: string[];
}

interface Learnt {
	done: string[];
	assisted?: string[];
	answers?: Record<string, { choice: number; sure?: string }>;
}

interface Expected {
	worlds: Record<'sandbox' | 'otherBranch' | 'lessonSession' | 'faults' | 'Old days' | '雷的沙盒', Summary>;
	note: string;
	class: { name: string; lessons: string[] };
	steps: string[];
	learners: Record<string, Learnt>;
	secondLearner: Learnt & { name: string; lesson: string };
}

interface Links {
	session: string;
	lessonSession: string;
	class: string;
	codes: Record<string, string>;
}

/** Returns the path of a fixture from Swarmlab 0.2.0. Never regenerate these files with a newer version. */
export const fixture = (path: string): string => join(import.meta.dirname, '0.2.0', path);
export const readFixture = (path: string): string => readFileSync(fixture(path), 'utf8');

export const EXPECTED = JSON.parse(readFixture('expected.json')) as Expected;
export const LINKS = JSON.parse(readFixture('links.json')) as Links;

export function summaryOf(snapshot: unknown): Summary {
	const { nodes, services, secrets } = snapshot as Snapshot;
	const each = <T>(things: Record<string, T>, text: (thing: T) => string): Record<string, string> =>
		Object.fromEntries(Object.entries(things).map(([name, thing]) => [name, text(thing)]));
	return {
		nodes: each(nodes, ({ role, state }) => `${role} ${state}`),
		services: each(services, ({ image, running, desired, ports }) =>
			[image.replace(/[:@].*/, ''), `${running}/${desired}`, ...ports.map((port) => `:${port}`)].join(' ')
		),
		secrets
	};
}
