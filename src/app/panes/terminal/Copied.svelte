<!-- @component Briefly confirms that text was copied from a terminal. -->
<script lang="ts">
	import type { Terminals } from '../../simulation/session/terminals.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';

	let { terminals }: { terminals: Terminals } = $props();
	const settings = useSettings();
	let sentence = $derived.by(() => {
		if (!terminals.copied) return '';
		const { lines } = terminals.copied;
		const t = settings.t.terminal;
		return lines === undefined ? t.notCopied : lines === 0 ? t.nothingToCopy : t.copied(lines);
	});

	$effect(() => {
		if (!terminals.copied) return;
		const ms = terminals.copied.lines === undefined ? 12_000 : 4000;
		const timer = setTimeout(() => (terminals.copied = undefined), ms);
		return () => clearTimeout(timer);
	});
</script>

<p class="copied" role="status">{sentence}</p>

<style>
	.copied {
		position: absolute;
		z-index: 10;
		top: 2.75rem;
		right: 0.75rem;
		max-width: 26rem;
		padding: 0.375rem 0.75rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--raise);
		box-shadow: var(--shadow);
	}

	.copied:empty {
		padding: 0;
		border: 0;
		box-shadow: none;
	}
</style>
