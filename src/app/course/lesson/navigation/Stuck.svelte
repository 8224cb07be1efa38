<!--
	@component The items of the "Stuck?" menu: a hint, the comparison, a teacher's help, undo, restart, cheat sheet, solution and skip.
	If the site knows its repository, learners can also report a problem and edit the step. None of them discards the learner's work.
-->
<script lang="ts">
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { IconName } from '../../../ui/icons/icons.ts';
	import { isEmbedded } from '../../../routing/address.ts';
	import { isUserAction } from '../../../simulation/session/branches.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { giveUp, tryAnother } from '../incident/actions.ts';
	import { incidentTexts } from '../incident/texts.ts';
	import { FEEDBACK } from '../lazy.ts';
	import { goBackTo, restartAt, restartStep } from './restart.ts';

	interface Props {
		session: Session;
		/** Index of the step that the lesson begins with. */
		first: number;
		/** Rows to put first: the hint, the comparison, and buttons that the footer has no room for. A row without `act` is disabled. */
		rows: readonly { icon: IconName; name: string; act: (() => unknown) | undefined }[];
		/** Reveals the solution. Undefined if the step has none. */
		onsolution: (() => void) | undefined;
		onskip: (() => void) | undefined;
		/** Called when any menu item is selected. */
		onchoose: () => void;
	}

	let { session, first, rows, onsolution, onskip, onchoose }: Props = $props();
	const app = useApp();
	const { settings, lessonNav, workspace } = app;
	let t = $derived(settings.t.step);
	let incident = $derived(lessonNav.lesson?.incident && incidentTexts(settings));
	let repository = $derived(lessonNav.lesson?.repository);
	let isHomework = $derived(!lessonNav.isPractice && app.course.seedOf(lessonNav.lesson?.id ?? '') !== undefined);
	/** Returns the warning for viewing a solution. */
	const costOf = (usual: string): string => (lessonNav.isPractice ? '' : isHomework ? t.stuck.noPoints : usual);
	/** The action that Undo would revert, or undefined if the current step has no actions. */
	let last = $derived.by(() => {
		const { moments } = session.facts.present.timeline;
		const act = moments.findLast(isUserAction);
		const entry = moments.findLast(({ kind }) => kind === 'step');
		return act && act.seq > (entry?.seq ?? 0) && session.time.canUndo ? act : undefined;
	});

	/** The input behind an obstacle, unless Undo takes back the same one. */
	let blame = $derived.by(() => {
		const { blame } = lessonNav.guide.help.obstacle ?? {};
		return blame?.backTo === last?.t ? undefined : blame;
	});

	async function report(): Promise<void> {
		// The menu is closed by the time that the module has loaded. The lazy loader shows its own notice if it fails.
		const reported = session;
		const feedback = await FEEDBACK.request().catch(() => undefined);
		await feedback?.reportProblem(app, reported);
	}

	function choose(event: MouseEvent, act?: () => unknown): void {
		// Move focus to the menu's button, because the focused item is about to be removed.
		(event.currentTarget as Element).closest('footer')?.querySelector<HTMLElement>('.stuck')?.focus();
		onchoose();
		act?.();
	}
</script>

{#snippet row(icon: IconName, name: string, detail: string, act: (() => unknown) | undefined)}
	<button class="row" role="menuitem" disabled={!act} onclick={(event) => act && choose(event, act)}>
		<Icon name={icon} />
		<span>
			{name}{#if detail}{' '}<small>{detail}</small>{/if}
		</span>
	</button>
{/snippet}

{#each rows as { icon, name, act } (name)}{@render row(icon, name, '', act)}{/each}
{#if rows.length > 0}<hr />{/if}
{#if workspace.askForHelp}
	{const { text, detail, run } = $derived(workspace.askForHelp)}
	{@render row('flag', text, detail, run)}
{/if}
{#if lessonNav.isSimulated}
	{@render row('undo', t.stuck.undo, last?.text ?? t.stuck.nothingDone, last && (() => session.time.undo()))}
	{#if blame}{@render row('undo', t.stuck.back, blame.input.text, () => goBackTo(app, blame))}{/if}
	{@render row('again', incident?.again ?? t.again, t.stuck.kept, () => restartStep(app))}
	{#if !incident && !lessonNav.isPractice}{@render row('step-back', t.stuck.lesson, '', () =>
			restartAt(app, first)
		)}{/if}
{/if}
{#if !isEmbedded}{@render row('sheet', settings.t.top.cheatSheet, '', () => app.go({ page: 'cheat-sheet' }))}{/if}
{#if incident}
	{#if app.course.canVary(lessonNav.lesson!.id) && !lessonNav.isPractice}{@render row(
			'branch',
			incident.another,
			incident.anotherText,
			() => tryAnother(app)
		)}{/if}
	{#if session.isUnsolved}{@render row('eye', incident.giveUp, costOf(incident.assisted), () =>
			giveUp(app, session)
		)}{/if}
{:else}
	{@render row('eye', t.stuck.solution, onsolution ? costOf(t.stuck.assisted) : t.stuck.noSolution, onsolution)}
	{@render row(
		'step-forward',
		t.nextAnyway,
		onskip ? (lessonNav.isSimulated ? t.stuck.played : '') : t.stuck.last,
		onskip
	)}
{/if}
{#if repository}
	<hr />
	{@render row('flag', t.stuck.report, '', report)}
	<!-- The file has the solution, which homework only shows at a cost. -->
	{#if repository.editUrl && !isHomework}
		<a
			class="row"
			role="menuitem"
			href="{repository.editUrl}#L{lessonNav.guide.step.line}"
			target="_blank"
			rel="noreferrer"
			onclick={choose}
		>
			<Icon name="edit" />
			<span>{t.stuck.edit} <small>{t.stuck.editWhat}</small></span>
		</a>
	{/if}
{/if}

<style>
	.row {
		align-items: start;
		width: min(18rem, 100vw - 2rem);
		padding-block: 0.375rem;
		text-align: left;
	}

	.row > :global(svg) {
		flex: none;
		margin-top: 0.125rem;
	}

	span {
		min-width: 0;
	}

	small {
		display: block;
		overflow: hidden;
		font-size: 0.75rem;
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.row:not(:hover, :focus-visible) small {
		color: var(--ink-3);
	}
</style>
