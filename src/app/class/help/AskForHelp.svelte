<!-- @component Offers "Ask for help" to a learner in a live class, and says what has become of their request. -->
<script lang="ts">
	import { writeHelpFile } from '../../../classroom/help-file.ts';
	import type { LiveTexts } from '../../../languages/en/class/live.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { showConfirmDialog } from '../../ui/widgets/confirm-dialog.ts';
	import type { LiveLearner } from '../live/live-learner.svelte.ts';

	let { learner, t }: { learner: LiveLearner; t: LiveTexts['ask'] } = $props();
	const { lessonNav, workspace, settings } = useApp();
	let canAsk = $derived(learner.step !== null && !lessonNav.watch);
	let hasFailed = $derived(learner.help === 'large' || learner.help === 'failed');

	async function ask(): Promise<void> {
		if (!(await showConfirmDialog(t.confirm))) return;
		const { session } = lessonNav;
		const at = learner.step;
		if (!session || !at) return;
		await session.started();
		const recording = await session.recording();
		// The learner has only agreed to send the lesson that was open at the click.
		if (recording.lesson !== at.lesson) return;
		const { notes, terminals, files } = session;
		const editor = files.isOpen && files.shown ? { machine: files.shown.machine, path: files.shown.path } : undefined;
		learner.setHelp(writeHelpFile({ at, recording, answers: notes.answers, terminal: terminals.shown, editor }));
	}

	$effect(() => {
		if (canAsk) workspace.askForHelp = { text: t.button, detail: t.detail, run: () => void ask() };
		return () => (workspace.askForHelp = undefined);
	});
</script>

{#if learner.help}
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
