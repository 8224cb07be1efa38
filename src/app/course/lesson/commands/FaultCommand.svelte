<!-- @component A button in a lesson that injects a fault. -->
<script lang="ts">
	import { isRepair } from '../../../../core/view/text/faults.ts';
	import type { TimelineEntry } from '../../../simulation/session/timeline.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import { faultIcon } from '../../../cluster/faults/fault-icon.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import CodeWords from '../../../ui/widgets/CodeWords.svelte';
	import OptionalTag from './OptionalTag.svelte';

	interface Props {
		session: Session;
		text: string;
		/** The timeline entry for this fault, or undefined if it hasn't been injected. */
		done: TimelineEntry | undefined;
		isOptional?: boolean | undefined;
	}

	let { session, text, done, isOptional }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.command);
	let kind = $derived(isRepair(text) ? t.repair : t.fault);
	/** The card always reads as a command that can be typed, whatever its chip says. */
	let shown = $derived((kind === 'fault' ? text : `fault ${text}`).replaceAll('|', '\\|'));
	let ready = $derived(settings.hasTouch ? t.tap : t.act);
	let error = $state('');

	/**
	 * Injects the fault. The button ignores double clicks, because repeating `power off leader` would also power off the
	 * next leader.
	 */
	async function press(): Promise<void> {
		error = (await session.fault(text)).error ?? '';
	}
</script>

<button
	onclick={firstClick(() => void press())}
	aria-label={`${kind}: ${shown}. ${isOptional ? `${t.optional}. ` : ''}${done ? t.done : ready}`}
>
	<span class="chip" class:repair={isRepair(text)}><Icon name={faultIcon(text)} />{kind}</span>
	<code><CodeWords text={shown} /></code>
	<span class="hint">
		{#if isOptional}<OptionalTag />{/if}
		{#if done}<span class="check"><Icon name="check" size={13} /></span>
		{:else}{ready}{/if}
	</span>
</button>
{#if error}<p class="error" role="status">{error}</p>{/if}

<style>
	button {
		display: grid;
		grid-template-columns: auto 1fr auto;
		width: 100%;
		min-height: 2.375rem;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: color-mix(in srgb, var(--sunk) 60%, var(--panel));
		overflow: hidden;
	}

	button:hover {
		border-color: var(--outline);
	}

	.chip {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		padding: 0 0.75rem;
		border-right: 1px solid var(--line);
		background: var(--sunk);
		color: var(--bad-ink);
		font: 400 0.75rem/1 var(--mono);
		white-space: nowrap;
	}

	.repair {
		color: var(--ink-2);
	}

	code {
		align-self: center;
		padding: 0.4375rem 0.75rem;
		font: 500 0.8125rem/1.5 var(--mono);
		overflow-wrap: anywhere;
	}

	.hint {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		padding: 0 0.75rem 0 0.25rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		white-space: nowrap;
	}

	.check {
		display: flex;
		align-items: center;
		gap: 0.3125rem;
		color: var(--ok-ink);
	}

	.error {
		margin-top: 0.375rem;
		color: var(--bad-ink);
		font: 400 0.75rem/1.5 var(--mono);
		white-space: pre-wrap;
	}

	@media (max-width: 639.98px), (pointer: coarse) {
		button {
			min-height: 3rem;
		}
	}
</style>
