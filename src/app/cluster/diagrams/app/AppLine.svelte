<!--
	@component Draws a link between two boxes. The line is dotted until a request has used it, and ends in a cross while
	requests are failing.
-->
<script lang="ts">
	import { symbol, symbolTimes } from 'd3';
	import { boxName } from '../../../../languages/narration/app-text.ts';
	import { isBlocked, type AppLink, type AppViewModel } from '../../../../core/view/app/app.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { Language } from '../../../../core/locale/languages.ts';
	import Labels from '../glyphs/Labels.svelte';
	import type { Label } from '../layout/labels.ts';
	import { translate } from '../motion.ts';
	import type { LinkPath } from './app-layout.ts';

	interface Props {
		link: AppLink;
		view: AppViewModel;
		way: LinkPath;
		labels: readonly Label[];
		language: Language;
	}

	let { link, view, way, labels, language }: Props = $props();
	const CROSS = symbol(symbolTimes, 70)();
	let all = $derived(link.passed + link.failed);
	let hasWall = $derived(isBlocked(link, view));
	let name = $derived.by(() => {
		const { app, comma } = CLUSTER_TEXTS[language];
		return [
			app.link(boxName(view, link.from, language), boxName(view, link.to, language)),
			...link.names,
			...(hasWall ? [app.blocked] : []),
			all > 0 ? app.requests(all) : app.basis[link.basis],
			...(link.isFailing && link.failure ? [app.failed(link.failure), app.reason(link.failure)] : [])
		].join(comma);
	});
</script>

<g class={{ failing: link.isFailing }} data-link={link.key}>
	<path class={{ idle: all === 0 }} d={way.d} />
	<g
		transform="{translate(way.end)} scale({way.heading} 1)"
		data-mark="link {link.key}"
		data-seq={link.failure?.seq}
		role="img"
		aria-label={name}
	>
		<title>{name}</title>
		{#if hasWall}
			<path class="wall" d="M-12-9h10v18h-10zM-12-3h10M-12 3h10M-7-9v6M-7 3v6" />
		{:else if link.isFailing}
			<circle class="gap" cx="-8" r="7.5" />
			<path class="cross" d={CROSS} transform="translate(-8)" />
		{:else}
			<path d="M-6-3.5l5 3.5-5 3.5" />
		{/if}
		<circle class="ring" cx="-8" r="10" />
	</g>
	<g aria-hidden="true"><Labels {labels} /></g>
</g>

<style>
	path {
		fill: none;
		stroke: var(--ink-3);
		stroke-width: 1.6;
		stroke-linejoin: round;
	}

	.idle {
		stroke-dasharray: 2 4;
	}

	.failing path {
		stroke: var(--bad);
	}

	.wall {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.3;
	}

	.gap {
		fill: var(--bad-soft);
	}

	.failing .cross {
		stroke: var(--bad-ink);
		stroke-width: 2.4;
		stroke-linecap: round;
	}
</style>
