<!-- @component The login prompt for HTTP Basic authentication in the Browser tab. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { WEB_TEXTS } from './texts.ts';

	interface Props {
		host: string;
		onsubmit: (user: string, password: string) => void;
		oncancel: () => void;
	}

	let { host, onsubmit, oncancel }: Props = $props();
	const settings = useSettings();
	let t = $derived(WEB_TEXTS[settings.language].signIn);
	let user = $state('');
	let password = $state('');

	function submit(event: Event): void {
		event.preventDefault();
		onsubmit(user, password);
	}

	/** Focuses the field, unless the learner has moved the focus out of the Browser tab. */
	function takeFocus(field: HTMLElement): void {
		if (document.activeElement?.contains(field) || field.closest('.web')?.contains(document.activeElement))
			untrack(() => field.focus());
	}
</script>

<form aria-label={t.title(host)} onsubmit={submit}>
	<p>{t.title(host)}</p>
	<label>
		{t.user}<input bind:value={user} autocomplete="off" autocapitalize="off" spellcheck="false" {@attach takeFocus} />
	</label>
	<label>{t.password}<input bind:value={password} type="password" autocomplete="off" /></label>
	<button class="button small">{t.submit}</button>
	<button class="button ghost small" type="button" onclick={oncancel}>{t.cancel}</button>
</form>

<style>
	form {
		display: flex;
		flex-wrap: wrap;
		place-content: start;
		align-items: end;
		gap: 0.5rem;
		padding: 1rem;
		overflow: auto;
	}

	p {
		width: 100%;
		font-weight: 600;
	}

	label {
		display: grid;
		gap: 0.125rem;
	}

	input {
		width: 10rem;
		min-height: max(1.75rem, var(--hit));
		padding: 0 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 4px;
		background: var(--panel);
		color: var(--ink);
		font: inherit;
	}
</style>
