<!-- @component One line about the last thing that happened (or the mark under the pointer): when, what, and because of what. -->
<script lang="ts">
	import type { SeenEvent } from '../../core/view/cluster.ts';
	import Icon from '../icons/Icon.svelte';
	import { useSettings } from '../settings/settings.svelte.ts';
	import Popover from '../widgets/Popover.svelte';
	import type { Session } from '../session/session.svelte.ts';
	import { formatClock } from '../widgets/clock.ts';
	import { storyOf } from './explained.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.explanation);
	let event = $derived(session.selection.held ?? session.selection.latest);
	let told = $derived(event && storyOf(session.facts.past).explain(event, settings.language));
	/** A narrow line holds the nearest cause; the chain has the others. */
	let causes = $derived(told?.causes.slice(0, settings.touch || settings.layout === 'narrow' ? 1 : 2) ?? []);
	/** Chinese is set solid; between it and Latin letters stands a space. */
	const gap = (text: string): string => (/^\p{Script=Han}/u.test(text) ? '' : ' ');
	/** However long a command is, the machine it ran on stays in sight behind it. */
	function parts({ event, text }: { event: SeenEvent; text: string }): string[] {
		const end = event.type === 'command' ? ` on ${event.where}` : '';
		return end !== '' && text.endsWith(end) ? [text.slice(0, -end.length), end] : [text];
	}
	let open = $state(false);

	/** The pointer is moving over the line: once it rests there, the line goes on. */
	let isHovered = $state(false);
	let rest: ReturnType<typeof setTimeout> | undefined;
	const REST_MS = 6000;
	function move(): void {
		isHovered = true;
		clearTimeout(rest);
		rest = setTimeout(() => (isHovered = false), REST_MS);
	}
	function leave(): void {
		clearTimeout(rest);
		isHovered = false;
	}
	let hasFocus = $state(false);
	let isInUse = $derived(isHovered || hasFocus);
	$effect(() => {
		session.selection.useLine(isInUse);
		return () => session.selection.useLine(false);
	});
	let chain = $derived(open && event ? storyOf(session.facts.past).chain(event, settings.language) : []);
</script>

<section
	class="explanation"
	class:touch={settings.touch}
	id="explanation"
	aria-label={settings.t.pane.explanation}
	tabindex="-1"
	onpointermove={move}
	onpointerleave={leave}
	onfocusin={() => (hasFocus = true)}
	onfocusout={(event) => (hasFocus = event.currentTarget.contains(event.relatedTarget as Node | null))}
>
	{#if told}
		<p>
			<time>{formatClock(told.event.t)}</time>
			<strong>{told.text}</strong>
			{#if told.causes.length > 0}
				<span class="because"
					>{#each causes as cause, i (cause.event.seq)}{i > 0 ? t.after : t.because}{gap(cause.text)}<button
							class="jump"
							onclick={() => session.time.lookAt(cause.event)}
							>{#each parts(cause) as part, p (p)}<span class:cut={p === 0}>{part}</span>{/each}</button
						>{/each}</span
				>
			{/if}
		</p>
		{#if session.selection.held || session.facts.lookedAt}
			<button
				class="text"
				onclick={() => (session.facts.lookedAt ? session.time.toNow() : session.selection.followLatest())}
				>{t.latest}</button
			>
		{/if}
		{#if told.hasStory}
			<Popover bind:open label={t.chainTitle} side="above" align="end" role="dialog">
				{#snippet trigger(opens)}
					{#if settings.touch || settings.layout === 'narrow'}
						<button class="icon-button" aria-label={t.chain} title={t.chain} {@attach opens}
							><Icon name="list" /></button
						>
					{:else}
						<button class="text" {@attach opens}>{t.chain}</button>
					{/if}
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
									onclick={() => session.time.lookAt(link.event)}
									><time>{formatClock(link.event.t)}</time><span>{link.text}</span></button
								>
							</li>
						{/each}
					</ol>
				</div>
			</Popover>
		{/if}
	{:else}
		<p class="nothing">{t.nothing}</p>
	{/if}
</section>

<style>
	.explanation {
		display: flex;
		align-items: center;
		gap: 0.75rem;
		min-width: 0;
		min-height: 2.125rem;
		padding: 0 1rem;
		background: var(--panel);
	}

	.explanation:focus-visible {
		outline-offset: -3px;
	}

	.explanation > p {
		display: flex;
		flex: 1;
		align-items: baseline;
		gap: 0.625rem;
		min-width: 0;
		overflow: hidden;
		white-space: nowrap;
	}

	time {
		color: var(--ink-2);
		font: 400 0.75rem/1.5 var(--mono);
	}

	strong {
		font-weight: 600;
	}

	/* All that is left of the line: what its parts may take is measured by it. */
	.because {
		display: flex;
		flex: 1;
		min-width: 0;
		color: var(--ink-2);
		white-space: pre;
	}

	.because > :global(*) {
		flex: none;
	}

	/* The farther cause gives way first, each by itself, so that none is lost whole. */
	.because .jump {
		display: flex;
		flex: 0 1 auto;
		min-width: 4rem;
		overflow: hidden;
		padding-bottom: 4px;
		margin-bottom: -4px;
	}

	.jump span {
		flex: none;
	}

	.jump .cut {
		flex: 0 1 auto;
		min-width: min(5rem, 100%);
		overflow: hidden;
		text-overflow: ellipsis;
	}

	.because .jump:not(:last-child) {
		flex: none;
		max-width: calc(100% - 12rem);
	}

	strong {
		flex: none;
		max-width: 70%;
		overflow: hidden;
		text-overflow: ellipsis;
	}

	.text {
		flex: none;
		min-height: 1.75rem;
		padding: 0 0.375rem;
		border-radius: 4px;
		color: var(--ink-2);
		white-space: nowrap;
	}

	.text:hover {
		background: var(--hover);
		color: var(--ink);
	}

	.nothing {
		color: var(--ink-3);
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

	/* Two lines: what, and because of what. */
	.touch {
		min-height: 3.75rem;
		padding: 0.25rem 1rem;
	}

	.touch > p {
		flex-wrap: wrap;
		gap: 0 0.5rem;
	}

	.touch .because {
		flex-basis: 100%;
	}

	/* As much as one line has room for. */
	.touch .because .jump {
		min-width: 0;
	}

	.touch strong {
		flex: 1;
		max-width: none;
	}

	@media (pointer: coarse) {
		.text {
			min-height: var(--hit);
		}
	}
</style>
