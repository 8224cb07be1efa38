<!--
	@component Draws one box of the App diagram: a service, a plain container, a collapsed stack or the simulated
	visitors. A service's box lists its tasks, ports, networks, secrets, configs and volumes, and highlights any network
	that makes requests fail.
-->
<script lang="ts">
	import { boxCells } from '../../../../languages/narration/app-text.ts';
	import type { AppBox, AppViewModel } from '../../../../core/view/app/app.ts';
	import { isAside, type Subject } from '../../../../core/view/subject.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { Language } from '../../../../core/locale/languages.ts';
	import Cylinder from '../glyphs/Cylinder.svelte';
	import { serviceStyle } from '../glyphs/service-style.ts';
	import { translate } from '../motion.ts';
	import { CELL_PITCH, LINE, MAX_CELLS, PAD } from './cards.ts';
	import type { PlacedBox } from './app-layout.ts';

	interface Props {
		box: AppBox;
		view: AppViewModel;
		place: PlacedBox;
		subject: Subject;
		language: Language;
	}

	let { box, view, place, subject, language }: Props = $props();
	const ICONS = {
		secret: 'M-1 0a3 3 0 1 0-6 0a3 3 0 1 0 6 0h8v3.5M3.5 0v2.5',
		config: 'M-4.5-6h6l3 3v9h-9zM-2 0h4M-2 3h4',
		directory: 'M-6-4.5h4l1.5 2h6.5v7.5h-12z'
	};

	let texts = $derived(CLUSTER_TEXTS[language].app);
	let { card, width, height } = $derived(place);
	let label = $derived(
		boxCells(box, language)
			.flatMap((cell, i) => (cell === '' ? [] : i === 0 ? cell : `${texts.services.head[i]}: ${cell}`))
			.join('; ')
	);
	let hasCells = $derived(
		box.tasks.length >= Math.max(1, box.wanted) && box.tasks.length <= Math.min(MAX_CELLS, box.wanted + 1)
	);

	let isFailing = $derived(box.hidesFailure || box.error !== '' || box.findings?.some(({ isError }) => isError));
	let isService = $derived(box.kind === 'service');
	/** Nothing stands out if the subject is all of the services. */
	let isSubject = $derived(
		isService &&
			subject.services.includes(box.name) &&
			view.boxes.some(({ kind, name }) => kind === 'service' && isAside(subject, name))
	);
	let isInTrouble = $derived(
		isFailing ||
			box.running < box.wanted ||
			view.links.some((link) => link.isFailing && [link.from, link.to].includes(box.key))
	);

	const isWrong = (network: string): boolean =>
		view.links.some(
			({ to, isFailing, failure }) =>
				isFailing && to === box.key && (failure?.why === 'no common network' || failure?.network === network)
		);
</script>

{#if box.kind === 'outside'}
	<g transform={translate(place)}>
		<rect class="body" {width} {height} rx={height / 2} />
		<text class="outside" x={width / 2} y={height / 2 + 4}>{texts.outside(view.hasVisitors)}</text>
	</g>
{:else}
	<g
		transform={translate(place)}
		data-mark={box.kind === 'stack' ? undefined : box.id ? `service ${box.id}` : box.key}
		class={{ aside: isService && isAside(subject, box.name) && !isInTrouble }}
		data-box={box.name}
		data-service={isService ? box.name : undefined}
		data-selects={isService ? '' : undefined}
		aria-current={isSubject || undefined}
		data-seq={box.seq}
		role="group"
		aria-label={label}
	>
		{#if box.kind === 'stack'}<rect class="body behind" x="3" y="3" {width} {height} rx="6" />{/if}
		<rect class={['body', { subject: isSubject, failing: isFailing }]} {width} {height} rx="6" />
		<rect class="ring" x="-3" y="-3" width={width + 6} height={height + 6} rx="8" />
		{#if card.tab.width > 0}
			<g class="tab" transform={translate({ x: -card.tab.width, y: place.tabY - card.tab.height / 2 })}>
				<rect width={card.tab.width} height={card.tab.height} rx="3" />
				{#each card.tab.lines as line, i (i)}<text
						class={{ blocked: box.blockedPorts.includes(line) }}
						x={card.tab.width / 2}
						y={(i + 1) * LINE - 0.5}
					>
						{line}
					</text>{/each}
			</g>
		{/if}
		{#each card.lines as { text, look, x, y, width: length }, i (i)}
			{#if look === 'setting'}<rect class="marker" x={x - 2} y={y - 10.5} width={length + 4} height={LINE} />{/if}
			<text class={look} {x} {y}>{text}</text>{/each}
		{#if hasCells}
			{#each box.tasks as { id, name, state }, i (id)}
				<g
					transform={translate({ x: width - PAD + 3 - (box.tasks.length - i) * CELL_PITCH, y: 8 })}
					data-mark="task {id}"
					role="img"
					aria-label="{name}: {texts.task[state]}"
				>
					<rect
						class="task {state}"
						width="10"
						height="10"
						rx="2"
						style:fill={state === 'running' ? serviceStyle(box.order).fill : undefined}
					/>
					{#if state === 'done'}<path d="M2 5l2 2.5 4-5" />{/if}
					<rect class="ring" x="-2" y="-2" width="14" height="14" rx="3" />
				</g>
			{/each}
		{:else if box.kind !== 'container'}
			<text class="tally" x={width - PAD - (box.kind === 'stack' ? 10 : 0)} y="17">{box.running}/{box.wanted}</text>
		{/if}
		{#each card.networks as network (network.name)}
			<g
				class={['network', { wrong: isWrong(network.name) }]}
				data-network={network.name}
				transform={translate(network)}
			>
				<rect width={network.width} height={network.height} rx="8" />
				{#each network.lines as line, i (i)}<text x="5" y={(i + 1) * LINE - 2.5}>{line}</text>{/each}
			</g>
		{/each}
		{#each card.icons as { of, y }, i (i)}
			<g transform="{translate({ x: PAD + 8, y })} scale(0.9)">
				{#if of.kind !== 'volume'}
					<path d={ICONS[of.kind]} />
				{:else if of.name.startsWith('/')}
					<path d={ICONS.directory} />
				{:else}
					<Cylinder volume={{ hasData: of.volume?.hasData ?? false, order: box.order }} />
				{/if}
			</g>
		{/each}
	</g>
{/if}

<style>
	.body,
	.task {
		fill: var(--panel);
		stroke: var(--outline);
		stroke-width: 1.1;
	}

	.body {
		stroke: var(--ink-2);
	}

	.behind {
		stroke: var(--line-2);
	}

	[data-selects] {
		cursor: pointer;
	}

	.subject {
		stroke: var(--ink);
		stroke-width: 2.2;
	}

	.aside > .body {
		fill: var(--paper);
		stroke: var(--line-2);
	}

	.aside > :is(.name, .facts),
	.aside .network text {
		fill: var(--ink-2);
		font-weight: 400;
	}

	.aside .network rect {
		fill: var(--sunk);
	}

	.aside .tab rect {
		fill: var(--ink-2);
	}

	.failing {
		stroke: var(--bad-ink);
		stroke-width: 2.2;
	}

	.waiting {
		stroke: var(--ink-2);
		stroke-dasharray: 2.4 1.8;
	}

	path {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.4;
		stroke-linejoin: round;
	}

	text {
		fill: var(--ink);
		font: 400 11px/1 var(--mono);
	}

	.name {
		font-size: 12.5px;
		font-weight: 600;
	}

	.image,
	.facts,
	.tally {
		fill: var(--ink-2);
	}

	.facts,
	.warning,
	.error {
		font-family: var(--sans);
	}

	.error {
		fill: var(--bad-ink);
		font-weight: 500;
	}

	.marker {
		fill: var(--honey-soft);
	}

	.setting {
		font-weight: 600;
	}

	.blocked {
		text-decoration: line-through;
	}

	.tally {
		text-anchor: end;
	}

	.outside {
		font: 600 12px/1 var(--sans);
		text-anchor: middle;
	}

	.tab rect {
		fill: var(--solid);
	}

	.tab text {
		fill: var(--on-solid);
		font-weight: 600;
		text-anchor: middle;
	}

	.network rect {
		fill: var(--d1-soft);
	}

	.wrong rect {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
	}
</style>
