// The question and the answer of "What if?", as plain data.
import type { TestTrial } from '../lesson/report/trial.ts';
import type { VolumeContent } from '../trace-events.ts';

export const MISHAPS = ['powerOff', 'reboot', 'drain'] as const;

export interface Question {
	machine: string;
	mishap: (typeof MISHAPS)[number];
}

/** Something that has happened on the copy. Times are virtual ms. */
export type Consequence =
	/** Docker wouldn't do it. `error` has its own words. */
	| { kind: 'refused'; error: string }
	/** `left` is the data that the task has left behind. */
	| { kind: 'emptied'; service: string; left: { where: string; content: VolumeContent } }
	/** The service came back with other data than it had, such as an older volume's. */
	| { kind: 'otherData'; service: string }
	/** Redis came back without keys that it only had in memory. */
	| { kind: 'lostKeys'; service: string; lost: number }
	| { kind: 'noQuorum' }
	| { kind: 'quorumGap'; ms: number }
	/** The service ends with fewer running replicas. `isPending` is true if no node fits them. */
	| { kind: 'short'; service: string; has: number; had: number; isPending: boolean }
	/** Requests to these sites still fail at the end. */
	| { kind: 'silent'; sites: string[] }
	/** Containers that aren't tasks have stopped for good. */
	| { kind: 'containers'; names: string[] }
	/** `electionMs` is how long the swarm had no leader, or 0. */
	| { kind: 'quorum'; electionMs: number }
	| { kind: 'moved'; services: string[]; nodes: string[] }
	| { kind: 'returned' | 'global'; services: string[]; machine: string }
	| { kind: 'unused'; machine: string }
	/** `ms` is the time from the first failure to the last. */
	| { kind: 'requests'; failed: number; ms: number };

/** The bad news, with the worst first. */
export const BAD_NEWS: readonly Consequence['kind'][] = [
	'refused',
	'emptied',
	'otherData',
	'lostKeys',
	'noQuorum',
	'quorumGap',
	'short',
	'silent',
	'containers'
];

export interface Answer {
	/** The bad news comes first. */
	consequences: Consequence[];
	/** What the film shows. */
	trial: TestTrial;
}
