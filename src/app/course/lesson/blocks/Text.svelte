<!-- @component Renders a step's prose and note blocks. -->
<script lang="ts">
	import type { BlockOf } from '../../../../core/lesson/lesson-types.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import Prose from '../Prose.svelte';

	let { block }: { block: BlockOf<'html' | 'note'> } = $props();
</script>

{#if block.type === 'note'}
	<div class="note">
		<Icon name="question" size={18} />
		<Prose html={block.html} small />
	</div>
{:else}
	<Prose html={block.html} />
{/if}
