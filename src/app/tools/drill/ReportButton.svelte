<!--
	@component A button that appears after `swarmlab drill` has run in a simulated terminal. It opens the report in a
	dialog, which applies patches to the file on that machine.
-->
<script lang="ts">
	import type { DrillResult } from '../../../core/drill/command.ts';
	import type { Run } from '../../../core/drill/report.ts';
	import type { CommandView } from '../../../core/view/cluster.ts';
	import { isEmbedded } from '../../routing/address.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import Results from './Results.svelte';
	import { verdictOf } from './verdict.ts';
	import { watch } from './watch.ts';
	import { REPORT_TEXTS } from './texts.ts';

	let { session, command }: { session: Session; command: CommandView } = $props();
	const app = useApp();
	const titleId = $props.id();
	let texts = $derived(REPORT_TEXTS[app.settings.language].current);
	let drilled = $state.raw<DrillResult>();
	/** The stack file's current content, or undefined while the dialog is closed. */
	let text = $state<string>();
	let dialog = $state<HTMLDialogElement>();

	$effect(() => {
		const { at } = command;
		session.call('lastDrill').then(
			(last) => (drilled = last && last.at >= at ? last : undefined),
			// Ignore errors. They mean that the simulation has stopped, which the page already reports.
			() => {}
		);
	});
	$effect(() => dialog?.showModal());

	const read = async (): Promise<string> => (await session.files.read(drilled!.machine, drilled!.path)) ?? '';

	async function write(wanted: string): Promise<void> {
		const { machine, path } = drilled!;
		const refusal = (await read()) === text && (await session.files.write(machine, path, wanted));
		if (refusal) {
			dialog?.close();
			app.notices.note = { tone: 'bad', title: texts!.drillPage.notApplied, text: `${path}: ${refusal.text}` };
		}
		const now = await read();
		if (dialog?.open) text = now;
	}

	function showLine(line: number): void {
		dialog?.close();
		session.files.open(drilled!.machine, drilled!.path, [line]);
		if (!app.settings.touch) session.files.show();
	}

	function watchRun(run: Run): void {
		dialog?.close();
		void watch(run, app, texts!);
	}
</script>

{#if texts && drilled && !session.facts.pastView}
	{const t = $derived(texts.drillPage)}
	<button class="button small primary open" aria-haspopup="dialog" onclick={async () => (text = await read())}>
		{t.openReport}
	</button>
	{#if text !== undefined}
		{const [title, lead] = $derived(verdictOf(drilled.report, texts))}
		<!-- Stop key events from propagating, so that shortcuts such as Ctrl+Z don't affect the page behind the dialog. -->
		<dialog
			bind:this={dialog}
			aria-labelledby={titleId}
			onclose={() => (text = undefined)}
			onkeydown={(event) => event.stopPropagation()}
		>
			<div class="head">
				<h2 id={titleId}>{title}</h2>
				<button class="button" onclick={() => dialog?.close()}>{t.close}</button>
			</div>
			<p>{lead}</p>
			<Results
				shown={{
					...drilled,
					text,
					texts,
					isRunning: false,
					showLine,
					write: (wanted) => void write(wanted),
					watch: isEmbedded ? undefined : watchRun
				}}
			/>
		</dialog>
	{/if}
{/if}

<style>
	.open {
		align-self: start;
		white-space: nowrap;
	}

	dialog {
		width: 64rem;
		max-width: calc(100vw - 1rem);
		padding: 0 min(1.5rem, 3vw) 1.25rem;
		background: var(--panel);
		font: 400 0.875rem/1.45 var(--sans);
		overflow-wrap: anywhere;
		overscroll-behavior: contain;
		pointer-events: auto;
		scroll-padding-top: 4.5rem;
	}

	.head {
		position: sticky;
		z-index: 1;
		top: 0;
		display: grid;
		grid-template-columns: minmax(0, 1fr) auto;
		align-items: center;
		gap: 0.75rem;
		padding: 0.875rem 0 0.5rem;
		background: var(--panel);
	}

	p {
		margin-bottom: 0.5rem;
		color: var(--ink-2);
	}
</style>
