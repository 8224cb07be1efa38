<!-- @component Explains why a command hangs, and offers a Ctrl-C button. -->
<script lang="ts">
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { diagnosesService } from '../../../state/diagnosed-service.ts';
	import type { Hang } from '../../../../core/view/diagnosis/hangs.ts';
	import Coded from '../../../ui/widgets/Coded.svelte';
	import { stopCommand } from '../../../simulation/session/stop-command.ts';
	import { HANG_TEXTS } from './hang-texts.ts';

	let { session, machine, hang }: { session: Session; machine: string; hang: Hang } = $props();
	const { settings, workspace, lessonNav } = useApp();
	let t = $derived(HANG_TEXTS[settings.language]);
	let text = $derived.by(() => {
		// A phone shows the terminal instead of the lesson, so the note has to give the reason there.
		if ('service' in hang && workspace.step() && !settings.touch && diagnosesService(lessonNav.guide, hang.service))
			return t.waiting(hang.service);
		switch (hang.kind) {
			case 'image':
			case 'registry':
				return t[hang.kind](hang.service, hang.image);
			case 'placement':
			case 'failing':
				return t[hang.kind](hang.service, hang.error.replaceAll('`', "'"));
			case 'ending':
				return t.ending(hang.service);
			default:
				return t[hang.kind](hang.program ?? session.terminals.program(machine) ?? '', machine);
		}
	});
	let isClosed = $state(false);

	/** Moves the focus to the terminal, because the clicked button is about to be removed. */
	function leave(): void {
		if (!settings.hasTouch) session.terminals.screens.focus(machine);
	}
</script>

{#if !isClosed}
	<div class="note">
		<p>
			<Coded {text} />{#if 'service' in hang}{t.stays}{/if}
		</p>
		{#if hang.kind !== 'frozen'}
			<button
				class="button small"
				onclick={() => {
					stopCommand(session, machine);
					leave();
				}}
			>
				{settings.t.command.stop}
			</button>
		{/if}
		<button
			class="icon-button"
			aria-label={t.close}
			title={t.close}
			onclick={() => {
				isClosed = true;
				leave();
			}}
		>
			<Icon name="cross" size={14} />
		</button>
	</div>
{/if}

<style>
	.note {
		flex-wrap: wrap;
		align-items: center;
		justify-content: flex-end;
		gap: 0.25rem 0.5rem;
		padding: 0.375rem 0.375rem 0.375rem 0.875rem;
		color: var(--ink);
	}

	p {
		flex: 1 1 14rem;
		min-width: 0;
	}

	button {
		flex: none;
		white-space: nowrap;
	}
</style>
