<!--
	@component The teacher's page. It creates the class link, sets homework, shows teaching notes, and lists each learner's progress.
	Progress comes from a live class, or from files and codes that never leave this computer.
-->
<script lang="ts">
	import { tick, untrack } from 'svelte';
	import { classCsv } from '../../../classroom/table/csv.ts';
	import { stepIdsOf } from '../../catalog/step-ids.ts';
	import Cell from '../../course/lesson/navigation/StepCell.svelte';
	import { PROJECTOR_HASH } from '../../routing/projector-address.ts';
	import { writeRoute } from '../../routing/route.ts';
	import { siteAddress } from '../../routing/site-address.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { download } from '../../ui/dom/download.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import ClassAnswers from '../grading/ClassAnswers.svelte';
	import ClassTable from '../grading/ClassTable.svelte';
	import NotCounted from '../grading/NotCounted.svelte';
	import { NAME_EDITOR } from '../lazy.ts';
	import ClassLink from '../links/ClassLink.svelte';
	import { LIVE, liveClass } from '../live/lazy.ts';
	import PlanChoices from '../ready-plans/PlanChoices.svelte';
	import PlanPage from '../ready-plans/PlanPage.svelte';
	import { PLAN_PREFIX, READY_PLANS } from '../ready-plans/plans.ts';
	import { useTexts } from '../texts.ts';
	import Attendance from './Attendance.svelte';
	import FileDrop from './FileDrop.svelte';
	import { Gradebook } from './gradebook.svelte.ts';
	import Grading from './Grading.svelte';
	import Homework from './homework/Homework.svelte';
	import PlanEditor from './PlanEditor.svelte';
	import { roster } from './roster.svelte.ts';
	import TeachStep from './TeachStep.svelte';

	let { planId }: { /** ID of the ready-made class plan to show. */ planId: string | undefined } = $props();
	const { settings, notices, router } = useApp();
	// Clear any step notice left over from watching a learner's attempt.
	$effect(() => untrack(() => notices.leaveStep()));
	const texts = useTexts();
	let t = $derived(texts());
	const book = new Gradebook(settings);
	let { course, lessons, assignment, answers, shown, taught, standings } = $derived(book);
	let { rows, removed, missing: absent, unlisted } = $derived(book.table);
	let plans = $derived(READY_PLANS.current?.[settings.language] ?? []);
	let readyPlan = $derived(plans.find(({ id }) => id === planId));
	let adopted = $derived(plans.find(({ id }) => id === roster.plan.ready));
	let live = $derived(LIVE.loaded);
	let isTeaching = $derived(Boolean(live?.teaching.secret));
	let helpCount = $derived(live?.teaching.seats.filter(({ help }) => help).length ?? 0);
	/** True if the class is still being set up, so the ready plans are offered without opening a panel. */
	let isNew = $derived(liveClass ? isTeaching && roster.plan.lessons.length === 0 && !assignment : rows.length === 0);
	let name = $derived(assignment?.class.trim() || roster.plan.name.trim() || commonClass() || t.unnamed);

	const PANELS = ['link', 'homework', 'step', 'names'] as const;
	let titles = $derived({ link: t.plan.title, homework: t.homework.title, step: t.lead.title, names: t.names.title });
	let panel = $state<(typeof PANELS)[number] | undefined>(
		!liveClass && roster.plan.name === '' && roster.reports.length === 0 ? 'link' : undefined
	);
	/** A spreadsheet of names that was dropped on the page. */
	let sheet = $state.raw<File | undefined>();
	let files: { chooseFiles: () => void };

	function commonClass(): string {
		const names = new Set(rows.map(({ report }) => report.class).filter(Boolean));
		return names.size === 1 ? [...names][0]! : '';
	}

	/** Closes the panel if the teacher adds files without having set up a class, so that the table is visible. */
	function showTable(): void {
		if (roster.plan.name === '') panel = undefined;
	}

	function showSheet(file: File): void {
		sheet = file;
		panel = 'names';
	}

	function toggle(one: typeof panel): void {
		panel = panel === one ? undefined : one;
		sheet = undefined;
	}

	async function showRequests(): Promise<void> {
		toggle(undefined);
		await tick();
		document.querySelector<HTMLElement>('#requests a')?.focus();
	}

	/** Opens the projector's window, or brings it to the front without losing its place. */
	function openProjector(): void {
		const projector = window.open('', 'swarmlab-projector', 'popup,width=1280,height=720');
		if (projector?.location.href === 'about:blank') projector.location.replace(new URL(PROJECTOR_HASH, location.href));
		projector?.focus();
	}

	function leavePlan(): void {
		// Learners in a live class get the lessons without a new link.
		panel = liveClass ? undefined : 'link';
		router.go({ page: 'class' });
	}

	function saveCsv(): void {
		const csv = classCsv(standings, shown, name, t, assignment !== undefined, taught, absent);
		download(csv, t.csv.file, 'text/csv');
	}
</script>

{#if readyPlan}<PlanPage plan={readyPlan} onadopt={leavePlan} />{/if}

<!-- Hide the page instead of unmounting it, so that a live class stays connected. -->
<main hidden={readyPlan !== undefined}>
	<header>
		<div>
			<h1>{name}</h1>
			<p>
				{isTeaching
					? t.live.count(rows.length)
					: rows.length > 0
						? (liveClass ? t.countLive : t.count)(rows.length)
						: t.empty}{#if adopted}{' '}<a
						class="jump"
						href={writeRoute({ page: 'class', link: PLAN_PREFIX + adopted.id })}
					>
						{t.adopted(adopted.title)}
					</a>{/if}
			</p>
		</div>
		<div class="acts">
			{#each PANELS as one (one)}
				{const disabled = $derived(roster.isAwaitingPlan && (one === 'link' || one === 'homework'))}
				<button class="button" {disabled} aria-expanded={panel === one} onclick={() => toggle(one)}>
					{titles[one]}
				</button>
			{/each}
			<button class="button" onclick={openProjector}>{t.projector}</button>
			{#if standings.length + absent.length > 0}
				<button class="button" disabled={book.isGrading} onclick={saveCsv}><Icon name="save" />{t.saveCsv}</button>
			{/if}
			<!-- An open panel pushes the requests for help out of view. -->
			{#if panel && helpCount > 0}
				<button class="button primary" onclick={showRequests}>{t.live.requests.title(helpCount)}</button>
			{/if}
			{#if !isTeaching}
				<button class="button primary" onclick={() => files.chooseFiles()}><Icon name="open" />{t.addFiles}</button>
			{/if}
		</div>
	</header>

	{#if panel ? panel === 'link' : isNew}<PlanChoices />{/if}

	{#if panel && course.length > 0}
		<section class="panel" aria-label={titles[panel]}>
			<h2>{titles[panel]}</h2>
			{#if panel === 'link'}
				<PlanEditor {course} />
			{:else if panel === 'homework'}
				<Homework {book} {adopted} />
			{:else if panel === 'step'}
				<TeachStep {course} />
			{:else}
				{const editor = $derived(NAME_EDITOR.current)}
				{#if editor}<editor.default
						listed={roster.listed}
						numbers={book.numbers}
						file={sheet}
						onchange={(listed) => roster.setListed(listed)}
					/>{/if}
			{/if}
		</section>
	{/if}

	{#if live}
		<live.Room {course} copy={roster}>
			<ClassLink link={siteAddress()} label={t.live.link} />
		</live.Room>
	{/if}

	<Attendance missing={absent} {unlisted} />
	{#if isTeaching}<ClassAnswers reports={answers} {lessons} />{/if}

	<FileDrop steps={stepIdsOf(course)} isLive={isTeaching} onfiles={showTable} onsheet={showSheet} bind:this={files} />

	{#if roster.hasUploadError}<p class="note bad" role="alert">{t.notInFile}</p>{/if}
	{#if !isTeaching && roster.hasStorageError && roster.reports.length + roster.listed.length + roster.decisions.size > 0}<p
			class="note bad"
			role="alert"
		>
			{t.notKept}
		</p>{/if}

	<Grading {book} />
	<NotCounted
		rows={book.standings.map(({ row }) => row)}
		{removed}
		others={book.known.filter((one) => one !== assignment)}
	/>

	{#if standings.length + absent.length > 0}
		<ClassTable {standings} lessons={shown} {taught} {name} {assignment} {absent} />
		<ul class="legend">
			{#each ['done', 'assisted', 'skipped', 'todo'] as const as state (state)}
				<li><Cell {state} size={15} />{t.legend[state]}</li>
			{/each}
		</ul>
		{#if !isTeaching}<ClassAnswers reports={answers} {lessons} />{/if}
	{/if}
</main>

<style>
	main {
		position: relative;
		flex: 1;
		min-height: 0;
		padding: 2rem 2.75rem 3rem;
		overflow: auto;
	}

	/* All fields in the page's forms and dialogs. */
	main :global(:is(select, input.field)) {
		max-width: 100%;
		min-height: var(--hit);
		padding: 0 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
	}

	header {
		display: flex;
		flex-wrap: wrap;
		align-items: end;
		justify-content: space-between;
		gap: 1rem 2rem;
	}

	header > div {
		min-width: 0;
	}

	h1 {
		overflow-wrap: anywhere;
		font-size: 1.625rem;
		font-weight: 650;
		line-height: 1.25;
		letter-spacing: -0.02em;
	}

	header p {
		margin-top: 0.25rem;
		color: var(--ink-2);
		font-size: 0.875rem;
	}

	.acts {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem;
	}

	.panel {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.75rem;
		margin-top: 1rem;
		padding: 1.25rem 1.5rem 1.5rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
	}

	h2 {
		font-size: 1.0625rem;
		font-weight: 650;
	}

	.legend {
		display: flex;
		flex-wrap: wrap;
		gap: 0.25rem 1.25rem;
		margin-top: 0.75rem;
		color: var(--ink-2);
	}

	.legend li {
		display: flex;
		align-items: center;
		gap: 0.375rem;
	}

	@media (max-width: 899.98px) {
		main {
			padding: 1.25rem 1rem 2rem;
		}
	}
</style>
