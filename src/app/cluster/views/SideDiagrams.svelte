<!-- @component Shows live thumbnails beside the main diagram. Clicking a thumbnail makes it the main diagram. -->
<script lang="ts">
	import { tick } from 'svelte';
	import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
	import { deferredValue } from '../../ui/dom/next-task.svelte.ts';
	import { providePanelSizes, Size } from '../diagrams/frame/size.svelte.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import Separator from '../../ui/widgets/Separator.svelte';
	import type { DiagramProps } from '../diagrams/diagram.ts';
	import type { DisplayedCluster } from './displayed-cluster.ts';
	import LiveDiagram from './LiveDiagram.svelte';
	import OnlyManager from './OnlyManager.svelte';
	import type { SideLayout } from './peeks.ts';

	interface Props {
		session: Session;
		drawn: DisplayedCluster;
		layout: SideLayout;
		/** True to show only the diagrams' names, because their contents could give away a prediction's answer. */
		isVeiled: boolean;
	}

	/** The minimum time between two redraws, in ms. */
	const REDRAW_MS = 250;

	let { session, drawn, layout, isVeiled }: Props = $props();
	const { settings, workspace } = useApp();
	let t = $derived(settings.t.diagram);

	let names = $derived(layout.thumbnails);
	let shown = $derived(isVeiled ? '' : names.join());
	// Render each thumbnail in its own browser task, because rendering all three diagrams at once would delay keyboard
	// input.
	let upper = $state.raw<DiagramProps['source'] & { shown: string }>();
	const lower = deferredValue(() => upper);
	let drawnAt = -Infinity;
	let drawnNames = '';
	$effect(() => {
		if (names.length === 0) return;
		const next = { cluster: drawn('traffic'), shown };
		const draw = (): void => {
			drawnAt = performance.now();
			drawnNames = next.shown;
			upper = next;
		};
		const timer = setTimeout(draw, shown === drawnNames ? drawnAt + REDRAW_MS - performance.now() : 0);
		return () => clearTimeout(timer);
	});

	let column: HTMLElement | null;
	/** Swaps a thumbnail with the main diagram. Its button disappears, so the focus goes to the diagram's tab. */
	async function swap(name: DiagramName): Promise<void> {
		const panel = column?.closest('#diagram');
		const hadFocus = document.activeElement?.matches('.peeks :focus-visible');
		workspace.choose(name);
		await tick();
		if (hadFocus) panel?.querySelector<HTMLElement>('[role=tab][aria-selected=true]')?.focus();
	}

	const place = new Size();
	providePanelSizes(() => place);

	/** Returns the text for a thumbnail's corner: the current Raft term, or the number of the last request. */
	function aside(name: DiagramName): string {
		const reign = session.facts.timeline.currentTerm;
		if (name === 'raft') return reign ? t.term(reign.term) : '';
		if (name === 'classic' && session.facts.cluster.classic.requestCount > 0)
			return t.request(session.facts.cluster.classic.requestCount);
		if (name === 'ingress')
			return session.facts.cluster.requestCount > 0 ? t.request(session.facts.cluster.requestCount) : '';
		return '';
	}
</script>

{#if names.length > 0}
	<Separator
		orientation="vertical"
		value={settings.sizes.peeks}
		min={160 * settings.scale}
		max={360 * settings.scale}
		after
		label={settings.t.pane.peekWidth}
		onchange={(peeks) => settings.resize({ peeks })}
		onreset={() => settings.resetSize('peeks')}
	/>
{/if}
<div
	class="peeks"
	class:strip={names.length === 0}
	bind:this={column}
	style:width={names.length > 0 ? `${settings.sizes.peeks}px` : undefined}
>
	{#if layout.hasRaftLine}
		<OnlyManager
			source={{ cluster: drawn('changes') }}
			isShort={names.length > 0}
			{isVeiled}
			onopen={() => void swap('raft')}
		/>
	{/if}
	{#each names as name, i (name)}
		{@const own = i === 0 ? upper : lower.current}
		<!-- The button covers the whole thumbnail, so a click anywhere selects the diagram. -->
		<div class="peek">
			<button aria-label={t.focus(settings.t.diagramNames[name][0])} onclick={() => void swap(name)}></button>
			<p><strong>{settings.t.diagramNames[name][0]}</strong><span>{isVeiled ? '' : aside(name)}</span></p>
			<div class="small-picture" style:zoom={settings.scale === 1 ? undefined : settings.scale} use:place.observe inert>
				{#if isVeiled}
					<p class="veil page-sized">{t.veiled}</p>
				{:else if own?.shown.includes(name)}
					<LiveDiagram {session} {name} form="peek" narrow={false} drawn={() => own.cluster} onmenu={() => {}} />
				{/if}
			</div>
		</div>
	{/each}
</div>

<style>
	.peeks {
		display: flex;
		flex-direction: column;
		flex: none;
		min-height: 0;
	}

	.peek {
		position: relative;
		display: flex;
		flex: 1;
		flex-direction: column;
		min-height: 0;
		background: var(--paper);
	}

	.strip,
	.peek:not(:first-child) {
		border-top: 1px solid var(--line);
	}

	.peek > button {
		position: absolute;
		inset: 0;
		z-index: 1;
	}

	.peek > button:hover {
		box-shadow: inset 0 0 0 1px var(--line-2);
	}

	.peek > button:focus-visible {
		outline-offset: -3px;
	}

	.peek > p {
		display: flex;
		justify-content: space-between;
		padding: 0.375rem 0.75rem;
		font-size: 0.78125rem;
	}

	.peek strong {
		font-weight: 600;
	}

	.peek span {
		color: var(--ink-2);
	}

	.veil {
		display: grid;
		place-content: center;
		height: 100%;
		padding-bottom: 1.5rem;
		color: var(--ink-2);
		font-size: 0.78125rem;
	}

	.small-picture {
		flex: 1;
		min-height: 0;
		overflow: hidden;
	}
</style>
