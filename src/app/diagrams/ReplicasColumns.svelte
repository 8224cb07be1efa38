<!-- @component
Nodes as columns (rows on a narrow screen), tasks as boxes in them with slot, state and age; above them what is wanted against
what runs. A task that takes the place of another is a new box on its node; ended ones stay, folded. Takes a `ReplicasViewModel`.
-->
<script lang="ts">
	import { SvelteSet } from 'svelte/reactivity';
	import type { NodeColumn, ReplicasViewModel, TaskMark } from '../../core/view/replicas.ts';
	import { isUnnoticed } from '../../core/view/machine-mark.ts';
	import { replicasTwin } from '../../core/view/twin.ts';
	import { WORDS } from '../../core/view/words/words.ts';
	import { wholeSeconds, type DrawnProps } from './diagram-props.ts';
	import Drawing from './Drawing.svelte';
	import Empty from './Empty.svelte';
	import Machine from './glyphs/Machine.svelte';
	import Patterns from './glyphs/Patterns.svelte';
	import { serviceLook } from './glyphs/service-look.ts';
	import TaskBox from './glyphs/TaskBox.svelte';
	import { isNewTask, taskLook } from './glyphs/task-look.ts';
	import { columnPlaces } from './layout/columns.ts';
	import { lowPlaces } from './layout/low-columns.ts';
	import { fit, textWidth } from './layout/text.ts';
	import { appear, glide, leave, outlineChange, translate } from './motion.ts';
	import ServiceBand from './ServiceBand.svelte';
	import { sizeOfPart, sizeOfWhole } from './size.svelte.ts';
	import { Stage } from './stage.svelte.ts';
	import { titleWithoutServices } from './without-services.ts';

	interface Props extends DrawnProps<ReplicasViewModel> {
		/** The place is wide, but low: heads have one line, and tasks stand side by side. */
		isLow: boolean;
	}

	let { view, now, speed, size, isLow, language, onfocus, onmenu }: Props = $props();
	const uid = $props.id();
	const stage = new Stage();
	// svelte-ignore state_referenced_locally
	const room = sizeOfWhole(size, 1050, 500);
	let { width, height } = $derived(room);
	const bands = sizeOfPart(0, 40);
	const open = new SvelteSet<string>();
	let words = $derived(WORDS[language]);
	let t = $derived(words.replicas);
	let moves = $derived(stage.moves(speed));
	let peek = $derived(size === 'peek' && !isLow);
	let sentence = $derived(replicasTwin(view, language).sentence);
	let textNow = $derived(wholeSeconds(now, speed));
	let places = $derived.by(() => {
		const below = height - bands.height - (peek ? 4 : 6);
		if (isLow) return lowPlaces(view, { width, height: Math.max(60, below) });
		return columnPlaces(view, size, { width, height: Math.max(peek ? 60 : 200, below) }, open);
	});
	let folded = $derived(view.columns.filter(({ key, history }) => history.length > 0 && !open.has(key)));

	function toggleAll(): void {
		if (folded.length > 0) for (const column of view.columns) open.add(column.key);
		else open.clear();
	}

	function toggle(column: NodeColumn): void {
		if (!open.delete(column.key)) open.add(column.key);
	}

	const shown = (column: NodeColumn): TaskMark[] =>
		open.has(column.key) && !peek ? [...column.tasks, ...column.history] : column.tasks;
</script>

{#snippet box(task: TaskMark, place: { x: number; y: number; width: number; height: number })}
	{@const isNew = isNewTask(task, now, speed)}
	<g
		class="task"
		transform={translate(place)}
		data-mark="task {task.id}"
		data-task={task.id}
		data-state={task.state}
		data-seq={task.seq}
		data-machine={task.node || undefined}
		role="graphics-symbol"
		aria-label={t.label(task, textNow)}
		use:glide={{ x: place.x, y: place.y, moves, ms: 160 }}
		out:leave={{ moves }}
	>
		<g use:appear={{ moves }} use:outlineChange={{ key: `${task.state} ${task.desired}`, reduced: stage.reduced }}>
			{#if peek}
				{@const look = serviceLook(task.order)}
				<g class="bar {taskLook(task)}" style:--service={look.fill} style:--soft={look.soft}>
					<rect class="body" width={place.width} height={place.height} rx="2" />
					<path class="hue" d="M.6 .6h{Math.min(5, place.width / 3)}v{place.height - 1.2}H.6z" />
				</g>
			{:else}
				<TaskBox
					{task}
					width={place.width}
					height={place.height}
					line={t.line(task, textNow, isNew)}
					{isNew}
					patterns={uid}
				/>
				<rect class="change" x="-3" y="-3" width={place.width + 6} height={place.height + 6} rx="6" />
			{/if}
		</g>
		<rect class="ring" x="-3.5" y="-3.5" width={place.width + 7} height={place.height + 7} rx="7" />
	</g>
{/snippet}

{#if view.columns.length === 0}
	<Empty title={t.noServices.title} text={t.noServices.text} {peek} />
{:else}
	<div class="replicas {size}" class:low={isLow} use:room.observe use:stage.observe>
		<div class="bands" use:bands.observe>
			<div class="list">
				{#if view.isOld && !peek}<p class="old">{t.old}</p>{/if}
				{#each peek ? view.services.slice(0, 2) : view.services as band (band.id)}
					<ServiceBand
						{band}
						{words}
						patterns={uid}
						lettered={view.services.length > 1}
						small={size === 'phone' || isLow}
						brief={isLow && (view.services.length > 1 || band.update !== undefined)}
						{peek}
					/>
				{:else}
					<p class="none">
						<strong>{titleWithoutServices(view, t)}</strong>{#if view.inSwarm && !peek && !isLow}<span
								>{t.noServices.text}</span
							>{/if}
					</p>
				{/each}
			</div>
			{#if view.earlier > 0 && !peek && !isLow}
				<button class="button small" aria-pressed={folded.length === 0} onclick={toggleAll}
					>{folded.length > 0 ? t.showHistory : t.hideHistory}<span>{t.earlierTasks(view.earlier)}</span></button
				>
			{/if}
		</div>
		<Drawing name={t.name} {sentence} width={places.width} height={places.height} {peek} {onfocus} {onmenu}>
			<Patterns id={uid} />
			{#each view.columns as column (column.key)}
				{@const place = places.columns.get(column.key)!}
				{@const { mark } = column}
				<g
					class="column"
					class:apart={mark.state === 'none'}
					class:far={mark.state === 'down' || isUnnoticed(mark)}
					use:appear={{ moves }}
					out:leave={{ moves }}
				>
					<g
						class="node"
						data-mark="node {column.key}"
						data-machine={mark.machine}
						data-seq={mark.seq}
						role="graphics-symbol"
						aria-label={words.machine.label(mark)}
						use:outlineChange={{
							key: `${mark.state} ${mark.manager} ${mark.availability} ${mark.condition}${mark.away}`,
							reduced: stage.reduced
						}}
					>
						<rect class="sheet" x={place.x} y={place.y} width={place.width} height={place.height} rx="6" />
						{#if peek}
							<g transform="translate({place.x + place.width / 2} {place.y + 12})"><Machine {mark} r={7} /></g>
							<text class="short-name" x={place.x + place.width / 2} y={place.y + 30}
								>{fit(mark.machine, place.width - 2, 11, 'mono')}</text
							>
						{:else if isLow}
							{@const name = fit(mark.machine, place.width - 36, 13, 'mono')}
							{@const rest = place.width - 52 - textWidth(name, 13, 'mono')}
							<g transform="translate({place.x + 17} {place.y + 15})"><Machine {mark} r={mark.leader ? 7 : 7.5} /></g>
							<text class="name" x={place.x + 32} y={place.y + 19.5}>{name}</text>
							{#if rest > 34}
								<text class="aside" x={place.x + place.width - 10} y={place.y + 19.5}
									>{fit(words.machine.head(mark), rest, 12)}</text
								>
							{/if}
							<path class="rule" d="M{place.x} {place.y + places.head}h{place.width}" />
						{:else}
							<g transform="translate({place.x + 19} {place.y + (size === 'phone' ? 23 : 20)})"
								><Machine {mark} r={mark.leader ? 8 : 8.5} /></g
							>
							<text class="name" x={place.x + 36} y={place.y + (size === 'phone' ? 27.5 : 24.5)}
								>{fit(mark.machine, (size === 'phone' ? places.head : place.width) - 62, 13, 'mono')}</text
							>
							<text class="head" x={place.x + 11} y={place.y + (size === 'phone' ? 49 : 44)}
								>{fit(words.machine.head(mark), (size === 'phone' ? places.head : place.width) - 18, 12)}</text
							>
							{#if size === 'phone'}
								{#if isUnnoticed(mark)}
									<text class="unnoticed" x={place.x + 11} y={place.y + 64}
										>{fit(words.machine.unnoticed, places.head - 18, 12)}</text
									>
								{/if}
								<path class="rule" d="M{place.x + places.head} {place.y}v{place.height}" />
							{:else}
								<path class="rule" d="M{place.x} {place.y + places.head}h{place.width}" />
								{#if isUnnoticed(mark)}
									<text class="unnoticed" x={place.x + 11} y={place.y + place.height - 10}
										>{fit(words.machine.unnoticed, place.width - 18, 12)}</text
									>
								{:else}
									<text class="address" x={place.x + 11} y={place.y + place.height - 10}
										>{fit(mark.address, place.width - 18, 11.5, 'mono')}</text
									>
								{/if}
							{/if}
							{@const signX = place.x + (size === 'phone' ? places.head : place.width) - 20}
							{#if mark.availability === 'drain'}
								<path
									class="sign"
									transform="translate({signX} {place.y + 12})"
									d="M1.5 15.5h12M3.5 15.5V1.5h8v14M9 8.2v1"
								/>
							{:else if mark.availability === 'pause'}
								<path class="sign" transform="translate({signX} {place.y + 12})" d="M5 4v9M10 4v9" />
							{:else if mark.state === 'unknown'}
								<path
									class="sign"
									transform="translate({signX} {place.y + 12})"
									d="M4.6 5.4a3 3 0 1 1 4.4 2.6C7.9 8.7 7.5 9.2 7.5 10.2M7.5 13v.3"
								/>
							{/if}
						{/if}
						<rect
							class="change"
							x={place.x - 2}
							y={place.y - 2}
							width={place.width + 4}
							height={place.height + 4}
							rx="8"
						/>
						<rect
							class="ring"
							x={place.x - 2.5}
							y={place.y - 2.5}
							width={place.width + 5}
							height={place.height + 5}
							rx="8.5"
						/>
					</g>
					{#if place.fold && !peek}
						<g
							class="fold"
							transform={translate(place.fold)}
							data-mark="fold {column.key}"
							role="button"
							aria-expanded={open.has(column.key)}
							aria-label="{mark.machine}, {t.earlier(column.history.length)}"
							tabindex="-1"
							onclick={() => toggle(column)}
							onkeydown={(event) => {
								if (event.key !== 'Enter' && event.key !== ' ') return;
								event.preventDefault();
								event.stopPropagation();
								toggle(column);
							}}
						>
							<rect class="hit" width={textWidth(t.earlier(column.history.length), 12) + 24} height="20" rx="3" />
							<path class="chevron" d={open.has(column.key) ? 'M4 8l4 4 4-4' : 'M6 6l4 4-4 4'} />
							<text x="18" y="14">{t.earlier(column.history.length)}</text>
							<rect
								class="ring"
								x="-2"
								y="-2"
								width={textWidth(t.earlier(column.history.length), 12) + 28}
								height="24"
								rx="5"
							/>
						</g>
					{/if}
				</g>
			{/each}
			{#if places.waiting}
				<text class="waiting" x={places.waiting.x} y={places.waiting.y + 12}>{t.waiting}</text>
			{/if}
			{#each view.columns as column (column.key)}
				{@const placed = places.columns.get(column.key)!}
				<g role="group" aria-label={column.mark.machine}>
					{#each shown(column) as task (task.id)}
						{@render box(task, placed.tasks.get(task.id)!)}
					{/each}
				</g>
			{/each}
			{#if places.waiting}
				{#each view.waiting as task (task.id)}
					{@render box(task, places.waiting.tasks.get(task.id)!)}
				{/each}
			{/if}
		</Drawing>
	</div>
{/if}

<style>
	.replicas {
		height: 100%;
	}

	.bands {
		display: flex;
		align-items: flex-end;
		gap: 0.75rem;
		padding: 0.375rem 0.875rem;
	}

	.list {
		flex: 1;
		min-width: 0;
	}

	.peek .bands {
		padding: 0 0.5rem 0.125rem;
	}

	.button {
		flex: none;
		gap: 0.75rem;
	}

	.button span {
		color: var(--ink-2);
		font-weight: 500;
	}

	.none {
		display: flex;
		flex-wrap: wrap;
		gap: 0 0.625rem;
		min-height: 1.75rem;
		align-items: center;
	}

	.none strong {
		font-weight: 600;
	}

	.none span {
		color: var(--ink-2);
	}

	.peek .none {
		min-height: 1.25rem;
		font-size: 0.71875rem;
	}

	.node,
	.task,
	.fold {
		outline: none;
		cursor: pointer;
	}

	.sheet {
		fill: var(--panel);
		stroke: var(--line-2);
		stroke-width: 1;
	}

	.node:hover .sheet {
		stroke: var(--ink);
	}

	.apart .sheet {
		fill: none;
		stroke-dasharray: 4 4;
	}

	.far .sheet {
		stroke-dasharray: 4 3;
	}

	.rule {
		fill: none;
		stroke: var(--line);
	}

	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
	}

	.name {
		fill: var(--ink);
		font: 600 13px/1 var(--mono);
	}

	.far .name {
		fill: var(--ink-2);
	}

	.unnoticed {
		fill: var(--ink);
		font-weight: 600;
	}

	.old {
		color: var(--ink-2);
	}

	.address {
		font: 400 11.5px/1 var(--mono);
	}

	.short-name {
		fill: var(--ink);
		font: 500 11px/1 var(--mono);
		text-anchor: middle;
	}

	.aside {
		text-anchor: end;
	}

	/* One row for all services, as far as there's room. */
	.low .bands {
		padding: 0.125rem 0.75rem 0;
	}

	.low .list {
		display: flex;
		gap: 1.25rem;
		overflow: hidden;
		white-space: nowrap;
	}

	.sign,
	.chevron {
		fill: none;
		stroke: var(--ink-2);
		stroke-width: 1.5;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.fold .hit {
		fill: transparent;
	}

	.fold:hover .hit {
		fill: var(--hover);
	}

	.bar .body {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.1;
	}

	.bar .hue {
		fill: var(--service);
	}

	.bar.running .body {
		fill: var(--soft);
	}

	.bar.coming .body {
		stroke-dasharray: 2.6 2;
	}

	.bar.coming .hue {
		opacity: 0.45;
	}

	.bar.over .body {
		stroke: var(--line-2);
	}

	.bar.failed .body {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
	}

	.bar.over .hue,
	.bar.failed .hue {
		display: none;
	}

	.change,
	.ring {
		display: none;
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.4;
	}

	.ring {
		stroke: var(--focus);
		stroke-width: 2;
	}

	:global(.changed) > .change {
		display: inline;
	}

	.node:focus-visible > .ring,
	.fold:focus-visible > .ring,
	.task:focus-visible > .ring {
		display: inline;
	}

	.waiting {
		font-weight: 600;
	}
</style>
