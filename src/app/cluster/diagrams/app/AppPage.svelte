<!-- @component Builds the App diagram's view model from the cluster state, and renders it as a drawing or as text. -->
<script lang="ts">
	import { appText } from '../../../../languages/narration/app-text.ts';
	import { appView } from '../../../../core/view/app/app.ts';
	import type { DiagramProps } from '../diagram.ts';
	import DrawingOrText from '../frame/DrawingOrText.svelte';
	import { provideLastAction } from '../rows/last-action.svelte.ts';
	import AppDiagram from './AppDiagram.svelte';

	let {
		source,
		now,
		speed,
		playing,
		form,
		narrow,
		language,
		still,
		subject,
		isAsked,
		hidesDiagnosis,
		onpick,
		onmenu
	}: DiagramProps = $props();
	provideLastAction(() => ({ source, now, language, still, hidesWhy: isAsked }));
	let view = $derived(appView(source.cluster));
</script>

<DrawingOrText {form} {narrow} {onpick} textAlternative={() => appText(view, language)}>
	{#snippet drawn(size)}
		<AppDiagram
			{view}
			{now}
			{speed}
			{playing}
			{size}
			{language}
			{subject}
			hidesReasons={isAsked || hidesDiagnosis}
			onfocus={onpick}
			{onmenu}
		/>
	{/snippet}
</DrawingOrText>
