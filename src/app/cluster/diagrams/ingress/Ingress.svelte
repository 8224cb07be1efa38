<!--
	@component Builds the Ingress diagram's view model from the cluster state, and renders it as a drawing or as text.
-->
<script lang="ts">
	import { ingressText } from '../../../../languages/narration/ingress-text.ts';
	import { ingressView, requestKey } from '../../../../core/view/ingress/ingress.ts';
	import { visitorsSecond } from '../../../../core/view/requests/redraw-key.ts';
	import { veiledView } from '../../../../core/view/perspectives/veiled-view.ts';
	import type { DiagramProps } from '../diagram.ts';
	import DrawingOrText from '../frame/DrawingOrText.svelte';
	import { provideLastAction } from '../rows/last-action.svelte.ts';
	import { shapesOf } from '../shapes.ts';
	import IngressDiagram from './IngressDiagram.svelte';

	let {
		source,
		now,
		speed,
		playing,
		form,
		narrow,
		language,
		machines,
		still,
		live,
		subject,
		isAsked = false,
		hidesDiagnosis = false,
		onpick,
		onmenu
	}: DiagramProps = $props();
	provideLastAction(() => ({ source, now, language, still, hidesWhy: isAsked, drawsRequests: true }));
	/**
	 * The request or port selected from the list. It's shown until the learner's next action or lesson step.
	 */
	let chosen = $state.raw<{ key: string; when: string } | undefined>();
	const when = (): string =>
		`${source.cluster.step.number} ${source.cluster.requestCount} ${source.cluster.action?.seq}`;
	let second = $derived(visitorsSecond({ cluster: source.cluster, now, speed, playing }));
	let view = $derived.by(() => {
		void second;
		const wanted = !live?.beat && chosen?.when === when() ? chosen.key : undefined;
		const cluster = veiledView(source.cluster, isAsked || hidesDiagnosis);
		return ingressView(cluster, shapesOf(machines), wanted, { subject, isAsked, hidesDiagnosis });
	});
	let moment = $derived.by(() => {
		const last = still?.moments.at(-1)!.statement;
		if (still?.moments[still.index]!.diagram !== 'ingress' || last?.is !== 'event') return undefined;
		const key = requestKey(last.event.seq);
		return {
			...still,
			frames: still.frames.map((frame) => ingressView(frame, shapesOf(machines), key, { hidesDiagnosis }))
		};
	});
</script>

<DrawingOrText {form} {narrow} {onpick} textAlternative={() => ingressText(view, language, { now })}>
	{#snippet drawn(size)}
		<IngressDiagram
			{view}
			{now}
			{speed}
			{playing}
			{size}
			{language}
			{live}
			still={size === 'peek' ? undefined : moment}
			onfocus={onpick}
			{onmenu}
			onshow={(key) => (chosen = { key, when: when() })}
		/>
	{/snippet}
</DrawingOrText>
