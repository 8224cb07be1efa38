<!-- @component The phone's words and keys for building a command. -->
<script lang="ts" module>
	export interface ChipButton {
		label: string;
		/** The chip's name for screen readers, if its label is a symbol such as an arrow. */
		name?: string;
		/** True for a label that's a sentence, and not something to type. */
		isOffer?: boolean;
		press(): void;
	}
</script>

<script lang="ts">
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { declineFocus } from '../../ui/dom/decline-focus.ts';

	interface Props {
		chips: readonly ChipButton[];
		/** The command line that the chips continue. */
		line: string;
		/** True while digits and signs stand in for the words. */
		showsSigns: boolean;
		ondelete: () => void;
	}

	let { chips, line, showsSigns = $bindable(), ondelete }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.terminal);
	let list: HTMLElement;
	// The likeliest words come first, so each new list starts at its beginning.
	let shown = $derived(showsSigns || line);
	$effect(() => {
		void shown;
		list.scrollTo(0, 0);
	});
</script>

<div class={['keys', { tall: showsSigns || line !== '', signs: showsSigns }]}>
	<div class="chips" role="group" aria-label={t.chips} data-line={line} bind:this={list}>
		<!-- The buttons are reused, so that one of them keeps the focus when the words change. -->
		{#each chips as { label, name, isOffer, press }, i (i)}
			<button class={['word', { offer: isOffer }]} aria-label={name} onmousedown={declineFocus} onclick={press}>
				<span>{label}</span>
			</button>
		{/each}
	</div>
	<div class="side">
		<button
			aria-label="1:= {t.signs}"
			aria-pressed={showsSigns}
			onmousedown={declineFocus}
			onclick={() => (showsSigns = !showsSigns)}
		>
			1:=
		</button>
		<button class="delete" aria-label={t.deleteWord} onmousedown={declineFocus} onclick={ondelete}>
			<Icon name="backspace" size={20} />
		</button>
	</div>
</div>

<style>
	.keys {
		display: flex;
		border-block: 1px solid var(--line);
	}

	.chips {
		display: flex;
		flex: 1;
		min-width: 0;
		padding-inline: 0.25rem;
		overflow: auto hidden;
		scrollbar-width: none;
		overscroll-behavior: contain;
	}

	button {
		flex: none;
		min-width: 2.75rem;
		min-height: 2.75rem;
		font: 400 0.8125rem/1.1 var(--mono);
		touch-action: manipulation;
	}

	button:focus-visible {
		outline-offset: -3px;
	}

	.word {
		display: grid;
		max-width: 100%;
		padding: 0.25rem 0.125rem;
	}

	span {
		display: grid;
		place-content: center;
		padding-inline: 0.375rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--term-bg);
		overflow-wrap: anywhere;
	}

	.offer {
		font-family: var(--sans);
		font-weight: 600;
	}

	.side {
		display: grid;
		grid-auto-flow: column;
		border-left: 1px solid var(--line);
	}

	.side button {
		display: grid;
		place-content: center;
	}

	.word:active span,
	.side button:active,
	[aria-pressed='true'] {
		background: var(--line);
		font-weight: 600;
	}

	/* Between commands, the output needs the height. A third row peeks out, to show that there's more. */
	@media (min-height: 500px) {
		:global(:root:not([data-keyboard])) .tall {
			height: 6.5rem;

			&.signs {
				height: 9rem;
			}

			.chips {
				flex-wrap: wrap;
				align-content: start;
				overflow: hidden auto;
			}

			.side {
				grid-auto-flow: row;
			}
		}
	}

	.keys:not(.tall) .side .delete,
	:global([data-keyboard]) .side .delete {
		display: none;
	}
</style>
