<!-- @component Shows the teacher of a live class which step each learner is on, and who needs help with what. -->
<script lang="ts">
	import { untrack, type Snippet } from 'svelte';
	import { headOf, type CourseEntry } from '../../catalog/site-index.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { useTexts } from '../texts.ts';
	import Requests from '../help/Requests.svelte';
	import GoalText from './GoalText.svelte';
	import Bring from './Bring.svelte';
	import type { Seat } from '../../../classroom/live-protocol.ts';
	import { teaching, type ClassCopy } from './live-teacher.svelte.ts';
	import { groupByStep } from './group-by-step.ts';

	interface Props {
		course: readonly CourseEntry[];
		copy: ClassCopy;
		/** Renders the link that learners use to join. */
		children: Snippet;
	}

	let { course, copy, children }: Props = $props();
	const settings = useSettings();
	const texts = useTexts();
	let t = $derived(texts().live);
	let lessons = $derived(
		course.map((entry) => {
			const { title, steps, minutes } = headOf(entry, settings.lessonLanguage);
			return { id: entry.id, title, steps, ...(entry.difficulty !== undefined && { incidentMinutes: minutes }) };
		})
	);
	let away = $derived(teaching.seats.filter(({ seat }) => teaching.away.includes(seat)));
	let present = $derived(teaching.seats.filter((seat) => !away.includes(seat)));
	let groups = $derived(groupByStep(present, lessons, teaching.now));
	let stuckCount = $derived(groups.flatMap(({ people }) => people).filter(({ state }) => state === 'stuck').length);
	let elsewhere = $derived(present.filter(({ work }) => !work.at));

	$effect(() => (teaching.secret ? untrack(() => teaching.connect(copy)) : undefined));
</script>

{#snippet others(title: string, seats: readonly Seat[])}
	{#if seats.length > 0}
		<li class="group">
			<h3>{title}<small>{texts().table.startedBy(seats.length)}</small></h3>
			<ul>
				{#each seats as { seat, work } (seat)}<li>{work.name}</li>{/each}
			</ul>
		</li>
	{/if}
{/snippet}

{#if !teaching.secret || teaching.failure === 'refused' || teaching.failure === 'ended'}
	<p class="note" role="status"><Icon name="question" size={18} />{t.needsSecret}</p>
{:else}
	<section id="room" aria-labelledby="room-title">
		<h2 id="room-title">{t.room} <span>{t.present(present.length, stuckCount)}</span></h2>
		{#if teaching.failure}<p class="note bad" role="alert"><Icon name="cut" size={18} />{t.stopped}</p>{/if}
		{@render children()}
		<Requests {lessons} />
		<ol>
			{#each groups as { lesson, step, lessonTitle, title, index, people, stuck } (`${lesson}/${step}`)}
				<li class="group">
					<h3>
						{title}<small>
							{texts().table.where(lessonTitle, index + 1)} · {texts().table.startedBy(people.length)}
						</small>
					</h3>
					<div class="people">
						{#each stuck as { goal, people: same } (goal ?? '')}
							<div class="stuck">
								<ul>
									{#each same as { seat, name, minutes, commands } (seat)}
										<li>{name} <strong>{t.stuck(minutes, commands)}</strong></li>
									{/each}
								</ul>
								{#if goal !== undefined}<GoalText {lesson} {step} {goal} />{/if}
							</div>
						{/each}
						<ul>
							{#each people.filter(({ state }) => state !== 'stuck') as { seat, name, state } (seat)}
								<li>
									{name}
									{#if state === 'done'}<Icon name="check" size={12} /><span class="visually-hidden">
											{texts().legend.done}
										</span>{/if}
								</li>
							{/each}
						</ul>
					</div>
					<Bring {lesson} {step} />
				</li>
			{/each}
			{@render others(t.elsewhere, elsewhere)}
			{@render others(t.away, away)}
		</ol>
	</section>
{/if}

<style>
	section {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.75rem;
		margin-top: 1.5rem;
	}

	.note {
		margin-top: 0.5rem;
	}

	h2 {
		font-size: 1.0625rem;
		font-weight: 650;
	}

	h2 span {
		margin-left: 0.5rem;
		color: var(--ink-2);
		font-size: 0.875rem;
		font-weight: 400;
	}

	.group {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 1rem;
		padding: 0.5rem 0;
		border-top: 1px solid var(--line);
	}

	h3 {
		flex: 0 1 17rem;
		margin: 0;
		font-size: 0.875rem;
		font-weight: 600;
	}

	small {
		display: block;
		color: var(--ink-2);
		font-size: 0.75rem;
		font-weight: 500;
	}

	ul {
		display: flex;
		flex: 1 1 16rem;
		flex-wrap: wrap;
		gap: 0.25rem;
	}

	ul li {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.375rem;
		padding: 0.125rem 0.5rem;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: var(--panel);
		overflow-wrap: anywhere;
	}

	ul:empty {
		display: none;
	}

	.people {
		display: grid;
		flex: 1 1 16rem;
		gap: 0.25rem;
	}

	.stuck ul {
		flex: 0 1 auto;
	}

	.stuck {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 0.75rem;
		padding: 0.375rem 0.5rem;
		border-radius: 6px;
		background: var(--bad-soft);
	}

	strong {
		font-size: 0.75rem;
		font-weight: 600;
	}
</style>
