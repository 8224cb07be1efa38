<!-- @component Offers "Ask for help" to a learner in a live class, and says what has become of their request. -->
<script lang="ts">
	import { writeHelpFile } from '../../../classroom/help-file.ts';
	import type { LiveTexts } from '../../../languages/en/class/live.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { showConfirmDialog } from '../../ui/widgets/confirm-dialog.ts';
	import { cleanCopy, copyOf } from '../../work/cleaning/clean-session.ts';
	import { CLEANING_TEXTS } from '../../work/cleaning/texts.ts';
	import { acceptsUnchecked, agreementOf } from '../learner/clean-work.ts';
	import type { LiveLearner } from '../live/live-learner.svelte.ts';

	let { learner, t }: { learner: LiveLearner; t: LiveTexts['ask'] } = $props();
	const app = useApp();
	const { lessonNav, workspace, settings } = app;
	let canAsk = $derived(learner.step !== null && !lessonNav.watch);
	let hasFailed = $derived(learner.help === 'large' || learner.help === 'failed');
	let isCleaning = $state(false);

	async function ask(): Promise<void> {
		if (isCleaning || !(await showConfirmDialog(t.confirm))) return;
		const { session } = lessonNav;
		const at = learner.step;
		if (!session || !at) return;
		const { recording: whole } = await copyOf(session);
		// The learner has only agreed to send the lesson that was open at the click.
		if (whole.lesson !== at.lesson) return;
		isCleaning = true;
		const recording = await agreementOf(app)
			.obtain((kept) => cleanCopy(session, { recording: whole }, kept), 'session', settings.language)
			.then((cleaned) => cleaned?.recording)
			.catch(async (error: unknown) => ((await acceptsUnchecked(error, settings.language)) ? whole : undefined));
		isCleaning = false;
		if (!recording) return;
		const { notes, terminals, files } = session;
		const editor = files.isOpen && files.shown ? { machine: files.shown.machine, path: files.shown.path } : undefined;
		learner.setHelp(writeHelpFile({ at, recording, answers: notes.answers, terminal: terminals.shown, editor }));
	}

	$effect(() => {
		if (canAsk) workspace.askForHelp = { text: t.button, detail: t.detail, run: () => void ask() };
		return () => (workspace.askForHelp = undefined);
	});
</script>

{#if isCleaning}
	<div class="note">
		<Icon name="flag" size={18} />
		<p>{CLEANING_TEXTS[settings.language].searching}</p>
	</div>
{:else if learner.help}
	<div class={['note', { bad: hasFailed }]}>
		<Icon name={hasFailed ? 'cross' : 'flag'} size={18} />
		<p>{t.state[learner.help]}</p>
		{#if hasFailed}
			<button class="button small" onclick={() => learner.dismissHelp()}>{settings.t.recording.dismiss}</button>
		{:else if learner.help !== 'withdrawing'}
			<button class="button small" onclick={() => learner.setHelp(null)}>{t.withdraw}</button>
		{/if}
	</div>
{/if}
