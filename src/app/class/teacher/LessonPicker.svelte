<!-- @component Lets the teacher choose lessons or whole chapters, and put them in order. -->
<script lang="ts">
	import { groups, sum } from 'd3';
	import { headOf, type CourseEntry } from '../../catalog/site-index.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { useTexts } from '../texts.ts';

	interface Props {
		course: readonly CourseEntry[];
		/** IDs of the chosen lessons, in order. */
		value: readonly string[];
		/** The text to show while no lesson is chosen. */
		placeholder: string;
		onchange: (lessons: string[]) => void;
	}

	let { course, value, placeholder, onchange }: Props = $props();
	const settings = useSettings();
	const texts = useTexts();
	let t = $derived(texts().plan);
	let chosen = $derived(value.flatMap((id) => course.find((entry) => entry.id === id) ?? []));
	let chapters = $derived(groups(course, ({ chapter }) => chapter?.id ?? ''));

	const titleOf = ({ languages }: CourseEntry): string => headOf({ languages }, settings.lessonLanguage).title;

	const minutesOf = ({ languages }: CourseEntry): number => headOf({ languages }, settings.lessonLanguage).minutes;
	const sizeOf = (entries: readonly CourseEntry[]): string =>
		settings.t.home.size(entries.length, sum(entries, minutesOf));
	const isChosen = ({ id }: CourseEntry): boolean => value.includes(id);

	/** Selects all the given lessons, or deselects them if all are already selected. */
	function toggle(entries: readonly CourseEntry[]): void {
		const ids = entries.map(({ id }) => id);
		const lessons = entries.every(isChosen)
			? value.filter((id) => !ids.includes(id))
			: [...new Set([...value, ...ids])];
		onchange(lessons);
	}

	function move(index: number, by: -1 | 1): void {
		const lessons = chosen.map(({ id }) => id);
		lessons.splice(index + by, 0, ...lessons.splice(index, 1));
		onchange(lessons);
	}
</script>

<fieldset>
	<legend>{t.lessons}</legend>
	<div class="chapters">
		{#each chapters as [id, entries] (id)}
			{const title = $derived(entries[0]!.chapter?.title[settings.language] ?? t.lessons)}
			{const isWhole = $derived(entries.every(isChosen))}
			<div role="group" aria-label={title}>
				<div class="chapter">
					<label>
						<input
							type="checkbox"
							checked={isWhole}
							indeterminate={!isWhole && entries.some(isChosen)}
							onchange={() => toggle(entries)}
						/>{title}
					</label>
					<small>{sizeOf(entries)}</small>
				</div>
				<ul>
					{#each entries as entry (entry.id)}
						<li>
							<label>
								<input type="checkbox" checked={isChosen(entry)} onchange={() => toggle([entry])} />{titleOf(entry)}
							</label>
							<small>{settings.t.top.minutes(minutesOf(entry))}</small>
						</li>
					{/each}
				</ul>
			</div>
		{/each}
	</div>
	<p role="status">{chosen.length === 0 ? placeholder : t.chosen(sizeOf(chosen))}</p>
	<ol>
		{#each chosen as entry, i (entry.id)}
			<li>
				<label><input type="checkbox" checked onchange={() => toggle([entry])} />{i + 1}. {titleOf(entry)}</label>
				<button
					class="icon-button"
					disabled={i === 0}
					aria-label={t.up(titleOf(entry))}
					title={t.up(titleOf(entry))}
					onclick={() => move(i, -1)}
				>
					<span class="up"><Icon name="chevron-down" /></span>
				</button>
				<button
					class="icon-button"
					disabled={i === chosen.length - 1}
					aria-label={t.down(titleOf(entry))}
					title={t.down(titleOf(entry))}
					onclick={() => move(i, 1)}
				>
					<Icon name="chevron-down" />
				</button>
			</li>
		{/each}
	</ol>
</fieldset>

<style>
	p {
		color: var(--ink-2);
	}

	legend {
		padding: 0;
		font-weight: 600;
	}

	fieldset {
		min-width: 0;
		margin: 0;
		padding: 0;
		border: 0;
	}

	.chapters {
		columns: 21rem;
		column-gap: 2.5rem;
	}

	.chapters ul {
		margin: 0 0 0.75rem 0.75rem;
	}

	.chapters > div {
		break-inside: avoid;
	}

	.chapter {
		border-bottom: 1px solid var(--line);
		font-weight: 600;
	}

	small {
		margin-left: 0.5rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		font-weight: 400;
	}

	ol {
		max-width: 34rem;
	}

	ol:not(:empty) {
		margin: 0.25rem 0;
		border-block: 1px solid var(--line);
	}

	.chapter,
	li {
		display: flex;
		align-items: center;
	}

	.chapter label,
	li label {
		display: flex;
		flex: 1;
		align-items: center;
		gap: 0.5rem;
		min-height: var(--hit);
	}

	.chapter input,
	li input {
		flex: none;
		width: 1rem;
		height: 1rem;
		accent-color: var(--solid);
	}

	.up {
		rotate: 180deg;
	}
</style>
