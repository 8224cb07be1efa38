import type { DiagramName } from '../../core/lesson/lesson-types.ts';

/** What the open lesson, sandbox or embed asks of the diagrams. */
export interface DiagramSetting {
	/** Identifies the current step. A sandbox or a post counts as one long step. */
	scene: string;
	/** The diagrams that can be drawn, with the lesson's or the embed's own first. */
	available: readonly DiagramName[];
	/** The diagram that the step's author has named. */
	ofStep?: DiagramName | undefined;
	/** True if the author needs the diagram to stay, although the step names none. */
	isHeld?: boolean;
	/** True if events change nothing at all, because an embed's author has listed its diagrams. */
	isFixed?: boolean;
}

interface Request {
	name: DiagramName;
	scene: string | undefined;
}

/**
 * The one rule that chooses the main diagram, in lessons, sandboxes, embeds, posts and the projector. The first of
 * these wins:
 *
 * 1. what a "Show me" link or an event has brought forward in this step
 * 2. what the learner has chosen in this step
 * 3. what the step names
 * 4. what the learner has chosen since the last step that named a diagram
 * 5. the lesson's or the embed's first diagram
 *
 * Events only bring a diagram forward if neither the learner nor the author has decided for this step.
 */
export class DiagramChoice {
	/** `over` is the step's diagram at the time, because a step's second diagram replaces what was brought before it. */
	private brought = $state.raw<Request & { over: DiagramName | undefined }>();
	private chosen = $state.raw<Request>();
	/** The diagrams in which something has happened since they were last displayed. */
	unseen = $state.raw<readonly DiagramName[]>([]);

	constructor(private readonly setting: () => DiagramSetting) {}

	get current(): DiagramName {
		const { scene, available, ofStep } = this.setting();
		const { brought, chosen } = this;
		const wishes = [
			brought?.scene === scene && brought.over === ofStep ? brought.name : undefined,
			chosen?.scene === scene ? chosen.name : undefined,
			ofStep,
			chosen?.name
		];
		return wishes.find((name) => name && available.includes(name)) ?? available[0]!;
	}

	/** The diagram that the learner has chosen, which is saved with the session. */
	get saved(): DiagramName | undefined {
		return this.chosen?.name;
	}

	/** Starts afresh, for another cluster. Events and steps can replace `saved`, like a choice from an earlier step. */
	reset(saved?: DiagramName): void {
		this.brought = undefined;
		this.unseen = [];
		this.chosen = saved && { name: saved, scene: undefined };
	}

	/** Call this whenever a step begins, also if it's restarted. */
	enterStep(namesDiagram: boolean): void {
		this.brought = undefined;
		if (namesDiagram) this.chosen = undefined;
	}

	/** Shows the diagram whose tab the learner has picked. */
	choose(name: DiagramName): void {
		const { scene } = this.setting();
		this.brought = undefined;
		this.chosen = { name, scene };
	}

	/** Shows a diagram until the step ends, or something happens that belongs in another one. */
	bring(name: DiagramName): void {
		const { scene, ofStep } = this.setting();
		this.brought = { name, scene, over: ofStep };
	}

	/** Reacts to an event that belongs in the diagram `subject`, or in whichever one was displaced ('back'). */
	follow(subject: DiagramName | 'back'): void {
		const { scene, ofStep, isHeld, isFixed } = this.setting();
		if (isFixed || subject === this.current) return;
		if (subject === 'back' || ofStep || isHeld || this.chosen?.scene === scene) this.brought = undefined;
		else this.bring(subject);
	}

	/** Notes that something has happened in a diagram, unless it's the displayed one. */
	markUnseen(name: DiagramName): void {
		if (name !== this.current && !this.unseen.includes(name)) this.unseen = [...this.unseen, name];
	}

	markSeen(name: DiagramName): void {
		if (this.unseen.includes(name)) this.unseen = this.unseen.filter((other) => other !== name);
	}
}
