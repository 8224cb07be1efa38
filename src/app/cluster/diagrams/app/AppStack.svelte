<!--
	@component The button that collapses or expands a stack. It covers the title of an expanded stack, or the whole box
	of a collapsed stack. Both states use the same element, so toggling doesn't lose the focus.
-->
<script lang="ts">
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import { translate } from '../motion.ts';
	import { titleWidth } from './arrange.ts';
	import { STACK, type AppLayout } from './app-layout.ts';

	interface Props {
		name: string;
		layout: AppLayout;
		texts: ClusterTexts;
		ontoggle: (isOpen: boolean) => void;
	}

	let { name, layout, texts, ontoggle }: Props = $props();
	let outline = $derived(layout.stacks.find((stack) => stack.name === name));
	let area = $derived(
		outline
			? { ...outline, width: titleWidth(name, texts) + 2 * STACK.side, height: STACK.top }
			: layout.boxes.get(`stack ${name}`)!
	);

	function onkeydown(event: KeyboardEvent): void {
		if (event.key !== 'Enter' && event.key !== ' ') return;
		event.preventDefault();
		event.stopPropagation();
		ontoggle(!outline);
	}
</script>

<g
	transform={translate(area)}
	data-mark="stack {name}"
	role="button"
	tabindex="-1"
	aria-label="{texts.app.stack} {name}"
	aria-expanded={outline !== undefined}
	onclick={() => ontoggle(!outline)}
	{onkeydown}
>
	<rect class="area" width={area.width} height={area.height} />
	{#if outline}
		<text x={STACK.side + 2} y="14">{texts.app.stack} <tspan>{name}</tspan></text>
	{:else}
		<path d="M{area.width - 12} 9l4 4-4 4" />
	{/if}
	<rect class="ring" x="-2" y="-2" width={area.width + 4} height={area.height + 4} rx="7" />
</g>

<style>
	g {
		cursor: pointer;
	}

	.area {
		fill: none;
		pointer-events: all;
	}

	text {
		fill: var(--ink-2);
		font: 500 11px/1 var(--sans);
	}

	g:hover text {
		text-decoration: underline;
	}

	tspan {
		fill: var(--ink);
		font: 600 11.5px/1 var(--mono);
	}

	path {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.5;
	}
</style>
