<!-- @component A button with which the teacher invites all learners of a live class to a step. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { classTextsFor } from '../texts.ts';
	import type { Step } from '../../../classroom/live-protocol.ts';
	import { teaching } from './live-teacher.svelte.ts';

	let {
		lesson,
		step,
		isPressed = false
	}: Step & { /** True to send the invitation on mount, without showing the button. */ isPressed?: boolean } = $props();
	const settings = useSettings();
	let t = $derived(classTextsFor(settings.language)?.live);
	let last = $state.raw<(Step & { isSent: boolean }) | undefined>();

	async function offer(): Promise<void> {
		last = undefined;
		last = { lesson, step, isSent: await teaching.offer({ lesson, step }) };
	}

	$effect(() => {
		if (isPressed) untrack(() => void offer());
	});
</script>

<div>
	{#if !isPressed}
		<button class="button small" onclick={() => void offer()}><Icon name="flag" />{settings.t.stepLink.bring}</button>
	{/if}
	<span role="status">
		{#if last?.lesson === lesson && last.step === step}{last.isSent ? t?.offered : t?.notOffered}{/if}
	</span>
</div>

<style>
	div {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 0.75rem;
	}

	span:empty {
		position: absolute;
	}
</style>
