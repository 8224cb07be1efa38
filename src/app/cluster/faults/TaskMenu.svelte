<!--
	@component The menu of a task, with commands to show its error, logs and details, and a submenu with its machine's
	faults.
-->
<script lang="ts">
	import { decisionStory } from '../../../core/view/moments/decision.ts';
	import { shortId } from '../../../core/view/text/names.ts';
	import { replicasView, type TaskMark } from '../../../core/view/replicas/replicas.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import InspectMenu from './InspectMenu.svelte';
	import type { MenuProps } from './menu-props.ts';
	import { machineRows } from './menu-rows.ts';
	import NodeMenu from './NodeMenu.svelte';
	import { useOfferedTerminals } from './offered-terminals.ts';
	import { taskInspections } from './task-commands.ts';

	let { session, mark, canBreak, onclose }: Omit<MenuProps, 'machine'> = $props();
	const settings = useSettings();
	const { workspace, lessonNav } = useApp();
	const isOffered = useOfferedTerminals();
	let t = $derived(settings.t.fault);
	let own = $derived(CLUSTER_TEXTS[settings.language].breaking);
	let texts = $derived(CLUSTER_TEXTS[settings.language].replicas);
	// svelte-ignore state_referenced_locally
	const id = mark.getAttribute('data-task');
	/** The task's last known state, in case the managers delete the task while its menu is open. */
	let last: TaskMark | undefined;
	let task = $derived.by(() => {
		const { nodeRows, waiting } = replicasView(session.facts.cluster, (name) => session.shapeOf(name));
		const all = [...nodeRows.flatMap(({ tasks, history }) => [...tasks, ...history]), ...waiting];
		return (last = all.find((one) => one.id === id) ?? last);
	});
	let inspections = $derived.by(() => {
		const preferred = [session.terminals.shown, ...session.machines.map(({ name }) => name)].filter(isOffered);
		return task ? taskInspections(session.facts.cluster, task, preferred) : [];
	});
	/** The moment in which the scheduler decided about the task, unless that would give an answer away. */
	let decision = $derived.by(() => {
		const isSecret = session.isCauseHidden || (workspace.step() !== undefined && lessonNav.guide.isAsked);
		return isSecret || session.time.isInPast
			? undefined
			: decisionStory(id ?? '', session.facts.cluster, session.facts.past);
	});
	let hasFaults = $derived(canBreak && task !== undefined && task.node !== '');
	// The task that the menu offers to kill, or '' for none. Tasks of global services are excluded, because faults
	// identify tasks by slot.
	let victim = $derived(task?.state === 'running' && task.slot > 0 ? task.name : '');
	/** Set while the machine's fault menu is open. `letter` is the shortcut key that opened it, or ''. */
	let faults = $state.raw<{ letter: string } | undefined>();

	function factsOf({ image, node, container, id }: TaskMark): [string, string][] {
		const facts: [string, string][] = [
			[t.image, image],
			[own.look.node, node || own.look.noNode],
			[t.container, container],
			[t.task, shortId(id)]
		];
		return facts.filter(([, value]) => value !== '');
	}

	function explain(): void {
		void session.stills.show(decision!, 0);
		onclose(true);
	}

	function key({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): boolean {
		if (!task || !hasFaults || ctrlKey || metaKey || altKey) return false;
		const { repairs, breaks } = machineRows(session.facts.cluster, task.node, victim, own, (word) => t[word]);
		const letter = key.toUpperCase();
		if (letter === 'T' || [...repairs, ...breaks].some((row) => row.key === letter)) faults = { letter };
		else if (key === 'ArrowRight' && (target as Element).hasAttribute('aria-haspopup')) faults = { letter: '' };
		return faults !== undefined;
	}
</script>

{#if task && faults}
	<NodeMenu
		{session}
		machine={task.node}
		{mark}
		task={victim}
		{...faults}
		onback={() => (faults = undefined)}
		{onclose}
	/>
{:else if task}
	<InspectMenu
		{session}
		{mark}
		name={task.name}
		status={texts.status(task, session.now)}
		facts={factsOf(task)}
		note={session.isCauseHidden ? '' : texts.why(task)}
		{inspections}
		onkey={key}
		{onclose}
	>
		{#if decision}
			<button class="row" role="menuitem" tabindex="-1" onclick={explain}>
				<Icon name="question" /><span>
					{task.state === 'pending' ? own.look.whyWaiting : own.look.whyHere(task.node)}
				</span>
			</button>
		{/if}
		{#if hasFaults}
			<button class="row" role="menuitem" tabindex="-1" aria-haspopup="menu" onclick={() => (faults = { letter: '' })}>
				<Icon name="bolt" /><span>{own.breakIt}</span><span class="end"><Icon name="chevron-right" size={14} /></span>
			</button>
		{/if}
	</InspectMenu>
{/if}
