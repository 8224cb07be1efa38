<!-- @component A question on paper with its choices, and a line for the answer. -->
<script lang="ts">
	import { useSettings } from '../../../page/settings/settings.svelte.ts';

	let { block }: { block: { ask: string; choices: readonly { html: string }[] } } = $props();
	const settings = useSettings();
</script>

<div>
	<p><strong>{@html block.ask}</strong></p>
	<ol>
		{#each block.choices as choice, c (c)}<li>{@html choice.html}</li>{/each}
	</ol>
	<p class="empty">{settings.t.print.yourAnswer}</p>
</div>

<style>
	div {
		break-inside: avoid;
	}

	ol {
		padding-left: 16pt;
		list-style: decimal;
	}

	.empty {
		margin-top: 4pt;
		padding-bottom: 12pt;
		border-bottom: 1px dotted var(--line-2);
		color: var(--ink-2);
		font-size: 9pt;
	}
</style>
