<!-- @component The step in short: its title, the next goal, and what to do next. The rest of it is a tab. Takes the lesson and its session. -->
<script lang="ts">
	import { checksOf, type Block, type Lesson } from '../../core/lesson/lesson-types.ts';
	import Cell from '../icons/Cell.svelte';
	import { lookOf } from '../lesson/blocks.ts';
	import { openBlocks } from '../course/open-blocks.ts';
	import { runsOf } from '../lesson/step-run.ts';
	import type { Session } from '../session/session.svelte.ts';
	import { useApp } from '../state/app-state.svelte.ts';
	import type { EmbedState } from './embed-state.svelte.ts';

	interface Props {
		lesson: Lesson;
		session: Session;
		/** The step's text is in view, with its commands. */
		isReading: boolean;
	}

	let { lesson, session, isReading }: Props = $props();
	const app = useApp() as EmbedState;
	const { settings, walk } = app;
	let step = $derived(lesson.steps[walk.step] ?? lesson.steps[0]!);
	let progress = $derived(session.facts.lessonState?.steps[walk.step]);
	let isDone = $derived(progress?.done ?? false);
	let goal = $derived.by(() => {
		const checks = checksOf(step);
		const next = checks.findIndex((_, i) => !progress?.checks[i]?.passed);
		return checks[next < 0 ? checks.length - 1 : next]?.goal;
	});

	let since = $derived.by(() => {
		void session.facts.version;
		const isEntry = ({ kind, text }: { kind: string; text: string }): boolean =>
			kind === 'step' && text === String(walk.step + 1);
		return session.facts.timeline.moments.find(isEntry)?.t ?? Infinity;
	});
	let runs = $derived.by(() => {
		void session.facts.version;
		return runsOf(step, session.facts.cluster.commands, since, session.notes.clicks);
	});
	const isAct = ({ type }: Block): boolean => type === 'command' || type === 'fault';
	let open = $derived(openBlocks(step, session.notes.answers, isDone));
	let isAsked = $derived(open.length < step.blocks.length);
	/** The first command or fault that hasn't been done yet; afterwards the last one. */
	let act = $derived.by(() => {
		void session.facts.version;
		const acts = step.blocks.flatMap((block, i) => (isAct(block) && open.includes(block) ? [{ block, i }] : []));
		const isOver = ({ block, i }: (typeof acts)[number]): boolean =>
			block.type === 'fault'
				? session.facts.timeline.moments.some(
						({ kind, t, text }) => kind === 'fault' && t >= since && text === block.text
					)
				: runs.get(i)?.code === 0;
		return acts.find((one) => !isOver(one)) ?? (isAsked ? undefined : acts.at(-1));
	});
	let wide = $derived(!isReading && act?.block.type === 'command' && act.block.command.text.length > 24);
</script>

<section class="strip" class:wide aria-label={settings.t.step.of(walk.step + 1, lesson.steps.length)}>
	<div class="what">
		<h2><span>{walk.step + 1}</span> <button onclick={() => app.turnToPart('lesson')}>{step.title}</button></h2>
		{#if goal}
			<p class:done={isDone}><Cell state={isDone ? 'reached' : 'goal'} size={18} /><span>{@html goal}</span></p>
		{/if}
	</div>
	{#if isReading || app.options.readonly}
		<!-- There's nothing to press here. -->
	{:else if act}
		{@const { block, i } = act}
		{@const Look = lookOf(block)}
		{#if Look}
			<div class="act">
				{#key `${step.id}/${i}`}
					<Look {session} {step} {block} id={`${step.id}/${i}`} {since} run={runs.get(i)} />
				{/key}
			</div>
		{/if}
	{:else if isAsked}
		<button class="button" onclick={() => app.turnToPart('lesson')}>{settings.t.embed.answer}</button>
	{/if}
</section>

<style>
	.strip {
		display: flex;
		align-items: center;
		gap: 0.375rem 1rem;
		flex: none;
		min-height: 4.3125rem;
		padding: 0.5rem 0.75rem 0.5rem 0.875rem;
		border-bottom: 1px solid var(--line);
	}

	.what {
		flex: 1 1 40%;
		min-width: 0;
	}

	h2 {
		display: flex;
		gap: 0.5rem;
		font-size: 0.875rem;
		font-weight: 500;
	}

	h2 span {
		font-weight: 650;
	}

	h2 button {
		min-width: 0;
		font-weight: inherit;
	}

	h2 button:hover {
		text-decoration: underline;
		text-underline-offset: 3px;
	}

	p {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		margin-top: 0.125rem;
		color: var(--ink-2);
		line-height: 1.3;
	}

	p span {
		display: -webkit-box;
		overflow: hidden;
		-webkit-box-orient: vertical;
		-webkit-line-clamp: 2;
		line-clamp: 2;
	}

	.done {
		color: var(--ok-ink);
	}

	.act {
		flex: 1 1 50%;
		min-width: 0;
	}

	/* A long command has a row of its own. */
	.wide {
		flex-direction: column;
		align-items: stretch;
	}

	.wide .what {
		flex: none;
	}

	@media (min-width: 560px) {
		/* Always in one row: all of it can be read in the terminal. */
		.act :global(.tall .body) {
			grid-template-columns: auto 1fr auto;
		}

		.act :global(.tall .node) {
			min-height: 0;
			border-right: 1px solid var(--line);
			border-bottom: 0;
		}

		.act :global(.tall .hint) {
			grid-column: 3;
			border-bottom: 0;
			background: none;
		}

		.act :global(.tall code) {
			grid-row: 1;
			grid-column: 2;
			overflow: hidden;
			text-overflow: ellipsis;
			white-space: nowrap;
		}
	}

	@media (max-width: 559.98px) {
		.strip {
			flex-direction: column;
			align-items: stretch;
		}

		.what {
			flex: none;
		}
	}
</style>
