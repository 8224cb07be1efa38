<!--
	@component A checklist that can be printed on its own, with a button to download the learner's files from this
	chapter.
-->
<script lang="ts">
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { useTool } from '../../../simulation/worker-client/client.ts';
	import { download } from '../../../ui/dom/download.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { BlockProps } from '../blocks.ts';
	import Sheet from '../print/blocks/Checklist.svelte';
	import { FILE_TEXTS } from './texts.ts';

	let { session, block }: BlockProps<'checklist'> = $props();
	const { settings, course, saving } = useApp();
	let t = $derived(FILE_TEXTS[settings.language].checklist);
	let sheet: HTMLElement;
	let status = $state<'packing' | 'failed'>();

	function printAlone(): void {
		const copy = sheet.cloneNode(true) as HTMLElement;
		copy.className = 'printed-alone';
		document.body.prepend(copy);
		addEventListener('afterprint', () => copy.remove(), { once: true });
		print();
	}

	async function save(): Promise<void> {
		if (status === 'packing') return;
		status = 'packing';
		try {
			const recording = await session.recording();
			const chapter = course.lessons.find(({ id }) => id === recording.lesson)?.chapter;
			const others = course.lessons.filter((one) => chapter && one.chapter === chapter && one.id !== recording.lesson);
			const packed = others.flatMap(({ id }) => {
				const last = saving.worlds.of(id).find(({ isShared }) => !isShared);
				return (last && saving.worlds.recording(last.id)) ?? [];
			});
			download(await useTool('ownFiles', recording, packed), 'swarmlab-files.zip', 'application/zip');
			status = undefined;
		} catch (error) {
			console.error(error);
			status = 'failed';
		}
	}
</script>

<div class="card">
	<div bind:this={sheet}><Sheet {block} /></div>
	<div class="buttons">
		<button class="button" onclick={printAlone}>{t.print}</button>
		{#if !block.isPrintOnly}
			<button class="button" disabled={session.phase !== 'live'} onclick={save}>
				<Icon name="save" />{t.download}
			</button>
		{/if}
	</div>
	{#if !block.isPrintOnly}<p>{t.hasValues}</p>{/if}
	<p role="status">{status && t[status]}</p>
</div>

<style>
	.card {
		padding: 0.875rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		font-size: 0.875rem;
	}

	.buttons {
		display: flex;
		flex-wrap: wrap;
		gap: 0.5rem;
		margin-top: 0.875rem;
	}

	@media screen {
		:global(.printed-alone) {
			display: none;
		}
	}

	@media print {
		:global(.printed-alone ~ *) {
			display: none !important;
		}
	}
</style>
