<!-- @component Displays a section of lesson text, given as HTML rendered from Markdown. -->
<script lang="ts">
	import { tiePunctuation } from '../../../common/tie-punctuation.ts';
	import { useLessonText } from './lesson-text.ts';

	let { html, small = false }: { html: string; /** True for the smaller font used in notes. */ small?: boolean } =
		$props();
	const ownText = useLessonText();
</script>

<div class={['prose', { small }]} {...ownText()}>{@html tiePunctuation(html)}</div>

<style>
	.prose {
		font-size: 0.9375rem;
		font-weight: 400;
		line-height: 1.62;
	}

	.prose:lang(zh) {
		line-height: 1.78;
	}

	.prose :global(p + p),
	.prose :global(p + ul),
	.prose :global(ul + p),
	.prose :global(p + ol),
	.prose :global(ol + p) {
		margin-top: 0.75rem;
	}

	.prose :global(strong) {
		font-weight: 600;
	}

	.prose :global(ul) {
		padding-inline-start: 1.125rem;
		list-style: disc;
	}

	.prose :global(ol) {
		padding-inline-start: 1.375rem;
		list-style: decimal;
	}

	.prose :global(li + li) {
		margin-top: 0.25rem;
	}

	.prose :global(code) {
		padding: 0.0625rem 0.3125rem;
		border-radius: 3px;
		background: var(--sunk);
		font-size: 0.84375rem;
		overflow-wrap: anywhere;
	}

	.prose :global(td code) {
		overflow-wrap: break-word;
	}

	/* The name under the pointer, anywhere in the lesson (see highlight-from-text.ts). */
	:global(::highlight(pointed-name)) {
		background-color: var(--honey);
		color: var(--on-honey);
	}

	.prose :global(img) {
		max-width: 100%;
		height: auto;
	}

	.prose :global(a) {
		text-decoration-thickness: 1px;
		text-underline-offset: 3px;
	}

	.prose :global(table) {
		width: 100%;
		border-collapse: collapse;
		font-size: 0.84375rem;
	}

	.prose :global(th),
	.prose :global(td) {
		padding: 0.3125rem 0.5rem 0.3125rem 0;
		border-bottom: 1px solid var(--line);
		text-align: start;
		vertical-align: top;
	}

	@media (max-width: 639.98px) {
		.prose {
			font-size: 1rem;
			line-height: 1.58;
		}
	}

	.prose.small {
		font-size: 0.84375rem;
		line-height: 1.55;
	}

	.prose.small :global(code) {
		background: var(--panel);
		font-size: 0.8125rem;
	}
</style>
