<!-- @component What stands in a step, in its order. blocks.ts knows how each type of block looks. -->
<script lang="ts">
	import type { Block, Step } from '../../core/lesson/lesson-types.ts';
	import type { Session } from '../session/session.svelte.ts';
	import { lookOf } from './blocks.ts';
	import Prose from './Prose.svelte';
	import { runsOf } from './step-run.ts';

	interface Props {
		session: Session;
		step: Step;
		/** HTML before them. */
		intro: string;
		/** When the step was entered. */
		since: number;
		/** The blocks to show. The others would give away the answer to a question. */
		open: readonly Block[];
		/** Prose that stands elsewhere. */
		without: readonly Block[];
	}

	let { session, step, intro, since, open, without }: Props = $props();

	let runs = $derived.by(() => {
		void session.facts.version;
		return runsOf(step, session.facts.cluster.commands, since, session.notes.clicks);
	});
</script>

{#if intro}<Prose html={intro} />{/if}
{#each step.blocks as block, i (`${step.id}/${i}`)}
	{@const Look = lookOf(block)}
	{#if Look && open.includes(block) && !without.includes(block)}
		<Look {session} {step} {block} id={`${step.id}/${i}`} {since} run={runs.get(i)} />
	{/if}
{/each}
