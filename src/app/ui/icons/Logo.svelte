<!-- @component The Swarmlab logo. -->
<script lang="ts">
	let { size = 24 }: { size?: number } = $props();
</script>

<svg width="{size / 16}rem" height="{size / 16}rem" viewBox="0 0 24 24" aria-hidden="true">
	<path class="lead" d="M12 1.05 16.76 3.8v5.5L12 12.05 7.24 9.3V3.8z" />
	<path class="full" d="M6.71 10.45 11.47 13.2v5.5l-4.76 2.75L1.95 18.7v-5.5z" />
	<path d="M17.29 10.45 22.05 13.2v5.5l-4.76 2.75L12.53 18.7v-5.5z" />
</svg>

<style>
	path {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.5;
		stroke-linejoin: round;
	}

	.lead {
		fill: var(--honey);
	}

	.full {
		fill: var(--ink);
	}
</style>
