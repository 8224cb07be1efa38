<!--
	@component Asks the learner to identify an incident's cause before the debrief. The answer is saved with the session
	and isn't scored.
-->
<script lang="ts">
	import { textAttributes } from '../../../../core/locale/language-tags.ts';
	import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
	import { shownOrder } from '../../../../core/lesson/questions/shown-order.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import Options from '../questions/Options.svelte';
	import { bringIntoView } from '../scrolling.ts';
	import { incidentTexts } from './texts.ts';

	let { session, lesson }: { session: Session; lesson: Lesson } = $props();
	const settings = useSettings();
	let t = $derived(incidentTexts(settings).diagnosis);
	let choices = $derived(lesson.incident!.diagnoses ?? []);

	function pick(index: number): void {
		session.notes.diagnosis = { [lesson.steps[0]!.id]: index };
		session.changed();
	}

	function appear(heading: HTMLElement): void {
		heading.focus({ preventScroll: true });
		bringIntoView(heading.parentElement!);
	}
</script>

<section aria-labelledby="diagnosis" data-question>
	<h2 id="diagnosis" tabindex="-1" {@attach appear}>{t.ask}</h2>
	<Options
		text={textAttributes(lesson.language)}
		label={t.ask}
		{choices}
		order={shownOrder({ choices }, lesson, 'diagnosis')}
		{pick}
	/>
	<p>{t.notScored}<button class="button ghost" onclick={() => pick(-1)}>{t.skip}</button></p>
</section>

<style>
	section {
		margin-top: 1rem;
		padding-top: 1rem;
		border-top: 1px solid var(--line);
	}

	h2 {
		margin-bottom: 0.75rem;
		font-size: 1.125rem;
		font-weight: 650;
	}

	p {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		justify-content: space-between;
		margin-top: 0.5rem;
		color: var(--ink-2);
		font-size: 0.8125rem;
	}
</style>
