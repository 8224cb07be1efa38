<!-- @component Lists what a test tried and what came of it. Its marks follow the film. -->
<script lang="ts">
	import { codedHtml } from '../../../../common/goal-note.ts';
	import { tiePunctuation } from '../../../../common/tie-punctuation.ts';
	import { deedText, resultText } from '../../../../common/trial-text.ts';
	import type { TestTrial, TrialTexts } from '../../../../core/lesson/report/trial.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import Coded from '../../../ui/widgets/Coded.svelte';

	interface Props {
		trials: readonly TestTrial[];
		t: TrialTexts;
		/** The failure's report and the lesson's note, as HTML. */
		say: string;
		/** The index of the trial that's playing. */
		playing: number | undefined;
	}

	/** The gap between a trial that's scrolled into view and the box's edge, in px. */
	const MARGIN = 4;

	let { trials, t, say, playing = Infinity }: Props = $props();
	let element: HTMLElement;

	// If the goals' box has to scroll, it follows the film and ends at the failure. `scrollIntoView` would also move the
	// page around an embed.
	$effect(() => {
		const [item, box] = [element.children[Math.min(playing, trials.length - 1)]!, element.closest('#goals')];
		if (!box || (playing === Infinity && !say)) return;
		const frame = requestAnimationFrame(() => {
			const [inner, outer] = [item.getBoundingClientRect(), box.getBoundingClientRect()];
			box.scrollBy(0, Math.min(inner.top - outer.top - MARGIN, Math.max(0, inner.bottom - outer.bottom + MARGIN)));
		});
		return () => cancelAnimationFrame(frame);
	});
</script>

<ol bind:this={element}>
	{#each trials as trial, index (index)}
		{const result = $derived(resultText(trial, t))}
		{const report = $derived(trial.verdict === 'failed' ? say : '')}
		<li data-trial={index < playing ? trial.verdict : index === playing ? 'now' : 'coming'}>
			<!-- Only styles change while the film plays, so that screen readers don't repeat the list. -->
			<span class="mark" aria-hidden="true">
				<span class="passed"><Icon name="check" size={14} /></span>
				<span class="failed"><Icon name="cross" size={14} /></span>
				<span class="now"><Icon name="play" size={14} /></span>
			</span>
			<span>
				<b><Coded text={deedText(trial, t)} />{result ? t.colon : t.stop}</b><span class="result">
					{@html tiePunctuation(codedHtml(result))}
				</span>{#if report}{t.space}<span class="report">{@html tiePunctuation(report)}</span>{/if}
			</span>
		</li>
	{/each}
</ol>

<style>
	ol {
		display: grid;
		gap: 0.25rem;
	}

	li {
		display: grid;
		grid-template-columns: 20px minmax(0, 1fr);
		gap: 0.625rem;
		border-radius: 3px;
	}

	b {
		color: var(--ink);
		font-weight: 600;
	}

	.result :global(code) {
		font-size: 0.93em;
		font-weight: 600;
		overflow-wrap: anywhere;
	}

	.report {
		color: var(--ink);
	}

	.mark {
		display: grid;
		place-content: center;
		height: 1lh;
	}

	.mark > span {
		display: none;
	}

	[data-trial='passed'] .passed {
		display: flex;
		color: var(--ok-ink);
	}

	[data-trial='failed'] .failed {
		display: flex;
		color: var(--bad-ink);
	}

	[data-trial='now'] {
		background: var(--honey-soft);
	}

	[data-trial='now'] .now {
		display: flex;
		color: var(--ink);
	}

	:is([data-trial='tried'], [data-trial='coming']) .mark::before {
		content: '';
		width: 9px;
		height: 9px;
		border: 1.5px solid;
		border-radius: 50%;
	}

	[data-trial='tried'] .mark::before {
		border-width: 4.5px;
	}

	[data-trial='coming'],
	[data-trial='coming'] :is(b, .report) {
		color: var(--ink-3);
	}
</style>
