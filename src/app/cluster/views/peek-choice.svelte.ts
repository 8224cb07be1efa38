import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { Size } from '../diagrams/frame/size.svelte.ts';
import type { DisplayedCluster } from './displayed-cluster.ts';
import { loadOf, needsWholeWidth, peeksFor, sideLayout, type SideLayout } from './peeks.ts';

/** The narrowest main diagram, in px, that has small diagrams beside it. */
const MIN_MAIN_WIDTH = 530;
/** The width, in px, that Raft needs per manager during a partition to show the votes below each one. */
const SPLIT_MANAGER_WIDTH = 210;

/** The lowest stage, in px, that can spare a line for Raft below the main diagram. */
const MIN_HEIGHT_WITH_LINE = 250;

export interface PeekChoice {
	/** The diagrams to show with the main one, or undefined if there are none. */
	readonly layout: SideLayout | undefined;
	/** True while the small diagrams' contents could give away a prediction's answer. */
	readonly isVeiled: boolean;
	/** Svelte action for the element that the main diagram shares with the small ones. */
	observe: Size['observe'];
	/** Reports that the main diagram has to scroll. */
	makeWay(): void;
}

/** Keeps track of which small diagrams the stage shows. */
export function peekChoice(
	app: AppState,
	session: Session,
	shown: () => { main: DiagramName | undefined; drawn: DisplayedCluster | undefined }
): PeekChoice {
	const { settings, workspace, lessonNav } = app;
	const area = new Size();
	const main = $derived(shown().main);
	const drawn = $derived(shown().drawn);
	const load = $derived(drawn ? loadOf(drawn('changes')) : { nodes: 0, tasks: 0 });

	const splitManagers = $derived.by(() => {
		if (main !== 'raft' || !drawn) return 0;
		// A story keeps its width, also in the moments before and after its partition.
		const clusters = session.selection.still?.frames ?? [drawn('changes')];
		return clusters.find(({ partition }) => partition.length > 0)?.managers().length ?? 0;
	});
	const minWidth = $derived(Math.max(MIN_MAIN_WIDTH, splitManagers * SPLIT_MANAGER_WIDTH) * settings.scale);

	/** What decides whether the main diagram fits. Replicas only gets another chance when it has fewer `boxes`. */
	const scene = $derived(
		[
			main,
			area.width,
			area.height,
			main === 'replicas' ? workspace.isOpen('images') : lessonNav.step,
			main === 'raft' && [workspace.isOpen('log'), workspace.isOpen('beliefs'), splitManagers]
		].join()
	);
	const boxes = $derived(main === 'replicas' ? load.nodes + load.tasks : 0);
	/** The situation in which the main diagram didn't fit. It's remembered, because making way removes the evidence. */
	let overflow = $state.raw<{ scene: string; boxes: number }>();

	const names = $derived.by(() => {
		if (!drawn || !main || settings.sizes.peeks === 0 || !workspace.isOpen('peeks')) return [];
		return peeksFor(drawn('changes'), {
			main,
			diagrams: app.diagrams,
			demand: workspace.peekDemand,
			isIncident: session.initial?.lesson?.incident !== undefined,
			isCrowded:
				needsWholeWidth(load) ||
				settings.asText ||
				area.width - settings.sizes.peeks < minWidth ||
				(overflow?.scene === scene && boxes >= overflow.boxes)
		});
	});

	const managers = $derived(drawn?.('changes').managers().length ?? 0);
	const layout = $derived.by(() => {
		const side = sideLayout(names, managers);
		const hasRoomForLine = side.hasRaftLine && area.height >= MIN_HEIGHT_WITH_LINE * settings.scale;
		return side.thumbnails.length > 0 || hasRoomForLine ? side : undefined;
	});

	return {
		get layout() {
			return layout;
		},
		get isVeiled() {
			return workspace.step() !== undefined && lessonNav.guide.isAsked && workspace.peekDemand !== 'step';
		},
		observe: area.observe,
		makeWay() {
			// Raft's line alone never makes way: when it appears, the diagram is too tall until it has been laid out again.
			if (layout?.thumbnails.length) overflow = { scene, boxes };
		}
	};
}
