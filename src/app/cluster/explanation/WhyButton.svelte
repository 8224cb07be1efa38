<!-- @component The "Why?" button of sandboxes and posts, which lists what isn't working. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { chainKey, type Problem, type UserInput } from '../../../core/view/diagnosis/problem.ts';
	import type { DiagnosisTexts } from '../../../languages/en/diagnosis.ts';
	import { OWN_WORK } from '../../simulation/autoplay/lazy.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Popover from '../../ui/widgets/Popover.svelte';
	import ProblemNote from './ProblemNote.svelte';

	interface Props {
		session: Session;
		problems: readonly Problem[];
		t: DiagnosisTexts;
		canRewind: boolean;
		/** Called when a button has closed the list, so that the focus needs a new place. */
		onleave: () => void;
	}

	let { session, problems, t, canRewind, onleave }: Props = $props();
	const MAX_PROBLEMS = 6;
	let open = $state(false);
	let button = $state<HTMLElement>();
	/** Open downwards if there's room, so that the diagram stays in view. */
	let isLow = $derived(open && button !== undefined && button.getBoundingClientRect().top > innerHeight * 0.66);

	let shown = $derived(problems.slice(0, MAX_PROBLEMS));
	const keyOf = ({ chain, input, trigger }: Problem): string => `${chainKey(chain)} ${input?.t} ${trigger?.t}`;
	/** Identifies the shown problems. They're diagnosed anew every second, and mostly stay the same. */
	let key = $derived(shown.map(keyOf).join('\n'));
	let tried = $state.raw<{ key: string; problems: readonly Problem[] }>();

	// An input is only named once a copy has shown that the problem began with it.
	$effect(() => {
		if (!open || untrack(() => tried?.key) === key) return;
		const asked = key;
		session
			.call(
				'tryCauses',
				untrack(() => shown)
			)
			.then((checked) => asked === key && (tried = { key: asked, problems: checked }))
			// Going back ends a trial that's still running, and the problems are then listed without blame.
			.catch((error: unknown) => session.time.isChanging || console.error(error));
	});

	function leave(): void {
		open = false;
		onleave();
	}

	function goBack(input: UserInput): void {
		leave();
		void OWN_WORK.request().then((work) => work.goBack(session, input.t));
	}
</script>

<Popover bind:open label={t.title} role="dialog" side={isLow ? 'above' : 'below'} align="end">
	{#snippet trigger(opens)}
		<button class="button small" aria-label={t.whyLong} bind:this={button} {@attach opens}>
			<Icon name="bolt" size={14} />{t.why}
		</button>
	{/snippet}
	<ul tabindex="-1" data-first>
		{#each shown as { chain }, i (i)}
			{const problem = $derived(tried?.key === key ? tried.problems[i]! : { chain, input: undefined })}
			<li><ProblemNote {session} {problem} onshow={leave} onback={canRewind ? goBack : undefined} /></li>
		{/each}
		{#if problems.length > MAX_PROBLEMS}<li>{t.more(problems.length - MAX_PROBLEMS)}</li>{/if}
	</ul>
</Popover>

<style>
	button {
		gap: 0.25rem;
		white-space: nowrap;
	}

	ul {
		width: min(25rem, calc(100vw - 2rem));
		margin: 0;
		padding: 0;
		outline: none;
		line-height: 1.4;
		list-style: none;
	}

	li {
		padding: 0.5rem 0.625rem;
	}

	li + li {
		border-top: 1px solid var(--line);
	}
</style>
