<!--
	@component Copies a link that opens the current session on the full site. Only shown if the host page enables it.
-->
<script lang="ts">
	import { isLocalAddress } from '../../classroom/homework-link.ts';
	import { formatClock } from '../ui/widgets/clock.ts';
	import { copyLater } from '../ui/dom/copy-text.ts';
	import Icon from '../ui/icons/Icon.svelte';
	import { useApp } from '../state/app-state.svelte.ts';
	import type { EmbedState } from './embed-state.svelte.ts';
	import { LINK_BUILDER } from '../work/links/lazy.ts';
	import { MAX_LINK_LENGTH } from '../work/links/link.ts';
	import { SHARE_TEXTS } from '../work/links/texts.ts';
	import { EMBED_TEXTS } from '../settings/embed-texts.ts';

	const app = useApp() as EmbedState;
	const { settings, notices } = app;
	let t = $derived(EMBED_TEXTS[settings.language]);

	let isWorking = $state(false);

	async function make(): Promise<{ link: string; end: number } | undefined> {
		const { agreedLink } = await LINK_BUILDER.request();
		return agreedLink(app.session!, settings.language, { diagram: app.workspace.focus });
	}

	async function copy(): Promise<void> {
		if (isWorking) return;
		isWorking = true;
		const making = make().finally(() => (isWorking = false));
		const isCopied = await copyLater(
			making.then((made) => (made && made.link.length <= MAX_LINK_LENGTH ? made.link : undefined))
		);
		const made = await making;
		if (!made) return;
		const { link, end } = made;
		const texts = SHARE_TEXTS[settings.language];
		const number = new Intl.NumberFormat(settings.language);
		if (link.length > MAX_LINK_LENGTH) {
			const text = texts.tooLong(number.format(link.length), number.format(MAX_LINK_LENGTH));
			notices.note = { tone: 'bad', title: '', text };
			return;
		}
		app.emit({ type: 'share', link });
		const size = `${number.format(Math.ceil(link.length / 100) / 10)} kB`;
		const warning = isLocalAddress(link) ? texts.unreachable(new URL(link).host) : '';
		notices.note = isCopied
			? { tone: 'plain', title: texts.copied(size, formatClock(end)), text: warning }
			: { tone: 'bad', title: texts.notCopied, text: link };
	}
</script>

<button
	class="button ghost small"
	title={t.shareWhat}
	disabled={!app.session}
	aria-busy={isWorking}
	onclick={() => void copy()}
>
	<Icon name="link" /><span>{t.share}</span>
</button>
