<!-- @component Draws a diagram at a given size, for a lesson's preview. It's only rendered while a site is written. -->
<script lang="ts">
	import type { DiagramName } from '../../core/lesson/lesson-types.ts';
	import { diagramComponent, type DiagramProps } from '../cluster/diagrams/diagram.ts';
	import { providePanelSizes, Size } from '../cluster/diagrams/frame/size.svelte.ts';
	import { provideStage } from '../cluster/diagrams/frame/stage.ts';

	interface Props extends Pick<DiagramProps, 'source' | 'machines' | 'now' | 'language' | 'narrow'> {
		name: DiagramName;
		width: number;
		height: number;
	}

	let { name, width, height, ...props }: Props = $props();
	let Diagram = $derived(diagramComponent(name)!);
	providePanelSizes(() => new Size(width, height));
	provideStage({ machines: nothing });
	const ignore = (): void => {};
</script>

{#snippet nothing()}{/snippet}

<Diagram {...props} form="full" speed={1} playing={false} watch={() => ignore} onpick={ignore} onmenu={ignore} />
