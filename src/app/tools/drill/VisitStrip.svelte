<!-- @component A small timeline of a test's simulated requests. Intervals with failures are drawn in the lower row. -->
<script lang="ts">
	let { strip, label }: { strip: readonly boolean[]; label: string } = $props();
</script>

<svg width="{(strip.length * 7) / 16}rem" viewBox="0 0 {strip.length * 7} 21" role="img" aria-label={label}>
	<title>{label}</title>
	{#each strip as failed, i (i)}<rect class={{ failed }} x={i * 7} y={failed ? 11 : 0} width="5" height="10" />{/each}
</svg>

<style>
	rect {
		fill: var(--ok);
	}

	.failed {
		fill: var(--bad);
	}
</style>
