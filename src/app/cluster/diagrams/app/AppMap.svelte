<!--
	@component Draws simulated visitors, ports, proxies and services in the order that a request passes through them,
	grouped by stack. Clicking a stack collapses or expands it.
-->
<script lang="ts">
	import { max } from 'd3';
	import { untrack } from 'svelte';
	import { SvelteMap } from 'svelte/reactivity';
	import { collapseStacks } from '../../../../core/view/app/collapse-stacks.ts';
	import type { AppNote } from '../../../../languages/narration/app-text.ts';
	import type { AppViewModel } from '../../../../core/view/app/app.ts';
	import type { Subject } from '../../../../core/view/subject.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { isStrip, type DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import { availableSpace } from '../frame/size.svelte.ts';
	import { MotionState } from '../frame/motion-state.svelte.ts';
	import { translate } from '../motion.ts';
	import { useLastAction } from '../rows/last-action.svelte.ts';
	import LastAction from '../rows/LastAction.svelte';
	import AppCard from './AppCard.svelte';
	import AppDots from './AppDots.svelte';
	import AppLine from './AppLine.svelte';
	import AppStack from './AppStack.svelte';
	import { arrange, layoutKey } from './arrange.ts';
	import { captionOf, linkLabels } from './labels.ts';

	interface Props extends Omit<DrawingProps<AppViewModel>, 'now'> {
		subject: Subject;
		notes: readonly AppNote[];
		sentence: string;
	}

	let { view, notes, sentence, size, speed, playing, language, subject, onfocus, onmenu }: Props = $props();
	const NOTE = { line: 16, margin: 14 };
	/** The last action's line is as high as in the rows, and shares the map's top margin. */
	const ACTION = { height: 20, shift: 14 };
	const action = useLastAction();
	const room = availableSpace(
		untrack(() => size),
		960,
		420
	);
	/** A few cards grow on the stage. The zoom isn't searched for, because each attempt would need dagre. */
	let zoom = $derived.by(() => {
		const isSmall = view.boxes.length <= 3 && view.stacks.length === 0;
		const [width, height] = isSmall ? [900, 280] : [1300, 410];
		return room.isStage && view.boxes.length <= 5 && room.width >= width && room.height >= height ? 1.4 : 1;
	});
	let space = $derived({ width: Math.floor(room.width / zoom), height: Math.floor(room.height / zoom) });
	const motion = new MotionState();
	const chosen = new SvelteMap<string, boolean>();

	let texts = $derived(CLUSTER_TEXTS[language]);
	let isPhone = $derived(size === 'phone' || space.width < 480);
	let noteLines = $derived(space.width < 700 ? 3 : 2);
	let isLow = $derived(isStrip(size, space.height));
	let top = $derived(action && !isLow ? ACTION.shift : 0);
	let actionLine = $derived({ x: 12, y: 0, width: space.width - 24, height: top && ACTION.height });
	let mapHeight = $derived(space.height - top - (isLow ? 0 : NOTE.line) - 10);
	// A link without a target is only drawn while its requests are failing.
	let whole = $derived({ ...view, links: view.links.filter(({ to, isFailing }) => to !== '' || isFailing) });
	let structure = $derived(layoutKey(whole));
	let layout = $derived.by(() => {
		void structure;
		return arrange(
			untrack(() => whole),
			{ width: space.width, height: mapHeight, isPhone, isStrip: isLow },
			chosen,
			texts
		);
	});
	let shown = $derived(collapseStacks(whole, layout.folded));
	let labels = $derived(linkLabels(shown, layout, texts));
	let bottom = $derived(
		Math.max(layout.height, max([...labels.values()].flat(), ({ y, height }) => y + height + 2) ?? 0)
	);
	let caption = $derived.by(() => {
		const most = isLow ? Math.floor((mapHeight - bottom) / NOTE.line) : isPhone ? 5 : noteLines;
		const lines = captionOf(notes, space.width - 2 * NOTE.margin, most, texts);
		return isLow && lines.length > most ? [] : lines;
	});
	/** If the diagram has to scroll, put the caption above it instead of below. */
	let above = $derived(
		top + layout.height > space.height && caption.length > 0 ? Math.max(2, caption.length) * NOTE.line + 4 : 0
	);
	let height = $derived(top + bottom + (above || caption.length * NOTE.line + 2) + 7);
</script>

<div class="app" {@attach room.observe} {@attach motion.observe}>
	<Drawing
		name={texts.app.name}
		sentence={action?.after(sentence) ?? sentence}
		width={Math.max(space.width, layout.width)}
		{height}
		{zoom}
		peek={false}
		{onfocus}
		{onmenu}
	>
		<LastAction frame={{ action: actionLine }} />
		<g transform={translate({ x: 0, y: top + above })}>
			{#each layout.stacks as { name, x, y, width, height } (name)}
				<rect class="stack" {x} {y} {width} {height} rx="9" />
			{/each}
			{#each shown.links as link (link.key)}
				<AppLine {link} view={shown} way={layout.paths.get(link.key)!} labels={labels.get(link.key)!} {language} />
			{/each}
			{#if playing && motion.canAnimate(speed)}
				{#key layout}<AppDots {view} {layout} />{/key}
			{/if}
			{#each shown.boxes as box (box.key)}
				<AppCard {box} view={shown} place={layout.boxes.get(box.key)!} {subject} {language} />
			{/each}
			{#each view.stacks.toSorted() as name (name)}
				<AppStack {name} {layout} {texts} ontoggle={(isOpen) => chosen.set(name, isOpen)} />
			{/each}
		</g>
		{#each caption as text, i (i)}
			<text class="note" x={NOTE.margin} y={top + (above ? 0 : bottom) + (i + 1) * NOTE.line + 1}>{text}</text>
		{/each}
	</Drawing>
</div>

<style>
	.app > :global(svg) {
		display: block;
		max-width: none;
	}

	.stack {
		fill: var(--sunk);
		stroke: var(--line);
	}

	.note {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
	}

	.app :global([data-mark]) {
		outline: none;
	}

	.app :global(.ring) {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	.app :global([data-mark]:focus-visible > .ring) {
		display: inline;
	}
</style>
