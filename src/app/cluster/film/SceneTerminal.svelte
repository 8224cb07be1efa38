<!-- @component A scene's command, and as many lines of its output as fit. -->
<script lang="ts">
	import { TERMINAL_ROWS, type Scene, type SceneCommand } from './film.ts';

	let { command, rows }: { command: Scene['command']; rows: number } = $props();
</script>

{#snippet entry({ machine, text, lines }: SceneCommand, typed: number)}
	<p class="command">
		{#if machine}<span class="prompt">{machine}$</span>{/if}
		{text.slice(0, typed)}<span class="untyped">{text.slice(typed)}</span>
	</p>
	{#each lines as line, i (i)}<p class={['line', { wraps: lines.length <= 2 }]}>{line}</p>{/each}
{/snippet}

<div class="terminal" style:--rows={rows}>
	{#if command}
		{#if rows >= TERMINAL_ROWS}
			{#each command.above ?? [] as earlier, i (i)}{@render entry(earlier, earlier.text.length)}{/each}
		{/if}
		{@render entry(command, command.typed)}
	{/if}
</div>

<style>
	.terminal {
		box-sizing: content-box;
		flex: none;
		min-height: calc(var(--rows) * 1lh);
		max-height: calc((var(--rows) + var(--spare-rows, 0)) * 1lh);
		padding-inline: max(0.8em, 50% - 65ch);
		overflow: hidden;
		border-block: 0.4em solid transparent;
		background: var(--term-bg);
		color: var(--term-fg);
		font: var(--terminal-size, 0.9375rem) / 1.35 var(--mono);
	}

	p {
		margin: 0;
	}

	.command {
		display: -webkit-box;
		overflow: hidden;
		font-weight: 600;
		overflow-wrap: anywhere;
		-webkit-box-orient: vertical;
		-webkit-line-clamp: var(--command-rows, 2);
		line-clamp: var(--command-rows, 2);
	}

	.prompt {
		color: var(--ok-ink);
	}

	.line {
		overflow: hidden;
		color: var(--ink-2);
		text-overflow: ellipsis;
		white-space: pre;
	}

	/* An error is one long line, and says what matters at its end. */
	.wraps {
		overflow-wrap: anywhere;
		white-space: pre-wrap;
	}

	@media (prefers-reduced-motion: no-preference) {
		.untyped {
			opacity: 0;
		}
	}

	@container screen (width < 760px) {
		.terminal {
			font-size: var(--terminal-size, 0.8125rem);
		}
	}

	@container screen (width < 480px) {
		.terminal {
			font-size: var(--terminal-size, 0.75rem);
		}
	}
</style>
