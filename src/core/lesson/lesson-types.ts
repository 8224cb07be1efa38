// Types for parsed lessons, which are plain data. All HTML fields come from our own Markdown renderer.
import type { StepIds } from './step-ids.ts';
import type { LanguageTag } from '../locale/languages.ts';
import type { Blocks } from './parse/blocks.ts';
import type { Reads } from './expressions/reads.ts';
import type { FileChange } from './files/change.ts';
import type { LessonFormat } from './parse/format.ts';
import type { Gate } from './parse/gates.ts';
import type { Incident } from './incident/incident.ts';
import type { KeptObject } from './incident/keep.ts';
import type { TurnCondition } from './turn/turn.ts';
import type { EraId } from '../era/era.ts';
import type { Story } from '../view/moments/story.ts';
import type { Subject } from '../view/subject.ts';
import type { ClusterShape } from '../world/cluster-shape.ts';
import type { FileLocation } from '../world/file-inputs.ts';
import type { VisitorsRequest } from '../world/outside/visitors-args.ts';

/**
 * The swarm mode diagrams in tab order, with their keyboard shortcuts. Key 4 is reserved for messages. Each diagram
 * also needs an entry in app/cluster/diagrams/diagram-table.ts.
 */
const SWARM_MODE = {
	replicas: '1',
	raft: '2',
	ingress: '3',
	messages: '4',
	networks: '5',
	app: '6',
	rollout: '7'
} as const;
const CLASSIC = { classic: '1', schedule: '2', discovery: '3' } as const;
export type DiagramName = keyof typeof SWARM_MODE | keyof typeof CLASSIC;
/** Any cluster description. `classic` is set for standalone Swarm. */
type Kind = { classic?: unknown } | undefined;

const keysOf = (cluster: Kind): Readonly<Partial<Record<DiagramName, string>>> =>
	cluster?.classic === undefined ? SWARM_MODE : CLASSIC;

/** Returns the diagrams available for a cluster, in tab order. */
export function diagramsOf(cluster: Kind): readonly DiagramName[] {
	return Object.keys(keysOf(cluster)) as DiagramName[];
}

export function diagramOfKey(cluster: Kind, key: string): DiagramName | undefined {
	return diagramsOf(cluster).find((name) => keysOf(cluster)[name] === key);
}

/** The diagrams' shortcut keys, as shown in the keyboard help. */
export const DIAGRAM_KEYS = Object.values(SWARM_MODE).join(' ');

/** A term from the glossary. */
export interface Term {
	id: string;
	name: string;
	/** The explanation, in one sentence. */
	text: string;
	/** The term's name in another language, or an empty string if the glossary has no translation. */
	other: string;
}

/**
 * What a note asks the learner to do: wait, restart the step, or remove something. In a lesson's source, each is a key,
 * as in `waiting: true`.
 */
export const NOTE_KINDS = ['waiting', 'restart', 'removes'] as const;
export type NoteKind = (typeof NOTE_KINDS)[number];

/** An explanation of why a goal isn't reached yet. `say` is HTML, and is empty in a `silent` item. */
export interface GoalNote {
	/** A CEL condition. Only the worker needs what it reads, so that isn't stored: call `parseExpression(when)`. */
	when?: string;
	say: string;
	kind?: NoteKind;
}

/** A part of a drawn goal. */
export interface GoalShape {
	/** Running tasks of `service` on `node`, no tasks on `node`, or the swarm's managers. */
	kind: 'tasks' | 'empty' | 'managers';
	service: string;
	node: string;
	wanted: number;
	orMore: boolean;
	/** The CEL expression for the present number. The goal's `that` and its picture both come from it. */
	count: string;
}

export interface Check {
	/** The goal's description, as a single line of HTML. */
	goal: string;
	/** Objects that an incident's fix must preserve. They're checked at this goal and again after each later goal. */
	keep?: KeptObject[];
	/** The CEL condition that defines the goal. It's evaluated against a `Snapshot`. */
	that: string;
	/**
	 * The fields, calls and names in `that` and `while`. Ask `readsOf`, `readsField`, `callsFunction` or `wordsRead`
	 * (expressions/reads.ts) instead of searching the text. It's missing in a changed step of an archived edition.
	 */
	reads?: Partial<Reads>;
	/** The shapes that the diagrams draw for this goal. */
	draw?: GoalShape[];
	/** The step's subject while this goal is open, if it has another order then. */
	subject?: Subject;
	/** An optional CEL condition. Programs and requests only count towards the goal if they ran while it was true. */
	while?: string;
	/** The first note whose `when` is true or missing is shown. */
	else: GoalNote[];
	/** CEL expressions for the goal's progress counter: the current count and the target. */
	progress?: { reached: string; wanted: string };
	/** How long tests wait for the goal to be reached, in virtual ms. */
	withinMs: number;
	/** If true, the goal becomes unreached again when its condition turns false. */
	holds?: true;
	/** If true, the goal can't be reached until the one above it has been. */
	follows?: true;
	/** Actions to run on a copy of the cluster before checking the goal on that copy. */
	test?: Action[];
	/** If true, the `test` must also pass on a copy that the earlier goals' tests haven't touched. */
	alone?: true;
	line: number;
}

/** Something that has to stay true from step to step, such as "The blog answers". It comes from an `always` fence. */
export interface Invariant {
	name: string;
	/** What the page says while it's true, and once it's broken. Each is a single line of HTML. */
	say: string;
	broken: string;
	/** The CEL condition on the cluster's state. */
	that: string;
	/** The fields, calls and names in `that`, as in a goal. */
	reads?: Partial<Reads>;
	/** A site that also has to answer, written as for `visitors`. */
	site?: string;
	line: number;
}

export interface Choice {
	html: string;
	right: boolean;
	/** The explanation for this choice. May be empty. */
	because: string;
	/**
	 * A CEL expression that is true if this outcome happened. If omitted, the right choice is assumed to have happened.
	 */
	that?: string;
}

/** What a prediction asks the learner to point at. */
export interface Pointing {
	/** The node that gets a task of `service`, the replica of `service` that answers, or the side that keeps a leader. */
	at: 'node' | 'replica' | 'side';
	service: string;
	/** For each choice, the names of its machines or its task. The list is empty for "neither side". */
	targets: string[][];
}

/**
 * A command as shown in the lesson, with the machine from its prompt. `text` can have several lines. For its programs,
 * operands and options, call `parseCommand(text)` (script/parse-command.ts). They aren't stored here, because editions
 * include commands, and variants can substitute several words at once.
 */
export interface LessonCommand {
	node: string;
	text: string;
	/** Lines to type into the program that the command starts. `^C` means Ctrl-C. */
	typed?: string[];
	/** Set by `swarmlab connect` to the reason why the page must not run the command. */
	refusal?: string;
}

/** A piece of a step's content. `turn` is set on blocks that are hidden behind a "Your turn" prompt. */
export type Block = { [Type in keyof Blocks]: { type: Type; turn?: TurnCondition } & Blocks[Type] }[keyof Blocks];
export type BlockOf<Type extends Block['type']> = Extract<Block, { type: Type }>;
export type Prediction = BlockOf<'predict'>;

/** A labelled chain of parts. Within another row's `flow`, it's drawn as a frame around its parts. */
export interface FigureRow {
	label: string;
	/** Each part is a box, a stack of boxes or a frame. */
	flow: (string | string[] | FigureRow)[];
}

/** One action in a solution or script: a command, a fault, a wait or a file change. */
export type Action =
	| ({ type: 'command' } & LessonCommand)
	| { type: 'fault'; text: string }
	/**
	 * Waits for `ms`, or until the expression `until` is true. If `until` stays false, the action fails unless
	 * `mayRunOut` is set.
	 */
	| { type: 'wait'; ms: number; until?: string; mayRunOut?: true }
	| ({ type: 'change' } & FileChange);

export interface Attempt {
	actions: Action[];
	/** For an incident's solution, the IDs of the remarks that it's expected to trigger. */
	remarks?: string[];
	line: number;
}

/**
 * UI elements that a step can reveal. `diagram` draws the learner's attention to the diagram. `controls` keeps the
 * diagram's Docker commands in a turn or a challenge.
 */
export const SHOWABLE = ['log', 'beliefs', 'disks', 'images', 'timeline', 'diagram', 'figure', 'controls'] as const;
export type Showable = (typeof SHOWABLE)[number];

/** A caption that a film shows while some of a step's actions run. */
export interface ActionCaption {
	/** One line of plain text, with code in backticks. */
	text: string;
	/** The actions' indexes among the step's filmed commands, faults and file changes, in ascending order. */
	on: number[];
	view?: DiagramName;
	/** The index of one of the step's predictions. If it's set, `text` asks that prediction before the actions. */
	ask?: number;
	line: number;
}

export interface Step extends StepIds {
	/** Former IDs of this step, so that saved progress and links still work after a rename. */
	was: string[];
	/** The IDs of the sections that this step follows, in its chapter's `source`. */
	sections?: string[];
	title: string;
	challenge: boolean;
	/** True if the step's commands only prepare the lesson, so the learner doesn't have to wait for them. */
	isSetup?: true;
	/** True if Next passes over the step, unless the lesson is taken in a class or a post. */
	isSideTrip?: true;
	/** The diagram to show when this step begins. */
	view: DiagramName | undefined;
	/** The diagram to show once the step's predictions are answered, because it would give them away. */
	viewAfter?: DiagramName;
	/** The UI elements to reveal in this step. */
	show?: Showable[];
	/** What the picture is about, as the heading names it or as the goals and cards imply. */
	subject?: Subject;
	/** True if the heading names the subject. */
	isSubjectNamed?: true;
	/** The step's point, which the film shows over its result. One line of plain text, with code in backticks. */
	caption?: string;
	/** The captions of single actions, in the film's order. A step has either these or `caption`. */
	actionCaptions?: ActionCaption[];
	/** The story that the film tells for this step. If omitted, the film chooses, unless the step has `actionCaptions`. */
	story?: Story['kind'] | 'none';
	/** IDs, such as D17, of the facts from the source article that this step teaches. */
	covers: string[];
	/** Simulated traffic to start or stop when the step is first entered. */
	visitors?: VisitorsRequest[];
	/** The invariants that apply in this step, without those that it `breaks`. */
	always?: Invariant[];
	blocks: Block[];
	/** Conditions that hide later parts of the step until they're met, in source order. */
	gates?: Gate[];
	/** The main solution, followed by alternatives. The main solution defaults to the commands shown in the step. */
	solutions: Attempt[];
	/** What the main solution and the goals' tests run. Empty lists are left out. */
	uses?: {
		/** The programs' canonical names, such as `docker service ls`, and the scripts' file names. */
		programs?: string[];
		/** The stacks that are deployed. */
		stacks?: string[];
		/** The operands of `cd`. */
		folders?: string[];
	};
	/**
	 * Set if the main solution changes something that no visible card shows. Ask `isPuzzle` or `secrecyOf` (puzzle.ts)
	 * what follows from that.
	 */
	answer?: { hasNoCard?: true; isBehindTurn?: true };
	/** Whether the step has a `solution` fence. */
	ownSolution: boolean;
	/** Wrong solutions, used to test the lesson. Each must fail, and `says`, which may be empty, must appear in the feedback or the output. */
	wrongs: { attempt: Attempt; says: string }[];
	/** Glob patterns that commands' output must match. `command` is the command's index in the step. */
	expects: { command: number; pattern: string; line: number }[];
	line: number;
}

/** A mismatch between a translation and its original. */
export interface TranslationMismatch {
	line: number;
	problem: string;
	/** True if only the original's wording changed. The translation is still used, but may be outdated. */
	isWarning?: true;
}

export interface Lesson {
	/** The version of the lesson format. */
	format: LessonFormat;
	id: string;
	language: LanguageTag;
	title: string;
	summary: string;
	/** What the lesson is based on: a URL, the short name of an article that the course follows, or ''. */
	source: string;
	/** The titles of the sections in the chapter's `source`, by ID. */
	sections?: Record<string, string>;
	minutes: number;
	/** The part of `minutes` that the side trips take. */
	sideMinutes?: number;
	era: EraId;
	cluster: ClusterShape;
	/** The default random seed. Tests also try other seeds, unless `seedFixed` is set. */
	seed: number;
	seedFixed: boolean;
	/** Image repositories that can't be pulled, from the `missing` setting. */
	missingImages?: string[];
	/** True if the Browser tab keeps its connections. Lessons have to ask for that, because older ones rely on new ones. */
	keepsConnections?: true;
	view: DiagramName[];
	/** The ID of the step whose end the lesson's preview shows. */
	preview?: string;
	/** The HTML before the first step. */
	intro: string;
	steps: Step[];
	/** The glossary terms that the text links to, in order of appearance. */
	terms: Term[];
	/** The files that goals read, each with the name used for it in expressions. */
	goalFiles?: [name: string, place: FileLocation][];
	/**
	 * The contents of the lesson's `files` folder, as listed by the author. Needed because folders can't be listed over
	 * HTTP.
	 */
	listedFiles?: string[];
	/** Set if the lesson is an incident. Select a variant with `variantOf` before playing it. */
	incident?: Incident;
	/** Set if the lesson is a project. In a variant, `written` is the original lesson. */
	project?: Pick<Incident, 'variants' | 'written'>;
	/** True for an essay: a standalone page with figures that isn't part of the course. */
	isEssay?: true;
	/** Set by the site build, if it knows its repository. `editUrl` is missing if that doesn't have the lesson's file. */
	repository?: { url: string; editUrl?: string };
	misfits?: TranslationMismatch[];
	/** Parser warnings about suspicious script lines. */
	warnings?: { line: number; problem: string }[];
	/** ID of the chapter in course.yaml. */
	chapter: string;
}

/** Returns the steps that aren't side trips. */
export const mainSteps = <One extends { isSideTrip?: true }>(steps: readonly One[]): One[] =>
	steps.filter(({ isSideTrip }) => !isSideTrip);

/** Returns a step's goals, in order. */
export function checksOf(step: Step): Check[] {
	return step.blocks.filter((block) => block.type === 'check').map(({ check }) => check);
}

/** Returns a step's prediction questions, in order. */
export function predictionsOf(step: Step): Prediction[] {
	return step.blocks.filter((block) => block.type === 'predict');
}

/** Returns a step's predictions and quizzes, in order. */
export function questionsIn(step: Step): BlockOf<'predict' | 'quiz'>[] {
	return step.blocks.filter((block) => block.type === 'predict' || block.type === 'quiz');
}

/** Returns the CEL conditions of a step's `after` and `turn` fences. */
export const awaitedResultsOf = ({ blocks, gates = [] }: Step): string[] => [
	...gates.flatMap(({ awaited }) => (awaited.type === 'result' ? awaited.that : [])),
	...blocks.flatMap(({ turn }) => turn?.that ?? [])
];

/** Returns the commands shown in a step, in order. */
export function commandsOf(step: Step): LessonCommand[] {
	return step.blocks.flatMap((block) => (block.type === 'command' ? [block.command] : []));
}

/** Returns the actions of the step's main solution, or an empty list if it has none. */
export const solutionOf = (step: Step): readonly Action[] => step.solutions[0]?.actions ?? [];

/** Returns the actions of the step's main solution, followed by those of its goals' tests. */
export const actionsOf = (step: Step): Action[] => [
	...solutionOf(step),
	...checksOf(step).flatMap(({ test = [] }) => test)
];

/** Returns the fault text of a fault action or a typed `fault` command, or undefined for other actions. */
export function faultOf(action: Action): string | undefined {
	if (action.type === 'fault') return action.text;
	return action.type === 'command' ? /^fault (.*)/.exec(action.text)?.[1] : undefined;
}

/** Formats an action as a line of a lesson script. */
export function formatAction(action: Action): string {
	if (action.type === 'command') return `${action.node}$ ${action.text}`;
	if (action.type === 'change') return `# ${action.isNew ? 'create' : 'change'} ${action.machine}:${action.path}`;
	if (action.type === 'fault') return `# fault ${action.text}`;
	if (action.until === undefined) return `# wait ${action.ms / 1000}s`;
	return `# until ${action.until}${action.mayRunOut ? ` within ${action.ms / 1000}s` : ''}`;
}
