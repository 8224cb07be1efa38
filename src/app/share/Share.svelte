<!-- @component The button that opens the Share menu. -->
<script lang="ts">
	import Icon from '../icons/Icon.svelte';
	import { useSettings } from '../settings/settings.svelte.ts';
	import { SHARE_MENU } from './parts.ts';
	import Popover from '../widgets/Popover.svelte';

	let { withText = false }: { /** Whether there's room for its name. */ withText?: boolean } = $props();
	const settings = useSettings();
	let open = $state(false);
	let menu = $derived(SHARE_MENU.loaded);
</script>

<Popover bind:open label={settings.t.top.share} align="end" role="dialog" part={SHARE_MENU}>
	{#snippet trigger(opens)}
		<button
			class={withText ? 'button' : 'icon-button'}
			aria-label={withText ? undefined : settings.t.top.share}
			title={withText ? undefined : settings.t.top.share}
			{@attach opens}
		>
			<Icon name="share" size={settings.touch ? 20 : 16} />{#if withText}{settings.t.top.share}{/if}
		</button>
	{/snippet}
	{#if menu}<menu.default close={() => (open = false)} />{/if}
</Popover>
