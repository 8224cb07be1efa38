<!-- @component
While a debrief's diagram shows the problem: the settings that decide it and the first errors, on tags that are tied to their objects.
-->
<script lang="ts">
	import { tick, untrack } from 'svelte';
	import type { Reading } from '../../../../core/lesson/incident/clues.ts';
	import { useSettings } from '../../../page/settings/settings.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useTool } from '../../../simulation/worker-client/client.ts';
	import { untouchedUntil } from './account.ts';
	import { firstErrors } from './errors.ts';
	import { tagsOf, type Tag } from './tags.ts';
	import { isShown, marksOf, tieOf } from './ties.ts';
	import { wordsIn } from './words.ts';

	let { session, diagram }: { session: Session; diagram: HTMLElement } = $props();
	const settings = useSettings();
	/** Marks glide for less than this many milliseconds. */
	const SETTLES_MS = 200;
	let t = $derived(wordsIn(settings));

	let readings = $state.raw<Reading[] | 'failed'>();
	untrack(async () => useTool('takeReadings', session.begun!.lesson!, await session.recording())).then(
		(found) => (readings = found),
		() => (readings = 'failed')
	);
	let moments = $derived(session.facts.presentLesson?.moments);
	let errors = $derived(firstErrors(session.facts.past.events, moments?.cause ?? 0, session.arrival));
	let until = $derived.by(() => {
		void session.facts.version;
		return Math.min(untouchedUntil(session.facts.past.events, session.arrival), moments?.fixed ?? Infinity);
	});
	let showsProblem = $derived(session.arrival <= session.now && session.now <= until);
	let tags = $derived(showsProblem && readings ? tagsOf(readings === 'failed' ? [] : readings, errors) : []);

	let shown = $state.raw<(Tag & { marks: Element[]; left: number })[]>([]);
	let ties = $state.raw({ path: '', x: 0, y: 0 });
	let list = $state<HTMLElement>();

	/** Puts the tags in the order of their objects, without what the diagram already says. */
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
		const items = [...list.children] as HTMLElement[];
		const taken: number[] = [];
		const paths = items.map((item, i) => {
			const mark = shown[i]?.marks[0];
			// A line to a later row would cross the first one.
			return mark && item.offsetTop === items[0]!.offsetTop && !list!.scrollTop
				? tieOf(mark, item, diagram, taken)
				: '';
		});
		const { x, y } = list.getBoundingClientRect();
		ties = { path: paths.join(''), x, y };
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
		<svg aria-hidden="true"><path d={ties.path} transform="translate({-ties.x} {-ties.y})" /></svg>
		<!-- A list that scrolls has to be reached by keyboard. -->
		<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
		<ul bind:this={list} aria-label={t.clues} tabindex="0" style:--indent="{shown[0]!.left}px" onscroll={arrange}>
			{#each shown as { kind, name, settings: lines, errors: reported } (`${kind} ${name}`)}
				<li>
					<p class="object">{t.objects[kind]} <strong>{name}</strong> <span>{t.atArrival}</span></p>
					{#each lines as { key, value } (key)}
						<p translate="no">
							{#if /^[\w.-]+$/.test(key) && !value.includes('\n')}<mark>{key}: {value || t.notSet}</mark>{:else}
								{key}{key.startsWith('$ ') ? ' →' : ':'}
								<mark class:lines={value.includes('\n')}>{value || t.notSet}</mark>{/if}
						</p>
					{/each}
					{#each reported as error (error.task)}
						<p><b>{t.reported(error.task || 'Docker', error.machine)}</b> <samp lang="en">{error.text}</samp></p>
					{/each}
				</li>
			{/each}
		</ul>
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
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.4;
		pointer-events: none;
	}

	ul {
		display: flex;
		align-items: flex-start;
		gap: 0.5rem;
		max-height: 24vh;
		padding: 0.5rem 0.75rem 0.375rem 0.25rem;
		overflow: auto;
		outline-offset: -2px;
	}

	/* Moves the tags below their objects, as far as there's room. */
	ul::before {
		content: '';
		flex: 0 10000 calc(var(--indent) - 0.75rem);
	}

	li {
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
