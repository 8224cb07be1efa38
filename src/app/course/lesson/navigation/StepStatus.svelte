<!-- @component Tells the learner if the cluster is ahead of the step: they've worked ahead, or have come back to it. -->
<script lang="ts">
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';

	let { session }: { session: Session } = $props();
	const { settings, lessonNav } = useApp();
	const { guide } = lessonNav;
	let t = $derived(settings.t.step);
	/** While a rewind is in progress, the later steps are about to be discarded. */
	let end = $derived(session.time.isChanging ? undefined : guide.movedOnAt);
	let isShown = $derived(end !== undefined && session.facts.pastView?.t === end);
</script>

{#if end !== undefined}
	<p class="note" data-moved-on>
		<Icon name="undo" size={18} />
		<span>
			{isShown ? t.movedOn.shown : t.movedOn.text}
			{#if lessonNav.isSimulated}
				<button class="jump" onclick={() => void session.time.seek(isShown ? Infinity : end)}>
					{isShown ? t.movedOn.now : t.movedOn.show}
				</button>
			{/if}
		</span>
	</p>
{:else if guide.ahead}
	<p class="note" data-ahead-of-step><Icon name="check" size={18} />{t.ahead[guide.ahead]}</p>
{/if}

<style>
	.note {
		margin-bottom: 1rem;
	}
</style>
