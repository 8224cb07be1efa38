<!--
	@component Edits the list of learners expected in the class. Names can be typed, pasted from a spreadsheet, or loaded
	from a file.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import {
		parseNameList,
		readNameList,
		namesIn,
		unusedName,
		type ListProblem,
		type NameList
	} from '../../../classroom/table/name-list.ts';
	import { liveClass } from '../live/lazy.ts';
	import { useTexts } from '../texts.ts';

	interface Props {
		names: readonly string[];
		/** A file of names that was dropped on the page. */
		file: File | undefined;
		onchange: (names: string[]) => void;
	}

	let { names, file, onchange }: Props = $props();
	const settings = useSettings();
	const texts = useTexts();
	let t = $derived(texts().names);
	/** Formats the names one per line, quoting those that contain a separator so that they parse back unchanged. */
	const linesOf = (all: readonly string[]): string =>
		all.map((name) => (/[,;"|，；、]| (?:and|&) /.test(name) ? `"${name.replaceAll('"', '""')}"` : name)).join('\n');
	let text = $state(untrack(() => linesOf(names)));
	let list = $state.raw<NameList | undefined>();
	let problem = $state<ListProblem | undefined>();
	let remarks = $derived.by(() => {
		if (!list || problem) return [];
		const unused = unusedName(list);
		const { skipped } = list;
		return [...(skipped.length > 0 ? [t.skipped(skipped.join(' · '))] : []), ...(unused ? [t.unused(unused)] : [])];
	});
	let fileButton: HTMLInputElement;

	function take(read: NameList | ListProblem | undefined): void {
		problem = typeof read === 'string' ? read : undefined;
		if (typeof read === 'string') return;
		list = read;
		onchange(read ? namesIn(read) : []);
	}

	function type(typed: string): void {
		text = typed;
		take(typed.trim() === '' ? undefined : parseNameList(typed));
	}

	async function open(chosen: File | undefined): Promise<void> {
		if (!chosen) return;
		take(await readNameList(chosen, settings.t.givenFiles.encodings));
		if (!problem) text = linesOf(names);
	}

	function toggle(column: number): void {
		const { columns } = list!;
		take({
			...list!,
			columns: columns.includes(column) ? columns.filter((one) => one !== column) : [...columns, column]
		});
		text = linesOf(names);
	}

	$effect(() => {
		if (file) untrack(() => void open(file));
	});
</script>

<label for="names">{t.lead(liveClass ? t.inFile : t.inBrowser)}</label>
<textarea id="names" rows="6" spellcheck="false" value={text} oninput={({ currentTarget }) => type(currentTarget.value)}
></textarea>
{#if list && list.rows[0]!.length > 1}
	<div role="group" aria-labelledby="name-columns">
		<strong id="name-columns">{t.columns}</strong>
		{#each list.rows[0]! as cell, i (i)}
			<label>
				<input type="checkbox" checked={list.columns.includes(i)} onchange={() => toggle(i)} />{list.headings[i] ||
					cell ||
					i + 1}
			</label>
		{/each}
	</div>
{/if}
<div>
	<button class="button" onclick={() => fileButton.click()}><Icon name="open" />{t.open}</button>
	{#if names.length > 0}<button class="button ghost" onclick={() => type('')}>{t.remove}</button>{/if}
	<p role="status" class={{ note: problem, bad: problem }}>{problem ? t.problems[problem] : t.count(names.length)}</p>
</div>
<div role="status">
	{#each remarks as remark (remark)}<p class="note">{remark}</p>{/each}
</div>
<input
	bind:this={fileButton}
	type="file"
	hidden
	onchange={({ currentTarget }) => {
		void open(currentTarget.files?.[0]);
		currentTarget.value = '';
	}}
/>

<style>
	textarea {
		width: min(40rem, 100%);
		padding: 0.5rem 0.625rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		font: inherit;
	}

	div {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 1rem;
	}

	div label {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		min-height: var(--hit);
		overflow-wrap: anywhere;
		accent-color: var(--solid);
	}

	div:empty {
		position: absolute;
	}

	[for] {
		color: var(--ink-2);
	}

	strong {
		font-weight: 600;
	}
</style>
