<!--
	@component Draws the managers' logs in their rows. Committed entries are solid, other entries are dashed, and
	overwritten ones are struck through. The latest change's entry has a thick outline.
-->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import type { RaftLog } from '../../../../core/view/raft/raft.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Labels from '../glyphs/Labels.svelte';
	import type { Box } from '../layout/boxes.ts';
	import { appear, glide, translate } from '../motion.ts';
	import { BUTTON, type LogLayout } from './log-layout.ts';
	import { LogScroll } from './log-scroll.ts';

	interface Props {
		log: RaftLog;
		layout: LogLayout;
		/** The line above the rows, which has the buttons that scroll. */
		headings: Box;
		moves: boolean;
		texts: ClusterTexts;
		/** Called with the last index to show, or undefined to follow the end. Without it, the log can't be scrolled. */
		onlog?: ((to: number | undefined) => void) | undefined;
	}

	let { log, layout, headings, moves, texts, onlog }: Props = $props();
	let { indices, x, y, width, height } = $derived(layout);
	let [first, last] = $derived([indices[0] ?? 1, indices.at(-1) ?? 0]);
	let scrolls = $derived(onlog !== undefined && (first > log.first || last < log.last));
	let buttons = $derived([
		{ way: -1, name: 'older', text: texts.raft.logOlder, x, isOff: first <= log.first },
		{ way: 1, name: 'newer', text: texts.raft.logNewer, x: x + width - BUTTON, isOff: last >= log.last }
	]);

	/** Scrolls the log by a number of entries. Negative values scroll towards older entries. */
	function scroll(by: number): void {
		const to = Math.max(Math.min(log.last, log.first + indices.length - 1), last + by);
		onlog?.(to >= log.last ? undefined : to);
	}
	const gestures = new LogScroll(() => layout.pitch, scroll);

	function press(event: KeyboardEvent, way: number): void {
		if (event.key !== 'Enter' && event.key !== ' ') return;
		event.preventDefault();
		event.stopPropagation();
		scroll(way * indices.length);
	}
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<g
	class={['log', { scrolls }]}
	onwheel={gestures.wheel}
	onpointerdown={gestures.down}
	onpointermove={gestures.move}
	onpointerup={gestures.up}
	onpointercancel={gestures.up}
>
	{#if scrolls}<rect class="hit" {x} {y} {width} {height} />{/if}
	<g aria-hidden="true"><Labels labels={layout.labels} /></g>
	{#each layout.entries as { machine, entry, seq, isNew, labels, ...box } (`${machine} ${entry.index} ${entry.term} ${entry.state === 'overwritten'}`)}
		<g
			class={[entry.state, { new: isNew }]}
			data-mark="entry {machine} {entry.index} {entry.state}"
			data-seq={seq}
			role="graphics-symbol"
			aria-label={texts.raft.cell(machine, entry.index, entry.term, entry.label, entry.state)}
			{@attach fromAction(appear, () => ({ moves }))}
		>
			<rect class="cell" {...box} rx="3" />
			<Labels {labels} />
			{#if entry.state === 'overwritten'}<path d="M{box.x + 3} {box.y + box.height / 2}h{box.width - 6}" />{/if}
			<rect class="ring" {...box} rx="3" />
		</g>
	{/each}
	{#each layout.commits as commit (commit.machine)}
		<g transform={translate(commit)} {@attach fromAction(glide, () => ({ x: commit.x, y: commit.y, moves }))}>
			<rect class="commit" x="-1.5" width="3" height={commit.height} />
		</g>
	{/each}
	{#each scrolls && headings.height > 0 ? buttons : [] as { way, name, text, x: left, isOff } (name)}
		<g
			class={['scroll', { off: isOff }]}
			transform="translate({left} {headings.y})"
			data-mark="log {name}"
			role="button"
			tabindex="-1"
			aria-label={text}
			aria-disabled={isOff}
			onclick={() => scroll(way * indices.length)}
			onkeydown={(event) => press(event, way)}
		>
			<title>{text}</title>
			<rect class="hit" x="-2" y="-5" width={BUTTON + 4} height="24" />
			<path
				transform="translate({BUTTON / 2} {headings.height / 2 - 1})"
				d={way < 0 ? 'M2-4-2 0l4 4' : 'M-2-4 2 0l-4 4'}
			/>
			<rect class="ring" width={BUTTON} height={headings.height - 2} rx="4" />
		</g>
	{/each}
</g>

<style>
	.log {
		color: var(--ink);
	}

	.scrolls {
		touch-action: pan-y;
	}

	[data-mark] {
		outline: none;
	}

	.hit {
		fill: transparent;
	}

	.cell {
		fill: var(--sunk);
		stroke: var(--ink-2);
	}

	.new .cell {
		fill: var(--honey-soft);
		stroke: var(--honey-ink);
		stroke-width: 2.5;
	}

	.open .cell {
		fill: var(--panel);
		stroke-dasharray: 4 3;
	}

	.overwritten .cell {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
	}

	path {
		fill: none;
		stroke: currentcolor;
		stroke-width: 1.6;
	}

	.commit {
		fill: var(--ink);
	}

	.scroll {
		cursor: pointer;
	}

	.off {
		opacity: 0.35;
		cursor: default;
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	:focus-visible > .ring {
		display: inline;
	}
</style>
