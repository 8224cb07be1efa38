<!-- @component A button in a lesson that injects a fault. It says what it does, above the command that does the same. -->
<script lang="ts">
	import { isRepair } from '../../../../core/view/text/faults.ts';
	import type { TimelineEntry } from '../../../simulation/session/timeline.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import { faultIcon } from '../../../cluster/faults/fault-icon.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Coded from '../../../ui/widgets/Coded.svelte';
	import CodeWords from '../../../ui/widgets/CodeWords.svelte';
	import { faultName } from './fault-name.ts';
	import OptionalTag from './OptionalTag.svelte';

	interface Props {
		session: Session;
		text: string;
		/** The timeline entry for this fault, or undefined if it hasn't been injected. */
		done: TimelineEntry | undefined;
		isOptional?: boolean | undefined;
		/** Given while the card is shrunk to one line. */
		onopen?: (() => void) | undefined;
	}

	let { session, text, done, isOptional, onopen }: Props = $props();
	const { settings, lessonNav } = useApp();
	let t = $derived(settings.t.command);
	let kind = $derived(isRepair(text) ? t.repair : t.fault);
	let words = $derived(faultName(text, lessonNav.lesson!));
	let shown = $derived(`fault ${text}`.replaceAll('|', '\\|'));
	let isShrunk = $derived(onopen !== undefined && (done !== undefined || session.phase !== 'live'));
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
	class={{ shrunk: isShrunk }}
	data-done={done ? '' : undefined}
	onclick={firstClick(() => (isShrunk ? onopen!() : void press()))}
	aria-expanded={isShrunk ? false : undefined}
	aria-label={`${kind}: ${words.replaceAll('`', '')}. ${isShrunk ? '' : `${shown}. `}${isOptional ? `${t.optional}. ` : ''}${done ? t.done : ready}`}
>
	<span class={['chip', { repair: isRepair(text) }]}><Icon name={faultIcon(text)} /></span>
	<span class="words"><Coded text={words} /></span>
	<code class="typed"><CodeWords text={shown} /></code>
	<span class="hint">
		{#if isOptional}<OptionalTag />{/if}
		{#if done}<span class="check"><Icon name="check" size={13} /></span>
		{:else if !isShrunk}{ready}{/if}
		{#if isShrunk}<Icon name="chevron-down" size={14} />{/if}
	</span>
</button>
{#if error}<p class="error" role="status">{error}</p>{/if}

<style>
	button {
		display: grid;
		grid-template: 'chip words words' 'chip typed hint' / auto minmax(0, 1fr) auto;
		width: 100%;
		min-height: 2.375rem;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: color-mix(in srgb, var(--sunk) 60%, var(--panel));
		overflow: hidden;
		text-align: left;
	}

	button:hover {
		border-color: var(--outline);
	}

	.chip {
		display: flex;
		align-items: center;
		grid-area: chip;
		padding: 0 0.625rem;
		border-right: 1px solid var(--line);
		background: var(--sunk);
		color: var(--bad-ink);
	}

	.repair {
		color: var(--ink-2);
	}

	.words {
		grid-area: words;
		align-self: center;
		padding: 0.375rem 0.75rem 0;
		font-size: 0.875rem;
		line-height: 1.45;
	}

	.typed {
		grid-area: typed;
		padding: 0 0.25rem 0.3125rem 0.75rem;
		color: var(--ink-2);
		font: 400 0.75rem/1.5 var(--mono);
		overflow-wrap: anywhere;
	}

	.hint {
		grid-area: hint;
		display: flex;
		align-items: center;
		gap: 0.375rem;
		padding: 0 0.75rem 0.3125rem 0.25rem;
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

	button.shrunk {
		grid-template: 'chip words hint' / auto minmax(0, 1fr) auto;
		min-height: var(--shrunk-height);
		background: none;
		color: var(--ink-2);
	}

	.shrunk .typed {
		display: none;
	}

	.shrunk :is(.words, .hint) {
		overflow: hidden;
		padding-block: 0;
		font-size: 0.8125rem;
		text-overflow: ellipsis;
		white-space: nowrap;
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
