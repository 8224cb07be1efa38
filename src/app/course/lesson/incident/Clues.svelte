<!--
	@component Annotates the diagram in an incident's debrief with the relevant settings and the first errors. A letter
	links each label to an outlined object in the diagram.
-->
<script lang="ts">
	import { tick, untrack } from 'svelte';
	import type { ClueValue } from '../../../../core/lesson/incident/clues.ts';
	import { eventsOf } from '../../../../core/lesson/incident/events.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useTool } from '../../../simulation/worker-client/client.ts';
	import { actionRowsOf, untouchedUntil } from './debrief-data.ts';
	import { firstErrors } from './errors.ts';
	import { BADGE_RADIUS, isShown, marksOf, outlineOf, textBoxesIn, type Outline } from './outlines.ts';
	import { tagsOf, type Tag } from './tags.ts';
	import { incidentTexts } from './texts.ts';

	let { session, diagram }: { session: Session; diagram: HTMLElement } = $props();
	const settings = useSettings();
	/** Time to wait for the diagram's animations to finish before measuring. */
	const SETTLES_MS = 200;
	let t = $derived(incidentTexts(settings));

	let readings = $state.raw<ClueValue[] | 'failed'>();
	untrack(async () => useTool('readClueValues', session.initial!.lesson!, await session.recording())).then(
		(found) => (readings = found),
		() => (readings = 'failed')
	);
	let earlier = $derived.by(() => {
		const lesson = session.initial?.lesson;
		return lesson?.incident ? actionRowsOf(eventsOf(lesson), lesson) : [];
	});
	let moments = $derived(session.facts.presentLesson?.moments);
	/** Only changes when the log is replaced. New events don't affect the errors from before the learner's arrival. */
	let log = $derived(session.facts.past);
	let errors = $derived(firstErrors(log.events, moments?.cause ?? 0, session.arrival));
	let until = $derived(
		Math.min(untouchedUntil(session.facts.past.events, session.arrival), moments?.fixed ?? Infinity)
	);
	let showsProblem = $derived(session.arrival <= session.now && session.now <= until);
	let tags = $derived(showsProblem && readings ? tagsOf(readings === 'failed' ? [] : readings, errors) : []);

	let shown = $state.raw<(Tag & { marks: Element[]; left: number })[]>([]);
	let outlines = $state.raw<(Outline & { letter: string })[]>([]);
	let corner = $state.raw({ x: 0, y: 0 });
	let list = $state<HTMLElement>();

	/** Returns a label's letter. Numbers could be mistaken for counts or task slots. */
	const letterOf = (index: number): string => String.fromCharCode(65 + index);

	/**
	 * Sorts the labels by their objects' positions and computes the outlines. Omits settings that the diagram already
	 * shows.
	 */
	async function arrange(): Promise<void> {
		const origin = diagram.getBoundingClientRect().left;
		shown = tags
			.map((tag) => {
				const marks = marksOf(tag, diagram, session.facts.cluster);
				const left = (marks[0]?.getBoundingClientRect().left ?? origin) - origin;
				const rest = tag.settings.filter(({ key, value }) => !isShown(`${key}: ${value}`, marks));
				return { ...tag, settings: rest, marks, left };
			})
			.filter((tag) => tag.settings.length > 0 || tag.errors.length > 0)
			.sort((a, b) => Number(!a.marks[0]) - Number(!b.marks[0]) || a.left - b.left);
		await tick();
		if (!list) return;
		const frame = diagram.getBoundingClientRect();
		corner = list.getBoundingClientRect();
		frame.height = Math.min(frame.height, corner.y - frame.y);
		const texts = textBoxesIn(diagram);
		outlines = shown.flatMap(({ marks }, i) =>
			marks.flatMap((mark) => {
				const outline = outlineOf(mark, frame, texts);
				return outline ? { ...outline, letter: letterOf(i) } : [];
			})
		);
	}

	$effect(() => {
		void untrack(arrange);
		if (tags.length === 0) return;
		let timer: ReturnType<typeof setTimeout> | undefined;
		const soon = (): void => {
			timer ??= setTimeout(() => {
				timer = undefined;
				void arrange();
			}, SETTLES_MS);
		};
		const [changes, sizes] = [new MutationObserver(soon), new ResizeObserver(soon)];
		changes.observe(diagram, { subtree: true, childList: true, attributeFilter: ['transform', 'height'] });
		sizes.observe(diagram);
		// Also observe the surrounding section, because resizing it moves the labels.
		sizes.observe(diagram.closest('section') ?? diagram);
		diagram.addEventListener('scroll', soon, true);
		return () => {
			clearTimeout(timer);
			changes.disconnect();
			sizes.disconnect();
			diagram.removeEventListener('scroll', soon, true);
		};
	});
</script>

<div id="clues" aria-busy={!readings}>
	{#if shown.length > 0}
		<svg aria-hidden="true">
			<g transform="translate({-corner.x} {-corner.y})">
				{#each outlines as { box }, i (i)}<rect {...box} rx="6" />{/each}
				{#each outlines as { badge: { x, y }, letter }, i (i)}
					<circle cx={x} cy={y} r={BADGE_RADIUS} />
					<text {x} y={y + 4}>{letter}</text>
				{/each}
			</g>
		</svg>
		<!-- The list is focusable so that it can be scrolled with the keyboard. -->
		<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
		<ul bind:this={list} aria-label={t.clues} tabindex="0" style:--indent="{shown[0]!.left}px">
			{#each shown as { kind, name, marks, settings: lines, errors: reported }, i (`${kind} ${name}`)}
				<li>
					<p class="object">
						{#if marks.length > 0}<i aria-hidden="true">{letterOf(i)}</i>{/if}
						{t.objects[kind]} <strong>{name}</strong> <span>{t.atArrival}</span>
					</p>
					{#each lines as { key, value } (key)}
						<p translate="no">
							{#if /^[\w.-]+$/.test(key) && !value.includes('\n')}<mark>{key}: {value || t.notSet}</mark>{:else}
								{key}{key.startsWith('$ ') ? ' →' : ':'}
								<mark class={{ lines: value.includes('\n') }}>{value || t.notSet}</mark>{/if}
						</p>
					{/each}
					{#each reported as error (error.task)}
						<p><b>{t.reported(error.task || 'Docker', error.machine)}</b> <samp lang="en">{error.text}</samp></p>
					{/each}
				</li>
			{/each}
		</ul>
	{/if}
	{#if showsProblem && earlier.length > 0}
		<p class="earlier">
			<span class="object">{t.beforeArrival}</span>
			<span translate="no">
				{earlier.map(({ machine, line }) => (machine ? `${machine}$ ${line}` : line)).join(' → ')}
			</span>
		</p>
	{/if}
	{#if showsProblem && readings === 'failed'}<p class="object">{t.cluesUnknown}</p>{/if}
</div>

<style>
	div {
		position: relative;
		container-type: inline-size;
		background: var(--paper);
	}

	svg {
		position: absolute;
		width: 1px;
		height: 1px;
		overflow: visible;
		fill: var(--ink);
		pointer-events: none;
	}

	rect {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.4;
	}

	text {
		fill: var(--paper);
		font: 600 11px var(--sans);
		text-anchor: middle;
	}

	i {
		display: inline-block;
		width: 1rem;
		border-radius: 50%;
		background: var(--ink);
		color: var(--paper);
		font: 600 0.6875rem/1rem var(--sans);
		text-align: center;
	}

	ul {
		display: flex;
		align-items: flex-start;
		gap: 0.5rem;
		max-height: 24vh;
		padding: 0.25rem 0.75rem 0.25rem 0.25rem;
		overflow: auto;
		outline-offset: -2px;
	}

	/* A shrinkable spacer that aligns the labels with their objects where space allows. */
	ul::before {
		content: '';
		flex: 0 10000 calc(var(--indent) - 0.75rem);
	}

	/* Settings share a line where they fit, which leaves more height for the diagram. */
	li {
		display: flex;
		flex-wrap: wrap;
		align-items: baseline;
		column-gap: 1rem;
		min-width: 10rem;
		padding: 0.1875rem 0.5rem 0.25rem;
		border: 1px solid var(--ink);
		border-radius: 6px;
		background: var(--panel);
	}

	p,
	samp {
		font: 400 0.71875rem/1.35 var(--mono);
		overflow-wrap: anywhere;
	}

	.object {
		color: var(--ink-2);
		font-family: var(--sans);
	}

	.earlier {
		padding: 0 0.75rem 0.25rem;
	}

	strong {
		color: var(--ink);
		font: 600 0.78125rem/1.35 var(--mono);
	}

	li + li span {
		display: none;
	}

	mark {
		background: var(--honey-soft);
		color: var(--ink);
		font-weight: 600;
	}

	.lines {
		display: block;
		white-space: pre-wrap;
	}

	b {
		color: var(--bad-ink);
		font-family: var(--sans);
		font-weight: 600;
	}

	@container (width < 36rem) {
		ul {
			display: grid;
			padding-left: 0.75rem;
		}

		ul::before {
			content: none;
		}
	}
</style>
