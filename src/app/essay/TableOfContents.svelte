<!-- @component An essay's table of contents. It's in the margin on wide screens, and in a popover otherwise. -->
<script lang="ts">
	import Icon from '../ui/icons/Icon.svelte';
	import type { RenderedEssay } from './rendered-essay.ts';

	let { parts, label }: { parts: RenderedEssay['parts']; label: string } = $props();
</script>

<button type="button" class="icon-button" popovertarget="essay-parts" aria-label={label} title={label}>
	<Icon name="list" />
</button>
<nav id="essay-parts" popover="auto" aria-label={label}>
	<ol>
		{#each parts as { id, title }, i (id)}
			<li><a href="#{id}"><span aria-hidden="true">{i + 1}</span>{title}</a></li>
		{/each}
	</ol>
</nav>

<style>
	nav {
		inset: 3.25rem 0.5rem auto auto;
		width: min(22rem, 100% - 1rem);
		max-height: calc(100dvh - 4rem);
		padding: 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--raise);
		color: var(--ink-2);
		box-shadow: var(--shadow);
		font-size: 0.9375rem;
	}

	a {
		display: flex;
		padding: calc(var(--hit) / 2 - 0.625rem) 0.625rem;
		border-left: 2px solid transparent;
		line-height: 1.25rem;
		text-decoration: none;
	}

	span {
		flex: 0 0 2.125em;
	}

	a:hover {
		color: var(--ink);
	}

	li :global([aria-current]) {
		border-color: var(--honey);
		color: var(--ink);
	}

	@media (min-width: 82rem) {
		button {
			display: none;
		}

		nav {
			display: block;
			inset: 7.5rem auto auto max(0.5rem, 50% - 44rem);
			width: 14.5rem;
			max-height: calc(100dvh - 8.5rem);
			border: 0;
			background: none;
			color: var(--ink-3);
			box-shadow: none;
			font-size: 0.8125rem;
		}
	}
</style>
