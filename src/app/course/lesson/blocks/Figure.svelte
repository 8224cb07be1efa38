<!-- @component A flow diagram with labelled rows of boxes and arrows. A nested list of boxes is drawn as a stack, and a nested row as a frame. -->
<script lang="ts">
	import type { BlockOf, FigureRow } from '../../../../core/lesson/lesson-types.ts';
	import SaveFigure from '../SaveFigure.svelte';
	import OnStage from './OnStage.svelte';

	let { block, id }: { block: BlockOf<'figure'>; id?: string } = $props();
	let picture = $state<HTMLElement>();

	/** Lays a row out vertically if it's too wide. Wrapping would leave an arrow pointing at nothing. */
	function turnIfWide(flow: HTMLElement): () => void {
		const observer = new ResizeObserver(() =>
			requestAnimationFrame(() => {
				flow.removeAttribute('data-down');
				flow.toggleAttribute('data-down', flow.scrollWidth > flow.clientWidth);
			})
		);
		void block;
		observer.observe(flow);
		return () => observer.disconnect();
	}
</script>

{#snippet parts({ flow }: FigureRow)}
	{#each flow as part, place (place)}
		{#if place > 0}<svg width="18" height="12" viewBox="0 0 18 12" aria-hidden="true">
				<path d="M1 6h15M12 2l4 4-4 4" />
			</svg>{/if}
		{#if typeof part === 'string'}
			<span class="box">{part}</span>
		{:else if Array.isArray(part)}
			<span class="stack">
				{#each part as box, n (n)}<span class="box">{box}</span>{/each}
			</span>
		{:else}
			<div class="frame" role="group" aria-label={part.label}>
				<p class="name" aria-hidden="true">{part.label}</p>
				<div class="flow">{@render parts(part)}</div>
			</div>
		{/if}
	{/each}
{/snippet}

{#snippet rows()}
	{#each block.rows as row, i (i)}
		<div class="way">
			<p class="label">{row.label}</p>
			<div class="flow" {@attach turnIfWide}>
				{@render parts(row)}
			</div>
		</div>
	{/each}
{/snippet}

<!-- Printed blocks have no ID. -->
{#if id}
	<OnStage>
		<div class="large">{@render rows()}</div>
		<p class="caption">{block.caption}</p>
	</OnStage>
{/if}
<figure>
	<div bind:this={picture}>
		{@render rows()}
	</div>
	<SaveFigure {picture} caption={block.caption} />
	<figcaption>{block.caption}</figcaption>
</figure>

<style>
	figure {
		padding: 0.75rem;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: var(--paper);
	}

	.way {
		container-type: inline-size;
	}

	.way + .way {
		margin-top: 0.75rem;
		padding-top: 0.75rem;
		border-top: 1px solid var(--line);
	}

	.label {
		margin-bottom: 0.375rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		font-weight: 600;
	}

	.flow {
		display: flex;
		min-width: 0;
		align-items: center;
		gap: 0.25rem;
	}

	.box {
		padding: 0.25rem 0.375rem;
		border: 1px solid var(--line-2);
		border-radius: 4px;
		background: var(--panel);
		font-size: 0.78125rem;
		line-height: 1.3;
		/* Prevent line breaks inside Chinese words. */
		word-break: keep-all;
	}

	/* Use a compact layout, so that five boxes fit in a narrow lesson column. */
	@container (width < 19rem) {
		.flow {
			gap: 0.125rem;
		}

		.flow svg {
			width: 10px;
		}

		.box {
			padding-inline: 0.25rem;
		}
	}

	.stack {
		display: grid;
		gap: 0.25rem;
	}

	.frame {
		padding: 0.375rem;
		border: 1px dashed var(--ink-3);
		border-radius: 6px;
	}

	.frame .flow {
		justify-content: center;
	}

	.name {
		margin-bottom: 0.375rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		line-height: 1.3;
		text-align: center;
		word-break: keep-all;
	}

	svg {
		flex: none;
	}

	.flow:global([data-down]),
	:global([data-down]) .flow {
		flex-direction: column;
		gap: 0.375rem;
	}

	:global([data-down]) svg {
		rotate: 90deg;
	}

	:global([data-down]) .stack {
		display: flex;
		flex-wrap: wrap;
		justify-content: center;
	}

	/* On the stage, the rows stand side by side, and each one runs from top to bottom. */
	.large {
		display: grid;
		grid-auto-columns: minmax(0, 1fr);
		grid-auto-flow: column;
		text-align: center;
	}

	.large .way + .way {
		margin: 0;
		padding: 0;
		border-top: 0;
		border-left: 1px solid var(--line-2);
	}

	.large .label {
		margin-bottom: 0.75rem;
		color: var(--ink);
		font-size: 1rem;
	}

	.large .flow {
		flex-direction: column;
		gap: 0.75rem;
	}

	.large .flow svg {
		width: 18px;
		rotate: 90deg;
	}

	.large .stack {
		display: flex;
		flex-wrap: wrap;
		justify-content: center;
	}

	.large .box {
		padding: 0.5rem 0.625rem;
		border-color: var(--ink);
		font-size: 0.9375rem;
	}

	.large .frame {
		padding: 0.5rem 0.75rem 0.75rem;
	}

	.large .name {
		font-size: 0.875rem;
	}

	/* A low window has no room for a frame's name above its boxes. */
	@media (height < 880px) {
		.large .flow {
			gap: 0.375rem;
		}

		.large .frame {
			display: flex;
			align-items: center;
			gap: 0.5rem;
			padding: 0.375rem;
		}

		.large .name {
			width: min-content;
			margin: 0;
		}

		.large .box {
			padding-block: 0.3125rem;
		}
	}

	.caption {
		margin-top: 1rem;
		color: var(--ink-2);
		text-align: center;
	}

	path {
		fill: none;
		stroke: var(--ink-2);
		stroke-width: 1.4;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	figcaption {
		margin-top: 0.75rem;
		color: var(--ink-3);
		font-size: 0.75rem;
	}
</style>
