<!-- @component The layout shared by figures and experiments: a box with controls at the top and a caption below. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { HTMLAttributes } from 'svelte/elements';
	import Coded from '../../ui/widgets/Coded.svelte';

	interface Props extends HTMLAttributes<HTMLElement> {
		caption: string;
		controls: Snippet;
		children: Snippet;
	}

	let { caption, controls, children, ...attributes }: Props = $props();
</script>

<figure {...attributes}>
	<div class="box">
		<div class="controls">{@render controls()}</div>
		{@render children()}
	</div>
	<figcaption><Coded text={caption} /></figcaption>
</figure>

<style>
	figure {
		--inset: 0.875rem;

		color: var(--ink);
		font: 500 0.8125rem/1.5 var(--sans);
		font-variant-numeric: tabular-nums;
		break-inside: avoid;
		print-color-adjust: exact;
	}

	.box {
		position: relative;
		container: figure / inline-size;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
	}

	.controls {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 1.25rem;
		padding: 0.5rem var(--inset);
		border-bottom: 1px solid var(--line);
		font-size: 0.875rem;
	}

	figcaption {
		padding: 0.5rem var(--inset) 0;
		color: var(--ink-2);
		font-weight: 400;
		overflow-wrap: anywhere;
	}

	@container figure (width < 600px) {
		.controls {
			column-gap: 0.5rem;
		}
	}
</style>
