// What the page can say below a step's goals, as plain data. `findings.ts` picks one.
import type { CommandView } from '../../view/cluster.ts';
import type { Problem, UserInput } from '../../view/diagnosis/problem.ts';
import type { Action } from '../lesson-types.ts';
import type { Rule } from './ranking.ts';

/** An input that a trial has found guilty. */
export interface Blame {
	input: UserInput;
	/** The virtual time to go back to. It's before the input's if more has to be undone, such as the edits before a deploy. */
	backTo: number;
	/** True if the learner's files, which going back keeps, need a correction as well. */
	isInFiles: boolean;
	/** The index of the step that the learner was in at that time. */
	step: number;
}

/** Where a restart leads: to the learner's own start of the step, or to the end of our solutions to the earlier steps. */
export type Restart = 'own' | 'ours';

const OBSTACLE_KINDS = ['broken', 'blocking', 'later', 'suspected', 'asked', 'rewound', 'stuck'] as const;

/** Something in the learner's way. It offers the first of `repair`, `blame` and `restart`, which has worked on a copy. */
export interface Obstacle {
	/**
	 * - 'broken': one of the lesson's invariants is broken.
	 * - 'blocking', 'later': the learner has broken something that this step is about, or that a later one needs.
	 * - 'suspected': the learner is stuck, and only a trial links the problem to the step.
	 * - 'asked': the open goal's note needs a restart, or trying again hasn't helped.
	 * - 'rewound': the learner has rewound into an earlier step.
	 * - 'stuck': the learner is stuck, and nothing says why.
	 */
	kind: (typeof OBSTACLE_KINDS)[number];
	/** The index of the broken invariant. */
	invariant?: number;
	problem?: Problem;
	repair?: Action;
	blame?: Blame;
	restart?: Restart;
	/** True if the open goal's note describes the mistake, in place of `problem`. */
	isInNote?: true;
	/** True if the last attempt has failed. The open goal's note is about that, and comes first. */
	hasError?: true;
}

/** Something that the learner can still do or wait for in a step, apart from reaching its goals. */
export type Todo =
	| { kind: 'question' | 'experiment' | 'result' }
	/** `run` is an action that reveals more text, and `left` is one that later steps may need. */
	| { kind: 'run' | 'left'; action: Action }
	| { kind: 'running'; command: CommandView };

export type Message =
	| Obstacle
	| Todo
	/** The step's test has failed. */
	| { kind: 'test' }
	/** The open goal only needs time, and a copy has reached it at a virtual time. */
	| { kind: 'countdown'; until: number }
	/** The open goal's note: the author's, or else the engine's. With `isOnPath`, the next card is what it asks for. */
	| { kind: 'note'; isOnPath?: true }
	/** The learner has been waiting for nothing. `card` and `hint` also say what would help. */
	| { kind: 'inVain' | 'hint' }
	| { kind: 'card'; action: Action }
	/** The learner has tried more than once, and there's no note. */
	| { kind: 'open' }
	/** The learner is following the cards. `action` is the next one, if there's anything to say at all. */
	| { kind: 'onPath'; action?: Action }
	| { kind: 'done' };

/** `isRepeated` is set if the message has survived another attempt. It then gets the goal's false part, and an offer. */
export type GuideFinding = Message & { rule: Rule; isRepeated?: true };

export const isObstacle = <One extends Message>(finding: One | undefined): finding is One & Obstacle =>
	OBSTACLE_KINDS.some((kind) => kind === finding?.kind);

/** Returns true for a sentence that says why the open goal isn't reached, or what to do about that. */
export const isAboutGoal = (finding: Message | undefined): boolean =>
	['countdown', 'note', 'inVain', 'hint', 'card', 'open'].includes(finding?.kind ?? '');

/** Returns true if a finding leaves room to name the next card, which would otherwise be a second piece of advice. */
export function allowsNextCard(finding: Message | undefined): boolean {
	if (finding?.kind === 'note') return finding.isOnPath ?? false;
	return !(isObstacle(finding) || isAboutGoal(finding) || finding?.kind === 'test');
}
