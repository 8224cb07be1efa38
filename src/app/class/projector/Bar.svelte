<!-- @component The bar below the slides, for jumping to a part or a slide, and for doing without a clicker. -->
<script lang="ts">
	import { parseRoute } from '../../routing/route.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useProjection } from './projection.svelte.ts';
	import type { Slide } from './slides.ts';
	import { FIRST } from './slideshow.svelte.ts';

	const projection = useProjection();
	const { show, feed } = projection;
	let { t } = $derived(projection);
	let { parts, part, slides, slide } = $derived(show);
	let stops = $derived(slides.flatMap((one) => labelsOf(one).map((label, click) => ({ id: one.id, click, label }))));
	let at = $derived(stops.findLastIndex(({ id, click }) => id === slide.id && click <= show.click));

	function labelsOf(one: Slide): string[] {
		const number = slides.filter(({ kind }) => kind === one.kind).indexOf(one) + 1;
		if (one.kind === 'watch') return one.steps.map(({ title }, i) => t.step(i + 1, title));
		if (one.kind === 'poll' || one.kind === 'figure') return [t[one.kind](number)];
		return [{ title: t.start, discuss: t.discuss }[one.kind]];
	}

	const jump = (index: number): void => show.goTo(part.id, stops[index]!.id, stops[index]!.click);

	function toggleFullScreen(): void {
		void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen());
	}
</script>

<nav aria-label={t.title}>
	{#if projection.interruption}
		<strong>{parseRoute(projection.interruption).page === 'lesson' ? show.lesson?.title : t.cluster}</strong>
	{:else}
		<select aria-label={t.part} value={part.id} onchange={({ currentTarget }) => show.goTo(currentTarget.value, FIRST)}>
			{#each parts as one (one.id)}<option value={one.id}>
					{one.kind === 'activity' ? one.title : t.parts[one.kind]}
				</option>{/each}
		</select>
		{#if stops.length > 1}
			<select aria-label={t.slide} value={at} onchange={({ currentTarget }) => jump(currentTarget.selectedIndex)}>
				{#each stops as { label }, i (i)}<option value={i}>{label}</option>{/each}
			</select>
		{/if}
	{/if}
	<p role="status">{feed.isLost ? t.lost : part.kind === 'join' && !projection.interruption ? t.keys : ''}</p>
	{#if projection.interruption}
		<button class="button small primary" onclick={() => (projection.interruption = undefined)}>{t.resume}</button>
	{:else}
		{#if projection.preview && feed.plan}<button class="button small" onclick={() => (projection.preview = undefined)}>
				{t.ownClass}
			</button>{/if}
		<button class="icon-button" aria-label={t.back} title="{t.back} (PageUp)" onclick={() => projection.step(-1)}>
			<Icon name="chevron-left" />
		</button>
		<button class="icon-button" aria-label={t.next} title="{t.next} (PageDown)" onclick={() => projection.step(1)}>
			<Icon name="chevron-right" />
		</button>
	{/if}
	{#if document.fullscreenEnabled}
		<button class="icon-button" aria-label={t.fullScreen} title={t.fullScreen} onclick={toggleFullScreen}>
			<Icon name="expand" />
		</button>
	{/if}
</nav>

<style>
	nav {
		--hit: 1.75rem;

		display: flex;
		flex: none;
		align-items: center;
		gap: 0.5rem;
		padding-inline: 0.75rem;
		border-top: 1px solid var(--line);
		background: var(--paper);
		color: var(--ink-2);
		white-space: nowrap;
	}

	select {
		min-width: 0;
		max-width: 35%;
		height: var(--hit);
		border: 0;
		background: var(--paper);
		text-overflow: ellipsis;
		field-sizing: content;
	}

	p {
		flex: 1;
		overflow: hidden;
		text-align: right;
		text-overflow: ellipsis;
	}
</style>
