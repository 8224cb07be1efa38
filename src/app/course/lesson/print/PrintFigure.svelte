<!-- @component Prints a diagram as it was at the end of a step, with a caption. -->
<script lang="ts">
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import type { DiagramSnapshot } from './step-ends.ts';

	let { of }: { of: DiagramSnapshot } = $props();
	const settings = useSettings();
	let { Drawing: Drawn, textAlternative } = $derived(of.paper);
</script>

<figure>
	<div class="picture">
		<Drawn
			view={of.view}
			now={of.now}
			speed={1}
			playing={false}
			size="focus"
			language={settings.language}
			onfocus={() => {}}
			onmenu={() => {}}
		/>
	</div>
	<figcaption>{textAlternative(of.view, settings.language).sentence}</figcaption>
</figure>

<style>
	figure {
		margin-top: 8pt;
		break-inside: avoid;
	}

	/* Lay the diagram out at screen width, and then scale it down to fit the printed column. */
	.picture {
		width: 60rem;
		zoom: 0.56;
		border: 1px solid var(--line-2);
		print-color-adjust: exact;
	}

	figcaption {
		margin-top: 3pt;
		color: var(--ink-2);
		font-size: 9pt;
	}
</style>
