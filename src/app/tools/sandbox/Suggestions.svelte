<!--
	@component Suggests what to do in a new sandbox: send visitors, break three things, or try a stack. Hidden once the learner
	has run a command of their own, and while the editor is open. An added machine's terminal says how to join instead.
-->
<script lang="ts">
	import { typeCommand } from '../../cluster/faults/type-command.ts';
	import { activeFaults } from '../../../core/view/diagnosis/active-faults.ts';
	import { isBusy, reachableManagers } from '../../../core/view/machine-access.ts';
	import { firstClick } from '../../ui/dom/first-click.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { breakagesFor, typistOf, visitorsCommand } from './breakages.ts';
	import { EXAMPLE_NAMES } from '../../../common/example-names.ts';
	import JoinHint from './JoinHint.svelte';
	import { openStack, type Stack } from './open-stack.ts';
	import { hasStacks } from './start-shape.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	let { session }: { session: Session } = $props();
	const app = useApp();
	let t = $derived(SANDBOX_TEXTS[app.settings.language].stacks);
	let words = $derived(SANDBOX_TEXTS[app.settings.language].breaking);
	let all = $derived(session.shape?.machines ?? []);
	let machines = $derived(all.filter(({ added }) => !added));
	let added = $derived(all.find(({ name, added }) => added && name === session.terminals.shown)?.name);
	let breakages = $derived(breakagesFor(machines));
	let visitors = $derived(visitorsCommand(machines));
	let isUntouched = $derived(session.facts.cluster.commands.length === 0);
	let isBroken = $derived(activeFaults(session.facts.cluster).length > 0);
	/** A manager that can start the web server, unless that has been done. */
	let starter = $derived.by(() => {
		const { cluster } = session.facts;
		if (cluster.commands.some(({ line, code }) => line === visitors && !code)) return undefined;
		return nearestFirst(reachableManagers(cluster)).find((name) => !isBusy(cluster, name));
	});
	let isHidden = $state(false);
	let isWanted = $derived.by(() => {
		const { cluster } = session.facts;
		const era = session.initial?.recording.era;
		const suggested = [visitors, 'fault repair', ...breakages.map(({ fault }) => `fault ${fault}`)];
		if (era === undefined || !hasStacks(era) || cluster.managers().length === 0) return false;
		return cluster.commands.every(({ line }) => suggested.includes(line));
	});

	const open = (stack: Stack): void => void openStack(stack, app, () => Promise.resolve(session));

	function nearestFirst(names: readonly string[]): string[] {
		const { shown } = session.terminals;
		return names.toSorted((a, b) => Number(b === shown) - Number(a === shown));
	}

	function run(machine: string, command: string): void {
		session.terminals.show(machine);
		typeCommand(session, machine, command);
	}

	function inject(fault: string): void {
		const machine = typistOf(fault, session.facts.cluster, nearestFirst(machines.map(({ name }) => name)));
		if (machine) run(machine, `fault ${fault}`);
		else session.inject(fault);
	}

	function dismiss(): void {
		isHidden = true;
		if (!app.settings.hasTouch) session.terminals.screens.focus(session.terminals.shown);
	}
</script>

{#if added}
	{#key added}<JoinHint {session} machine={added} />{/key}
{:else if isWanted && !isHidden && !session.files.isOpen}
	<section id="suggestions" aria-label={t.suggestions}>
		<div>
			{#if starter}
				<p class="choices traffic">
					<strong>{words.first}</strong>
					<button
						class="button small"
						data-visitors
						title={visitors}
						onclick={firstClick(() => run(starter, visitors))}
					>
						{words.visitors}
					</button>
				</p>
			{/if}
			<p class="choices breakages">
				<strong>{words.break}</strong>
				{#each breakages as { kind, fault } (kind)}
					<button
						class="button small"
						data-breakage={kind}
						title="fault {fault}"
						onclick={firstClick(() => inject(fault))}
					>
						{words.breakages[kind]}
					</button>
				{/each}
				{#if isBroken}
					<button class="button small ghost" title="fault repair" onclick={firstClick(() => inject('repair'))}>
						<Icon name="heal" size={14} />{words.repair}
					</button>
				{/if}
			</p>
			{#if isUntouched}
				<p class="choices stacks">
					<strong>{t.tryOne}</strong>
					{#each EXAMPLE_NAMES as name (name)}
						<button
							class="button small"
							data-example={name}
							title={t.examples[name].text}
							onclick={firstClick(() => open(name))}
						>
							{t.examples[name].title}
						</button>
					{/each}
					<button class="button small ghost" onclick={firstClick(() => open('own'))}>
						<Icon name="open" size={14} />{t.own}
					</button>
				</p>
				<p class="edit">{t.howToEdit(app.settings.t.editor.tab)} <code>nano compose.yaml</code></p>
			{/if}
		</div>
		<button class="icon-button" aria-label={t.hide} title={t.hide} onclick={dismiss}>
			<Icon name="cross" size={14} />
		</button>
	</section>
{/if}

<style>
	section {
		display: flex;
		align-items: start;
		justify-content: space-between;
		gap: 0.5rem;
		padding: 0.625rem 0.5rem 0.625rem 1rem;
		border: 1px solid var(--line);
		border-radius: 8px;
		background: var(--panel);
		color: var(--ink);
		pointer-events: auto;
	}

	.icon-button {
		flex: none;
	}

	div {
		display: grid;
		flex: 1;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.5rem;
	}

	.choices {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.375rem 0.5rem;
	}

	strong {
		margin-right: 0.25rem;
		font-weight: 600;
	}

	.edit {
		color: var(--ink-2);
		font-size: 0.8125rem;
	}

	code {
		color: var(--ink);
		font-family: var(--mono);
		white-space: nowrap;
	}

	/* A phone's terminal only has room for three rows of buttons. */
	@media (max-width: 639.98px) {
		section {
			position: relative;
			padding: 0.5rem;
		}

		.icon-button {
			position: absolute;
			inset: 0 0 auto auto;
		}

		.traffic strong,
		.edit {
			display: none;
		}

		.breakages {
			display: grid;
			grid-template-columns: repeat(3, minmax(0, 1fr));
			align-items: stretch;
			gap: 0.25rem 0.375rem;
		}

		.breakages:first-child strong {
			padding-block: 0.375rem;
		}

		.breakages :is(strong, .ghost) {
			grid-column: 1 / -1;
		}

		.breakages .button {
			justify-content: center;
			height: auto;
			padding-inline: 0.25rem;
			line-height: 1.25;
			text-align: center;
			white-space: normal;
		}

		.stacks {
			flex-wrap: nowrap;
			overflow-x: auto;
			white-space: nowrap;
		}
	}
</style>
