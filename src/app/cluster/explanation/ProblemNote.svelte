<!-- @component Describes one problem and its cause, with buttons that point at it and that go back to before it. -->
<script lang="ts">
	import { changesSince, type LearnerAction } from '../../../core/lesson/guide/learner-actions.ts';
	import { writtenSince } from '../../../core/lesson/guide/own-files.ts';
	import type { Problem, UserInput } from '../../../core/view/diagnosis/problem.ts';
	import type { FileChange } from '../../../core/world/file-changes.ts';
	import { isSameLocation } from '../../../core/world/file-inputs.ts';
	import { problemText, quote, quoteApart } from '../../../languages/narration/problem-text.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { firstClick } from '../../ui/dom/first-click.ts';
	import Coded from '../../ui/widgets/Coded.svelte';
	import { DIAGNOSIS_TEXTS } from './diagnosis-texts.ts';
	import { marksOf } from './problem-marks.ts';

	interface Props {
		session: Session;
		/** The problem. It only has an input if a trial has found that guilty. */
		problem: Problem;
		/** The virtual time to go back to, if that's before the input's. */
		backTo?: number | undefined;
		/** True if the learner's files need a correction, too. */
		isInFiles?: boolean | undefined;
		/** Sentences to add to the diagnosis, and to put in front of what going back does. */
		remark?: string;
		when?: string;
		/** False to leave out the button that points at the problem. */
		canShow?: boolean;
		onshow?: () => void;
		/** Omitted if the cluster can't be rewound. */
		onback?: ((input: UserInput) => void) | undefined;
	}

	let {
		session,
		problem,
		backTo,
		isInFiles = false,
		remark = '',
		when = '',
		canShow = true,
		onshow,
		onback
	}: Props = $props();
	const { settings, workspace } = useApp();
	let t = $derived(DIAGNOSIS_TEXTS[settings.language].current?.diagnosis);
	let marks = $derived(marksOf(problem, session.selection.names));
	let hasMarks = $derived(canShow && marks.things.length > 0);
	let input = $derived(onback && (problem.trigger ?? problem.input));
	let changes = $derived(input ? changesSince(input, session.facts.present, backTo ?? input.t) : []);
	/** Quotes an input, with its time if the learner has entered the same one more than once. */
	const name = (one: { text: string; t: number }): string =>
		quoteApart(one, session.facts.present.timeline.moments, t!);
	let fileChanges = $state.raw<readonly FileChange[]>([]);
	$effect(() => {
		if (!input) return;
		// A failure means that the simulation has stopped or been replaced, and this note is about to go.
		session.files.changes().then(
			(all) => (fileChanges = all),
			() => {}
		);
	});
	let undone = $derived.by(() => {
		if (!input || !t) return '';
		const since = backTo ?? input.t;
		const written = writtenSince(since, fileChanges, session.initial?.lesson);
		const names = new Set(written.map(({ path }) => path.split('/').at(-1)!));
		const kept = fileChanges.filter((change) => written.some((place) => isSameLocation(place, change)));
		const writers = new Set(kept.flatMap(({ commands }) => commands.map(({ id }) => id)));
		const isEdit = ({ command }: LearnerAction): boolean => !!command && !command.hasWritten && writers.has(command.id);
		const lost = changes.filter((one) => !isEdit(one));
		return (
			(lost[0] ? t.undoes(name(lost[0]), lost.length - 1) : '') +
			t.keeps([...names].map(quote), isInFiles, since >= session.facts.past.ownSince)
		);
	});

	function show(): void {
		workspace.showDiagram(marks.diagram);
		session.selection.highlightBriefly(marks.things);
		onshow?.();
	}
</script>

{#if t}
	<div class="problem">
		<p><Coded text={problemText(problem, t, name, session.facts.past.ownSince) + remark} /></p>
		{#if input || hasMarks}
			<div class="buttons">
				{#if input}
					<button class="button small" disabled={session.time.isChanging} onclick={firstClick(() => onback!(input))}>
						{t.goBack}
					</button>
				{/if}
				{#if hasMarks}<button class="button small" onclick={show}>{t.show}</button>{/if}
			</div>
		{/if}
		{#if input}<p class="how"><Coded text={when + undone + t.kept} /></p>{/if}
	</div>
{/if}

<style>
	.problem {
		display: grid;
		gap: 0.375rem;
		min-width: 0;
	}

	/* A quoted command can be longer than a line, which would leave its full stop on a line of its own. */
	:global(#lesson) .problem :global(code) {
		display: inline;
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		gap: 0.375rem;
	}

	.how {
		color: var(--ink-2);
		font-size: 0.78125rem;
	}
</style>
