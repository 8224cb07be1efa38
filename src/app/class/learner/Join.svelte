<!-- @component The page where learners enter or select their name. Class links and "New learner" open it. -->
<script lang="ts">
	import { assignmentKey } from '../../../core/grading/assignment.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { storage } from '../../storage/storage.ts';
	import { COURSE_TITLES, headOf } from '../../catalog/site-index.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { classOf, courseOf } from '../../storage/progress/learner.ts';
	import { detectTruncation } from '../../../classroom/truncated-link.ts';
	import { assignmentOf, keepingHomework, lessonsOf, readPlan } from '../../../classroom/class-plan.ts';
	import { joinedClass } from '../live/joined.ts';
	import { liveClass } from '../live/lazy.ts';
	import {
		updateLearner,
		continueAs,
		knownLearner,
		knownLearners,
		leaveClass,
		startAs,
		type KnownLearner
	} from './switch-learner.ts';
	import { unsentSteps } from './assignment-progress.ts';
	import HandIn from './HandIn.svelte';
	import { dueText } from '../time-text.ts';
	import { useTexts } from '../texts.ts';

	let { link }: { /** The part of the URL after `#/class/`. */ link: string } = $props();
	const app = useApp();
	const { settings, course, saving, visit } = app;
	const texts = useTexts();
	let t = $derived(texts().join);
	/** True if the page is for switching learners on this computer, rather than for joining a class. */
	let isSwitch = $derived(link === 'new' || link === 'learners');
	/** The class to join. When switching learners, the new learner joins the current learner's class. */
	let plan = $derived(isSwitch ? classOf(course.learner) : readPlan(link));
	let assignment = $derived(assignmentOf(plan));
	let known = $state.raw(knownLearners());
	/** The current learner, if that's who is at the computer. */
	let own = $derived(
		visit.isConfirmed && link !== 'new'
			? known.find(({ key, learner }) => learner && key === storage.learner)
			: undefined
	);
	let others = $derived(link === 'new' ? [] : known.filter(({ key, learner }) => learner && key !== storage.learner));
	/** The current learner, if somebody has said that they're someone else and has then typed the same name. */
	let namesake = $state.raw<KnownLearner | undefined>();
	let nameless = $derived(link === 'learners' ? known.find(({ learner }) => !learner) : undefined);
	/** Number of lessons with anonymous progress in this browser, which the joining learner can claim. */
	let anonymousLessons = $derived(isSwitch || course.learner ? 0 : Object.keys(saving.allProgress.all()).length);
	let lessons = $derived(lessonsOf(plan).length > 0 ? courseOf(COURSE_TITLES.current?.course ?? [], plan) : []);
	let ids = $derived(course.lessons.map(({ id }) => id));
	let cut = $derived(isSwitch ? undefined : detectTruncation(link, ids));
	let unknown = $derived(
		isSwitch ? [] : [...new Set([...lessonsOf(plan), ...(plan?.homework ?? [])])].filter((id) => !ids.includes(id))
	);
	/** True if joining would replace an assignment that hasn't been handed in. */
	let isReplacing = $derived.by(() => {
		const before = course.assignment;
		const after = plan && !liveClass ? assignmentOf(keepingHomework(plan, classOf(course.learner))) : assignment;
		return own && before && (!after || assignmentKey(after) !== assignmentKey(before)) && hadUnsent;
	});
	const hadUnsent = unsentSteps(app) > 0;
	let name = $state('');
	let number = $state('');

	function start(event: SubmitEvent): void {
		event.preventDefault();
		const typed = { name: name.trim(), ...(number.trim() && { number: number.trim() }) };
		const same = knownLearner(typed);
		if (same?.learner) {
			if (visit.isConfirmed || same.key !== storage.learner)
				return choose({ ...same, learner: { ...same.learner, ...typed, name: same.learner.name } });
			if (!typed.number || same.learner.number) return void (namesake = same);
		}
		const isMine = (event.submitter as HTMLButtonElement | null)?.value === 'mine';
		const isNew =
			isSwitch || course.learner !== undefined || storage.learner !== '' || (anonymousLessons > 0 && !isMine);
		void startAs(typed, isNew, plan, app);
	}

	function choose(one: KnownLearner): void {
		// Several classes may share this computer, so changing the learner keeps their own class and homework.
		const ownClass = isSwitch && (!liveClass || joinedClass(one.learner)) ? classOf(one.learner) : undefined;
		void continueAs(one, one.learner && (ownClass ?? plan), app);
	}

	function correct(number: string): void {
		updateLearner(app, { number: number.trim() });
		known = knownLearners();
	}
</script>

{#snippet choice(one: KnownLearner)}
	<button type="button" class="button" onclick={() => choose(one)}>
		{one.learner ? t.goOn(one.learner.name) : t.noName}{one.learner?.number && ` (${one.learner.number})`}<Icon
			name="chevron-right"
		/>
	</button>
{/snippet}

<main>
	{#if (!plan && !isSwitch) || cut === 'certain'}
		<p class="note bad"><Icon name="cross" size={18} />{t.broken}</p>
	{:else}
		<h1>{link === 'new' ? t.newLearner : plan && !isSwitch ? t.welcome(plan.name) : t.who}</h1>
		{#if cut || unknown.length > 0}
			<p class="note bad lack" role="alert">
				<Icon name="cross" size={18} />{cut ? t.cut : t.unknown(unknown)}
			</p>
		{/if}
		{#if assignment && !isSwitch}
			<p class="lack">{t.assignment(assignment.title, dueText(assignment.due, settings.language))}</p>
			<p class="lack">{texts().handIn.rules}</p>
		{/if}
		{#if isReplacing}
			<p class="lack">{t.replaces(course.learner!.name)}</p>
			<HandIn />
		{/if}
		{#if liveClass && plan}<p class="note lack"><Icon name="eye" size={18} />{texts().live.sent}</p>{/if}
		{#if own && !isSwitch}
			{@render choice(own)}
			<h2>{t.newLearner}</h2>
		{/if}
		<p>{assignment ? t.leadAssigned : plan ? t.lead : t.leadAlone}</p>
		<form onsubmit={start}>
			<label>
				<span>{t.name}</span>
				<input bind:value={name} required maxlength="60" pattern=".*\S.*" autocomplete="off" spellcheck="false" />
			</label>
			<label>
				<span>{t.number}</span>
				<input bind:value={number} maxlength="60" autocomplete="off" spellcheck="false" />
			</label>
			{#if anonymousLessons > 0}
				<p>{t.progress(anonymousLessons)}</p>
				<div class="buttons">
					<button class="button" value="fresh">{t.fresh}</button>
					<button class="button" value="mine">{t.mine}</button>
				</div>
			{:else}
				<button class="button primary">{t.start}</button>
			{/if}
			{#if namesake}
				<p role="alert">{t.namesake}</p>
				{@render choice(namesake)}
			{/if}
		</form>
		{#if others.length > 0 || nameless || (own && isSwitch)}
			<h2>{t.others}</h2>
			<ul>
				{#each others as one (one.key)}<li>{@render choice(one)}</li>{/each}
				{#if own && isSwitch}<li>{@render choice(own)}</li>{/if}
				{#if nameless}<li>{@render choice(nameless)}</li>{/if}
			</ul>
		{/if}
		{#if link === 'learners' && own && course.learner}
			<label class="own">
				<span>{t.numberOf(course.learner.name)}</span>
				<input
					defaultValue={course.learner.number ?? ''}
					oninput={({ currentTarget }) => correct(currentTarget.value)}
					maxlength="60"
					autocomplete="off"
					spellcheck="false"
				/>
			</label>
		{/if}
		{#if link === 'learners' && plan && own}
			<button class="button ghost" onclick={() => void leaveClass(app)}>{t.leave(plan.name)}</button>
		{:else if lessons.length > 0}
			<p>{t.lessons(lessons.length)}</p>
			<ol>
				{#each lessons as { id, languages } (id)}<li>{headOf({ languages }, settings.lessonLanguage).title}</li>{/each}
			</ol>
		{/if}
	{/if}
</main>

<style>
	main {
		flex: 1;
		min-height: 0;
		padding: 2.5rem max(1.25rem, calc(50% - 17rem)) 3rem;
		overflow: auto;
	}

	h1 {
		margin-bottom: 1rem;
		overflow-wrap: anywhere;
		font-size: 1.625rem;
		font-weight: 650;
		line-height: 1.25;
		letter-spacing: -0.02em;
	}

	h2 {
		margin: 1.75rem 0 0.25rem;
		font-size: 1.0625rem;
		font-weight: 650;
	}

	p {
		color: var(--ink-2);
		font-size: 0.9375rem;
	}

	.lack {
		margin-bottom: 1rem;
		overflow-wrap: anywhere;
	}

	ul {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem;
		margin: 0.5rem 0 1.75rem;
	}

	form {
		display: grid;
		justify-items: start;
		gap: 0.75rem;
		margin: 1rem 0 1.75rem;
	}

	label {
		display: grid;
		gap: 0.25rem;
		width: 100%;
		font-weight: 600;
	}

	.own {
		margin-block: 1rem;
	}

	input {
		width: min(24rem, 100%);
		min-height: 2.5rem;
		padding: 0 0.75rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		/* Phones zoom in on inputs with a smaller font. */
		font-size: 1rem;
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem;
	}

	ol {
		display: grid;
		gap: 0.25rem;
		margin-top: 0.375rem;
		padding-left: 1.5rem;
		list-style: decimal;
	}
</style>
