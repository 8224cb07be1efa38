import type { Component } from 'svelte';
import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { Area } from '../../work/saving/desk.ts';
import { keep, kept } from '../../work/storage/storage.ts';

/** What's closed until a step asks for it or the learner opens it. */
export type Extra = 'peeks' | 'log' | 'beliefs' | 'images' | 'timeline';

/** The step in view, as far as it decides what's open. */
export interface ShownStep {
	/** The same in every language, and different for each step of each lesson. */
	key: string;
	show: readonly string[];
	/** The timeline and the images would give an incident's cause away. */
	isVeiled?: boolean;
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

/** What's in view around the lesson, and what's open above it. */
export class Workspace {
	/** The large diagram. */
	focus = $state<DiagramName>('replicas');
	/** What a small screen shows. */
	area = $state<Area>('lesson');
	/** What a small screen shows with the lesson's text: below it, or beside it. */
	companion = $state<'terminal' | 'diagram' | undefined>();
	enlarged = $state<'terminal' | 'diagram' | undefined>();
	keysOpen = $state(false);
	/** The search, while it's open, with what was typed before it had loaded. */
	search = $state.raw<{ Dialog: Component<{ typed: string }>; typed: string } | undefined>();
	/** What H does: the step in view says so. */
	onHint: (() => void) | undefined;
	/** A real swarm doesn't tell what they show. */
	hasExtras = true;

	/** What the learner has opened. */
	private chosen = $state.raw(kept('extras', isList) ?? []);
	/** What they've closed although a step asks for it: the step's key for each. */
	private closedIn = $state<Partial<Record<Extra, string>>>({});

	/** @param step undefined outside lessons */
	constructor(readonly step: () => ShownStep | undefined = () => undefined) {}

	isOpen(extra: Extra): boolean {
		const step = this.step();
		if (!this.hasExtras || ((extra === 'timeline' || extra === 'images') && step?.isVeiled)) return false;
		const isAsked = step !== undefined && step.show.includes(extra) && this.closedIn[extra] !== step.key;
		return isAsked || this.chosen.includes(extra);
	}

	/** The learner's choice, which is stored. What they've closed opens again when another step asks for it. */
	setOpen(extra: Extra, on: boolean): void {
		const others = this.chosen.filter((one) => one !== extra);
		this.chosen = on ? [...others, extra] : others;
		this.closedIn[extra] = on ? '' : (this.step()?.key ?? '');
		keep('extras', this.chosen);
	}

	/** Brings a diagram onto the screen. If the lesson's text is in view, it stays there. */
	showDiagram(name: DiagramName = this.focus): void {
		this.focus = name;
		this.companion = 'diagram';
		if (this.area === 'terminal') this.area = 'diagram';
		if (this.enlarged === 'terminal') this.enlarged = undefined;
	}

	/** Brings the terminal's pane onto the screen. On a phone, it takes the lesson's place. */
	showTerminal(): void {
		this.area = 'terminal';
		if (this.enlarged === 'diagram') this.enlarged = undefined;
	}

	/** Brings the lesson's text onto the screen. */
	showLesson(): void {
		this.area = 'lesson';
		this.enlarged = undefined;
	}
}
