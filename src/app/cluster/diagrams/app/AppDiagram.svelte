<!--
	@component Draws the App diagram as a map, or as a list in Compare's strip. Shows a hint if nothing has been
	deployed yet.
-->
<script lang="ts">
	import { sort } from 'd3';
	import { appNotes, appSentence, unusedIn } from '../../../../languages/narration/app-text.ts';
	import type { AppBox, AppViewModel } from '../../../../core/view/app/app.ts';
	import { NO_SUBJECT, type Subject } from '../../../../core/view/subject.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import SmallList from '../frame/SmallList.svelte';
	import AppMap from './AppMap.svelte';

	interface Props extends DrawingProps<AppViewModel> {
		subject?: Subject | undefined;
		/** True while the learner is still to work out why requests fail. */
		hidesReasons?: boolean | undefined;
	}

	let { view, size, speed, playing, language, subject = NO_SUBJECT, hidesReasons, onfocus, onmenu }: Props = $props();
	let texts = $derived(CLUSTER_TEXTS[language]);
	let notes = $derived(appNotes(view, language, hidesReasons));
	let sentence = $derived(appSentence(view, notes, language));
	let inside = $derived(view.boxes.filter(({ kind }) => kind !== 'outside'));
	let peek = $derived(size === 'peek');

	const failureAt = ({ key }: AppBox) =>
		view.links.find(({ from, to, isFailing }) => isFailing && (to || from) === key)?.failure;
</script>

{#if inside.length === 0 && (peek || notes.length === 0)}
	{#if view.inSwarm}
		<Empty {...texts.app.empty} command="docker stack deploy" {peek} />
	{:else}
		<Empty {...texts.networks.noSwarm} command="docker swarm init" {peek} />
	{/if}
{:else if inside.length === 0 && unusedIn(view).length > 0}
	<div class="stored page-sized" role="img" aria-label={sentence}>
		{#each unusedIn(view) as { kind, name } (`${kind} ${name}`)}
			<p>{texts.app.kinds[kind]} <strong>{name}</strong></p>
		{/each}
		<span>{texts.app.onlyStored}</span>
	</div>
{:else if peek}
	<SmallList
		items={sort(inside, (box) => !failureAt(box))}
		itemHeight={inside.some(failureAt) ? 38 : 22}
		label={sentence}
	>
		{#snippet item(box)}
			{const failure = $derived(failureAt(box))}
			<strong>{box.name}</strong>
			{#if failure}
				<span class="failure">{texts.app.reason(failure)}</span>
			{:else if box.kind === 'service'}
				<span>{box.running}/{box.wanted}</span>
			{/if}
		{/snippet}
	</SmallList>
{:else}
	{#key size}<AppMap {view} {notes} {sentence} {size} {speed} {playing} {language} {subject} {onfocus} {onmenu} />{/key}
{/if}

<style>
	strong {
		font-family: var(--mono);
		font-weight: 600;
	}

	.stored {
		display: flex;
		flex-wrap: wrap;
		justify-content: center;
		gap: 0.75rem;
		padding: 2rem 1rem 1rem;
		color: var(--ink-2);
		text-align: center;
	}

	.stored p {
		padding: 1rem 1.5rem;
		border: 1.4px solid var(--ink);
		border-radius: 6px;
		background: var(--panel);
	}

	.stored strong {
		display: block;
		color: var(--ink);
		font-size: 1.125rem;
		overflow-wrap: anywhere;
	}

	.stored span {
		width: 100%;
	}

	.failure {
		color: var(--bad-ink);
	}
</style>
