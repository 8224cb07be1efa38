<!--
	@component Draws what the managers want, the machines with their tasks, and the wires between them. The simulated
	visitors have a line below.
-->
<script lang="ts">
	import type { Moment } from '../../../../core/view/moments/story.ts';
	import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import { isAside, NO_SUBJECT, type Subject } from '../../../../core/view/subject.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { replicasSentence } from '../../../../languages/narration/replicas-text.ts';
	import { coarseTime, type DrawingProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { inBatches } from '../frame/in-batches.svelte.ts';
	import Labels from '../glyphs/Labels.svelte';
	import Patterns from '../glyphs/Patterns.svelte';
	import type { Box } from '../layout/boxes.ts';
	import { IMAGES } from '../lazy.ts';
	import type { Point } from '../motion.ts';
	import { scaleControls } from '../play/controls.ts';
	import { RowSpace } from '../rows/row-space.svelte.ts';
	import Rows from '../rows/Rows.svelte';
	import NodeRow from './NodeRow.svelte';
	import { replicasLayout } from './replicas-layout.ts';
	import { dependsOnTime, sceneOf, type Scene } from './scene.ts';
	import { looksSame, type TaskItem } from './seats.ts';
	import Task from './Task.svelte';
	import WantedPanel from './WantedPanel.svelte';
	import Wires from './Wires.svelte';

	interface Props extends DrawingProps<ReplicasViewModel> {
		/** True while a prediction is open, whose answer the diagram mustn't explain. */
		isAsked?: boolean | undefined;
		/** True until a puzzle's first attempt. */
		hidesDiagnosis?: boolean | undefined;
		subject?: Subject | undefined;
		/** The moments that have only just happened. */
		recent?: readonly Moment[] | undefined;
	}

	/**
	 * An unassigned task is only shown after it has waited for this many ms. Most tasks are assigned sooner, and showing
	 * them would make the layout jump.
	 */
	const NOTICEABLE_MS = 500;
	const TASKS_PER_FRAME = 50;
	/** With more tasks than this, nothing moves, and no task follows the clock. */
	const MAX_ANIMATED = 80;
	/** A task that appears within this many virtual ms of its creation comes along the wire. */
	const FRESH_MS = 2000;

	let {
		view,
		now,
		speed,
		playing,
		size,
		language,
		still,
		recent,
		subject: given,
		isAsked = false,
		hidesDiagnosis = false,
		onfocus,
		onmenu
	}: Props = $props();
	const uid = $props.id();
	// svelte-ignore state_referenced_locally
	const space = new RowSpace(size, () => still?.frames ?? [view]);
	const { motion } = space;
	let texts = $derived(CLUSTER_TEXTS[language]);
	/** The subject only counts as changed if its services have. */
	let featured = $derived(given?.services.join(' ') ?? '');
	let subject = $derived({ ...NO_SUBJECT, services: featured.split(' ').filter(Boolean) });
	let textNow = $derived(coarseTime(now, speed));
	let isTimed = $derived(dependsOnTime(view));
	let sceneNow = $derived(isTimed ? textNow : view.now);

	let placedName = $derived(space.play?.margin?.task?.name);
	let placedOn = $derived(space.play?.margin?.task?.machine);

	let present = $derived.by((): Scene => {
		const isHurried = playing && speed >= 1;
		const waiting = view.waiting.filter(
			(task) => !isHurried || task.err !== '' || sceneNow - task.createdAt >= NOTICEABLE_MS
		);
		const inMargin = placedName && placedOn ? { name: placedName, machine: placedOn } : undefined;
		return sceneOf({ ...view, waiting }, { now: sceneNow, texts, recent, subject, isAsked, hidesDiagnosis, inMargin });
	});
	/** The scenes of a story's moments, by their index. */
	let frames = $derived(
		still?.moments.map((moment, i) =>
			moment.diagram === 'replicas'
				? sceneOf(still.frames[i]!, { now: moment.at.t, texts, moment, subject })
				: undefined
		)
	);
	let details = $derived(IMAGES.loaded);
	let images = $derived(view.images && details?.imagePlacer(view.images, texts));

	/** Only the subject, or else the first service, shows its minus and plus at rest. */
	let scaled = $derived(
		space.play?.offers('scale')
			? view.services.find(({ mode, name }) => mode === 'replicated' && !isAside(subject, name))?.id
			: undefined
	);

	/** The last layout's form. It only gets roomier again when the situation changes, so it doesn't flicker as tasks come and go. */
	let last = { situation: '', form: 0 };
	let layout = $derived.by(() => {
		const shown = still && frames?.[still.index];
		const scene = shown ?? present;
		const scenes = shown ? frames!.filter((one) => one !== undefined) : [scene];
		const { width, height, aside } = space.box;
		const wants = view.services.map(({ id, wanted, running, update }) => [
			id,
			wanted,
			running >= wanted,
			update?.state
		]);
		const situation = still
			? 'story'
			: [width, height, aside, language, view.nodeRows.length, !images, featured, wants].join();
		const fromForm = situation === last.situation && !still ? last.form : 0;
		const clusters = shown ? still!.frames : undefined;
		const placed = replicasLayout(scenes, { ...space.box, texts, images, fromForm, clusters, scaled })(scene);
		last = { situation, form: placed.form };
		return placed;
	});

	let controls = $derived(
		layout.panel.services.flatMap(({ band, buttons, x, y, width }) =>
			scaled && band.mode === 'replicated'
				? scaleControls(band.name, band.wanted, buttons ?? { x: x + width + 3, y: y - 2 }, buttons !== undefined)
				: []
		)
	);

	type Placed = TaskItem & Box & { group: string };
	const tasks = inBatches(
		() => {
			const waiting = layout.panel.services.flatMap((service) => service.waiting);
			const groups = [...layout.rows.map(({ key, tasks }) => [key, tasks] as const), ['', waiting] as const];
			return new Map(
				groups.flatMap(([group, own]) => own.map((task): [string, Placed] => [task.key, { ...task, group }]))
			);
		},
		TASKS_PER_FRAME,
		(a, b) => a.group === b.group && looksSame(a, b)
	);
	let groups = $derived(Map.groupBy([...tasks.current.values()], ({ group }) => group));

	// `isFew` and `moves` aren't derived, because Svelte would check every task whenever one of their inputs changes.
	let isFew = $state(tasks.current.size <= MAX_ANIMATED);
	let moves = $state(false);
	$effect.pre(() => {
		isFew = tasks.current.size <= MAX_ANIMATED;
		moves = isFew && space.motion.moves(speed);
	});

	/** Returns a task's way from its service in the panel along its machine's wire, if it has just been assigned. */
	function routeOf({ task, x, y, width, height }: TaskItem & Box): Point[] | undefined {
		const before = still?.frames[still.index - 1];
		const isFresh = still
			? before?.nodeRows.every(({ tasks }) => tasks.every(({ id }) => id !== task.id))
			: task.state !== 'running' || now - task.createdAt < FRESH_MS;
		if (!moves || !isFresh || task.isPlain || task.stopping || task.err !== '') return undefined;
		const from = layout.panel.services.find(({ band }) => band.name === task.service);
		const row = layout.rows.findLast(({ scene }) => scene.node.mark.machine === task.node);
		const wire = layout.wires.find(({ key }) => key === row?.key);
		if (!from || !wire) return undefined;
		const start = { x: from.x + from.width / 2, y: from.y + from.height };
		return [
			start,
			...wire.route.filter((_, i) => i % 2 === 0 || wire.route.length < 8),
			{ x: x + width / 2, y: y + height / 2 }
		];
	}
</script>

{#if view.nodeRows.length === 0}
	<Empty title={texts.replicas.noSwarm} text="" />
{:else}
	<Rows
		view="replicas"
		sentence={replicasSentence(view, language, { subject, isAsked, hidesDiagnosis })}
		{space}
		frame={layout.frame}
		height={layout.height}
		cluster={view}
		{controls}
		tasks={() =>
			layout.rows.flatMap((row) =>
				row.tasks.flatMap((box) => (box.task.state === 'running' ? { ...box, name: box.task.name } : []))
			)}
		{texts}
		{onfocus}
		{onmenu}
	>
		<Patterns id={uid} />
		<g aria-hidden="true"><Labels labels={layout.headings} /></g>
		<WantedPanel panel={layout.panel} {texts} patterns={uid} />
		{#each layout.rows as row (row.key)}
			<NodeRow {row} head={layout.frame.head} {texts} {moves} reduced={motion.reduced} patterns={uid} />
			{#if details && row.images.length > 0}<details.ImageList owner={row.node.mark.machine} chips={row.images} />{/if}
		{/each}
		<Wires wires={layout.wires} {moves} />
		{#each [...layout.rows, undefined] as row (row?.key ?? '')}
			<g role="group" aria-label={row?.scene.node.mark.machine ?? texts.replicas.waiting}>
				{#each groups.get(row?.key ?? '') ?? [] as place (place.key)}
					{const isLive = $derived(isFew && place.labels.length > 0)}
					<Task
						{place}
						label={isLive ? texts.replicas.label(place.task, textNow) : texts.replicas.brief(place.task)}
						{moves}
						reduced={motion.reduced && isLive}
						{routeOf}
						patterns={uid}
					/>
				{/each}
			</g>
		{/each}
		{#each layout.registries as sheet (sheet.key)}
			{#if details}<details.ImageList owner="registry" chips={sheet.chips} {sheet} />{/if}
		{/each}
	</Rows>
{/if}
