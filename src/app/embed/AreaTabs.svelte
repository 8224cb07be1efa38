<!-- @component Tabs that switch between terminal and diagram when the frame is too low to show both. -->
<script lang="ts">
	import type { Part } from './layout.ts';
	import { useSettings } from '../settings/settings.svelte.ts';

	interface Props {
		parts: readonly Part[];
		shown: Part;
		onchoose: (part: Part) => void;
	}

	let { parts, shown, onchoose }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.pane);

	function arrows(event: KeyboardEvent): void {
		const way = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
		if (!way) return;
		event.preventDefault();
		const next = (parts.indexOf(shown) + way + parts.length) % parts.length;
		onchoose(parts[next]!);
		(event.currentTarget as HTMLElement).querySelectorAll('button')[next]?.focus();
	}
</script>

<div class="parts" role="tablist" tabindex="-1" aria-label={t.views} onkeydown={arrows}>
	{#each parts as part (part)}
		<button role="tab" aria-selected={part === shown} tabindex={part === shown ? 0 : -1} onclick={() => onchoose(part)}>
			{t[part]}
		</button>
	{/each}
</div>

<style>
	.parts {
		display: flex;
		flex: none;
		align-self: stretch;
		min-height: var(--hit);
	}

	button {
		position: relative;
		flex: 1;
		padding: 0 0.625rem;
		color: var(--ink-2);
		text-align: center;
		white-space: nowrap;
	}

	button:focus-visible {
		outline-offset: -3px;
	}

	[aria-selected='true'] {
		color: var(--ink);
		font-weight: 600;
	}

	[aria-selected='true']::after {
		content: '';
		position: absolute;
		inset: auto 12% 0;
		height: 4px;
		border: 0.75px solid var(--outline);
		background: var(--honey);
	}
</style>
