<!--
	@component Draws standalone Swarm in three columns: clients, managers and Docker nodes. Requests move from left to
	right and back, and lines remain where a client has used a manager, or a manager knows a node. Nodes that no manager has discovered have a dashed outline.
-->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import type { ClassicViewModel } from '../../../../core/view/classic/architecture.ts';
	import { classicText } from '../../../../languages/narration/classic-text.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import RequestLine from './RequestLine.svelte';
	import Machine from '../glyphs/Machine.svelte';
	import { classicLayout, hopPaths, linkPath } from './classic-layout.ts';
	import { firstThatFits, textWidth, wrap } from '../layout/text.ts';
	import { appear, leave, outlineChange } from '../motion.ts';
	import { enlarger } from '../frame/enlarge.ts';
	import { availableSpace } from '../frame/size.svelte.ts';
	import { MotionState } from '../frame/motion-state.svelte.ts';
	import ClassicNode from './ClassicNode.svelte';

	let {
		view,
		now: _now,
		speed,
		playing: _playing,
		size,
		language,
		onfocus,
		onmenu
	}: DrawingProps<ClassicViewModel> = $props();
	const uid = $props.id();
	const motion = new MotionState();
	/** Height, in px, reserved for the line that describes the latest request. */
	const LAST_REQUEST_HEIGHT = 38;
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, 1040, 400);
	let texts = $derived(CLUSTER_TEXTS[language].classic);
	let peek = $derived(size === 'peek');
	let moves = $derived(motion.canAnimate(speed));
	let sentence = $derived(classicText(view, language).sentence);
	const enlarge = enlarger();
	let reserved = $derived(peek ? 0 : LAST_REQUEST_HEIGHT);
	let layout = $derived(
		enlarge(space, { minWidth: 860, reserved }, (width) =>
			classicLayout(view, size, { width: Math.max(peek ? 120 : 300, width), height: space.height - reserved })
		)
	);
	let noManagerWidth = $derived(size === 'phone' ? 128 : 180);
	let noManagerLines = $derived(wrap(texts.noManager.text, noManagerWidth - 8, 11.5));
	const shortOf = (address: string): string => (size === 'phone' ? (address.split(':')[0] ?? address) : address);
</script>

<div class="classic {size}" {@attach space.observe} {@attach motion.observe}>
	<Drawing
		name={texts.name.classic}
		{sentence}
		width={layout.width}
		height={layout.height}
		zoom={layout.zoom}
		{peek}
		{onfocus}
		{onmenu}
	>
		{#if !peek}
			<text class="head" x={layout.heads.client} y={layout.headY}>{texts.columns.client}</text>
			<text class="head" x={layout.heads.swarm} y={layout.headY}>{texts.columns.swarm}</text>
			<text class="head" x={layout.heads.nodes} y={layout.headY}>{texts.columns.nodes}</text>
		{/if}
		{#each view.links as link (`${link.manager} ${link.side} ${link.other}`)}
			<path
				class="link {view.flights.length > 0 && link.state !== 'lost' ? 'idle' : link.state}"
				d={linkPath(link, layout)}
				data-link={link.side}
			/>
		{/each}
		{#each view.clients as name (name)}
			{const box = $derived(layout.clients.get(name)!)}
			<g
				class="client"
				data-mark={peek ? undefined : `client ${name}`}
				data-machine={name}
				role="graphics-symbol"
				aria-label="{texts.columns.client} {name}"
			>
				<rect class="body" x={box.x} y={box.y} width={box.width} height={box.height} rx={peek ? 11 : 6} />
				{#if !peek}<text x={box.x + box.width / 2} y={box.y + box.height / 2 + 4.5}>
						{firstThatFits([name], box.width - 6, 13, 'mono')}
					</text>{/if}
				<rect class="ring" x={box.x - 3.5} y={box.y - 3.5} width={box.width + 7} height={box.height + 7} rx="9" />
			</g>
		{/each}
		{#each view.managers as manager (manager.address)}
			{const at = $derived(layout.managers.get(manager.address)!)}
			{const leads = $derived(manager.isRunning && manager.role === 'primary')}
			{const nameSize = $derived([13, 11].find((px) => textWidth(manager.machine, px, 'mono') <= 1.73 * layout.r - 4))}
			<g
				class={['manager', { stopped: !manager.isRunning }]}
				transform="translate({at.x} {at.y})"
				data-mark={peek ? undefined : `manager ${manager.address}`}
				data-machine={manager.machine}
				data-seq={manager.seq}
				data-role={texts.role(manager)}
				role="graphics-symbol"
				aria-label={texts.managerLabel(manager)}
				{@attach fromAction(appear, () => ({ moves }))}
				out:leave={{ moves }}
			>
				<g
					{@attach fromAction(outlineChange, () => ({
						key: `${manager.isRunning} ${manager.role}`,
						reduced: motion.reduced
					}))}
				>
					<Machine
						mark={{ shape: 'manager', leader: leads, condition: manager.isRunning ? 'up' : 'down' }}
						r={layout.r}
						ring
					/>
				</g>
				{#if !peek}
					{#if manager.isRunning}{#if nameSize}<text
								class={['inside', { leads }]}
								y="-2"
								style:font-size="{nameSize}px"
							>
								{manager.machine}
							</text>{/if}
						<text class={['inside small', { leads }]} y="11">{texts.role(manager)}</text>{/if}
					<text class="under" y={layout.r + 19}>{shortOf(manager.address)}</text>
					<text class="under" y={layout.r + 33}>
						{manager.isRunning ? manager.strategy : `${manager.machine}${texts.comma}${texts.stopped}`}
					</text>
				{/if}
			</g>
		{:else}
			{#if !peek}
				<g class="none" transform="translate({layout.heads.swarm} {layout.height / 2 + 6})">
					<rect
						x={-noManagerWidth / 2}
						y="-26"
						width={noManagerWidth}
						height={38 + 14 * noManagerLines.length}
						rx="6"
					/>
					<text class="strong" y="-4">{texts.noManager.title}</text>
					{#each noManagerLines as line, i (i)}<text y={14 + 14 * i}>{line}</text>{/each}
				</g>
			{/if}
		{/each}
		{#each view.nodes as node (node.address)}
			<ClassicNode {node} place={layout.nodes.get(node.address)!} {size} {texts} {moves} reduced={motion.reduced} />
		{/each}
		{#each view.flights as flight, order (flight.n)}
			<RequestLine
				ways={hopPaths(flight, layout, view, order)}
				number={flight.number}
				failed={flight.status >= 400}
				isPlain={order < view.flights.length - 1}
				{moves}
				reduced={motion.reduced}
				{peek}
				uid="{uid}-{flight.n}"
				label="{flight.label}{texts.comma}{texts.request(flight)}"
				marks={{ flight: flight.number, status: flight.status, seq: flight.n }}
			/>
		{/each}
	</Drawing>
	{#if !peek && view.last}
		<p class={['last page-sized', { failed: view.last.status >= 400 }]} data-request={view.last.number}>
			<span class="count">{view.last.number}</span><code>{view.last.label}</code><span>{texts.request(view.last)}</span>
		</p>
	{/if}
</div>

<style>
	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
		text-anchor: middle;
	}

	.head {
		font-weight: 600;
	}

	.link {
		fill: none;
		stroke: var(--ink-3);
		stroke-width: 1.5;
	}

	.link.used {
		stroke: var(--req);
		stroke-width: 2.6;
	}

	.link.failed,
	.link.lost {
		stroke: var(--bad);
		stroke-width: 2.2;
		stroke-dasharray: 5 4;
	}

	.client,
	.manager {
		outline: none;
		cursor: pointer;
	}

	.client .body {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.5;
	}

	.client text {
		fill: var(--ink);
		font: 600 13px/1 var(--mono);
	}

	.inside {
		fill: var(--ink);
		font: 600 13px/1 var(--mono);
	}

	.inside.leads {
		fill: var(--on-honey);
	}

	.inside.small {
		font-weight: 500;
		font-size: 11px;
	}

	.under {
		font: 500 11.5px/1 var(--mono);
		paint-order: stroke;
		stroke: var(--paper);
		stroke-width: 4px;
	}

	.none rect {
		fill: var(--paper);
		stroke: var(--ink-3);
		stroke-dasharray: 4 3;
	}

	.none text {
		font-size: 11.5px;
	}

	.strong {
		font-weight: 600;
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	.client:focus-visible > .ring {
		display: inline;
	}

	.manager:focus-visible :global(.ring) {
		display: inline;
	}

	.last {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.125rem 0.625rem;
		min-height: 2.25rem;
		padding: 0.375rem 1rem;
		border-top: 1px solid var(--line);
		background: var(--panel);
		line-height: 1.4;
	}

	.last code {
		font-size: 0.78125rem;
		font-weight: 600;
		overflow-wrap: anywhere;
	}

	.last span {
		color: var(--ink-2);
	}

	.last .count {
		display: inline-grid;
		place-items: center;
		min-width: 1.375rem;
		height: 1.375rem;
		padding: 0 0.25rem;
		border-radius: 0.6875rem;
		background: var(--req);
		color: var(--on-req);
		font-size: 0.75rem;
		font-weight: 600;
	}

	.failed span {
		color: var(--bad-ink);
	}

	.failed .count {
		border: 1px solid var(--bad-ink);
		background: var(--bad-soft);
		color: var(--bad-ink);
	}
</style>
