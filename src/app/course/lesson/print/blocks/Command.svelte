<!-- @component The print version of a command and its output, or of a fault. -->
<script lang="ts">
	import { showCommand } from '../../../../../core/lesson/script/placeholders.ts';
	import type { BlockOf } from '../../../../../core/lesson/lesson-types.ts';
	import type { Session } from '../../../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../../../settings/settings.svelte.ts';

	interface Props {
		session: Session;
		block: BlockOf<'command' | 'fault'>;
		printed: string | undefined;
	}

	let { session, block, printed }: Props = $props();
	const settings = useSettings();
</script>

{#if block.type === 'fault'}
	<pre class="command"><span>fault</span> {block.text}</pre>
{:else}
	<pre class="command"><span>{block.command.node}$</span> {showCommand(
			block.command.text,
			block.command.node,
			session.facts.cluster,
			settings.t.command.blank
		)}{#each block.command.typed ?? [] as line, l (l)}
			{line}{/each}{#if printed}<samp>{printed}</samp>{/if}</pre>
{/if}

<style>
	pre {
		padding: 5pt 8pt;
		border: 1px solid var(--line-2);
		white-space: pre-wrap;
		overflow-wrap: anywhere;
		break-inside: avoid;
	}

	span {
		font-weight: 600;
	}

	samp {
		display: block;
		margin-top: 4pt;
		padding-top: 4pt;
		border-top: 1px solid var(--line);
		color: var(--ink-2);
		font-size: 7.5pt;
		line-height: 1.35;
	}
</style>
