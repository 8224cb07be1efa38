<!-- @component
What every drawn diagram stands on: an SVG with its name, a sentence for those who do not see it, one tab stop for all its marks.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { DrawnProps } from '../diagram-props.ts';
	import { roving } from './roving.ts';

	interface Props extends Pick<DrawnProps<unknown>, 'onfocus'> {
		name: string;
		/** What it shows now. */
		sentence: string;
		width: number;
		height: number;
		/** At the side it is a picture only: its marks are no stops. */
		peek: boolean;
		onmenu?: DrawnProps<unknown>['onmenu'];
		/** Colours of the service that is drawn. */
		service?: { fill: string; soft: string } | undefined;
		children: Snippet;
	}

	let { name, sentence, width, height, peek, onfocus, onmenu = () => {}, service, children }: Props = $props();
	const uid = $props.id();
</script>

<svg
	{width}
	{height}
	role="graphics-document"
	aria-roledescription={name}
	aria-label={name}
	aria-describedby="{uid}-sentence"
	style:--service={service?.fill}
	style:--soft={service?.soft}
	use:roving={{ onfocus, onmenu, stop: !peek }}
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
