<!--
	@component The explanation line: one sentence about the learner's last action, a current failure, or the hovered
	diagram element.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { SeenEvent } from '../../../core/view/cluster.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../page/settings/settings.svelte.ts';
	import Popover from '../../ui/widgets/Popover.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import { currentEvent } from './current-event.ts';
	import { explainerFor } from './event-explainer.ts';
	import Sentence from './Sentence.svelte';

	interface Props {
		session: Session;
		/** True to show the time of the event. */
		hasTime?: boolean;
		hasChain?: boolean;
		/** Extra buttons to show at the end of the line. */
		children?: Snippet;
	}

	let { session, hasTime = true, hasChain = true, children }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.explanation);
	let open = $state(false);

	/**
	 * True if the pointer has recently moved over the explanation line. The text is frozen until the pointer leaves or
	 * stays still for `HOVER_TIMEOUT_MS`.
	 */
	let isHovered = $state(false);
	let hoverTimer: ReturnType<typeof setTimeout> | undefined;
	const HOVER_TIMEOUT_MS = 6000;
	function move(): void {
		isHovered = true;
		clearTimeout(hoverTimer);
		hoverTimer = setTimeout(() => (isHovered = false), HOVER_TIMEOUT_MS);
	}
	function leave(): void {
		clearTimeout(hoverTimer);
		isHovered = false;
	}
	let hasFocus = $state(false);
	let isInUse = $derived(isHovered || hasFocus);
	let shown: SeenEvent | undefined;
	let event = $derived.by(() => {
		const {
			facts,
			selection: { pinned: held, latest }
		} = session;
		if (session.isCauseHidden || (session.phase === 'starting' && session.preview)) return undefined;
		if (held) return held;
		if (facts.pastView && latest?.t === facts.pastView.t) return latest;
		if (isInUse && shown && !facts.pastView) return shown;
		void [facts.version, facts.beats];
		const current = currentEvent(latest, facts.cluster, facts.past);
		// Reuse the previous object if the event is unchanged, so that the sentence isn't measured again on every
		// heartbeat.
		if (JSON.stringify(current) !== JSON.stringify(shown)) shown = current;
		return shown;
	});
	let explained = $derived(event && explainerFor(session.facts.past).explain(event, settings.language));
	$effect(() => {
		session.selection.setLineInUse(isInUse);
		return () => session.selection.setLineInUse(false);
	});
	let chain = $derived(open && event ? explainerFor(session.facts.past).chain(event, settings.language) : []);
</script>

<section
	class="explanation"
	class:phone={settings.layout === 'phone'}
	id="explanation"
	aria-label={settings.t.pane.explanation}
	tabindex="-1"
>
	<!-- svelte-ignore a11y_no_static_element_interactions -->
	<div
		class="told"
		onpointermove={move}
		onpointerleave={leave}
		onfocusin={() => (hasFocus = true)}
		onfocusout={(event) => (hasFocus = event.currentTarget.contains(event.relatedTarget as Node | null))}
	>
		{#if explained}
			<Sentence {explained} {hasTime} oncause={(cause) => void session.time.seekToEvent(cause)} />
			{#if session.selection.pinned && !session.selection.isHoverPin && !session.facts.pastView}
				<button class="button ghost small" onclick={() => session.selection.followLatest()}>{t.latest}</button>
			{/if}
			{#if explained.hasCauseChain && hasChain}
				<Popover bind:open label={t.chainTitle} side="above" align="end" role="dialog">
					{#snippet trigger(opens)}
						<button class="icon-button" aria-label={t.chain} title={t.chain} {@attach opens}
							><Icon name="question" /></button
						>
					{/snippet}
					<div class="chain">
						<p class="head">
							{t.chainTitle}
							<button class="icon-button" aria-label={t.close} onclick={() => (open = false)}
								><Icon name="cross" size={14} /></button
							>
						</p>
						<ol>
							{#each chain as link (link.event.seq)}
								<li>
									<button
										class="row"
										aria-current={link.event.seq === event?.seq ? 'true' : undefined}
										onclick={() => session.time.seekToEvent(link.event)}
										><time>{formatClock(link.event.t)}</time><span>{link.text}</span></button
									>
								</li>
							{/each}
						</ol>
					</div>
				</Popover>
			{/if}
		{:else if session.isCauseHidden || !session.selection.latest}
			<p class="nothing">{session.isCauseHidden ? t.veiled : t.nothing}</p>
		{/if}
	</div>
	{@render children?.()}
</section>

<style>
	/* Use a fixed height of two lines, so that the terminal doesn't move when the text changes. */
	.explanation {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.375rem;
		min-width: 0;
		height: max(2.5rem, var(--hit));
		padding: 0 0.5rem 0 1rem;
		background: var(--panel);
	}

	.phone {
		height: 3.375rem;
		padding: 0 0.25rem 0 0.75rem;
	}

	.explanation:focus-visible {
		outline-offset: -3px;
	}

	.told {
		display: flex;
		flex: 1;
		align-items: center;
		align-self: stretch;
		gap: 0.375rem;
		min-width: 0;
	}

	.told > :global(.frame) {
		flex: none;
	}

	time {
		color: var(--ink-2);
		font: 400 0.75rem/1.5 var(--mono);
	}

	.nothing {
		color: var(--ink-3);
		line-height: 1.3;
	}

	.chain {
		width: 25rem;
		max-width: calc(100vw - 2rem);
	}

	.head {
		display: flex;
		align-items: center;
		justify-content: space-between;
		padding-left: 0.625rem;
		font-weight: 600;
	}

	.row {
		align-items: baseline;
	}

	.row:hover time,
	.row:focus-visible time {
		color: inherit;
	}

	.row[aria-current] {
		border-radius: 3px;
		box-shadow: inset 4px 0 0 var(--honey);
	}
</style>
