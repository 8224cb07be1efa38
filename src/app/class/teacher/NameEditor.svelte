<!--
	@component Edits the list of learners expected in the class. Names can be typed, pasted from a spreadsheet, or loaded
	from a file.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Listed } from '../../../classroom/table/entries.ts';
	import {
		learnersIn,
		parseNameList,
		readRoster,
		ROSTER_ENCODINGS,
		rosterText,
		unusedName,
		WRITTEN,
		type Layout,
		type ListProblem,
		type NameList,
		type RosterEncoding
	} from '../../../classroom/table/name-list.ts';
	import { liveClass } from '../live/lazy.ts';
	import { useTexts } from '../texts.ts';
	import RosterReading from './RosterReading.svelte';

	interface Props {
		listed: readonly Listed[];
		/** The student numbers that learners have entered. */
		numbers: readonly string[];
		/** A file of names that was dropped on the page. */
		file: File | undefined;
		onchange: (listed: Listed[]) => void;
	}

	let { listed, numbers, file, onchange }: Props = $props();
	const texts = useTexts();
	let t = $derived(texts().names);
	let text = $state(untrack(() => rosterText(listed)));
	/** What the teacher has said about the text's layout. */
	let chosen: Partial<Layout> = untrack(() => (listed.length > 0 ? { ...WRITTEN } : {}));
	let list = $state.raw<NameList | undefined>();
	let problem = $state<ListProblem | undefined>();
	/** The opened file if it isn't Unicode, and the encoding that the teacher has chosen for it. */
	let legacy = $state.raw<{ sheet: File; encoding: RosterEncoding | undefined }>();
	let remarks = $derived.by(() => {
		if (!list || problem) return [];
		const unused = unusedName(list);
		const { skipped } = list;
		return [...(skipped.length > 0 ? [t.skipped(skipped.join(' · '))] : []), ...(unused ? [t.unused(unused)] : [])];
	});
	let fileButton: HTMLInputElement;

	function read(): void {
		const result = text.trim() === '' ? undefined : parseNameList(text, chosen, numbers);
		problem = typeof result === 'string' ? result : undefined;
		if (typeof result === 'string') return;
		list = result;
		onchange(result ? learnersIn(result) : []);
	}

	function type(typed: string): void {
		const lines = new Set(text.split('\n'));
		const now = typed.split('\n');
		// A correction keeps the layout, so that it can't turn the first learner into a heading. Another roster has its own.
		const isCorrection = now.filter((line) => !lines.has(line)).length <= Math.max(1, now.length / 2) && lines.size > 1;
		if (!isCorrection || typed.trim() === '') chosen = {};
		else if (now.length > lines.size && !lines.has(now[0]!)) delete chosen.hasHeading;
		text = typed;
		legacy = undefined;
		read();
	}

	async function open(sheet: File | undefined, encoding?: RosterEncoding): Promise<void> {
		if (!sheet) return;
		const result = await readRoster(sheet, encoding);
		legacy = encoding || result === 'encoding' ? { sheet, encoding } : undefined;
		const parsed = typeof result === 'string' ? result : parseNameList(result.text);
		if (typeof result === 'string' || typeof parsed === 'string') return void (problem = parsed as ListProblem);
		text = result.text;
		chosen = {};
		read();
	}

	function choose(layout: Partial<Layout>): void {
		chosen = { ...chosen, ...layout };
		read();
	}

	$effect(() => {
		if (file) untrack(() => void open(file));
	});
</script>

<label for="names">{t.lead(liveClass ? t.inFile : t.inBrowser)}</label>
<textarea id="names" rows="6" spellcheck="false" value={text} oninput={({ currentTarget }) => type(currentTarget.value)}
></textarea>
<div>
	<button class="button" onclick={() => fileButton.click()}><Icon name="open" />{t.open}</button>
	{#if listed.length > 0}<button class="button ghost" onclick={() => type('')}>{t.remove}</button>{/if}
	<p role="status" class={{ note: problem, bad: problem }}>
		{problem ? t.problems[problem] : t.count(listed.length, listed.filter(({ number }) => number).length)}
	</p>
</div>
{#if legacy}
	<div role="group" aria-labelledby="roster-encoding">
		<strong id="roster-encoding">{t.encoding}</strong>
		{#each ROSTER_ENCODINGS as encoding (encoding)}
			<label class="choice">
				<input
					type="radio"
					name="roster-encoding"
					checked={legacy.encoding === encoding}
					onchange={() => open(legacy?.sheet, encoding)}
				/>
				{t.encodings[encoding]}
			</label>
		{/each}
	</div>
{/if}
{#if list && !problem}<RosterReading {list} {listed} onchoose={choose} />{/if}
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

	div:empty {
		position: absolute;
	}

	strong {
		font-weight: 600;
	}

	.choice {
		display: flex;
		align-items: center;
		gap: 0.375rem;
		min-height: var(--hit);
		accent-color: var(--solid);
	}

	[for] {
		color: var(--ink-2);
	}
</style>
