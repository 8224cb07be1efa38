<!--
	@component Warns before sharing that a fire drill's recording contains the user's own values, which may include
	passwords.
-->
<script lang="ts">
	import { userValuesIn } from '../../../core/drill/redaction/user-values.ts';
	import type { AppState } from '../../state/app-state.svelte.ts';

	let { app }: { app: AppState } = $props();
	let t = $derived(app.settings.t.recording);
	let recording = $derived(app.session?.initial?.recording);
	let names = $derived(recording ? userValuesIn(recording) : '');
</script>

{#if names}<p role="alert"><strong>{t.mayHavePasswords}</strong> {t.ownValues(names)}</p>{/if}

<style>
	p {
		contain: inline-size;
		margin-bottom: 0.375rem;
		padding: 0.5rem 0.625rem;
		border-radius: 6px;
		background: var(--honey-soft);
		color: var(--ink);
		overflow-wrap: anywhere;
	}
</style>
