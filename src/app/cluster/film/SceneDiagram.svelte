<!-- @component A scene's diagram, as large as it fits into its positioned parent. It has no menus, and never scrolls. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import type { Language } from '../../../core/locale/languages.ts';
	import { diagramComponent } from '../diagrams/diagram.ts';
	import IdleMachines from '../diagrams/frame/IdleMachines.svelte';
	import { providePanelSizes, Size } from '../diagrams/frame/size.svelte.ts';
	import { provideStage } from '../diagrams/frame/stage.ts';
	import type { Scene } from './film.ts';

	interface Props {
		scene: Scene;
		language: Language;
		rate: number;
		asText: boolean;
		size: { width: number; height: number } | undefined;
		hasTerminal?: boolean;
		onmachine?: ((machine: string) => void) | undefined;
	}

	/** Diagrams use their phone layout below this width, in px. */
	const NARROW = 480;
	/** The largest space that the diagrams fill by themselves, in px. A larger one is zoomed. */
	const FILLED = { width: 1300, height: 500 };

	let { scene, language, rate, asText, size, hasTerminal = true, onmachine }: Props = $props();
	const outer = untrack(() => new Size(size?.width, size?.height));
	const place = untrack(() => new Size(size?.width, size?.height));
	const content = new Size();
	providePanelSizes(() => place);
	provideStage({ machines: idle });

	// Derive each prop separately, so that a frame only updates what has changed.
	let { cluster, diagram, now, still, machines, show, isAsked, beat, share } = $derived(scene);
	const live = {
		get beat() {
			return beat;
		},
		get share() {
			return share;
		}
	};
	let subjectKey = $derived(JSON.stringify(scene.subject));
	let subject = $derived(subjectKey ? untrack(() => scene.subject) : undefined);
	let version = $derived(scene.cluster.version);
	let source = $derived({ cluster, version });
	let speed = $derived(scene.speed * rate);
	let Diagram = $derived(diagramComponent(diagram));
	let zoom = $derived(asText ? 1 : Math.max(1, Math.min(outer.width / FILLED.width, outer.height / FILLED.height)));
	/** Shrinks a diagram that's too tall even in its densest form. */
	let scale = $derived(asText || content.height <= place.height ? 1 : place.height / content.height);
	const ignore = (): void => {};
</script>

{#snippet idle()}
	{#if cluster.classic.managers.size === 0}
		<IdleMachines {source} {machines} {language} onfocus={ignore} onmenu={ignore} />
	{/if}
{/snippet}

<div class="outer" {@attach outer.observe}>
	<!-- Screen readers use the caption and the text version, which is focusable so that the keyboard can scroll it. -->
	<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
	<div
		class={['place', { text: asText }]}
		data-diagram={diagram}
		inert={!asText && !onmachine}
		tabindex={asText ? 0 : undefined}
		style:zoom={zoom === 1 ? undefined : zoom}
		{@attach place.observe}
	>
		<div class="content" style:scale={scale === 1 ? undefined : scale} {@attach content.observe}>
			{#if Diagram && place.width > 0}
				<Diagram
					{source}
					{now}
					speed={speed || 1}
					playing={speed > 0}
					form={asText ? 'text' : 'full'}
					narrow={place.width < NARROW}
					{language}
					{machines}
					images={show.includes('images')}
					log={show.includes('log')}
					beliefs={show.includes('beliefs')}
					disks={show.includes('disks')}
					{still}
					{live}
					{subject}
					{isAsked}
					{hasTerminal}
					watch={() => ignore}
					onpick={ignore}
					onmenu={onmachine ?? ignore}
				/>
			{/if}
		</div>
	</div>
</div>

<style>
	.outer {
		position: absolute;
		inset: 0;
		display: flex;
	}

	.place {
		display: grid;
		flex: 1;
		grid-template-columns: 100%;
		align-content: safe center;
		min-width: 0;
		overflow: hidden;
	}

	.text {
		align-content: start;
		overflow: auto;
		outline-offset: -3px;
	}

	[inert] :global(:is(select, button)) {
		visibility: hidden;
	}

	.content {
		position: relative;
		transform-origin: top;
	}
</style>
