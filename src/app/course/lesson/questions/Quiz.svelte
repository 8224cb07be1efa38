<!--
	@component An unscored multiple-choice question. Selecting a choice immediately shows whether it's correct, and why.
-->
<script lang="ts">
	import { tiePunctuation } from '../../../../common/tie-punctuation.ts';
	import { tick } from 'svelte';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import DoneLine from '../done/DoneLine.svelte';
	import { whenRead } from '../done/when-read.ts';
	import Options from './Options.svelte';
	import { bringIntoView } from '../scrolling.ts';
	import type { BlockProps } from '../blocks.ts';
	import { answerKey } from '../../../../classroom/progress/progress.ts';
	import { shownOrder } from '../../../../core/lesson/questions/shown-order.ts';
	import { useLessonText } from '../lesson-text.ts';

	let { session, step, block, onopen }: BlockProps<'quiz'> = $props();
	const ownText = useLessonText();
	const { settings, saving } = useApp();
	let t = $derived(settings.t.quiz);
	let key = $derived(answerKey(step, block));
	let order = $derived(shownOrder(block, session.initial?.lesson, key));
	let chosen = $derived(session.notes.answers[key]?.choice);
	let choice = $derived(chosen === undefined ? undefined : block.choices[chosen]);

	let isRead = $state(false);
	let isShrunk = $derived(onopen !== undefined && choice?.right === true);
	let reply: HTMLElement;

	function pick(index: number): void {
		// Quiz answers use the storage format of predictions, so `at` gets a dummy value.
		session.notes.answers[key] = { choice: index, sure: 'fairly', at: 0 };
		saving.saveProgress();
		void tick().then(() => bringIntoView(reply));
	}
</script>

{#if isShrunk}<DoneLine icon="check" html={block.ask} onopen={onopen!} />{/if}
<section
	aria-label={t.title}
	hidden={isShrunk}
	data-done={isShrunk || (isRead && choice?.right) ? '' : undefined}
	data-question={choice ? undefined : ''}
>
	<p class="head"><Icon name="question" />{t.title}</p>
	<h2 {...ownText()}>{@html tiePunctuation(block.ask)}</h2>
	<Options text={ownText()} label={t.title} choices={block.choices} {order} {chosen} {pick} />
	<div aria-live="polite" bind:this={reply}>
		{#if choice}
			<p class="reason" {@attach choice.right && whenRead(() => (isRead = true))}>
				{#if choice.right}<strong class="right"><Icon name="check" size={14} />{t.right}</strong>
				{:else}<strong>{t.other}</strong>{/if}
				<span {...ownText()}>{@html tiePunctuation(choice.because)}</span>
				{#if !choice.right}{t.again}{/if}
			</p>
		{/if}
	</div>
</section>

<style>
	.head {
		display: flex;
		align-items: center;
		gap: 0.625rem;
		color: var(--ink-2);
		font-size: 0.8125rem;
		font-weight: 600;
	}

	h2 {
		margin: 0.5rem 0 0.75rem;
		font-size: 1.0625rem;
		font-weight: 600;
		line-height: 1.4;
	}

	.reason {
		margin-top: 0.75rem;
		font-size: 0.875rem;
		line-height: 1.55;
	}

	strong {
		font-weight: 600;
	}

	.right {
		color: var(--ok-ink);
	}
</style>
