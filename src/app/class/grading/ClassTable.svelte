<!-- @component The class's progress table, with a row per learner, a cell per step, and a summary for the teacher. -->
<script lang="ts">
	import type { Assignment } from '../../../core/grading/assignment.ts';
	import { isRejected, LESSON_POINTS, VERDICTS } from '../../../core/grading/marks.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { timeText } from '../time-text.ts';
	import MarkDialog from './MarkDialog.svelte';
	import type { Listed } from '../../../classroom/table/entries.ts';
	import { labelOf } from '../../../classroom/table/rows.ts';
	import { findBottleneck, type ClassLesson, type Marked, type Standing } from '../../../classroom/table/standing.ts';
	import {
		countStatuses,
		hasQuestion,
		isBeingGraded,
		isLate,
		STATUSES,
		statusOf
	} from '../../../classroom/table/status.ts';
	import StatusBadge from './StatusBadge.svelte';
	import StepCells from './StepCells.svelte';
	import { useTexts } from '../texts.ts';

	interface Props {
		standings: readonly Marked[];
		lessons: readonly ClassLesson[];
		/** The lessons from class, which come before those of the assignment. */
		taught: readonly ClassLesson[];
		name: string;
		assignment: Assignment | undefined;
		/** The learners on the roster who have no standing. They count as missing. */
		absent: readonly Listed[];
	}

	let { standings, lessons, taught, name, assignment, absent }: Props = $props();
	let columns = $derived([...taught, ...lessons]);
	let hasPoints = $derived(assignment !== undefined);
	const settings = useSettings();
	const texts = useTexts();
	let words = $derived(texts());
	let t = $derived(words.table);
	let order = $derived(new Intl.Collator(settings.language, { numeric: true }));

	type Column = 'learner' | 'solutions' | 'last' | 'points' | 'status';
	let sorted = $state<{ by: Column; up: boolean }>({ by: 'learner', up: true });
	const COMPARE: Record<Column, (a: Marked, b: Marked) => number> = {
		learner: () => 0,
		solutions: (a, b) => a.assisted - b.assisted,
		last: (a, b) => a.lastAt - b.lastAt,
		points: (a, b) => (a.mark.points ?? -1) - (b.mark.points ?? -1),
		status: (a, b) => urgency(a) - urgency(b) || VERDICTS.indexOf(b.mark.verdict) - VERDICTS.indexOf(a.mark.verdict)
	};
	const urgency = (marked: Marked): number => STATUSES.indexOf(statusOf(marked, hasPoints) ?? 'graded');
	let rows = $derived.by(() => {
		const way = sorted.up ? 1 : -1;
		const byName = (a: Marked, b: Marked): number => order.compare(labelOf(a.row), labelOf(b.row));
		return standings.toSorted((a, b) =>
			sorted.by === 'learner' ? way * byName(a, b) : way * COMPARE[sorted.by](a, b) || byName(a, b)
		);
	});
	/** Maximum number of names in the summary above the table. */
	const MAX_NAMES = 6;
	/**
	 * The step at which most learners are stuck. Live learners are excluded, because they normally work on the same step.
	 * So are the lessons from class once there's homework.
	 */
	let heldUp = $derived(
		findBottleneck(
			standings.filter(
				({ mark, report, at }) => !report.seat && !isRejected(mark.verdict) && at && at.lesson >= taught.length
			)
		)
	);
	let started = $derived(columns.map((_, i) => standings.filter((standing) => standing.lessons[i]).length));
	let helped = $derived(rows.filter(({ assisted }) => assisted > 0).sort((a, b) => b.assisted - a.assisted));

	let statuses = $derived(countStatuses(standings, absent));
	/** Key of the row whose mark dialog is open. */
	let opened = $state<string | undefined>();
	let shown = $derived(standings.find(({ row }) => row.key === opened));

	/** Returns false for live progress outside homework, where every row would say "Not verified". */
	const hasVerdict = ({ report, mark }: Marked): boolean => hasPoints || !report.seat || mark.verdict !== 'unverified';

	/** Returns the detail beside a row's status: its verdict, and remarks such as "edited" or "late". */
	function detailOf(marked: Marked): string {
		const { report, row, mark } = marked;
		const has = (kind: string): boolean => mark.findings.some((finding) => finding.kind === kind);
		if (isBeingGraded(marked)) return words.marks.beingGraded;
		const remarks = [
			hasVerdict(marked) && words.marks.verdicts[mark.verdict],
			has('fewerPoints') || has('fewerSteps') ? t.fewer : hasQuestion(marked) && words.marks.question,
			(row.correction || row.made) && words.marks.decided,
			report.state === 'edited' && t.edited,
			report.state === 'no checksum' && t.none,
			has('loaded') && t.loaded,
			has('assignment') && t.other,
			isLate(marked) && t.late
		];
		return remarks.filter(Boolean).join(' · ');
	}

	function sortBy(by: Column): void {
		// Clicking the sorted column reverses the order. Otherwise, names sort ascending and other columns descending.
		sorted = { by, up: sorted.by === by ? !sorted.up : by === 'learner' };
	}

	function positionText({ at, hasStarted: hasBegun, report, lessons: states }: Standing): string {
		if (report.state === 'damaged' || report.state === 'missing') return '';
		if (!hasBegun) return t.notStarted;
		if (at) return t.where(columns[at.lesson]!.title, at.step + 1);
		return states.flat().includes('skipped') ? t.skippedSome : t.finished;
	}

	const countIn = (states: Standing['lessons'][number], ...which: string[]): number =>
		(states ?? []).filter((state) => which.includes(state)).length;
</script>

{#snippet head(column: Column, text: string)}
	<th scope="col" aria-sort={sorted.by === column ? (sorted.up ? 'ascending' : 'descending') : undefined}>
		<button onclick={() => sortBy(column)}>
			{text}{#if sorted.by === column}<span class={{ up: !sorted.up }}>
					<Icon name="chevron-down" size={12} />
				</span>{/if}
		</button>
	</th>
{/snippet}

{#snippet details(marked: Marked)}
	{const status = $derived(statusOf(marked, hasPoints))}
	<td>
		<button class="status" aria-haspopup="dialog" onclick={() => (opened = marked.row.key)}>
			<span>
				{#if status}<StatusBadge {status} />{:else}<span class="visually-hidden">{t.details}</span>{/if}
				<span class="detail">{detailOf(marked)}</span>
			</span>
			<Icon name="chevron-right" size={14} />
		</button>
	</td>
{/snippet}

<div class="sentences">
	{#if hasPoints}
		<ul id="statuses">
			{#each STATUSES as status (status)}
				<li>
					<StatusBadge {status} />
					{statuses[status]}
				</li>
			{/each}
		</ul>
	{/if}
	{#if heldUp}
		{const lesson = $derived(columns[heldUp.lesson]!)}
		<p id="held-up">
			<Icon name="question" />
			<span>
				{words.heldUp.before}<strong>{t.where(lesson.title, heldUp.step + 1)}</strong>{words.heldUp.after(
					heldUp.learners,
					heldUp.tries
				)}
				<a class="jump" href="#/lesson/{lesson.id}/{lesson.steps[heldUp.step]!.id}">{words.heldUp.open}</a>
			</span>
		</p>
	{/if}
	{#if helped.length > 0}
		<p id="helped">
			<Icon name="eye" />
			<span>
				{words.solutions(
					helped.slice(0, MAX_NAMES).map(({ row, assisted }) => `${row.name} (${assisted})`),
					Math.max(0, helped.length - MAX_NAMES)
				)}
			</span>
		</p>
	{/if}
</div>

<!-- The container is focusable so that a wide table can be scrolled with the keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="frame" tabindex="0" role="region" aria-label={name}>
	<table>
		<thead>
			{#if taught.length > 0}
				<tr class="parts">
					<td colspan="3"></td>
					<th colspan={taught.length}>{t.inClass}</th>
					<th colspan={lessons.length}>{assignment?.title || words.homework.title}</th>
					<td colspan="2"></td>
				</tr>
			{/if}
			<tr>
				{@render head('learner', t.learner)}
				{#if hasPoints}
					{@render head('status', t.status)}
					{@render head('points', words.marks.points)}
				{/if}
				{#each columns as { id, title } (id)}<th scope="col">{title}</th>{/each}
				{@render head('solutions', t.solutions)}
				{@render head('last', t.last)}
				{#if !hasPoints}{@render head('status', t.details)}{/if}
			</tr>
		</thead>
		<tbody>
			{#each rows as standing (standing.row.key)}
				{const { row, mark } = $derived(standing)}
				<tr>
					<th scope="row">
						<span class="name">{row.name}</span><span class="id">{labelOf(row).slice(row.name.length)}</span>
						<small>{positionText(standing)}</small>
					</th>
					{#if hasPoints}
						{@render details(standing)}
						<td>{words.marks.outOf(mark.points, mark.outOf)}</td>
					{/if}
					{#each columns as { id }, i (id)}
						{const states = $derived(standing.lessons[i])}
						<td>
							{#if mark.lessons[i - taught.length]?.isCutShort}
								<span aria-hidden="true">?</span><span class="visually-hidden">{words.marks.verdicts.ungraded}</span>
							{:else if states}
								<StepCells
									steps={states}
									label={t.cell(countIn(states, 'done', 'assisted'), states.length, countIn(states, 'assisted'))}
								/>
							{:else}
								<span class="none" aria-hidden="true"></span><span class="visually-hidden">{t.notStarted}</span>
							{/if}
						</td>
					{/each}
					<td>{standing.assisted || ''}</td>
					<td>{standing.lastAt === 0 ? '' : timeText(standing.lastAt, settings.language, words)}</td>
					{#if !hasPoints}{@render details(standing)}{/if}
				</tr>
			{/each}
			{#each absent.toSorted((a, b) => order.compare(labelOf(a), labelOf(b))) as learner, i (i)}
				<tr>
					<th scope="row">
						<span class="name">{learner.name}</span><span class="id">
							{labelOf(learner).slice(learner.name.length)}
						</span>
					</th>
					{#if hasPoints}
						<td><StatusBadge status="missing" /></td>
						<td>{words.marks.outOf(0, lessons.length * LESSON_POINTS)}</td>
					{/if}
					<td colspan={columns.length + (hasPoints ? 2 : 3)}>
						{#if !hasPoints}<StatusBadge status="missing" />{/if}
						<span class="detail">{words.marks.onlyOnRoster}</span>
					</td>
				</tr>
			{/each}
		</tbody>
		<tfoot>
			<tr>
				<th scope="row">{t.started}</th>
				{#if hasPoints}<td colspan="2"></td>{/if}
				{#each columns as { id }, i (id)}
					<td>
						<span class="share" aria-hidden="true">
							<span style:width="{(100 * started[i]!) / Math.max(1, standings.length)}%"></span>
						</span><span aria-hidden="true">{started[i]}</span><span class="visually-hidden">
							{t.startedBy(started[i]!)}
						</span>
					</td>
				{/each}
				<td colspan={hasPoints ? 2 : 3}></td>
			</tr>
		</tfoot>
	</table>
</div>
{#if shown}<MarkDialog
		marked={shown}
		rows={rows.map(({ row }) => row)}
		{lessons}
		{assignment}
		onclose={() => (opened = undefined)}
	/>{/if}

<style>
	.frame {
		position: relative;
		overflow-x: auto;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
	}

	table {
		width: 100%;
		border-spacing: 0;
		white-space: nowrap;
	}

	th,
	td {
		height: 2.6875rem;
		padding: 0.25rem 0.75rem;
		border-top: 1px solid var(--line);
		text-align: left;
	}

	th:first-child {
		position: sticky;
		left: 0;
		padding-left: 1rem;
		background: var(--panel);
	}

	thead th,
	thead th:first-child {
		border-top: 0;
		background: var(--sunk);
		color: var(--ink-2);
		font-size: 0.78125rem;
		font-weight: 600;
		line-height: 1.3;
	}

	/* Wrap lesson titles, which are wider than the cells below them. */
	thead th:not([aria-sort]) {
		min-width: 7rem;
		max-width: 12rem;
		white-space: normal;
	}

	.parts > * {
		height: 1.75rem;
		border-top: 0;
		border-bottom: 1px solid var(--line);
		background: var(--sunk);
	}

	.parts > * + * {
		border-left: 1px solid var(--line-2);
	}

	thead button {
		display: inline-flex;
		align-items: center;
		gap: 0.25rem;
		min-height: var(--hit);
		font-weight: 600;
	}

	thead [aria-sort] button {
		color: var(--ink);
	}

	.up {
		rotate: 180deg;
	}

	tbody th {
		font-weight: 600;
	}

	.name {
		display: inline-block;
		max-width: 16rem;
		overflow: hidden;
		text-overflow: ellipsis;
		vertical-align: bottom;
	}

	small,
	.detail {
		display: block;
	}

	small,
	.detail,
	.id {
		color: var(--ink-2);
		font-size: 0.75rem;
		font-weight: 500;
	}

	tbody tr:hover > * {
		background: var(--hover);
	}

	.none {
		display: inline-block;
		width: 1.25rem;
		border-top: 1.5px solid var(--line);
		vertical-align: middle;
	}

	.status {
		display: flex;
		align-items: center;
		justify-content: space-between;
		gap: 0.5rem;
		width: 100%;
		min-height: var(--hit);
		text-align: left;
	}

	tfoot > tr > * {
		border-top: 1px solid var(--line-2);
		background: var(--paper);
	}

	tfoot th:first-child {
		background: var(--paper);
	}

	.share {
		display: inline-block;
		width: 2.5rem;
		height: 0.875rem;
		margin-right: 0.5rem;
		border: 1px solid var(--outline);
		vertical-align: -2px;
	}

	.share span {
		display: block;
		height: 100%;
		background: var(--d1);
	}

	.sentences {
		display: grid;
		gap: 0.5rem;
		margin-bottom: 1rem;
		color: var(--ink-2);
	}

	#statuses {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem 1.25rem;
		color: var(--ink);
	}

	#statuses li {
		display: flex;
		align-items: center;
		gap: 0.375rem;
	}

	.sentences p {
		display: flex;
		gap: 0.625rem;
	}

	.sentences strong {
		color: var(--ink);
		font-weight: 600;
	}
</style>
