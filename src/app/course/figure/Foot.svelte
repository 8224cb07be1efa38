<!-- @component A figure's footer, with actions to open it in the sandbox, embed it, or save it as an image. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { FigureTexts } from '../../../languages/en/figure.ts';
	import { copyText } from '../../ui/dom/copy-text.ts';
	import { firstClick } from '../../ui/dom/first-click.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import Popover from '../../ui/widgets/Popover.svelte';
	import { PICTURE, SHARING } from './lazy.ts';
	import type { Player } from './player.svelte.ts';

	interface Props {
		player: Player;
		words: FigureTexts;
		name: string | undefined;
		/** Content shown in the same row, before the buttons. */
		children: Snippet;
	}

	let { player, words, name, children }: Props = $props();
	let { figure, language } = $derived(player);
	let title = $derived(figure.caption.replaceAll('`', ''));
	let menuName = $derived(name ? words.share : words.saveOnly);
	let foot: HTMLElement;
	let isMenuOpen = $state(false);
	let notice = $state.raw<{ text: string; link?: string; code?: string }>();

	function attempt(action: () => Promise<void>): void {
		notice = undefined;
		action().catch((error: unknown) => {
			console.error(error);
			notice = { text: words.didntWork };
		});
	}

	async function openSandbox(): Promise<void> {
		if (player.state === 'playing' && !player.isStarting) player.toggle();
		const [{ sandboxLink }, run] = await Promise.all([SHARING.request(), player.shownRun()]);
		if (!run) return;
		const link = await sandboxLink(await run.playback.moment(), figure.view, run.terminal);
		const tab = window.open(link);
		if (tab) tab.opener = null;
		else notice = { text: words.blocked, link };
	}

	async function copyCode(kind: 'element' | 'frame'): Promise<void> {
		// Exclude the expanded text version and any notice from the height, because the embedded figure starts without
		// them.
		const extra = foot.offsetHeight - foot.querySelector('summary')!.offsetHeight;
		const height = foot.closest('figure')!.offsetHeight - extra;
		const { figureCode, isLocalAddress } = SHARING.loaded!;
		const code = figureCode({ name: name!, title, language, height })[kind];
		const site = new URL(document.baseURI);
		const warning = isLocalAddress(site.href) ? ` ${words.unreachable(site.host)}` : '';
		notice = { text: ((await copyText(code)) ? words.copied : words.copyByHand) + warning, code };
	}

	async function save(): Promise<void> {
		if (player.state === 'playing' && !player.isStarting) player.toggle();
		const [{ saveFigurePicture }, run] = await Promise.all([PICTURE.request(), player.shownRun()]);
		if (run) saveFigurePicture(player, run, words, name);
	}
</script>

<div class="foot" bind:this={foot}>
	{@render children()}
	<div class="ways">
		<button
			type="button"
			class="button ghost"
			title={words.newTab}
			data-sandbox
			disabled={player.state === 'failed'}
			onclick={firstClick(() => attempt(openSandbox))}
		>
			<span class="roomy"><Icon name="terminal" size={14} /></span>{words.open}
		</button>
		<Popover bind:open={isMenuOpen} label={menuName} side="above" align="end" lazy={SHARING} closesOnChoice>
			{#snippet trigger(opens)}
				<button type="button" class="button ghost" aria-label={menuName} {@attach opens}>
					<Icon name="share" size={14} /><span class="roomy">{menuName}</span>
				</button>
			{/snippet}
			{#if name}
				{#each ['element', 'frame'] as const as kind (kind)}
					<button type="button" class="row" role="menuitem" onclick={() => attempt(() => copyCode(kind))}>
						<Icon name="copy" />{words.embed[kind]}
					</button>
				{/each}
			{/if}
			<button
				type="button"
				class="row"
				role="menuitem"
				disabled={player.state === 'failed'}
				onclick={() => attempt(save)}
			>
				<Icon name="save" />{words.save}
			</button>
		</Popover>
	</div>
	<div aria-live="polite">
		{#if notice}
			<p>
				{notice.text}
				{#if notice.link}<a href={notice.link} target="_blank" rel="noopener">{words.open}</a>{/if}
			</p>
		{/if}
	</div>
	{#if notice?.code}
		<p>
			<input
				readonly
				aria-label={words.embed.element}
				value={notice.code}
				onfocus={({ currentTarget }) => currentTarget.select()}
			/>
		</p>
	{/if}
</div>

<style>
	.foot {
		position: relative;
		margin-bottom: 0.25rem;
	}

	.ways {
		position: absolute;
		top: 0;
		right: 0.3125rem;
		display: flex;
		white-space: nowrap;
	}

	.button {
		gap: 0.375rem;
		min-width: var(--hit);
		padding-inline: 0.5rem;
	}

	p {
		padding: 0 var(--inset) 0.375rem;
	}

	input {
		width: 100%;
		padding: 0.375rem 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--paper);
		font: 400 0.75rem var(--mono);
	}

	@container figure (width < 460px) {
		.roomy {
			display: none;
		}
	}

	@container figure (width < 310px) {
		.ways {
			position: static;
			justify-content: space-between;
			padding-inline: 0.3125rem;
		}
	}

	@media (scripting: none) {
		.ways {
			display: none;
		}
	}

	@media print {
		.foot {
			display: none;
		}
	}
</style>
