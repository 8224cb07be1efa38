<!-- @component A link to the explanation of the error that a terminal's last command has printed. -->
<script lang="ts">
	import { mayPrintErrors, withUntruncatedErrors } from '../../../../core/lesson/errors/command-output.ts';
	import { errorsPage } from '../../../catalog/errors/addresses.ts';
	import { ERRORS } from '../../../catalog/errors/lazy.ts';
	import { isProjector } from '../../../routing/projector-address.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { mayOfferErrors } from './may-offer-errors.ts';

	let { session, machine }: { session: Session; machine: string } = $props();
	const app = useApp();
	const { settings } = app;
	/** SCORM lessons are graded like assignments, so they don't link to error explanations. */
	const isScorm = 'scorm' in document.documentElement.dataset;
	let printed = $derived.by(() => {
		const last = session.facts.cluster.commands.findLast((command) => command.machine === machine);
		if (
			!last ||
			// The projector's window follows no links.
			isProjector ||
			(isScorm && session === app.lessonNav.session) ||
			!mayOfferErrors(app, session) ||
			!mayPrintErrors(last)
		)
			return '';
		if (last.code !== undefined) return session.terminals.outputs.of(last) ?? '';
		// The command is still running, so use the task error that its progress bar shows.
		const hang = session.playback.status.waits?.hangs[machine];
		return hang && 'error' in hang ? hang.error : '';
	});
	let errors = $derived(printed ? ERRORS[settings.language].current : undefined);
	let untruncated = $derived(printed && withUntruncatedErrors(printed, session.facts.cluster));
	let entry = $derived(errors?.matcher.printedIn(untruncated));
</script>

{#if errors && entry && entry.id !== session.errorEntry}
	<a class="button small" href="{errorsPage(settings.language)}#{entry.id}" target="_blank" rel="noopener">
		<Icon name="question" size={14} />{errors.words.offer}<span class="visually-hidden">({errors.words.newTab})</span>
	</a>
{/if}

<style>
	a {
		flex: none;
		color: var(--ink-2);
		font-weight: 500;
	}
</style>
