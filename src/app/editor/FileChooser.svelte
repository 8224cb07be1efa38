<!--
	@component Lets the learner open a file: from a machine's file list, by path, or by importing it from their computer.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import { fullPath, HOME } from '../../core/world/file-inputs.ts';
	import { pickFiles } from './file-import/pick-files.ts';
	import type { Session } from '../simulation/session/session.svelte.ts';
	import { useSettings } from '../settings/settings.svelte.ts';
	import { useEditorTexts } from './texts.ts';

	interface Props {
		session: Session;
		machine: string;
		ongive: (files: File[]) => void;
	}

	const DEFAULT_NAME = 'compose.yaml';

	let { session, machine = $bindable(), ongive }: Props = $props();
	const settings = useSettings();
	const texts = useEditorTexts();
	let t = $derived(texts().choose);
	let listed = $state.raw<{ machine: string; folder: string; paths: string[] }>();
	let typed = $state('');
	let root: HTMLElement;

	let folder = $derived(listed?.folder ?? HOME);
	let paths = $derived.by(() => {
		const lessons = (session.shape?.files ?? []).filter((file) => file.machine === machine).map(({ path }) => path);
		return listed?.machine === machine ? [...new Set([...lessons, ...listed.paths])] : [];
	});
	const shortPath = (path: string): string => (path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : path);

	$effect(() => {
		const asked = machine;
		session.files.list(asked).then(
			(found) => (listed = { machine: asked, ...found }),
			// Ignore errors: a stopped simulation is reported elsewhere.
			() => {}
		);
	});

	$effect(() => {
		if (!listed || !session.files.wantsFocus) return;
		session.files.wantsFocus = false;
		// Don't focus the text field on touch screens, because that would open the keyboard.
		untrack(() => root.querySelector<HTMLElement>(settings.hasTouch ? 'li button' : 'li button, input')?.focus());
	});

	function open(path: string): void {
		session.files.open(machine, fullPath(path, folder));
		session.files.wantsFocus = !settings.hasTouch;
	}

	function submit(event: Event): void {
		event.preventDefault();
		open(typed.trim() || DEFAULT_NAME);
	}
</script>

<div class="chooser" bind:this={root}>
	<div class="where">
		<select aria-label={t.machine} bind:value={machine}>
			{#each session.machines as { name } (name)}<option>{name}</option>{/each}
		</select>
		<code>{folder}</code>
	</div>
	{#if paths.length > 0}
		<ul aria-label={t.filesOn(machine)}>
			{#each paths as path (path)}
				<li><button type="button" class="row" onclick={() => open(path)}>{shortPath(path)}</button></li>
			{/each}
		</ul>
	{:else if listed}
		<p>{t.none}</p>
	{/if}
	<form onsubmit={submit}>
		<input
			bind:value={typed}
			aria-label={t.path}
			placeholder={DEFAULT_NAME}
			autocapitalize="off"
			autocomplete="off"
			autocorrect="off"
			spellcheck="false"
		/>
		<button class="button">{t.open}</button>
	</form>
	<div class="own">
		<button type="button" class="button" onclick={() => pickFiles().then(ongive)}>{t.own}</button>
		<button type="button" class="button" onclick={() => pickFiles('folder').then(ongive)}>{t.ownFolder}</button>
		{#if !settings.hasTouch}<p>{t.drop}</p>{/if}
	</div>
</div>

<style>
	.chooser {
		display: flex;
		flex: 1;
		flex-direction: column;
		gap: 0.625rem;
		min-height: 0;
		padding: 0.75rem;
		overflow-y: auto;
	}

	.where,
	form,
	.own {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem;
	}

	select,
	input {
		min-height: var(--hit);
		padding: 0 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
	}

	input {
		flex: 1;
		width: 8rem;
		max-width: 20rem;
	}

	input::placeholder {
		color: var(--ink-3);
	}

	select,
	input,
	code,
	.row {
		font: 400 var(--editor-size)/1.4 var(--mono);
		overflow-wrap: anywhere;
	}

	code,
	p {
		color: var(--ink-2);
		font-weight: 400;
	}
</style>
