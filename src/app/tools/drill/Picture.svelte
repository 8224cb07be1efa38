<!-- @component Renders a static diagram or its text alternative. -->
<script lang="ts">
	import { diagramModule } from '../../cluster/diagrams/diagram-table.ts';
	import DrawingOrText from '../../cluster/diagrams/frame/DrawingOrText.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { LAZY_CLUSTER_TEXTS } from '../../settings/texts.ts';

	let { name, view, asText }: { name: 'app' | 'rollout'; view: unknown; asText: boolean } = $props();
	const settings = useSettings();
	let language = $derived(settings.language);
	let printable = $derived(diagramModule(name)?.printable);
	const ignore = (): void => {};
</script>

{#if printable && LAZY_CLUSTER_TEXTS[language].current}
	<DrawingOrText
		form={asText ? 'text' : 'full'}
		narrow={settings.layout === 'phone'}
		onpick={ignore}
		textAlternative={() => printable.textAlternative(view, language)}
	>
		{#snippet drawn(size)}
			<printable.Drawing {view} {size} {language} now={0} speed={1} playing={false} onfocus={ignore} onmenu={ignore} />
		{/snippet}
	</DrawingOrText>
{/if}
