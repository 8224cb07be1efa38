<!-- @component All keys of the page, and the switch for single letters. -->
<script lang="ts">
	import { useApp } from '../state/app-state.svelte.ts';

	const { settings, workspace } = useApp();
	let t = $derived(settings.t.keys);
	let dialog: HTMLDialogElement;

	$effect(() => dialog.showModal());
</script>

<dialog bind:this={dialog} aria-labelledby="keys-title" onclose={() => (workspace.keysOpen = false)}>
	<h2 id="keys-title">{t.title}</h2>
	<table>
		<tbody>
			{#each t.rows as [keys, does] (keys)}
				<tr><th scope="row"><kbd>{keys}</kbd></th><td>{does}</td></tr>
			{/each}
		</tbody>
	</table>
	<label>
		<input
			type="checkbox"
			checked={settings.singleKeys}
			onchange={(event) => settings.setSingleKeys(event.currentTarget.checked)}
		/>
		{t.enabled}
	</label>
	<p>{t.single}</p>
	<label>
		<input
			type="checkbox"
			checked={settings.screenReader}
			onchange={(event) => settings.setScreenReader(event.currentTarget.checked)}
		/>
		{settings.t.terminal.readAloud}
	</label>
	<button class="button" onclick={() => dialog.close()}>{t.close}</button>
</dialog>

<style>
	dialog {
		width: 30rem;
	}

	table {
		width: 100%;
		margin: 0.75rem 0;
		border-collapse: collapse;
	}

	th,
	td {
		padding: 0.3125rem 0;
		border-bottom: 1px solid var(--line);
		text-align: left;
		vertical-align: top;
	}

	th {
		width: 1%;
		padding-right: 1.5rem;
		font-weight: 500;
		white-space: nowrap;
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
