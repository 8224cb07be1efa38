<!-- @component The button that opens the Share menu. -->
<script lang="ts">
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { SHARE_MENU } from './lazy.ts';
	import Popover from '../../ui/widgets/Popover.svelte';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let open = $state(false);
	let menu = $derived(SHARE_MENU.loaded);
</script>

<Popover bind:open label={settings.t.top.share} align="end" role="dialog" lazy={SHARE_MENU}>
	{#snippet trigger(opens)}
		{#if settings.touch}
			<button class="icon-button" aria-label={settings.t.top.share} {@attach opens}>
				<Icon name="share" size={20} />
			</button>
		{:else}
			<button class="button ghost" {@attach opens}>{settings.t.top.share}</button>
		{/if}
	{/snippet}
	{#if menu}<menu.default {session} close={() => (open = false)} />{/if}
</Popover>
