<!--
	@component The root SVG element of every diagram. It has a name and a description for screen readers, and is a single
	tab stop.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { fromAction } from 'svelte/attachments';
	import type { DrawingProps } from '../diagram-props.ts';
	import { roving } from './roving.ts';

	interface Props extends Pick<DrawingProps<unknown>, 'onfocus'> {
		name: string;
		/** A one-sentence description of the diagram's current state, for screen readers. */
		sentence: string;
		width: number;
		height: number;
		/** The factor by which the drawing is enlarged. `width` and `height` are its size before that. */
		zoom?: number;
		/** True if the diagram is a strip in Compare, which can't be focused with the keyboard. */
		peek: boolean;
		/** True if the drawing has a row for each machine, which the arrow keys follow. */
		hasRows?: boolean;
		onmenu?: DrawingProps<unknown>['onmenu'];
		/** Colours of the service that is drawn. */
		service?: { fill: string; soft: string } | undefined;
		children: Snippet;
	}

	let {
		name,
		sentence,
		width,
		height,
		zoom = 1,
		peek,
		hasRows = false,
		onfocus,
		onmenu = () => {},
		service,
		children
	}: Props = $props();
	const uid = $props.id();
</script>

<svg
	width={zoom === 1 ? width : Math.round(width * zoom)}
	height={zoom === 1 ? height : Math.floor(height * zoom)}
	viewBox={zoom === 1 ? undefined : `0 0 ${width} ${height}`}
	role="graphics-document"
	data-drawing
	aria-label={name}
	aria-describedby="{uid}-sentence"
	style:--service={service?.fill}
	style:--soft={service?.soft}
	{@attach fromAction(roving, () => ({ onfocus, onmenu, hasRows, stop: !peek }))}
>
	<desc id="{uid}-sentence">{sentence}</desc>
	{@render children()}
</svg>

<style>
	svg {
		overflow: visible;
	}

	svg:focus-visible {
		outline-offset: -3px;
	}
</style>
