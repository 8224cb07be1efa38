<!-- @component A scene with a heading and a credit, laid out for a column. It's outside the window, and always light. -->
<script lang="ts">
	import { tick } from 'svelte';
	import Logo from '../../ui/icons/Logo.svelte';
	import { FONTS } from '../../ui/pictures/svg-copy.ts';
	import Coded from '../../ui/widgets/Coded.svelte';
	import type { Scene } from '../film/film.ts';
	import Screen from '../film/Screen.svelte';
	import type { Subject } from './subject.ts';

	interface Props extends Pick<Subject, 'language' | 'Above'> {
		heading: readonly string[];
		/** The site's address, or '' if it isn't published. */
		site: string;
		hasTerminal: boolean;
		/** True if the diagram can change its height from one scene to the next. */
		isFilm: boolean;
	}

	let { language, Above, heading, site, hasTerminal, isFilm }: Props = $props();
	/** Sizes in px. At this width, the smallest texts are still readable on a phone. */
	const WIDTH = 400;
	const USUAL_STAGE = 380;
	const STAGE_PADDING = 8;

	let sheet: HTMLElement;
	let scene = $state.raw<Scene>();
	/** The share of the film that has been shown, or undefined for a still picture. */
	let progress = $state<number>();
	/** The heights of the screen's parts, which are the same in all frames. */
	let heights = $state.raw({ stage: USUAL_STAGE, band: 0, terminal: 0, above: 0 });

	/** Shows a scene, and returns the sheet once the diagram has been laid out. */
	export async function show(next: Scene, share?: number): Promise<HTMLElement> {
		const { caption, command } = next;
		scene = {
			...next,
			caption: withWholeOptions(caption),
			command: command && { ...command, text: withWholeOptions(command.text), typed: Infinity }
		};
		progress = share;
		await tick();
		// A diagram measures its place in one frame, and draws itself in the next. Wait until its height stays the same.
		for (let before, frames = 0; frames < 2 || (frames < 10 && before !== diagramHeight()); frames++) {
			before = diagramHeight();
			await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
		}
		for (const animation of sheet.getAnimations({ subtree: true })) {
			if (Number.isFinite(Number(animation.effect?.getComputedTiming().endTime))) animation.finish();
			else animation.cancel();
		}
		// With reduced motion, the diagrams outline what has just changed. A picture is the same for every author.
		for (const mark of sheet.querySelectorAll('[data-changed]')) mark.removeAttribute('data-changed');
		return sheet;
	}

	/** Puts a word joiner after each dash of an option, so that no line ends in the middle of `--env-add`. */
	const withWholeOptions = (text: string): string =>
		text.replace(/(?<=^|[\s`])-[\w-]+/g, (option) => option.replaceAll('-', '-\u2060'));

	const needed = { stage: 0, band: 0, terminal: 0, above: 0 };
	const heightOf = (selector: string): number =>
		Math.ceil(sheet.querySelector(selector)?.getBoundingClientRect().height ?? 0);

	const diagramHeight = (): number => heightOf('[data-diagram] > *');

	/** Notes how much room the current scene needs. */
	export function measure(): void {
		needed.stage = Math.max(needed.stage, diagramHeight() + 2 * STAGE_PADDING);
		needed.band = Math.max(needed.band, heightOf('.screen > .band'));
		needed.terminal = Math.max(needed.terminal, heightOf('.screen > .terminal'));
		needed.above = Math.max(needed.above, heightOf(':scope > .above'));
	}

	/** Gives each part the room that it needs in the largest of the measured scenes. */
	export function fit(): void {
		heights = { ...needed };
	}
</script>

<div
	class={['sheet', { film: isFilm }]}
	lang={language}
	inert
	style:width="{WIDTH}px"
	style:--sans={FONTS.sans}
	style:--space="{USUAL_STAGE}px"
	style:--stage="{heights.stage}px"
	style:--band="{heights.band}px"
	style:--terminal="{heights.terminal}px"
	bind:this={sheet}
>
	{#if heading.length > 0}
		<header>
			{#each heading as text, i (i)}<p><Coded {text} /></p>{/each}
		</header>
	{/if}
	{#if scene}
		{#if Above}
			<div class="above" style:min-height="{heights.above}px">
				<Above cluster={scene.cluster} now={scene.now} width={WIDTH} {language} asText={false} />
			</div>
		{/if}
		<Screen {scene} {language} rows={hasTerminal ? 1 : 0} size={{ width: WIDTH, height: USUAL_STAGE }} />
	{/if}
	<footer>
		{#if progress !== undefined}<span class="progress" style:width="{100 * progress}%"></span>{/if}
		<Logo size={14} /><b>Swarmlab</b><span>{site}</span>
	</footer>
</div>

<style>
	.sheet {
		--caption-size: 16px;
		--terminal-size: 13px;

		position: fixed;
		top: 0;
		left: -1000px;
		background: var(--paper);
		color: var(--ink);
		color-scheme: light;
		font: 400 14px/1.35 var(--sans);
	}

	header {
		padding: 8px 12px;
		border-bottom: 1px solid var(--line);
		background: var(--panel);
		font-weight: 600;
	}

	footer {
		position: relative;
		display: flex;
		align-items: center;
		gap: 6px;
		padding: 6px 10px;
		border-top: 1px solid var(--line);
		background: var(--panel);
		color: var(--ink-2);
		font-size: 12px;
		overflow-wrap: anywhere;
	}

	b {
		flex: none;
		font-weight: 600;
	}

	.progress {
		position: absolute;
		top: -1px;
		left: 0;
		height: 3px;
		background: var(--honey);
	}

	/* A screen fits its parts into a given height. A picture is as tall as they need to be. */
	.sheet :global(.screen) {
		height: auto;
	}

	.sheet :global(.screen > .stage) {
		flex: none;
		height: var(--stage);
	}

	/* The diagram's own space never changes, because it would choose another layout than the one that was measured. */
	.sheet :global(.screen > .stage > *) {
		top: calc((var(--stage) - var(--space)) / 2);
		height: var(--space);
	}

	.sheet :global([data-diagram]) {
		align-content: center;
	}

	.sheet :global([data-diagram] > *) {
		scale: none !important;
	}

	/* The Messages diagram scrolls, and would otherwise show its whole history. */
	.sheet :global([data-diagram='messages'] > *) {
		height: 480px;
	}

	/* A centred diagram would move whenever it grows. */
	.sheet.film :global(.screen > .stage > *) {
		top: 8px;
	}

	.sheet.film :global([data-diagram]) {
		align-content: start;
	}

	.sheet :global(.screen > .band) {
		box-sizing: border-box;
		min-height: var(--band);
	}

	.sheet :global(.screen > .terminal) {
		box-sizing: border-box;
		min-height: var(--terminal);
		max-height: none;
		padding-block: 0.4em;
		border: 0;
	}

	.sheet :global(.terminal > .command) {
		display: block;
	}
</style>
