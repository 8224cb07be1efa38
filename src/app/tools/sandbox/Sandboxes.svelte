<!-- @component Lists the saved sandboxes, and lets the user resume, rename or delete them. -->
<script lang="ts">
	import { tick } from 'svelte';
	import { isComposing } from '../../ui/dom/keyboard.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { SavedWorld } from '../../storage/world-store.ts';
	import Dialog from '../../ui/widgets/Dialog.svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	const app = useApp();
	const { settings, saving } = app;
	let t = $derived(SANDBOX_TEXTS[settings.language].stored);
	let worlds = $state.raw(saving.worlds.of(''));
	/** ID of the sandbox that is being renamed, or '' if there's none. */
	let renaming = $state('');
	let name = $state('');
	let removing = $state.raw<SavedWorld | undefined>();
	let list = $state<HTMLElement>();
	let heading = $state<HTMLElement>();

	let dates = $derived(new Intl.DateTimeFormat(settings.language, { dateStyle: 'medium', timeStyle: 'short' }));
	const nameOf = (world: SavedWorld): string => world.name || t.unnamed(world.machines);
	const refresh = (): void => void (worlds = saving.worlds.of(''));

	async function focus(id: string): Promise<void> {
		await tick();
		(list?.querySelector<HTMLElement>(`[data-world="${id}"]`) ?? heading)?.focus();
	}

	async function rename(world: SavedWorld): Promise<void> {
		renaming = world.id;
		name = nameOf(world);
		await tick();
		const input = list?.querySelector('input');
		input?.focus();
		input?.select();
	}

	function finishRenaming(event?: Event): void {
		event?.preventDefault();
		const id = renaming;
		if (event) saving.worlds.rename(id, name.trim());
		renaming = '';
		refresh();
		void focus(id);
	}

	function remove({ id }: SavedWorld): void {
		const at = worlds.findIndex((world) => world.id === id);
		app.sandboxes.remove(id);
		refresh();
		void focus((worlds[at] ?? worlds[at - 1])?.id ?? '');
	}
</script>

<svelte:window onstorage={refresh} />

{#if worlds.length > 0}
	<section aria-labelledby="sandboxes">
		<h2 id="sandboxes" tabindex="-1" bind:this={heading}>{t.title}</h2>
		<ul bind:this={list}>
			{#each worlds as world (world.id)}
				<li>
					{#if renaming === world.id}
						<form onsubmit={finishRenaming}>
							<input
								aria-label={t.name}
								maxlength="60"
								autocomplete="off"
								bind:value={name}
								onkeydown={(event) => {
									if (event.key === 'Escape' && !isComposing(event)) finishRenaming();
								}}
							/>
							<button class="button small">{t.keepName}</button>
						</form>
					{:else}
						<button class="open" data-world={world.id} onclick={() => app.go({ page: 'sandbox', world: world.id })}>
							<strong>{nameOf(world)}</strong>
							<span>
								{#if world.id === app.sandboxes.id}{t.running}{:else if world.at > 0}{dates.format(world.at)}{/if}
							</span>
							<span>{t.about(world.machines, formatClock(world.end, false))}</span>
						</button>
						<button
							class="button ghost small"
							aria-label={t.renameOne(nameOf(world))}
							onclick={() => void rename(world)}
						>
							{t.rename}
						</button>
						<button
							class="icon-button"
							aria-label={t.removeOne(nameOf(world))}
							title={t.remove}
							onclick={() => (removing = world)}
						>
							<Icon name="cross" size={14} />
						</button>
					{/if}
				</li>
			{/each}
		</ul>
	</section>
{/if}

{#if removing}
	{const world = $derived(removing)}
	<Dialog
		title={t.removeTitle(nameOf(world))}
		text={t.removeText}
		yes={t.remove}
		no={settings.t.step.jumpNo}
		onyes={() => remove(world)}
		onclose={() => (removing = undefined)}
	/>
{/if}

<style>
	section {
		margin-top: 2.25rem;
		padding-top: 1rem;
		border-top: 1px solid var(--line);
	}

	h2 {
		margin-bottom: 0.375rem;
		font-size: 0.9375rem;
		font-weight: 650;
	}

	li {
		display: flex;
		align-items: center;
		gap: 0.25rem;
	}

	li + li {
		border-top: 1px solid var(--line);
	}

	form {
		display: flex;
		flex: 1;
		gap: 0.5rem;
		padding: 0.375rem 0;
	}

	input {
		flex: 1;
		min-width: 0;
		height: 2.25rem;
		padding: 0 0.625rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		color: var(--ink);
	}

	.open {
		display: grid;
		flex: 1;
		grid-template-columns: minmax(0, 1fr) auto;
		gap: 0 1rem;
		min-width: 0;
		min-height: 2.75rem;
		padding: 0.375rem 0.5rem;
		border-radius: 6px;
		color: var(--ink-2);
		font-size: 0.8125rem;
		text-align: left;
	}

	.open:hover {
		background: var(--hover);
	}

	.open strong {
		overflow: hidden;
		color: var(--ink);
		font-size: 0.9375rem;
		text-overflow: ellipsis;
		white-space: nowrap;
	}

	.open span:last-child {
		grid-column: 1 / -1;
	}
</style>
