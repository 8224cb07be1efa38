// What a step's tests tried and what came of it, as plain data. `common/trial-text.ts` puts it into words.
import type { Wording } from '../explain/observation.ts';
import type { DiagramName } from '../lesson-types.ts';
import type { Deed } from './test-report.ts';

/** Something that the trace shows after a deed. `afterMs` is the virtual time since the trial began. */
export type TimedOutcome = { afterMs: number } & (
	| { kind: 'elected'; machine: string }
	| { kind: 'leaderless' }
	/** Visitors got errors, and were all served from then on. */
	| { kind: 'recovered' }
	| { kind: 'down' | 'restored'; machines: string[] }
	| { kind: 'updated' | 'rollingBack' | 'rolledBack' | 'paused' }
	/** `nodes` is empty in an incident. */
	| { kind: 'started'; count: number; nodes: string[] }
);

export type Outcome =
	| TimedOutcome
	| { kind: 'stillLeads'; machine: string }
	/** A service was changed while a fault lasted. */
	| { kind: 'accepted' }
	| { kind: 'visitors' | 'requests'; failed: number; total: number };

/** One thing that a test tried. Times are virtual ms. */
export interface TestTrial {
	deeds: Deed[];
	/** True if it stands for several trials, in which the machines had their turns. */
	isInTurn: boolean;
	/** Only goals have verdicts, so what a failed goal's test did before its failure is merely `tried`. */
	verdict: 'passed' | 'tried' | 'failed';
	/** What came of it, except for what the failure's report says. */
	outcomes: Outcome[];
	/** The points at which a viewer can stop, in order. */
	moments: TimedOutcome[];
	/** The stretch of the trace that's worth watching. A failed trial's ends at the failure. */
	from: number;
	to: number;
	/** The sequence number after which events belong to another goal's test. */
	lastSeq: number;
	diagram: DiagramName;
}

export interface TrialList {
	trials: TestTrial[];
	/** The number of earlier trials that the list has no room for. */
	omitted: number;
	/** False if the tests only looked at the cluster. */
	isWorthWatching: boolean;
}

export interface TrialTexts {
	/** Each is a clause in the present tense. */
	deeds: Wording<Deed>;
	inTurn: (deed: string) => string;
	/** Each is a clause in the past tense. */
	outcomes: Wording<Outcome>;
	/** Ends the outcomes of a trial that passed although requests failed. */
	allowed: string;
	/** Joins the deeds of one trial. */
	sequence: (clauses: readonly string[]) => string;
	join: (clauses: readonly string[]) => string;
	colon: string;
	stop: string;
	/** What goes between two sentences. */
	space: string;
}
