<!-- @component A menu that saves a figure or plot as an SVG or PNG file. -->
<script lang="ts">
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { PictureFormat } from '../../ui/pictures/save-picture.ts';
	import Popover from '../../ui/widgets/Popover.svelte';
	import { SHARING } from '../figure/lazy.ts';
	import { SHARE_TEXTS } from '../../work/links/texts.ts';

	let {
		picture,
		caption,
		notes = []
	}: { picture: HTMLElement | undefined; caption: string; notes?: readonly string[] } = $props();
	const settings = useSettings();
	let t = $derived(SHARE_TEXTS[settings.language].saveAs);
	let open = $state(false);
	let hasFailed = $state(false);

	function save(format: PictureFormat): void {
		hasFailed = false;
		SHARING.loaded!.savePicture(picture!, { name: 'figure', title: caption, notes: [caption, ...notes] }, format).catch(
			(error: unknown) => {
				console.error(error);
				hasFailed = true;
			}
		);
	}
</script>

<div class="save">
	<Popover bind:open label={t.picture} side="above" align="end" lazy={SHARING} closesOnChoice>
		{#snippet trigger(opens)}
			<button class="icon-button" aria-label={t.picture} title={t.picture} {@attach opens}>
				<Icon name="save" size={14} />
			</button>
		{/snippet}
		{#each ['svg', 'png'] as const as format (format)}
			<button class="row" role="menuitem" onclick={() => save(format)}>{format.toUpperCase()}</button>
		{/each}
	</Popover>
</div>
{#if hasFailed}<p role="alert">{t.failed}</p>{/if}

<style>
	.save {
		float: right;
		margin: 0.3125rem -0.375rem -0.625rem 0.25rem;
	}

	@media print {
		.save {
			display: none;
		}
	}
</style>
