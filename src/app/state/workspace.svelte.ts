import type { Component, Snippet } from 'svelte';
import type { DiagramName } from '../../core/lesson/lesson-types.ts';
import type { Question } from '../../core/sandbox/answer.ts';
import type { Area } from '../work/saving/ui-state.ts';
import { saveValue, loadValue } from '../storage/storage.ts';
import type { DiagramChoice } from './diagram-choice.svelte.ts';

/** The panels that stay closed until a step or the learner opens them. */
export type OptionalPanel = 'log' | 'beliefs' | 'disks' | 'images' | 'timeline';

/** The properties of the current step that determine which panels are open. */
export interface ShownStep {
	/** Uniquely identifies the lesson and step, independent of the language. */
	key: string;
	show: readonly string[];
	/** True for a puzzle, in which the learner has to find the commands. A phone's layout has few controls anyway. */
	isQuiet?: boolean;
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

/** Tracks which panes, panels and dialogs are visible. */
export class Workspace {
	/** The selected pane on a small screen. In the narrow layout, 'diagram' enlarges the diagram. */
	area = $state<Area>('lesson');
	/** The pane that a low window shows beside the lesson text. */
	companion = $state<'terminal' | 'diagram' | undefined>();
	enlarged = $state<'terminal' | 'diagram' | undefined>();
	/** A large copy of the step's figure, which covers the stage until the learner asks for a diagram. */
	figure = $state.raw<Snippet>();
	/** The film of a test, which takes the diagram's place until it's closed. */
	testShow = $state.raw<{ picture: Snippet; close: () => void }>();
	keysOpen = $state(false);
	/** The open search dialog, and any text that was typed while it was loading. */
	search = $state.raw<{ Dialog: Component<{ typed: string }>; typed: string } | undefined>();
	/** "Ask for help", which a live class offers while a lesson is open. */
	askForHelp = $state.raw<{ text: string; detail: string; run: () => void } | undefined>();
	/** The handler for the hint shortcut (Alt+H), set by the current step. */
	onHint: (() => void) | undefined;
	/** Opens "Compare with a solution". Undefined where that isn't offered. */
	onCompare = $state.raw<() => void>();
	/** Answers a machine's "What if?". Undefined where that isn't offered. */
	onWhatIf = $state.raw<(question: Question) => void>();
	/** The handler for the shortcuts that do what Back and Next do, set by the lesson's footer. */
	onTurn: ((by: 1 | -1) => void) | undefined;
	/** True in the narrow layout, which shows the diagram beside any other pane. */
	isDiagramOnTop = false;
	/** False for a real swarm, which doesn't provide the data for the optional panels. */
	hasExtras = true;

	/** The diagram of the moment that is being shown, which is in front of all others meanwhile. */
	ofMoment = $state<DiagramName>();
	/** The optional panels that the learner has opened. */
	private chosen = $state.raw(loadValue('extras', isList) ?? []);
	/** For each panel, the key of the step in which the learner last closed it. */
	private closedIn = $state<Partial<Record<OptionalPanel, string>>>({});

	/**
	 * @param step returns the current step, or undefined outside lessons
	 * @param hidesCause returns `isCauseHidden`
	 */
	constructor(
		readonly step: () => ShownStep | undefined,
		readonly diagram: DiagramChoice,
		private readonly hidesCause: () => boolean = () => false
	) {}

	/** The displayed diagram. */
	get focus(): DiagramName {
		return this.ofMoment ?? this.diagram.current;
	}

	/** True while the controls that a puzzle doesn't need wait in menus. */
	get isQuiet(): boolean {
		return this.step()?.isQuiet ?? false;
	}

	/** Shows the diagram that the learner asked for, and removes whatever covers it. */
	choose(name: DiagramName): void {
		this.diagram.choose(name);
		this.testShow?.close();
		this.figure = this.ofMoment = undefined;
	}

	isOpen(extra: OptionalPanel): boolean {
		if (!this.hasExtras || ((extra === 'timeline' || extra === 'images') && this.isCauseHidden)) return false;
		return this.isAsked(extra) || this.chosen.includes(extra);
	}

	private isAsked(extra: OptionalPanel): boolean {
		const step = this.step();
		return step !== undefined && step.show.includes(extra) && this.closedIn[extra] !== step.key;
	}

	/** True if the timeline and image panels must stay closed, because they'd reveal an incident's or a puzzle's cause. */
	get isCauseHidden(): boolean {
		return this.hidesCause();
	}

	/** Opens or closes a panel, and saves the choice. A closed panel reopens when another step requests it. */
	setOpen(extra: OptionalPanel, on: boolean): void {
		const others = this.chosen.filter((one) => one !== extra);
		// The disks take the place of Raft's other panels, and have no switch of their own.
		if (on && (extra === 'log' || extra === 'beliefs')) this.closedIn.disks = this.step()?.key ?? '';
		this.chosen = on ? [...others, extra] : others;
		this.closedIn[extra] = on ? '' : (this.step()?.key ?? '');
		saveValue('extras', this.chosen);
	}

	/** Shows a diagram without hiding the lesson text. */
	showDiagram(name?: DiagramName): void {
		if (name) this.diagram.bring(name);
		this.testShow?.close();
		this.figure = undefined;
		this.companion = 'diagram';
		if (this.area === 'terminal' && !this.isDiagramOnTop) this.area = 'diagram';
		if (this.enlarged === 'terminal') this.enlarged = undefined;
	}

	/** Shows the terminal pane. On a phone, it replaces the lesson. */
	showTerminal(): void {
		this.area = 'terminal';
		if (this.enlarged === 'diagram') this.enlarged = undefined;
	}

	showLesson(): void {
		this.area = 'lesson';
		this.enlarged = undefined;
	}
}
