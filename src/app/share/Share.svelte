<!-- @component The button that opens the Share menu. -->
<script lang="ts">
	import Icon from '../icons/Icon.svelte';
	import { SHARE_MENU } from '../parts.ts';
	import Popover from '../Popover.svelte';
	import { useApp } from '../state.svelte.ts';

	let { withText = false }: { /** Whether there's room for its name. */ withText?: boolean } = $props();
	const app = useApp();
	let open = $state(false);
	let menu = $derived(SHARE_MENU.loaded);
</script>

<Popover bind:open label={app.t.top.share} align="end" role="dialog" part={SHARE_MENU}>
	{#snippet trigger(opens)}
		<button
			class={withText ? 'button' : 'icon-button'}
			aria-label={withText ? undefined : app.t.top.share}
			title={withText ? undefined : app.t.top.share}
			{@attach opens}
		>
			<Icon name="share" size={app.touch ? 20 : 16} />{#if withText}{app.t.top.share}{/if}
		</button>
	{/snippet}
	{#if menu}<menu.default close={() => (open = false)} />{/if}
</Popover>
