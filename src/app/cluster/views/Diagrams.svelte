<!-- @component The diagram panel, which shows the selected diagram below its tabs. -->
<script lang="ts">
	import { untrack, type Component } from 'svelte';
	import { fromAction } from 'svelte/attachments';
	import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
	import { deferredValue } from '../../ui/dom/next-task.svelte.ts';
	import { highlightMarks } from '../diagrams/frame/highlight-marks.ts';
	import { providePanelSizes, Size } from '../diagrams/frame/size.svelte.ts';
	import IdleMachines from '../diagrams/frame/IdleMachines.svelte';
	import { provideStage } from '../diagrams/frame/stage.ts';
	import { providePlay } from '../diagrams/play/play.ts';
	import MomentStill from '../explanation/MomentStill.svelte';
	import { isBroken } from '../faults/is-broken.ts';
	import LazyMarkMenu from '../faults/LazyMarkMenu.svelte';
	import { lineStart } from '../faults/line-start.ts';
	import { longPress } from '../faults/long-press.ts';
	import { FAULT_TOOLS } from '../faults/lazy.ts';
	import MarginText from '../play/MarginText.svelte';
	import { SessionPlay } from '../play/session-play.svelte.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { viewerOf } from '../../simulation/session/viewpoint.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { MIN_DIAGRAM_HEIGHT } from '../../settings/layout.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { TIMELINE_TEXT } from '../time/lazy.ts';
	import { ContentHeight } from './content-height.svelte.ts';
	import DiagramBar from './DiagramBar.svelte';
	import type { DisplayedCluster } from './displayed-cluster.ts';
	import { panelHeight } from './panel-height.ts';
	import LiveDiagram from './LiveDiagram.svelte';
	import PictureKeys from './PictureKeys.svelte';
	import { playSlowMotion } from './slow-motion.svelte.ts';
	import { VIEWPOINTS } from './lazy.ts';
	import { highlightsFor } from '../../simulation/session/highlights.ts';
	import { scrollToMark } from './scroll-to-mark.ts';

	interface Props {
		session: Session;
		/** Maximum height of the panel in px, including the toolbar. If undefined, the panel fills its parent. */
		room?: number | undefined;
		/** True if the drawing grows to fill the panel. It must not change. */
		isStage?: boolean;
		hasBar?: boolean;
		/** Annotates the drawing in an incident's debrief. */
		Clues?: Component<{ session: Session; diagram: HTMLElement }> | undefined;
		/** If set, clicking a machine calls this function instead of opening its menu, and faults can't be injected. */
		onmachine?: ((machine: string) => void) | undefined;
	}

	let { session, room, isStage = false, hasBar = true, Clues, onmachine }: Props = $props();
	const { settings, workspace, lessonNav, views } = useApp();
	let hasFaults = $derived(!session.isCauseHidden && isBroken(session.facts.cluster));
	let isDebrief = $derived(
		session.phase === 'live' && session.initial?.lesson?.incident !== undefined && !session.isCauseHidden
	);

	const play = new SessionPlay({
		get session() {
			return session;
		},
		get canBreak() {
			return !onmachine;
		}
	});
	providePlay(play);
	/** What the open prediction asks the learner to point at. */
	let pointAt = $derived(play.asked?.guess === undefined ? play.asked?.question.point?.at : undefined);
	$effect(() => {
		if (!pointAt) return;
		const best = ({ node: 'replicas', replica: 'ingress', side: 'raft' } as const)[pointAt];
		untrack(() => lessonNav.guide.step.view ?? workspace.diagram.bring(best));
	});

	let menu = $state.raw<{ machine: string; mark: Element } | undefined>();
	function onmenu(machine: string, mark: Element): void {
		const service = mark.getAttribute('data-service');
		if (service) session.selection.selectService(service);
		if (mark.hasAttribute('data-selects')) return;
		if (onmachine && !mark.matches('[data-task], [data-menu]')) onmachine(machine);
		else menu = { machine, mark };
	}
	/** Set while the partition tool is active. `start` is the drag's start point if a drag activated the tool. */
	let cutting = $state.raw<{ start: { x: number; y: number } | undefined } | undefined>();
	let drawing = $state<HTMLElement>();

	let viewer = $derived(viewerOf(session.selection.seenBy, session.facts.cluster));
	const actual: DisplayedCluster = (level) => session.selection.still?.cluster ?? session.facts.clusterWith(level);
	/** The part of the cluster that an incident reveals or that one manager knows. It's rebuilt after every event. */
	let restricted = $derived.by(() => {
		if (session.isCauseHidden) return VIEWPOINTS.current?.incidentView(actual('all'), viewer);
		return viewer ? VIEWPOINTS.current?.managerView(actual('all'), viewer) : undefined;
	});
	const displayed: DisplayedCluster = (level) => restricted ?? actual(level);
	let drawn = $derived(session.machines.length === 0 || (session.isCauseHidden && !restricted) ? undefined : displayed);

	// Render the diagram one browser task after a new lesson step, because rendering both at once would delay keyboard
	// input.
	const stepDrawn = deferredValue(() => lessonNav.step);
	let before: DiagramName | undefined;
	/** The name of the displayed diagram. It's undefined during the first render, which only creates the toolbar. */
	let large = $derived((before = stepDrawn.current === lessonNav.step ? workspace.focus : before));

	const live = playSlowMotion(() => ({ session, name: large, element: drawing, isWhole: !restricted }));

	const place = new Size();
	providePanelSizes(() => place);
	// svelte-ignore state_referenced_locally
	if (isStage) provideStage({ machines });
	/** Diagrams use their phone layout if the panel is narrower than this many px. */
	const NARROW = 480;
	let narrow = $derived(settings.touch || (place.width > 0 && place.width < NARROW));
	const head = new Size(0, 40);
	const foot = new Size();

	/** Ignore the diagram's height during startup, and while lesson steps are being played automatically. */
	let isSettled = $derived(session.phase === 'live' && !lessonNav.isSkipping);
	/**
	 * The panel may only shrink when this key changes, which happens on a new lesson step or a change of the page layout.
	 */
	let arrangement = $derived(
		[
			workspace.step()?.key ?? large,
			stepDrawn.current,
			isSettled,
			settings.asText,
			settings.scale,
			head.width,
			foot.height,
			workspace.isOpen('images'),
			workspace.isOpen('log'),
			workspace.isOpen('beliefs')
		].join()
	);
	let heldFor = '';
	let held = $state(MIN_DIAGRAM_HEIGHT * settings.scale);
	const content: ContentHeight = new ContentHeight((height) => {
		if (room === undefined || !isSettled) return;
		held = Math.max(MIN_DIAGRAM_HEIGHT * settings.scale, panelHeight(held, height, arrangement !== heldFor));
		heldFor = arrangement;
	});
	$effect(() => {
		void [arrangement, room];
		content.measureSoon();
	});
	let most = $derived(room === undefined ? undefined : Math.max(0, room - head.height - foot.height));
	let height = $derived(most && Math.min(most, held));
	const pixels = (value: number | undefined): string | undefined => (value === undefined ? undefined : `${value}px`);

	let area: HTMLElement;
	// Redraw the highlights after every change, because the highlighted elements may have moved or been replaced.
	$effect(() => {
		void [session.facts.present, large, settings.asText, settings.sizes, place.width];
		highlightMarks(area, session.selection.highlights);
		if (!session.selection.highlights) return;
		// Repeat after two frames, because a newly opened diagram measures itself in the first frame and moves its elements
		// in the second.
		let frame = requestAnimationFrame(() => {
			frame = requestAnimationFrame(() => highlightMarks(area, session.selection.highlights));
		});
		return () => cancelAnimationFrame(frame);
	});

	/** The most recent fault, or undefined if a command or lesson step has followed it. */
	let fault = $derived.by(() => {
		const last = session.facts.timeline.moments.at(-1);
		return last?.kind === 'fault' && !session.isCauseHidden ? last : undefined;
	});
	/** How long to wait for a newly opened diagram to finish its layout, in ms. */
	const DRAWN_MS = 400;
	$effect(() => {
		if (!fault) return;
		const { text } = fault;
		const timer = setTimeout(() => {
			const things = text.split(' ').flatMap((word) => session.selection.names.inText(word));
			scrollToMark(area.querySelector('.focus')!, highlightsFor(things, session.facts.cluster));
		}, DRAWN_MS);
		return () => clearTimeout(timer);
	});
	let machineCount = 0;
	// Bring an added machine into view. It's the last row, which may be below the panel's edge.
	$effect(() => {
		const { machines } = session;
		const isAdded = machineCount > 0 && machines.length > machineCount && session.terminals.offersMachines();
		machineCount = machines.length;
		if (!isAdded) return;
		const timer = setTimeout(() => {
			const highlights = highlightsFor([{ kind: 'machine', machine: machines.at(-1)!.name }], session.facts.cluster);
			scrollToMark(area.querySelector('.focus')!, highlights);
		}, DRAWN_MS);
		return () => clearTimeout(timer);
	});
</script>

{#snippet machines()}
	<!-- The machines' labels describe swarm mode, so standalone Swarm goes without them. -->
	{#if drawn && session.shape?.classic === undefined}
		<IdleMachines
			source={{ cluster: displayed('changes') }}
			machines={session.machines}
			language={settings.language}
			onfocus={(seq) => session.selection.pinOnHover(seq)}
			{onmenu}
		/>
	{/if}
{/snippet}

<!-- Hide the diagrams while the simulation is catching up, because they'd show an outdated state. -->
<section
	style:visibility={session.preview && 'hidden'}
	class={['diagrams', { reveals: !workspace.step()?.show.includes('controls'), fills: room === undefined }]}
	id="diagram"
	aria-label={settings.t.pane.diagram}
	tabindex="-1"
>
	<div {@attach head.observe}>
		{#if hasBar}
			<DiagramBar {session} oncut={() => (cutting = { start: undefined })}>
				{#if hasFaults && FAULT_TOOLS.current}<FAULT_TOOLS.current.BrokenButton {session} />{/if}
			</DiagramBar>
		{/if}
		{#if viewer && VIEWPOINTS.current}<VIEWPOINTS.current.ViewerNote {session} {viewer} />{/if}
	</div>
	<div
		class="area"
		style:height={pixels(height)}
		style:--unzoom={1 / settings.scale}
		bind:this={area}
		{@attach fromAction(longPress, () => onmenu)}
	>
		<div class="place" bind:this={drawing}>
			<!--
				This wrapper always has the maximum height, so that a diagram's layout doesn't depend on the diagram's own
				height.
			-->
			<div class="most" style:height={pixels(most)}>
				<!-- The text view is focusable so that keyboard users can scroll it. -->
				<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
				<div
					class="focus"
					{@attach place.observe}
					{@attach content.observe}
					{@attach fromAction(
						lineStart,
						() => (start) =>
							(cutting = onmachine || settings.asText || session.machines.length < 2 ? undefined : { start })
					)}
					style:user-select={cutting ? 'none' : undefined}
					style:zoom={settings.scale === 1 ? undefined : settings.scale}
					role={hasBar ? 'tabpanel' : 'group'}
					tabindex={settings.asText ? 0 : undefined}
					aria-label={settings.t.diagramNames[workspace.focus][0]}
				>
					{#if drawn && large}
						{#if settings.asText}<MarginText {play} texts={CLUSTER_TEXTS[settings.language]} />{/if}
						<LiveDiagram
							{session}
							name={large}
							canLook={hasBar}
							form={settings.asText ? 'text' : 'full'}
							{narrow}
							{live}
							{drawn}
							{onmenu}
						/>
						{#if settings.asText && hasFaults && FAULT_TOOLS.current}
							<div class="broken page-sized"><FAULT_TOOLS.current.BrokenList {session} /></div>
						{/if}
						{#if settings.asText && (settings.touch || settings.layout === 'sheet') && workspace.isOpen('timeline')}
							{const text = $derived(TIMELINE_TEXT.current)}
							{#if text}<text.default {session} />{/if}
						{/if}
					{/if}
				</div>
				<PictureKeys />
			</div>
			{#if content.hasMore}<div class="below"><Icon name="chevron-down" size={14} /></div>{/if}
			{#if session.selection.still}<MomentStill still={session.selection.still} />{/if}
		</div>
		<!-- Screen readers have the figure in the lesson. -->
		{#if isStage && workspace.figure && !settings.asText && !session.selection.still}<div
				class="cover"
				aria-hidden="true"
			>
				{@render workspace.figure()}
			</div>{/if}
	</div>
	<div {@attach foot.observe}>
		<!-- A phone's strip has no height to spare, so there the button waits until the diagram is enlarged. -->
		{#if session.terminals.offersMachines() && hasBar}
			<div class="adding">
				{#if views.addMachine.current}<views.addMachine.current.default {session} />{/if}
			</div>
		{/if}
		{#if isDebrief && hasBar && !viewer && drawing && Clues}<Clues {session} diagram={drawing} />{/if}
	</div>
	{@render workspace.testShow?.picture()}
</section>
{#if menu}
	<LazyMarkMenu
		{session}
		machine={menu.machine}
		mark={menu.mark}
		canBreak={!onmachine}
		onclose={() => (menu = undefined)}
	/>
{/if}
{#if cutting && drawing && FAULT_TOOLS.current}
	<FAULT_TOOLS.current.CutTool {session} {drawing} start={cutting.start} onclose={() => (cutting = undefined)} />
{/if}

<style>
	.diagrams {
		position: relative;
		display: flex;
		flex: none;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
	}

	.area {
		position: relative;
		display: flex;
		min-height: 0;
	}

	.fills,
	.fills .area {
		flex: 1;
	}

	.cover {
		position: absolute;
		z-index: 6;
		inset: 0;
		display: grid;
		align-content: safe center;
		padding: 0.5rem 1.5rem;
		overflow: clip;
		background: var(--paper);
	}

	.area:focus-within .cover {
		display: none;
	}

	.place {
		position: relative;
		flex: 1;
		min-width: 0;
		overflow: clip;
	}

	.most {
		position: absolute;
		inset: 0;
		display: flex;
	}

	.focus {
		position: relative;
		flex: 1;
		min-width: 0;
		overflow: auto;
		background-color: var(--paper);
		/* A triangular grid of dots. The dots are 24 px apart, and the rows 20.8 px. */
		background-image:
			radial-gradient(circle, var(--lattice) 1px, transparent 1.4px),
			radial-gradient(circle, var(--lattice) 1px, transparent 1.4px);
		background-position:
			0 0,
			12px 20.8px;
		background-size: 24px 41.6px;
	}

	/* Undo the diagram's zoom for elements that are sized in rem, because the page's font size already scales them. */
	.area :global(.page-sized) {
		zoom: var(--unzoom);
	}

	.focus:focus-visible {
		outline-offset: -2px;
	}

	/* A hint that the diagram continues below the visible area. */
	.below {
		position: absolute;
		inset: auto 0 0;
		display: grid;
		place-content: end center;
		height: 1.25rem;
		background: linear-gradient(transparent, var(--paper) 70%);
		color: var(--ink-2);
		pointer-events: none;
	}

	/* The height is fixed, so that the rows don't move when the button has loaded. */
	.adding {
		display: flex;
		justify-content: center;
		align-items: center;
		height: var(--hit);
		background: var(--paper);
	}

	.broken {
		max-width: 34rem;
		margin: 1rem;
		padding: 0.75rem 1rem 1rem;
		border: 1px solid var(--bad-ink);
		border-radius: 6px;
		background: var(--panel);
	}

	.area :global(.pointed-ring) {
		display: inline;
		fill: none;
		pointer-events: none;
	}

	.area :global(.pointed-ring.outline) {
		stroke: var(--outline);
		stroke-width: 4.2px;
	}

	.area :global(.pointed-ring.fill) {
		stroke: var(--honey);
		stroke-width: 3px;
	}

	.area :global([data-pointed]) {
		background: var(--honey-soft);
		box-shadow: inset 4px 0 0 var(--honey);
	}
</style>
