<!-- @component The menu of a machine, which loads when somebody opens one. Takes what `NodeMenu.svelte` takes. -->
<script lang="ts">
	import type { ComponentProps } from 'svelte';
	import { NODE_MENU } from './parts.ts';
	import type NodeMenu from './NodeMenu.svelte';

	let { session, machine, mark, onclose }: ComponentProps<typeof NodeMenu> = $props();
	let menu = $derived(NODE_MENU.now);
</script>

{#if menu}<menu.default {session} {machine} {mark} {onclose} />{/if}
