<!-- @component A dialog that lists the keyboard shortcuts, with a checkbox that enables single-key shortcuts. -->
<script lang="ts">
	import type { KeysTexts } from '../../../languages/en/keys.ts';
	import { hasOptionKey } from '../../ui/dom/keyboard.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { isEmbedded } from '../../routing/address.ts';
	import { useApp } from '../../state/app-state.svelte.ts';

	let { t }: { t: KeysTexts } = $props();
	const { settings, workspace } = useApp();
	let dialog: HTMLDialogElement;

	$effect(() => dialog.showModal());
</script>

<dialog bind:this={dialog} aria-labelledby="keys-title" onclose={() => (workspace.keysOpen = false)}>
	<!-- The close button is at the top, because the browser focuses the dialog's first button and scrolls to it. -->
	<header>
		<h2 id="keys-title">{t.title}</h2>
		<button class="icon-button" aria-label={t.close} title={t.close} onclick={() => dialog.close()}>
			<Icon name="cross" size={14} />
		</button>
	</header>
	{#if hasOptionKey()}<p>{t.mac}</p>{/if}
	<div class="groups">
		{#each t.groups as { title, rows } (title)}
			<table>
				<caption>{title}</caption>
				<tbody>
					<!-- Embeds have no search. -->
					{#each rows.filter(([keys]) => !isEmbedded || keys !== 'Alt+/') as [keys, does] (keys)}
						<tr><th scope="row"><kbd>{keys}</kbd></th><td>{does}</td></tr>
					{/each}
				</tbody>
			</table>
		{/each}
	</div>
	<label>
		<input
			type="checkbox"
			checked={settings.singleKeys}
			onchange={(event) => settings.setSingleKeys(event.currentTarget.checked)}
		/>
		{t.enabled}
	</label>
	<p>{t.single}</p>
</dialog>

<style>
	dialog {
		width: 60rem;
	}

	header {
		display: flex;
		align-items: center;
		justify-content: space-between;
	}

	.groups {
		margin: 0.5rem 0;
		columns: 2 22rem;
		column-gap: 2rem;
	}

	caption {
		padding-bottom: 0.125rem;
		color: var(--ink-2);
		font-weight: 600;
		text-align: left;
	}

	table {
		width: 100%;
		margin-bottom: 1rem;
		break-inside: avoid;
		border-collapse: collapse;
	}

	th,
	td {
		padding: 0.1875rem 0;
		border-bottom: 1px solid var(--line);
		text-align: left;
		vertical-align: top;
	}

	th {
		width: 35%;
		padding-right: 0.75rem;
		font-weight: 500;
	}

	kbd {
		font-size: 0.78125rem;
	}

	label {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		min-height: var(--hit);
	}

	p {
		margin-bottom: 0.75rem;
		color: var(--ink-2);
		font-size: 0.78125rem;
	}
</style>
