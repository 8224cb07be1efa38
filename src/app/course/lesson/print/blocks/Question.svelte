<!-- @component The print version of a question, with its choices and a blank line for the answer. -->
<script lang="ts">
	import { useSettings } from '../../../../settings/settings.svelte.ts';
	import { answerKey } from '../../../../../classroom/progress/progress.ts';
	import type { BlockOf, Step } from '../../../../../core/lesson/lesson-types.ts';
	import { shownOrder } from '../../../../../core/lesson/questions/shown-order.ts';
	import type { Session } from '../../../../simulation/session/session.svelte.ts';

	let { session, step, block }: { session: Session; step: Step; block: BlockOf<'predict'> | BlockOf<'quiz'> } =
		$props();
	const settings = useSettings();
	let order = $derived(shownOrder(block, session.initial?.lesson, answerKey(step, block)));
</script>

<div>
	<p><strong>{@html block.ask}</strong></p>
	<ol>
		{#each order as index (index)}<li>{@html block.choices[index]!.html}</li>{/each}
	</ol>
	<p class="empty">{settings.t.print.yourAnswer}</p>
</div>

<style>
	div {
		break-inside: avoid;
	}

	ol {
		padding-left: 16pt;
		list-style: decimal;
	}

	.empty {
		margin-top: 4pt;
		padding-bottom: 12pt;
		border-bottom: 1px dotted var(--line-2);
		color: var(--ink-2);
		font-size: 9pt;
	}
</style>
