<!--
	@component Draws a prediction's choices and reasons, or a goal's outlines, beside the rows. A goal is round and
	unbroken, and has a flag, so that it can't be taken for a task. It turns green once it's reached.
-->
<script lang="ts">
	import { tick } from 'svelte';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import { declineFocus } from '../../../ui/dom/decline-focus.ts';
	import { ICONS } from '../../../ui/icons/icons.ts';
	import Labels from '../glyphs/Labels.svelte';
	import type { Box } from '../layout/boxes.ts';
	import type { Frame } from '../rows/frame.ts';
	import { CELL, marginLayout } from './margin-layout.ts';
	import type { Margin } from './play.ts';
	import { pressKeys } from './press-keys.ts';

	interface Props {
		margin: Margin;
		frame: Frame;
		/** The tasks that the view has drawn. */
		tasks: readonly (Box & { name: string })[];
		texts: ClusterTexts;
		onchoose: (index: number) => void;
	}

	let { margin, frame, tasks, texts, onchoose }: Props = $props();
	let t = $derived(texts.play);
	let layout = $derived(marginLayout(margin, frame, texts));
	/** The choice under the pointer. All rows of a side light up together. */
	let hovered = $state(-1);

	/** The chosen button goes away, so the focus moves to the guess that replaces it. */
	async function chooseByKey(index: number): Promise<void> {
		const drawing = document.activeElement?.closest('svg');
		onchoose(index);
		await tick();
		drawing?.querySelector<SVGElement>('[data-guess]')?.focus();
	}
</script>

{#snippet sign(path: string, { x, y, height }: Box)}
	<path class="sign" d={path} transform="translate({x + 4} {y + height / 2 - 6}) scale(.75)" />
{/snippet}

{#snippet choice(index: number, key: string, name: string, { x, y, width, height }: Box, isOutline: boolean)}
	<rect
		class={['choice', { outline: isOutline, hovered: hovered === index }]}
		{x}
		{y}
		{width}
		{height}
		rx="6"
		data-mark="choice {key}"
		role="button"
		tabindex="-1"
		aria-label={t.choose(name)}
		onpointerenter={() => (hovered = index)}
		onpointerleave={() => (hovered = -1)}
		onclick={() => onchoose(index)}
		onmousedown={declineFocus}
		onkeydown={pressKeys(() => void chooseByKey(index))}
	/>
{/snippet}

<g class="words" aria-hidden="true"><Labels labels={layout.heading} /></g>
{#each layout.pointers as { machine, pointer, labels, ...box } (machine)}
	{#if pointer.is === 'choice'}
		{@render choice(pointer.index, machine, pointer.name, box, false)}
		<g class="words" aria-hidden="true"><Labels {labels} /></g>
	{:else}
		<g
			data-mark="reason {machine}"
			data-guess={pointer.isGuess || undefined}
			tabindex="-1"
			role="graphics-symbol"
			aria-label={t.reason(machine, pointer)}
		>
			<rect class={['reason', { guess: pointer.isGuess, right: pointer.hasTick }]} {...box} rx="6" />
			{#if pointer.hasTick}{@render sign(ICONS.check, box)}{/if}
			<Labels {labels} />
		</g>
	{/if}
{/each}
{#each margin.replicas.size > 0 ? tasks : [] as { name, x, y, width, height }, i (i)}
	{const index = $derived(margin.replicas.get(name))}
	{#if index !== undefined}
		{@render choice(index, name, name, { x: x - 2, y: y - 2, width: width + 4, height: height + 4 }, true)}
	{/if}
{/each}
{#each layout.shapes as { shape, isFilled, cells, labels, ...box }, i (i)}
	<g
		class={['shape', { filled: isFilled }]}
		data-mark="goal {i}"
		data-filled={isFilled}
		role="graphics-symbol"
		aria-label={t.goal(shape)}
	>
		<rect class="goal" {...box} rx={box.height / 2} />
		{@render sign(isFilled ? ICONS.check : ICONS.flag, box)}
		{#each cells as cell, j (j)}<circle class={{ full: cell.isFilled }} cx={cell.x} cy={cell.y} r={CELL / 2} />{/each}
		<Labels {labels} />
	</g>
{/each}

<style>
	[data-mark] {
		outline: none;
	}

	.words {
		pointer-events: none;
	}

	.choice {
		cursor: pointer;
		fill: var(--panel);
		stroke: var(--honey-ink);
		stroke-width: 1.5;
	}

	.hovered {
		fill: var(--honey-soft);
	}

	.outline {
		fill: transparent;
		stroke: var(--honey);
		stroke-width: 2.5;
	}

	.outline.hovered {
		stroke: var(--honey-ink);
	}

	.reason {
		fill: transparent;
	}

	.guess {
		stroke: var(--ink-3);
	}

	.right {
		fill: var(--ok-soft);
		stroke: var(--ok-ink);
	}

	.shape:not(.filled) {
		--goal: var(--ink-2);
	}

	.sign,
	.goal,
	circle {
		fill: none;
		stroke: var(--goal, var(--ok-ink));
		stroke-width: 1.5;
	}

	.sign {
		stroke-width: 2;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.goal {
		fill: var(--panel);
	}

	.filled .goal {
		fill: var(--ok-soft);
	}

	.full {
		fill: var(--goal, var(--ok-ink));
	}

	.choice:focus-visible,
	g:focus-visible > rect {
		stroke: var(--focus);
		stroke-width: 2.5;
	}
</style>
