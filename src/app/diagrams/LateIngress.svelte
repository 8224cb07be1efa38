<!-- @component The routing mesh, whose code only loads once there is something to draw. Takes what `IngressDiagram.svelte` takes. -->
<script lang="ts">
	import type { ComponentProps } from 'svelte';
	import { MESH, MESH_DETAILS } from './parts.ts';
	import type IngressDiagram from './IngressDiagram.svelte';
	import IngressEmpty from './IngressEmpty.svelte';

	let {
		view,
		now,
		speed,
		playing,
		size,
		language,
		onfocus,
		onmenu,
		onshow = () => {}
	}: ComponentProps<typeof IngressDiagram> = $props();

	// The large one needs both files, so they're requested together.
	$effect(() => {
		if (view.service && size !== 'peek') MESH_DETAILS.request().catch(() => {});
	});
</script>

{#if view.rows.length === 0 || !view.service}
	<IngressEmpty {view} {language} peek={size === 'peek'} />
{:else}
	{@const mesh = MESH.now}
	{#if mesh}<mesh.default {view} {now} {speed} {playing} {size} {language} {onfocus} {onmenu} {onshow} />{/if}
{/if}
