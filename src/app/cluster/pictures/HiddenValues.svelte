<!-- @component Lists the values that a picture or a download hides, and lets the author show them. -->
<script lang="ts">
	import type { PictureTexts } from '../../../languages/en/picture.ts';
	import type { Hidden } from '../../../core/redaction/hidden.ts';

	interface Props {
		values: readonly Hidden[];
		shown: ReadonlySet<string>;
		t: PictureTexts['hidden'];
		onchange: (shown: ReadonlySet<string>) => void;
	}

	let { values, shown, t, onchange }: Props = $props();
	const MAX_LENGTH = 80;

	const shortened = (text: string): string => (text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text);

	function toggle(value: string): void {
		onchange(new Set(shown.has(value) ? [...shown].filter((one) => one !== value) : [...shown, value]));
	}
</script>

<fieldset>
	<legend>{t.title}</legend>
	<p>{values.length > 0 ? t.some : t.none}</p>
	{#each values as { value, label } (value)}
		<label>
			<input type="checkbox" checked={shown.has(value)} onchange={() => toggle(value)} />
			<span>
				{t.show} <code>{shortened(value)}</code>{#if label.trim()}{' '}<small>
						{t.after(shortened(label.trim()))}
					</small>{/if}
			</span>
		</label>
	{/each}
</fieldset>

<style>
	fieldset {
		min-width: 0;
		margin: 0;
		padding: 0;
		border: 0;
	}

	legend {
		padding: 0;
		font-weight: 600;
	}

	p {
		margin-block: 0.25rem;
	}

	p,
	small {
		color: var(--ink-2);
		font-size: inherit;
	}

	label {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		min-height: var(--hit);
	}

	input {
		flex: none;
	}
</style>
