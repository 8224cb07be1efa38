<!-- @component The tour's swarm, running live with visitors. Pressing a machine pulls its plug, or puts it back. -->
<script lang="ts">
	import { onMount, untrack } from 'svelte';
	import { providePlay } from '../../../cluster/diagrams/play/play.ts';
	import { VISITORS_HEIGHT } from '../../../cluster/diagrams/rows/visitors.ts';
	import type { Scene } from '../../../cluster/film/film.ts';
	import { loadFilm } from '../../../cluster/film/load-film.ts';
	import Screen from '../../../cluster/film/Screen.svelte';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import { DEMO_TEXTS } from './texts.ts';
	import { machinesOff, toyCaption, toyRecording } from './toy-state.ts';

	interface Props {
		/** The machine that the visitor has touched, if any. */
		first: string | undefined;
		/** Where the tour had its rows, in px from the top of the picture. They stay there, because a finger may be on its way. */
		rows: { top: number; height: number } | undefined;
		isSeen: boolean;
		/** Called once the swarm is running, and can replace the tour. */
		onready: () => void;
	}

	let { first, rows, isSeen, onready }: Props = $props();
	const app = useApp();
	const { settings } = app;
	const session = app.newSession();
	let t = $derived(DEMO_TEXTS[settings.language]);
	/** The language whose texts have been loaded. */
	let language = $state<typeof settings.language>();
	let isReady = $derived(language !== undefined && (session.phase === 'live' || session.stopped !== undefined));
	let off = $derived(machinesOff(session.facts.cluster));
	let caption = $derived(session.stopped ? t.toy.stopped : toyCaption(session.facts.cluster, t));
	let scene = $derived<Scene>({
		diagram: 'replicas',
		caption,
		machines: session.machines,
		show: [],
		cluster: session.facts.cluster,
		now: session.now,
		speed: 1,
		share: 1,
		still: undefined,
		command: undefined,
		skipped: undefined,
		isAsked: false
	});

	$effect(() => void (isReady && untrack(onready)));

	function toggle(machine: string): void {
		if (machine) session.inject(`power ${off.includes(machine) ? 'on' : 'off'} ${machine}`);
	}

	providePlay({
		offers: (kind) => kind === 'power',
		make: (move) => move.kind === 'power' && toggle(move.machine),
		showsSwitches: true,
		fillsHeight: true
	});

	onMount(() => {
		void session.start(toyRecording()).then(() => toggle(first ?? ''));
		return () => app.closeSession(session);
	});

	$effect(() => {
		const wanted = settings.language;
		// The loader reports a failed download itself.
		loadFilm({ shots: [{ diagram: 'replicas' }] }, wanted).then(
			() => (language = wanted),
			() => {}
		);
	});

	$effect(() => {
		if (session.phase !== 'live') return;
		const isNowSeen = isSeen;
		untrack(() => (isNowSeen ? session.playback.comeBack() : session.playback.leave()));
	});
</script>

{#if isReady}
	<div
		class={['toy', { pinned: rows && !settings.asText }]}
		style:--rows-top={rows && `${rows.top}px`}
		style:--rows-height={rows && `${rows.height + VISITORS_HEIGHT}px`}
	>
		<Screen {scene} language={language!} rate={1} asText={settings.asText} rows={0} isAnnounced onmachine={toggle} />
		{#if settings.asText}
			<div class="switches" role="group" aria-label={t.toy.switches}>
				{#each session.machines as { name } (name)}
					<button class="button small" role="switch" aria-checked={!off.includes(name)} onclick={() => toggle(name)}>
						<Icon name={off.includes(name) ? 'cross' : 'power'} size={14} />{name}
					</button>
				{/each}
			</div>
		{/if}
	</div>
{/if}

<style>
	.toy {
		display: flex;
		flex-direction: column;
		height: 100%;
	}

	.pinned :global(.stage > .outer) {
		inset: var(--rows-top) 0 auto;
		height: var(--rows-height);
	}

	.pinned :global(.outer > .place) {
		align-content: start;
	}

	/* There are no menus here. */
	.toy :global([data-menu='visit']) {
		display: none;
	}

	.switches {
		display: flex;
		flex-wrap: wrap;
		justify-content: center;
		gap: 0.25rem;
		padding: 0.25rem;
	}
</style>
