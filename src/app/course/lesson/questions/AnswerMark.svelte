<!--
	@component The radio circle in front of an answer. While the question has focus, it shows the answer's shortcut key
	instead.
-->
<script lang="ts">
	let { index, isChosen }: { index: number; isChosen: boolean } = $props();
</script>

<span class="mark" aria-hidden="true">
	<span class="key">{index + 1}</span><span class={['circle', { chosen: isChosen }]}></span>
</span>

<style>
	.mark {
		display: grid;
		place-items: center;
		width: 1.25rem;
		height: 1.25rem;
	}

	.key {
		display: none;
	}

	.circle {
		width: 0.875rem;
		height: 0.875rem;
		border: 1.5px solid var(--line-2);
		border-radius: 50%;
	}

	.chosen {
		border: 0.25rem solid var(--ink);
	}

	:global(section:has(> [data-answers]):has(:focus-visible)) .key {
		display: inline-grid;
	}

	:global(section:has(> [data-answers]):has(:focus-visible)) .circle {
		display: none;
	}
</style>
