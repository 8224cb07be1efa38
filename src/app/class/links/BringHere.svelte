<!-- @component A row of the Share menu, with a link and a QR code that take a whole class to the current step. -->
<script lang="ts">
	import Icon from '../../ui/icons/Icon.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import ClassLink from './ClassLink.svelte';
	import { LIVE } from '../live/lazy.ts';
	import { stepAddress } from '../../routing/site-address.ts';

	// `close` is unused, because the menu must stay open while the class scans the QR code.
	let { close: _close }: { close: () => void } = $props();
	const { settings, lessonNav } = useApp();
	let t = $derived(settings.t.stepLink);
	let step = $derived(lessonNav.lesson?.steps[lessonNav.step]);
	let isOpen = $state(false);
	let live = $derived(LIVE.loaded);
</script>

<button class="row" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}><Icon name="flag" />{t.bring}</button>
{#if isOpen && lessonNav.lesson && step}
	<div>
		{#if live?.teaching.secret}<live.Bring lesson={lessonNav.lesson.id} step={step.id} isPressed />{/if}
		<p>{t.bringLead}</p>
		<ClassLink link={stepAddress(lessonNav.lesson.id, step.id)} label={t.bring} />
	</div>
{/if}

<style>
	div {
		display: grid;
		gap: 0.5rem;
		padding: 0.375rem 0.625rem;
	}

	p {
		color: var(--ink-2);
	}
</style>
