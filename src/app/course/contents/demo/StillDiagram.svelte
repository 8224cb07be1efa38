<!-- @component Draws a diagram at a given size, for the tour's still. It's only rendered by the build. -->
<script lang="ts">
	import { diagramComponent, type DiagramProps } from '../../../cluster/diagrams/diagram.ts';
	import { providePanelSizes, Size } from '../../../cluster/diagrams/frame/size.svelte.ts';
	import { provideStage } from '../../../cluster/diagrams/frame/stage.ts';
	import type { TourDiagram } from './still.ts';

	interface Props extends Pick<DiagramProps, 'machines' | 'now' | 'language' | 'form' | 'narrow'> {
		cluster: DiagramProps['source']['cluster'];
		name: TourDiagram;
		width: number;
		height: number;
	}

	let { cluster, name, width, height, ...props }: Props = $props();
	let Diagram = $derived(diagramComponent(name)!);
	providePanelSizes(() => new Size(width, height));
	provideStage({ machines: nothing });
	const ignore = (): void => {};
</script>

{#snippet nothing()}{/snippet}

<Diagram {...props} source={{ cluster }} speed={1} playing watch={() => ignore} onpick={ignore} onmenu={ignore} />
