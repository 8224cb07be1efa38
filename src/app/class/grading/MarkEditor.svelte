<!-- @component Lets the teacher change a row's verdict and points, merge it with another, split it, or remove it. -->
<script lang="ts">
	import type { Assignment } from '../../../core/grading/assignment.ts';
	import { VERDICTS, withVerdict } from '../../../core/grading/marks.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { isLiveProgress } from '../../../classroom/table/class-work.ts';
	import { correct, merge, setRemoved, split, type Change } from '../../../classroom/table/decisions.ts';
	import type { Report } from '../../../classroom/uploads/report.ts';
	import { roster } from '../teacher/roster.svelte.ts';
	import { isCounted, labelOf, type Row } from '../../../classroom/table/rows.ts';
	import { sourceOf, type Marked } from '../../../classroom/table/standing.ts';
	import { timeText } from '../time-text.ts';
	import { useTexts } from '../texts.ts';

	interface Props {
		marked: Marked;
		/** All rows of the class table. */
		rows: readonly Row[];
		assignment: Assignment | undefined;
		ondone: () => void;
	}

	let { marked, rows, assignment, ondone }: Props = $props();
	const settings = useSettings();
	const texts = useTexts();
	let words = $derived(texts().marks);
	let t = $derived(words.edit);
	let { row, calculated } = $derived(marked);
	// Copy the initial values only. Live rows update every few seconds, which would reset the form while the teacher is
	// typing.
	// svelte-ignore state_referenced_locally
	let form = $state({ verdict: marked.mark.verdict, points: marked.mark.points, note: row.correction?.note ?? '' });
	// svelte-ignore state_referenced_locally
	let hasOwnPoints = row.correction?.points !== undefined;
	let verdicts = $derived(VERDICTS.toReversed().filter((one) => one !== 'ungraded' || marked.mark.verdict === one));
	let partner = $state('');
	let partners = $derived(rows.filter(({ key }) => key !== row.key));
	let others = $derived(
		row.others.filter(
			({ state, seat, assignment }) => state !== 'missing' && (!seat || seat !== row.report.seat || assignment)
		)
	);

	const describe = (report: Report): string =>
		words.source(sourceOf(report, texts()), timeText(report.savedAt, settings.language, texts()));

	function decide(change: Change): void {
		ondone();
		roster.decide(change);
	}

	function followVerdict(): void {
		if (!hasOwnPoints) form.points = withVerdict(calculated, form.verdict).points;
	}

	function save(event: SubmitEvent): void {
		event.preventDefault();
		decide(correct(row, assignment, { ...form, points: hasOwnPoints ? form.points : undefined }));
	}
</script>

<form onsubmit={save}>
	<div class="line">
		<label>
			<span>{words.verdict}</span>
			<select bind:value={form.verdict} onchange={followVerdict}>
				{#each verdicts as verdict (verdict)}<option value={verdict}>{words.verdicts[verdict]}</option>{/each}
			</select>
		</label>
		{#if assignment}
			<label>
				<span>{words.points}</span>
				<input
					class="field"
					type="number"
					required={form.verdict !== 'ungraded'}
					min="0"
					max={calculated.outOf}
					step="0.01"
					bind:value={form.points}
					oninput={(event) => (hasOwnPoints = event.currentTarget.value !== '')}
				/>
			</label>
		{/if}
	</div>
	<label><span>{t.note}</span><input class="field" maxlength="500" bind:value={form.note} /></label>
	<div class="line">
		<button class="button primary">{t.save}</button>
		{#if row.correction}
			<button type="button" class="button" onclick={() => decide(correct(row, assignment, undefined))}>
				{t.reset}
			</button>
		{/if}
	</div>
</form>

<section>
	{#if partners.length > 0}
		<div class="line">
			<label>
				<span>{t.sameAs}</span>
				<select bind:value={partner} aria-describedby="merge-lead">
					<option value="">{t.choose}</option>
					{#each partners as other (other.key)}<option value={other.key}>
							{labelOf(other)} · {sourceOf(other.report, texts()).split('/').at(-1)}
						</option>{/each}
				</select>
			</label>
			<button
				class="button"
				disabled={!partners.some(({ key }) => key === partner)}
				onclick={() =>
					decide(
						merge(
							row,
							partners.find(({ key }) => key === partner)!
						)
					)}
			>
				{t.merge}
			</button>
		</div>
		<p id="merge-lead">{t.mergeLead}</p>
	{/if}
	{#each others as report (report)}
		<div class="line">
			<p>
				{(isCounted(row, report) || (assignment?.taught && isLiveProgress(report)) ? t.alsoCounted : t.notCounted)(
					describe(report)
				)}
			</p>
			<button class="button" onclick={() => decide(split(row, report))}>{t.split}</button>
		</div>
	{/each}
	<div><button class="button" onclick={() => decide(setRemoved(row, true))}>{t.remove}</button></div>
</section>

<style>
	form,
	section {
		display: grid;
		gap: 0.625rem;
		padding: 0.75rem 0;
	}

	section {
		border-block: 1px solid var(--line);
	}

	.line {
		display: flex;
		flex-wrap: wrap;
		align-items: end;
		gap: 0.5rem 0.75rem;
	}

	label,
	p {
		display: grid;
		flex: 1 1 8rem;
		gap: 0.25rem;
	}

	p {
		color: var(--ink-2);
	}

	span {
		font-weight: 600;
	}

	input,
	select {
		width: 100%;
	}
</style>
