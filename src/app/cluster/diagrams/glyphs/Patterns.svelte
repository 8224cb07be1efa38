<!--
	@component Defines the SVG patterns for hatching and for services. `id` is a prefix that keeps the pattern IDs unique
	on the page.
-->
<script lang="ts">
	let { id }: { id: string } = $props();
</script>

<defs>
	<pattern id="{id}-hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
		<path class="hatch" d="M3.5 0v7" />
	</pattern>
	<pattern id="{id}-slanted" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(-60)">
		<path class="mark" d="M1.5 0v6" />
	</pattern>
	<pattern id="{id}-upright" width="3.4" height="8" patternUnits="userSpaceOnUse">
		<path class="mark" d="M1.7 0v8" />
	</pattern>
	<pattern id="{id}-dots" width="5" height="6" patternUnits="userSpaceOnUse">
		<circle class="dot" cx="2.5" cy="3" r="1.1" />
	</pattern>
	<pattern id="{id}-rising" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(60)">
		<path class="mark" d="M1.5 0v6" />
	</pattern>
</defs>

<style>
	.hatch {
		fill: none;
		stroke: var(--hatch);
		stroke-width: 1;
	}

	.mark {
		fill: none;
		stroke: var(--outline);
		stroke-width: 1.1;
	}

	.dot {
		fill: var(--outline);
	}
</style>
