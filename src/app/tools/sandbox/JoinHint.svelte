<!-- @component Says in an added machine's terminal how to join the swarm, until the command for that is on offer. -->
<script lang="ts">
	import { eraOf } from '../../../core/era/eras.ts';
	import { isBusy, reachableManagers } from '../../../core/view/machine-access.ts';
	import { typeCommand } from '../../cluster/faults/type-command.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { SANDBOX_TEXTS } from './texts.ts';

	let { session, machine }: { session: Session; machine: string } = $props();
	const settings = useSettings();
	const GET_TOKEN = 'docker swarm join-token worker';
	let t = $derived(SANDBOX_TEXTS[settings.language].joining);
	let isHidden = $state(false);
	/** What to run next, and on which machine. */
	let next = $derived.by((): { text: string; command?: string; on?: string } | undefined => {
		const { cluster } = session.facts;
		const hasTried = cluster.commands.some(
			(one) => one.machine === machine && /\bswarm (join|init)\b(?!-)/.test(one.line)
		);
		if (hasTried || cluster.machines.get(machine)?.nodeId || session.terminals.offeredToken(machine)) return undefined;
		if (cluster.managers().length === 0) return { text: t.noSwarm, command: 'docker swarm init' };
		const reachable = reachableManagers(cluster);
		const free = reachable.find((name) => !isBusy(cluster, name));
		const manager = free ?? reachable[0];
		if (manager === undefined) return { text: t.noQuorum };
		if (!eraOf(session.initial!.recording.era).capabilities.joinTokens)
			return { text: t.withoutToken, command: `docker swarm join ${cluster.machine(manager).address}:2377` };
		return { text: t.getCommand(manager), command: GET_TOKEN, ...(free !== undefined && { on: free }) };
	});

	function focusTerminal(): void {
		if (!settings.hasTouch) session.terminals.screens.focus(machine);
	}

	function getCommand(manager: string): void {
		typeCommand(session, manager, GET_TOKEN);
		focusTerminal();
	}

	function dismiss(): void {
		isHidden = true;
		focusTerminal();
	}
</script>

{#if next && !isHidden}
	<section id="join-hint" aria-label={t.label}>
		<p role="status">
			<strong>{t.outside(machine)}</strong>
			{next.text}
			{#if next.command}<code>{next.command}</code>{/if}
		</p>
		{#if next.on}
			{const manager = $derived(next.on)}
			<button class="button small" onclick={() => getCommand(manager)}>{t.runOn(manager)}</button>
		{/if}
		<button class="icon-button" aria-label={t.hide} title={t.hide} onclick={dismiss}>
			<Icon name="cross" size={14} />
		</button>
	</section>
{/if}

<style>
	section {
		position: relative;
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.375rem 0.75rem;
		min-height: calc(var(--hit) + 0.5rem);
		padding: 0.5rem calc(var(--hit) + 0.5rem) 0.5rem 0.75rem;
		border: 1px solid var(--line);
		border-radius: 8px;
		background: var(--panel);
		color: var(--ink);
		overflow-wrap: anywhere;
		pointer-events: auto;
	}

	strong {
		font-weight: 600;
	}

	code {
		display: inline-block;
		font-family: var(--mono);
	}

	.icon-button {
		position: absolute;
		inset: 0.25rem 0.25rem auto auto;
	}
</style>
