import { untrack } from 'svelte';
import { hasMovedOn } from '../../../core/lesson/run/step-state.ts';
import { isOfferedIn } from '../../../core/lesson/puzzle.ts';
import { answerKey } from '../../../classroom/progress/progress.ts';
import type { Prediction } from '../../../core/lesson/lesson-types.ts';
import type { Move } from '../../../core/view/move.ts';
import type { ClusterTexts } from '../../../languages/en/cluster.ts';
import { ageOf } from '../../../languages/narration/age.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { useApp } from '../../state/app-state.svelte.ts';
import { savePrediction, verdictOf } from '../../state/step-activity.ts';
import type { Margin, Play, Preview } from '../diagrams/play/play.ts';
import { useOfferedTerminals } from '../faults/offered-terminals.ts';
import { isBusy } from '../../../core/view/machine-access.ts';
import { typeCommand } from '../faults/type-command.ts';
import { commandOf, faultTextOf, typistFor } from '../../../common/move-command.ts';
import { ScalePresses } from './scale-presses.ts';
import {
	EMPTY_MARGIN,
	onlyAsksForReplica,
	questionMargin,
	drawnShapesOf,
	standingOfReasons,
	usesMargin,
	type Asked
} from './step-margin.ts';

/** Lets the rows type into a session's terminals, and show its lesson's step. Create it during component initialisation. */
export class SessionPlay implements Play {
	private readonly app = useApp();
	private readonly isOffered = useOfferedTerminals();
	private readonly presses = new ScalePresses();

	/** @param panel `canBreak` is false if the page offers no faults */
	constructor(private readonly panel: { readonly session: Session; readonly canBreak: boolean }) {
		$effect(() => {
			const { facts, now, time } = this.session;
			if (time.isChanging || !this.offered.scale) return this.presses.drop();
			const due = this.presses.takeDue(facts.cluster.commands, now);
			if (due) untrack(() => this.make(due));
		});
	}

	private get session(): Session {
		return this.panel.session;
	}

	private get texts(): ClusterTexts {
		return CLUSTER_TEXTS[this.app.settings.language];
	}

	private readonly guide = $derived(this.app.workspace.step() && this.app.lessonNav.guide);
	private readonly terminals = $derived.by(() =>
		this.app.offersCommands ? this.session.machines.map(({ name }) => name).filter(this.isOffered) : []
	);

	private readonly offered = $derived.by((): Record<Move['kind'], boolean> => {
		const { session, guide } = this;
		const { seenBy, still } = session.selection;
		// A still and a manager's view don't show the cluster that a command would change.
		const isLive = session.phase === 'live' && !session.stopped && !still && !seenBy && !session.facts.isCopy;
		const [types, breaks] = [isLive && this.terminals.length > 0, isLive && this.panel.canBreak];
		const lesson = guide && this.app.lessonNav.lesson;
		const step = guide?.step;
		return {
			request: types,
			scale: types && isOfferedIn('scale', lesson, step),
			visitors: types && isOfferedIn('visitors', lesson, step),
			power: breaks,
			split: breaks,
			heal: breaks
		};
	});

	get isSlow(): boolean {
		return this.session.playback.shownBeat !== undefined;
	}

	offers(kind: Move['kind']): boolean {
		return this.offered[kind];
	}

	preview(move: Move): Preview {
		const { cluster } = this.session.facts;
		const { shown } = this.session.terminals;
		const preferred = this.terminals.toSorted((a, b) => Number(b === shown) - Number(a === shown));
		const machine = typistFor(move, cluster, preferred);
		const sum = move.kind === 'scale' ? this.presses.sumWith(move) : undefined;
		const command = commandOf(
			sum ?? move,
			cluster.machines.get(machine ?? '')?.era ?? this.session.initial!.recording.era
		);
		if (machine !== undefined && (sum || !isBusy(cluster, machine))) return { command, machine };
		// A fault needs no terminal, or nothing could turn the last machine back on.
		if (faultTextOf(move) !== undefined) return { command };
		const { play, breaking } = this.texts;
		return {
			command,
			obstacle: machine === undefined ? play.noMachine : breaking.look.obstacle({ why: 'busy', machine })
		};
	}

	make(move: Move): void {
		const { session } = this;
		if (move.kind === 'scale' && this.presses.hold(move)) return;
		const { command, machine, obstacle } = this.preview(move);
		if (obstacle !== undefined) return;
		if (machine === undefined) return session.inject(faultTextOf(move)!);
		if (move.kind === 'scale') this.presses.typed(move, command, session.facts.cluster.commands, session.now);
		typeCommand(session, machine, command);
		// The focus stays in the picture, so that no phone opens its keyboard.
		session.terminals.show(machine);
	}

	visitorsAt(port: number): number {
		const everyMs = this.session.facts.cluster.visitors.get(String(port))?.everyMs;
		return everyMs ? Math.round(10_000 / everyMs) / 10 : 0;
	}

	/** The last prediction by pointing that the learner can see. */
	readonly asked = $derived.by((): Asked | undefined => {
		const { guide, session } = this;
		const question = guide?.open.findLast((block): block is Prediction => block.type === 'predict' && !!block.point);
		if (!guide || !question) return undefined;
		const guess =
			guide.question === question ? undefined : (session.notes.answers[answerKey(guide.step, question)]?.choice ?? -1);
		return { question, guess, result: verdictOf(session, guide.step, question) };
	});

	/** The clock in whole seconds, so that the reasons aren't looked at in every frame. */
	private readonly second = $derived.by(() => Math.floor(this.session.now / 1000) * 1000);
	private readonly standing = $derived.by(
		() => this.asked && standingOfReasons(this.asked, this.session.facts.cluster, this.second)
	);
	private readonly age = $derived.by(() =>
		this.standing === 'dated' ? ageOf(this.second - this.asked!.result!.at!, this.app.settings.language) : undefined
	);

	readonly margin = $derived.by((): Margin | undefined => {
		const { guide, asked, session, texts } = this;
		if (!guide || !usesMargin(guide.step)) return undefined;
		const { step } = this.app.lessonNav;
		const steps = session.facts.lessonState?.steps;
		// The goals of a step that the learner has left aren't checked anymore.
		if (steps?.[step]?.done && hasMovedOn({ steps }, step)) return EMPTY_MARGIN;
		const shapes = drawnShapesOf(guide.step, guide.goals, steps?.[step]);
		// Dated reasons make way for a goal.
		const isUrgent = asked?.result ? this.standing === 'fresh' : asked?.guess === undefined;
		if (asked && this.standing !== 'over' && (shapes.length === 0 || isUrgent))
			return questionMargin(asked, session.facts.cluster, texts, this.age);
		return { ...EMPTY_MARGIN, heading: shapes.length > 0 ? texts.play.goalHeading : '', shapes };
	});

	get isMarginDeferred(): boolean {
		const { guide, asked } = this;
		return guide !== undefined && onlyAsksForReplica(guide.step) && asked?.guess === undefined;
	}

	choose(index: number): void {
		savePrediction(this.session, this.guide!.step, this.asked!.question, index);
	}
}
