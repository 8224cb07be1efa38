<!-- @component Shows a terminal's saved text after a reload, and accepts typing until the live terminal is ready. -->
<script lang="ts">
	import { onMount } from 'svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import type { Preview } from '../../simulation/session/preview.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { EarlyTerminal } from '../../xterm/early/early-terminal.ts';

	interface Props {
		session: Session;
		machine: string;
		preview: Preview;
		/** True once the live terminal is ready to take over. */
		isOver: boolean;
		onend: () => void;
	}

	let { session, machine, preview, isOver, onend }: Props = $props();
	const settings = useSettings();
	let label = $derived(settings.t.terminal.label(machine));
	let text = $derived(preview.texts?.[machine] ?? `root@${machine} $ `);
	/** The text split at its prompts, with the prompts at odd indexes. */
	let pieces = $derived(text.split(/^(\S[^\s@]*@\S+ [$#])(?= |$)/m));
	/** Typing is only echoed at a shell prompt, because a running program may be reading a password. */
	let isAtPrompt = $derived(pieces.length > 1 && !pieces.at(-1)!.includes('\n'));

	let screen: HTMLElement;
	let early: EarlyTerminal;
	onMount(() => {
		early = new EarlyTerminal(screen, machine, label, onend);
		early.handOver({
			take(typed) {
				session.input(machine, typed.text);
				screen.scrollTop = screen.scrollHeight;
			},
			focus: () => isOver && session.terminals.screens.focus(machine)
		});
		const hadFocus = preview.hasFocus && machine === session.terminals.shown;
		if (hadFocus && !settings.hasTouch && document.activeElement === document.body) screen.click();
		const observer = new ResizeObserver(() => (screen.scrollTop = screen.scrollHeight));
		observer.observe(screen);
		return () => observer.disconnect();
	});
	$effect(() => {
		if (isOver) early.end();
	});
</script>

<div
	class="first-screen"
	role="group"
	aria-label={label}
	data-preview={isOver ? undefined : machine}
	bind:this={screen}
>
	<p class={{ silent: !isAtPrompt }}>
		{#each pieces as piece, i (i)}{#if i % 2}<b>{piece}</b>{:else}{piece}{/if}{/each}<span></span><i>{' '}</i><span
		></span>
	</p>
</div>

<style>
	.first-screen {
		overflow: auto;
	}

	/* Don't wrap: the text is already split into terminal rows, and wide tables should scroll sideways. */
	.first-screen p {
		white-space: pre;
	}

	.silent span {
		display: none;
	}
</style>
