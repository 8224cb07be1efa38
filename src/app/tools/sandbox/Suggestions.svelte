<!--
	@component Suggests stacks to try in a new sandbox. Hidden once a command has run, and while the editor is open.
-->
<script lang="ts">
	import { firstClick } from '../../ui/dom/first-click.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { EXAMPLE_NAMES } from './example-names.ts';
	import { openStack, type Stack } from './open-stack.ts';
	import { hasStacks } from './start-shape.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	let { session }: { session: Session } = $props();
	const app = useApp();
	let t = $derived(SANDBOX_TEXTS[app.settings.language].stacks);
	let isHidden = $state(false);
	let isWanted = $derived.by(() => {
		const { cluster } = session.facts;
		const era = session.initial?.recording.era;
		return era !== undefined && hasStacks(era) && cluster.managers().length > 0 && cluster.commands.length === 0;
	});

	const open = (stack: Stack): void => void openStack(stack, app, () => Promise.resolve(session));

	function dismiss(): void {
		isHidden = true;
		if (!app.settings.hasTouch) session.terminals.screens.focus(session.terminals.shown);
	}
</script>

{#if isWanted && !isHidden && !session.files.isOpen}
	<section id="suggestions" aria-label={t.suggestions}>
		<div>
			<p class="stacks">
				<strong>{t.tryOne}</strong>
				{#each EXAMPLE_NAMES as name (name)}
					<button
						class="button small"
						data-example={name}
						title={t.examples[name].text}
						onclick={firstClick(() => open(name))}>{t.examples[name].title}</button
					>
				{/each}
				<button class="button small ghost" onclick={firstClick(() => open('own'))}
					><Icon name="open" size={14} />{t.own}</button
				>
			</p>
			<p class="edit">{t.howToEdit(app.settings.t.editor.tab)} <code>nano compose.yaml</code></p>
		</div>
		<button class="icon-button" aria-label={t.hide} title={t.hide} onclick={dismiss}
			><Icon name="cross" size={14} /></button
		>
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

	.stacks {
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
		margin-top: 0.375rem;
		color: var(--ink-2);
		font-size: 0.8125rem;
	}

	code {
		color: var(--ink);
		font-family: var(--mono);
		white-space: nowrap;
	}
</style>
