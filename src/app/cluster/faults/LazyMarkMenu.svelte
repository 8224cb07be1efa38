<!-- @component Lazily loads and shows the context menu of a diagram element. -->
<script lang="ts">
	import type { MenuProps } from './menu-props.ts';
	import { MARK_MENU } from './lazy.ts';

	type Props = Omit<MenuProps, 'canBreak'> & Partial<MenuProps>;

	let { session, machine, mark, canBreak = true, onclose }: Props = $props();
	let menu = $derived(MARK_MENU.current);
</script>

{#if menu}<menu.default {session} {machine} {mark} {canBreak} {onclose} />{/if}
