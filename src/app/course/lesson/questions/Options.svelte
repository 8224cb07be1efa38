<!-- @component Shows a question's choices as buttons. A click or a digit key submits the answer. -->
<script lang="ts">
	import { tiePunctuation } from '../../../../common/tie-punctuation.ts';
	import { answerOfKey } from './answer-keys.ts';
	import AnswerMark from './AnswerMark.svelte';

	interface Props {
		/** The language and direction of the choices. */
		text?: { lang: string; dir: 'ltr' | 'rtl' };
		label: string;
		choices: readonly { html: string }[];
		/** The indexes of the choices, from top to bottom. */
		order: readonly number[];
		chosen?: number | undefined;
		pick: (index: number) => void;
	}

	let { text, label, choices, order, chosen, pick }: Props = $props();

	function digit(event: KeyboardEvent): void {
		const index = answerOfKey(event, choices.length);
		const buttons = (event.currentTarget as HTMLElement).parentElement?.children;
		if (index === undefined) return;
		pick(order[index]!);
		(buttons?.[index] as HTMLElement).focus();
	}
</script>

<div class="options" role="group" aria-label={label} data-answers>
	{#each order as index, i (index)}
		<button aria-pressed={chosen === index} onclick={() => pick(index)} onkeydown={digit}>
			<AnswerMark index={i} isChosen={chosen === index} /><span {...text}>
				{@html tiePunctuation(choices[index]!.html)}
			</span>
		</button>
	{/each}
</div>

<style>
	.options {
		display: grid;
		gap: 0.5rem;
	}

	button {
		display: grid;
		grid-template-columns: auto 1fr;
		gap: 0.625rem;
		align-items: start;
		min-height: var(--hit);
		padding: 0.5rem 0.75rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		font-size: 0.84375rem;
		line-height: 1.45;
		text-align: left;
	}

	button:hover {
		border-color: var(--outline);
	}

	[aria-pressed='true'] {
		border-color: var(--outline);
		background: var(--sunk);
		box-shadow: inset 4px 0 0 var(--honey);
	}
</style>
