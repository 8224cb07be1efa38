<!--
	@component One scene of a film: the diagram, the caption, and the command with its output. It fills its parent, and
	needs no session. Await `loadFilm` before mounting it.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { Language } from '../../../core/locale/languages.ts';
	import Coded from '../../ui/widgets/Coded.svelte';
	import type { Scene } from './film.ts';
	import SceneDiagram from './SceneDiagram.svelte';
	import SceneTerminal from './SceneTerminal.svelte';
	import SlowMotionTag from './SlowMotionTag.svelte';

	interface Props {
		scene: Scene;
		language: Language;
		/** The factor by which the viewer has sped the film up, or 0 while it's paused. */
		rate?: number;
		asText?: boolean;
		hasDiagram?: boolean;
		/** The number of lines for the command and its output. With 0, there's no terminal. */
		rows?: number;
		/** The diagram's size in px, until it has been measured. A prerendered screen is never measured. */
		size?: { width: number; height: number };
		/** True if screen readers should announce each caption. */
		isAnnounced?: boolean;
		/** If set, the diagram can be used, and calls this when a machine or one of its tasks is pressed. */
		onmachine?: (machine: string) => void;
		/** Shown below the caption, such as a hold's buttons. */
		children?: Snippet;
	}

	let {
		scene,
		language,
		rate = 0,
		asText = false,
		hasDiagram = true,
		rows = 5,
		size,
		isAnnounced = false,
		onmachine,
		children
	}: Props = $props();
	let lead = $derived(scene.leadLength ?? scene.caption.length);
</script>

<div class="screen">
	<div class="stage">
		{#if hasDiagram}<SceneDiagram {scene} {language} {rate} {asText} {size} hasTerminal={rows > 0} {onmachine} />{/if}
		{#if hasDiagram && scene.beat}<SlowMotionTag {language} />{/if}
	</div>
	<div class="band">
		<!-- In a paragraph, the lesson's styles would let a line break between code and its punctuation. -->
		<div
			class={['caption', { unsaid: scene.pending?.what === 'caption' }]}
			aria-live={isAnnounced ? 'polite' : 'off'}
			aria-atomic="true"
		>
			{#if scene.skipped}<small class={{ unsaid: scene.beat }}>{scene.skipped}</small>{/if}
			<Coded text={scene.caption.slice(0, lead)} /><span class={{ unsaid: scene.pending }}>
				<Coded text={scene.caption.slice(lead)} />
			</span>
		</div>
		{#if scene.pending?.what === 'caption'}<div class="title" aria-hidden="true">{scene.pending.title}</div>{/if}
		{@render children?.()}
	</div>
	{#if rows > 0}<SceneTerminal command={scene.command} {rows} />{/if}
</div>

<style>
	.screen {
		container: screen / inline-size;
		display: flex;
		flex: 1;
		flex-direction: column;
		min-width: 0;
		height: 100%;
		min-height: 0;
		background: var(--paper);
		color: var(--ink);
	}

	.stage {
		--tag-bottom: -0.6rem;

		position: relative;
		flex: 1;
		min-height: 0;
	}

	/* The band has room for a usual caption, so that the diagram keeps its size from one shot to the next. */
	.band {
		box-sizing: content-box;
		display: grid;
		align-content: center;
		justify-items: center;
		gap: 0.4em;
		min-height: 2lh;
		padding: 0.4em 0.8em;
		border-block: 1px solid var(--line);
		background: var(--honey-soft);
		font-size: var(--caption-size, 1.25rem);
		line-height: 1.35;
		text-align: center;
	}

	.caption {
		max-width: 56em;
		overflow-wrap: anywhere;
		text-wrap: balance;
	}

	/* The rest of a caption keeps its place, so that the lines don't move when it appears. */
	.unsaid {
		opacity: 0;
	}

	.caption,
	.title {
		grid-area: 1 / 1;
	}

	.title {
		align-self: center;
		color: var(--ink-2);
	}

	small {
		display: inline-block;
		margin-inline-end: 0.25em;
		padding: 0 0.5em;
		border-radius: 1em;
		background: var(--solid);
		color: var(--on-solid);
		font-size: 0.8em;
		font-weight: 600;
		vertical-align: 0.08em;
	}

	@container screen (width < 760px) {
		.band {
			min-height: 3lh;
			font-size: var(--caption-size, 1rem);
		}
	}

	@container screen (width < 480px) {
		.band {
			min-height: 4lh;
		}
	}
</style>
