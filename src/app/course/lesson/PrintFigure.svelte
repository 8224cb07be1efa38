<!-- @component A diagram on paper as it stood at a step's end, with its sentence. Takes what was `pictured`. -->
<script lang="ts">
	import { useSettings } from '../../page/settings/settings.svelte.ts';
	import type { Pictured } from './step-ends.ts';

	let { of }: { of: Pictured } = $props();
	const settings = useSettings();
	let { Drawing: Drawn, textAlternative: twin } = $derived(of.paper);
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
	<figcaption>{twin(of.view, settings.language).sentence}</figcaption>
</figure>

<style>
	figure {
		margin-top: 8pt;
		break-inside: avoid;
	}

	/* Drawn as wide as on a screen, and made as small as the column is wide. */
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
