<!-- @component The keys of a stack file, indented as in YAML, each with the step that teaches it. -->
<script lang="ts">
	import type { SheetKey } from '../../catalog/cheat-sheet.ts';
	import { linkTo } from './entries.ts';

	interface Props {
		keys: readonly SheetKey[];
		/** The label for keys that Swarm ignores. */
		ignored: string;
		/** ID of the entry to highlight, such as a search result. */
		marked: string | undefined;
	}

	let { keys, ignored, marked }: Props = $props();
	let rows = $derived.by(() => {
		let above: string | undefined;
		return keys.map((key) => {
			const [, indent = '', name = '', value = ''] = /^( *)(?! )((?:- )?\w+:(?= |$))?(.*)$/.exec(key.line) ?? [];
			// Show a step's title only on the first of its consecutive keys.
			const isNew = key.at !== undefined && key.at.reference !== above;
			above = key.at?.reference ?? above;
			return { ...key, indent: indent.length, name, value, isNew };
		});
	});
</script>

<ul>
	{#each rows as { path, at, isIgnored, indent, name, value, isNew } (path)}
		<li style:--indent={indent}>
			{#if at}
				<a class={{ marked: marked === path }} data-entry={path} href={linkTo(at)}>
					<code><b>{name}</b>{value}</code>
					{#if isIgnored}<strong>{ignored}</strong>{:else if isNew}<span class="step">{at.title}</span>{/if}
					<span class="reference">{at.reference}</span>
				</a>
			{:else}
				<div><code>{name}{value}</code></div>
			{/if}
		</li>
	{/each}
</ul>

<style>
	ul {
		padding-top: 0.25rem;
	}

	li > * {
		position: relative;
		display: flex;
		flex-wrap: wrap;
		align-items: baseline;
		justify-content: space-between;
		gap: 0 0.75rem;
		border-radius: 4px;
		color: var(--ink-2);
		font-size: var(--small);
		font-weight: 400;
		text-decoration: none;
	}

	code {
		min-width: 0;
		padding-left: calc((var(--indent) + 2) * 1ch);
		font-size: var(--code);
		text-indent: -2ch;
		overflow-wrap: anywhere;
	}

	/* Break anywhere, so that a long YAML list item doesn't leave its dash alone on a line. */
	div code {
		word-break: break-all;
	}

	b {
		color: var(--ink);
		font-weight: 600;
	}

	strong,
	.step {
		margin-left: auto;
		text-align: right;
	}

	strong {
		font-weight: 600;
	}

	@media screen {
		li > * {
			margin: 0 -0.375rem;
			padding: calc((var(--hit) - 1.625rem) / 2) 0.375rem;
			min-height: 1.5rem;
		}

		/* Rows without links can be compact, because they aren't touch targets. */
		li > div {
			padding-block: 0.125rem;
		}

		.step {
			text-decoration: underline;
			text-decoration-color: var(--line-2);
			text-underline-offset: 3px;
		}

		.reference {
			display: none;
		}

		a:hover {
			background: var(--hover);
		}

		a.marked {
			background: var(--honey-soft);
			box-shadow: inset 3px 0 0 var(--honey);
		}
	}

	@media print {
		ul {
			padding-top: 2pt;
		}

		strong {
			font-weight: 400;
			font-style: italic;
		}

		li {
			break-inside: avoid;
		}

		li > * {
			gap: 0 6pt;
			padding-right: 20pt;
		}

		.reference {
			position: absolute;
			top: 0;
			right: 0;
			color: var(--ink-3);
		}
	}
</style>
