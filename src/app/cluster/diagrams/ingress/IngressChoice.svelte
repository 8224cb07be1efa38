<!-- @component Lets the learner choose which request or port the Ingress diagram shows, at the bottom of its panel. -->
<script lang="ts">
	import type { Language } from '../../../../core/locale/languages.ts';
	import type { IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { Box } from '../layout/boxes.ts';

	interface Props {
		view: IngressViewModel;
		language: Language;
		panel: Box;
		/** The factor by which the drawing is enlarged. */
		zoom: number;
		onshow: (key: string) => void;
	}

	let { view, language, panel, zoom, onshow }: Props = $props();
	let { ingress: t, clock } = $derived(CLUSTER_TEXTS[language]);
	let { flight, ports, last } = $derived(view);
	let shownPort = $derived(ports.find(({ port }) => port === view.port));
</script>

<div
	class="choice recedes"
	style:left="{panel.x * zoom}px"
	style:top="{(panel.y + panel.height) * zoom}px"
	style:width="{panel.width * zoom}px"
>
	<select
		aria-label={t.choose}
		value={flight?.key ?? shownPort?.key ?? ''}
		onchange={({ currentTarget }) => onshow(currentTarget.value)}
	>
		{#if last.length > 0}
			<optgroup label={t.table.caption}>
				{#each last as one (one.key)}
					<option value={one.key}>
						{one.site ? `${t.client(one)} → ${one.site}` : `${clock(one.t)} ${one.address}`}{one.failure ? ' ✕' : ''}
					</option>
				{/each}
			</optgroup>
		{/if}
		{#if !flight && !shownPort && view.port}<option value="" disabled>{t.port(view.port)}</option>{/if}
		<optgroup label={t.table.ports}>
			{#each Map.groupBy(ports, ({ port }) => String(port)) as [port, same] (port)}
				<option value={same[0]!.key}>
					{port} → {same.map(({ service, target }) => `${service}:${target}`).join(', ')}
				</option>
			{/each}
		</optgroup>
	</select>
</div>

<style>
	.choice {
		position: absolute;
		padding: 0 5px 5px;
		translate: 0 -100%;
	}

	select {
		display: block;
		width: 100%;
		min-height: 24px;
		padding: 0 0.25rem;
		border: 1px solid var(--line-2);
		border-radius: 4px;
		background: var(--panel);
		color: var(--ink);
		font: inherit;
		font-size: 12px;
		text-overflow: ellipsis;
	}

	@media (pointer: coarse) {
		select {
			min-height: var(--hit);
		}
	}

	/* Hide the drop-down in figures that aren't interactive. */
	:global(figure [inert]) select {
		display: none;
	}
</style>
