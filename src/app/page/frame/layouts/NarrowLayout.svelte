<!--
	@component The layout for phones and narrow embeds. The diagram stays on top, with its line. Below it is the lesson or
	the terminal, and then the lesson's bar. A phone in landscape has the diagram beside them.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { DiagramName } from '../../../../core/lesson/lesson-types.ts';
	import DiagramTabs from '../../../cluster/views/DiagramTabs.svelte';
	import { provideNarrow } from '../../../course/lesson/narrow.ts';
	import PaneSwitch from '../../../course/lesson/navigation/PaneSwitch.svelte';
	import CatchUpBar from '../../../panes/terminal/CatchUpBar.svelte';
	import TerminalPane from '../../../panes/terminal/TerminalPane.svelte';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { Area } from '../../../work/saving/ui-state.ts';
	import { INCIDENT } from '../../../course/lesson/lazy.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import type { LayoutProps } from './layout-props.ts';
	import SmallTimeBar from './SmallTimeBar.svelte';

	interface Props extends Omit<LayoutProps, 'lesson'> {
		lesson?: Snippet | undefined;
		/** Replaces the default terminal pane. */
		terminal?: Snippet;
		/** The panes that exist beside the lesson. */
		areas?: readonly Area[];
		/** The diagrams to choose from. If set, they replace the full toolbar of the enlarged diagram. */
		panels?: readonly DiagramName[];
		/** If set, a click on a machine calls this instead of opening the machine's menu. */
		onmachine?: ((machine: string) => void) | undefined;
		/** True if a few rows of the terminal stay in view below the lesson. */
		hasSmallTerminal?: boolean;
		hasTimeBar?: boolean;
		canRewind?: boolean;
	}

	let {
		session,
		lesson,
		views,
		terminal,
		areas = ['diagram', 'terminal'],
		panels,
		onmachine,
		hasSmallTerminal = false,
		hasTimeBar = true,
		canRewind = true
	}: Props = $props();
	const { settings, workspace } = useApp();
	let t = $derived(settings.t);
	let hasTerminal = $derived(areas.includes('terminal'));
	/** The pane that the learner returns to from the enlarged diagram. */
	let lastBelow: Area = 'lesson';
	let below = $derived.by((): Area | undefined => {
		if (workspace.area !== 'diagram') lastBelow = workspace.area;
		if (lesson && (lastBelow === 'lesson' || !hasTerminal)) return 'lesson';
		return hasTerminal ? 'terminal' : undefined;
	});
	let front = $derived(!below || (workspace.area === 'diagram' && areas.includes('diagram')) ? 'diagram' : below);
	let isTerminalSmall = $derived(hasSmallTerminal && front === 'lesson');
	let isEnlarged = $derived(front === 'diagram');
	let isEditing = $derived(session.files.isOpen && session.terminals.isBehindEditor);
	let isTerminalWhole = $derived(front === 'terminal' && (isEditing || workspace.enlarged === 'terminal'));
	let showsTimeBar = $derived(hasTimeBar && (isEnlarged || !lesson || workspace.isOpen('timeline')));
	let sizeLabel = $derived(isEnlarged ? t.narrow.shrink : t.narrow.enlarge);

	provideNarrow({
		get front() {
			return front;
		},
		get hasTerminal() {
			return hasTerminal;
		}
	});
	$effect.pre(() => {
		workspace.isDiagramOnTop = true;
		return () => (workspace.isDiagramOnTop = false);
	});
</script>

<div class={['narrow', { landscape: settings.layout === 'landscape' && !isEnlarged }]} data-front={front}>
	{#if areas.includes('diagram') && !isTerminalWhole}
		<div class="stage">
			{#if views}
				{#if isEnlarged && panels?.length}<div class="tabs"><DiagramTabs names={panels} /></div>{/if}
				<views.Diagrams {session} Clues={INCIDENT.loaded?.Clues} hasBar={isEnlarged && !panels} {onmachine} />
				<views.Explanation {session} hasTime={false} isNarrow {canRewind}>
					{#if !showsTimeBar}<views.TimeButton {session} />{/if}
					{#if below}
						<button
							class="icon-button enlarge"
							aria-label={sizeLabel}
							title={sizeLabel}
							onclick={() => (workspace.area = isEnlarged ? below : 'diagram')}
						>
							<Icon name={isEnlarged ? 'shrink' : 'expand'} />
						</button>
					{/if}
				</views.Explanation>
			{:else}
				<section id="diagram" aria-label={t.pane.diagram}></section>
			{/if}
		</div>
	{/if}
	<div class="lower">
		{#if lesson && showsTimeBar}<SmallTimeBar {session} {views} />{/if}
		{#if session.preview && !session.stopped && front !== 'terminal'}<CatchUpBar {session} />{/if}
		<!-- Keep the terminal laid out behind the other panes, because running programs depend on its size. -->
		{#if hasTerminal}
			<div class={['terminals', { small: isTerminalSmall, behind: front !== 'terminal' && !isTerminalSmall }]}>
				{#if terminal}{@render terminal()}{:else}<TerminalPane {session} />{/if}
			</div>
		{/if}
		{#if lesson && session.hasOwnText}
			{#if front === 'lesson'}<div class="text">{@render lesson()}</div>{/if}
			<div class="foot"><PaneSwitch {session} /></div>
		{:else if lesson}
			<div class="text">{@render lesson()}</div>
		{:else if showsTimeBar}
			<SmallTimeBar {session} {views} />
		{/if}
	</div>
</div>

<style>
	.narrow,
	.stage,
	.lower,
	.terminals,
	.text {
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
		min-height: 0;
	}

	.narrow {
		position: relative;
		padding-bottom: env(safe-area-inset-bottom);
		background: var(--panel);
	}

	.stage {
		flex: 0 0 var(--narrow-stage);
		border-bottom: 1px solid var(--line-2);
		background: var(--paper);
	}

	/* A moment's sentence has a row of its own, which mustn't come out of the diagram's height. */
	.narrow:not(.landscape) .stage:has(:global(.stepping)) {
		flex-basis: calc(var(--narrow-stage) + 3.75rem);
	}

	[data-front='diagram'] .stage {
		flex: 1;
		border-bottom: 0;
	}

	[data-front='diagram'] .lower,
	.narrow:not([data-front='lesson']) .text {
		flex: none;
	}

	:is(.terminals, .text) > :global(section) {
		flex: 1 1 auto;
		min-height: 0;
	}

	.small {
		flex: 0 0 10.5rem;
		order: 1;
		border-top: 1px solid var(--line-2);
	}

	/* The chips would leave no room for the output. */
	.small :global(.keys) {
		display: none;
	}

	/* An open question needs the small terminal's room for its choices. */
	.behind,
	.lower:has(:global([data-question])) .small {
		position: absolute;
		inset: 37% 0 3.25rem;
		visibility: hidden;
	}

	.tabs,
	.foot {
		display: flex;
		flex: none;
		min-height: var(--hit);
		background: var(--panel);
	}

	.foot {
		padding: 0.25rem 0.5rem;
		border-top: 1px solid var(--line);
	}

	.enlarge {
		flex: none;
	}

	.landscape {
		flex-direction: row-reverse;
	}

	.landscape .stage {
		flex: 0 0 48%;
		border: solid var(--line-2);
		border-width: 0 0 0 1px;
	}

	.landscape .behind {
		inset: 0 48% 3.25rem 0;
	}

	/* The diagram makes way for the on-screen keyboard. */
	:global([data-keyboard]) .narrow:not(.landscape, [data-front='diagram']) .stage {
		display: none;
	}
</style>
