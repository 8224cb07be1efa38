<!-- @component Lists the images of a node or a registry, with their tags and digests, and who has a password. -->
<script lang="ts">
	import { translate, type Point } from '../motion.ts';
	import { KEY_WIDTH, type ImageLabel, type ImageRows } from './image-rows.ts';

	let { rows, isRegistry = false }: { rows: ImageRows & Point; isRegistry?: boolean } = $props();
	const KEY = 'M6.5 0a2.75 2.75 0 1 1-5.5 0 2.75 2.75 0 1 1 5.5 0H14v3M11 0v2.25';
	const STRIKE = 'M3 6 12-6';
</script>

{#snippet texts(labels: ImageLabel[])}
	{#each labels as { kind, text, x, y }, i (i)}
		{#if kind === 'key' || kind === 'no key'}
			<path
				class={kind}
				d={kind === 'key' ? KEY : `${KEY}${STRIKE}`}
				transform={translate({ x: x - KEY_WIDTH, y: y - 4 })}
			/>
		{/if}
		<text class={kind} {x} {y}>{text}</text>
	{/each}
{/snippet}

<g transform={translate(rows)} data-images={isRegistry ? 'registry' : rows.key}>
	{#if isRegistry}
		<rect class="sheet" width={rows.width} height={rows.height} rx="6" />
	{:else}
		<line x2={rows.width} />
	{/if}
	{@render texts(rows.labels)}
	{#each rows.images as image, i (i)}
		<g
			class="image"
			transform={translate(image)}
			data-mark="image {rows.key} {i}"
			role="graphics-symbol"
			aria-label={image.label}
		>
			{@render texts(image.labels)}
			<rect class="ring" x="-3" width={image.width + 6} height={image.height} rx="4" />
		</g>
	{/each}
</g>

<style>
	.sheet {
		fill: var(--sunk);
		stroke: var(--line-2);
	}

	line {
		stroke: var(--line);
	}

	text {
		fill: var(--ink-2);
		font: 500 11.5px/1 var(--sans);
		pointer-events: none;
	}

	path {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.4;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	path.no {
		stroke: var(--bad-ink);
	}

	.title,
	text.key {
		fill: var(--ink);
		font-weight: 600;
	}

	text.no {
		fill: var(--bad-ink);
	}

	.name,
	.digest {
		font-family: var(--mono);
	}

	.name {
		fill: var(--ink);
	}

	.image {
		outline: none;
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	.image:focus-visible > .ring {
		display: inline;
	}
</style>
