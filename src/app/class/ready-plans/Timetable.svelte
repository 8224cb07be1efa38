<!-- @component The timetable for one day of a class plan. Lessons open in a new tab, and figures on the projector. -->
<script lang="ts">
	import type { PlanSlot } from '../../catalog/ready-plan.ts';
	import { writeRoute } from '../../routing/route.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Coded from '../../ui/widgets/Coded.svelte';
	import { figureSlideId, writeAddress, type ProjectorAddress } from '../projector/address.ts';
	import { sendToProjector } from '../projector/project.ts';
	import { useTexts } from '../texts.ts';

	/** `plan` is the plan's ID, or undefined if the class has adopted it. */
	let { slots, plan }: { slots: readonly PlanSlot[]; plan: string | undefined } = $props();
	const settings = useSettings();
	const texts = useTexts();
	let t = $derived(texts().ready);

	const clock = (minutes: number): string => `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;

	function show(event: MouseEvent, address: ProjectorAddress): void {
		event.preventDefault();
		void sendToProjector(address);
	}
</script>

{#snippet note(label: string, text: string | undefined)}
	<td data-label={text && label}><Coded text={text ?? ''} /></td>
{/snippet}

<table>
	<thead>
		<tr>
			<th scope="col" class="start">{t.start}</th>
			<th scope="col" class="activity">{t.activity}</th>
			<th scope="col" class="figures">{t.figures}</th>
			<th scope="col">{t.discuss}</th>
			<th scope="col">{t.stuck}</th>
		</tr>
	</thead>
	<tbody>
		{#each slots as { id: part, start, minutes, title, lesson, vote = [], review = [], sandbox, figures, discuss, stuck } (start)}
			{const polls = $derived(vote.length + review.length)}
			<tr>
				<td class="start">{clock(start)}</td>
				<th scope="row">
					{#if lesson}<a href={writeRoute({ page: 'lesson', lesson, step: '' })} target="_blank">
							{title}
						</a>{:else}{title}{/if}
					<span>{settings.t.top.minutes(minutes)}</span>
					{#if polls > 0}<span class="polls">· {t.polls(polls)}</span>{/if}
				</th>
				<td data-label={figures.length > 0 ? t.figures : undefined}>
					{#each figures as { id, caption, isOptional }, i (i)}
						{const address = $derived({ plan, part, slide: figureSlideId(id, 0) })}
						<p>
							<a href={writeAddress(address)} onclick={(event) => show(event, address)}><Coded text={caption} /></a>
							{#if isOptional}<span>{t.optional}</span>{/if}
						</p>
					{/each}
				</td>
				{@render note(t.discuss, discuss ?? sandbox)}
				{@render note(t.stuck, stuck)}
			</tr>
		{/each}
	</tbody>
</table>

<style>
	table {
		width: 100%;
		border-collapse: collapse;
		table-layout: fixed;
	}

	tr {
		border-bottom: 1px solid var(--line);
	}

	thead tr {
		border-color: var(--ink);
	}

	th,
	td {
		padding: 0.5em 0.9em 0.5em 0;
		text-align: left;
		vertical-align: top;
	}

	th {
		font-weight: 600;
	}

	.start {
		width: 3.7em;
		font-variant-numeric: tabular-nums;
	}

	.activity {
		width: 16%;
	}

	.figures {
		width: 19%;
	}

	span {
		color: var(--ink-2);
		font-weight: 400;
		white-space: nowrap;
	}

	a {
		text-decoration-color: var(--line-2);
		text-underline-offset: 3px;
	}

	@media screen and (max-width: 799.98px) {
		thead,
		td:not(.start, [data-label]) {
			display: none;
		}

		tr {
			display: grid;
			grid-template-columns: auto minmax(0, 1fr);
		}

		td[data-label] {
			grid-column: 2;
			padding-top: 0;
		}

		td[data-label]::before {
			content: attr(data-label);
			display: block;
			color: var(--ink-2);
			font-size: 0.75rem;
			font-weight: 600;
		}
	}

	@media print {
		:global(.long) .polls {
			display: none;
		}

		th,
		td {
			padding-block: 0.15em;
		}

		a {
			text-decoration: none;
		}
	}
</style>
