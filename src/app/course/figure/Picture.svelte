<!--
	@component Renders a figure's diagram or its text alternative, in the browser or on the server. Await `loadPicture`
	before mounting it.
-->
<script lang="ts">
	import type { Figure } from '../../../core/lesson/figure/figure.ts';
	import { diagramComponent, type DiagramProps } from '../../cluster/diagrams/diagram.ts';
	import { providePanelSizes, Size } from '../../cluster/diagrams/frame/size.svelte.ts';
	import { NARROW_BELOW } from '../../cluster/diagrams/frame/still.ts';
	import RequestSentence from '../../cluster/explanation/RequestSentence.svelte';
	import SlowMotionTag from '../../cluster/film/SlowMotionTag.svelte';
	import Heartbeats from './Heartbeats.svelte';

	interface Props
		extends
			Pick<DiagramProps, 'machines' | 'now' | 'language'>,
			Partial<Pick<DiagramProps, 'speed' | 'playing' | 'watch' | 'isAsked' | 'live'>> {
		figure: Figure;
		/** For a live figure, pass a reactive getter such as `run.cluster` directly. A `$derived` would hide its mutations. */
		cluster: DiagramProps['source']['cluster'];
		width: number;
		asText?: boolean;
	}

	const ignore = (): void => {};
	let {
		figure,
		cluster,
		machines,
		now,
		language,
		width,
		asText = false,
		speed = 1,
		playing = false,
		isAsked = false,
		live,
		watch = () => ignore
	}: Props = $props();
	let source = $derived({ cluster });
	let Diagram = $derived(diagramComponent(figure.view));
	// A height of 0 makes the diagram use its default height.
	// svelte-ignore state_referenced_locally
	const place = new Size(width, 0);
	providePanelSizes(() => place);
	$effect.pre(() => void (place.width = width));
</script>

{#if Diagram}<div class={{ drawn: !asText }}>
		{#if figure.show.includes('heartbeats')}<Heartbeats {cluster} {now} {width} {language} {asText} />{/if}
		<Diagram
			{source}
			{now}
			{speed}
			{playing}
			form={asText ? 'text' : 'full'}
			narrow={width < NARROW_BELOW}
			{language}
			{machines}
			images={figure.show.includes('images')}
			log={figure.show.includes('log')}
			beliefs={figure.show.includes('beliefs')}
			disks={figure.show.includes('disks')}
			{isAsked}
			{live}
			{watch}
			onpick={ignore}
			onmenu={ignore}
		/>
		{#if !asText && !isAsked && figure.results.length === 0 && (figure.view === 'ingress' || figure.view === 'app')}<RequestSentence
				{source}
				{language}
			/>{/if}
		{#if !asText && live?.beat}<SlowMotionTag {language} />{/if}
	</div>{/if}

<style>
	.drawn {
		position: relative;
		padding-block: 10px;
	}
</style>
