<!-- @component The print version of a checklist, with an empty checkbox before each item. -->
<script lang="ts">
	import type { BlockOf } from '../../../../../core/lesson/lesson-types.ts';

	let { block }: { block: BlockOf<'checklist'> } = $props();
</script>

<div class="checklist">{@html block.html}</div>

<style>
	.checklist {
		line-height: 1.5;
		break-inside: avoid;
	}

	.checklist :global(h2) {
		font-size: 1.25em;
		font-weight: 650;
	}

	.checklist :global(h3) {
		margin-top: 0.8em;
		font-size: 1em;
		font-weight: 650;
	}

	.checklist :global(li) {
		position: relative;
		margin-top: 0.3em;
		padding-left: 1.5em;
	}

	.checklist :global(li::before) {
		content: '';
		position: absolute;
		top: 0.3em;
		left: 0;
		width: 0.9em;
		height: 0.9em;
		border: 1px solid var(--ink-2);
	}

	.checklist :global(code) {
		color: var(--ink-2);
		font-size: 0.9em;
		overflow-wrap: anywhere;
	}

	@media print {
		.checklist {
			font-size: 10pt;
			line-height: 1.4;
		}
	}
</style>
