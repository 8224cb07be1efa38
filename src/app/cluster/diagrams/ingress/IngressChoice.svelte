<!-- @component Lets the learner choose which request or port the Ingress diagram shows. -->
<script lang="ts">
	import type { IngressViewModel, PublishedPort } from '../../../../core/view/ingress/ingress.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { Language } from '../../../../core/locale/languages.ts';

	interface Props {
		view: IngressViewModel;
		language: Language;
		/** True to list the published ports as text, because they don't all fit into the drawing. */
		namesPorts: boolean;
		onshow: ((key: string) => void) | undefined;
	}

	let { view, language, namesPorts, onshow }: Props = $props();
	let { ingress: t, comma, clock } = $derived(CLUSTER_TEXTS[language]);
	let { flight, ports, stages, last } = $derived(view);
	let portAt = $derived(
		ports.findIndex(({ port, service }) => port === stages[0]?.port && service === stages[1]?.name)
	);
	const portText = ({ port, service, target }: PublishedPort): string => `${port} → ${service}:${target}`;
</script>

<div class="choice page-sized">
	{#if namesPorts}<p>{t.table.ports} · {ports.map(portText).join(comma)}</p>
	{:else if view.requests > 1 && last.every(({ by }) => by !== 'visitor')}<p>
			{t.total(view.requests, view.failures)}
		</p>{/if}
	{#if onshow && last.length + ports.length > 1}
		<select
			aria-label={t.choose}
			value={flight?.key ?? ports[portAt]?.key}
			onchange={({ currentTarget }) => onshow(currentTarget.value)}
		>
			{#if last.length > 0}
				<optgroup label={t.table.caption}>
					{#each last as one (one.key)}
						<option value={one.key}
							>{one.site ? `${t.client(one)} → ${one.site}` : `${clock(one.t)} ${one.address}`}{one.failure
								? ' ✕'
								: ''}</option
						>
					{/each}
				</optgroup>
			{/if}
			<optgroup label={t.table.ports}>
				{#each ports as port, i (i)}<option value={port.key}>{portText(port)}</option>{/each}
			</optgroup>
		</select>
	{/if}
</div>

<style>
	.choice {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		justify-content: end;
		gap: 0.25rem 1rem;
		padding: 0.125rem 0.75rem 0.375rem;
		color: var(--ink-2);
		font-size: 0.75rem;
		line-height: 1.125rem;
	}

	p {
		flex: 1 1 14rem;
		overflow-wrap: anywhere;
	}

	select {
		max-width: 100%;
		min-height: 1.5rem;
		padding: 0 0.25rem;
		border: 1px solid var(--line-2);
		border-radius: 4px;
		background: var(--panel);
		color: var(--ink);
		font: inherit;
	}

	@media (pointer: coarse) {
		select {
			min-height: var(--hit);
		}
	}

	/* Leave the strip above a phone's lesson to the drawing. The enlarged diagram has these controls. */
	:global([data-front]:not([data-front='diagram'])) .choice {
		display: none;
	}

	/* Hide the drop-down in figures that aren't interactive. */
	:global(figure [inert]) select {
		display: none;
	}
</style>
