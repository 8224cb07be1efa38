<!--
	@component A command on the cheat sheet, with its description, its flags, and links to the steps that teach them.
-->
<script lang="ts">
	import { SOURCE_LANGUAGE } from '../../../core/locale/languages.ts';
	import type { SheetCommand } from '../../catalog/cheat-sheet.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { idOfCommand, idOfFlag, linkTo } from './entries.ts';

	interface Props {
		command: SheetCommand;
		/** ID of the entry to highlight, such as a search result. */
		marked: string | undefined;
	}

	let { command, marked }: Props = $props();
	const settings = useSettings();
	let id = $derived(idOfCommand(command));
	/** True if Docker's help text is in the reader's language. The printout then omits the step's title to save space. */
	let hasHelp = $derived(command.help !== '' && settings.language === SOURCE_LANGUAGE);
</script>

<li>
	<a class={['command', { bare: !command.help, marked: marked === id }]} data-entry={id} href={linkTo(command.at)}>
		<span class="reference">{command.at.reference}</span>
		<code><b>{command.name}</b> {command.args}</code>
		<span class="about">
			{#if command.help}<span lang={SOURCE_LANGUAGE}>{command.help}</span>{/if}
			<span class={['step', { unprinted: hasHelp }]}>{command.at.title}</span>
		</span>
	</a>
	{#if command.flags.length > 0}
		<ul>
			{#each command.flags as flag (flag.name)}
				{const entry = $derived(idOfFlag(command, flag))}
				<li>
					<a class={{ marked: marked === entry }} data-entry={entry} href={linkTo(flag.at)} title={flag.help}>
						<code>
							{flag.short ? `${flag.short}, ` : ''}{flag.name}<span>{flag.value}</span>
						</code>{#if flag.at.reference !== command.at.reference}<span class="reference">
								{flag.at.reference}
							</span>{/if}
					</a>
				</li>
			{/each}
		</ul>
	{/if}
</li>

<style>
	li:has(> .command) {
		padding: 0.25rem 0;
		border-bottom: var(--rule);
	}

	a {
		display: block;
		border-radius: 4px;
		text-decoration: none;
		overflow-wrap: anywhere;
	}

	code {
		font-size: var(--code);
		font-weight: 400;
	}

	b {
		font-weight: 600;
	}

	.command code,
	code span,
	.about {
		color: var(--ink-2);
	}

	.command b {
		color: var(--ink);
	}

	.about {
		font-weight: 400;
	}

	.reference {
		color: var(--ink-3);
		font-weight: 400;
	}

	ul {
		display: flex;
		flex-wrap: wrap;
	}

	ul code {
		font-size: var(--small);
	}

	@media screen {
		.command {
			margin: 0 -0.375rem;
			padding: 0.25rem 0.375rem;
		}

		.about,
		.command.bare {
			display: flex;
			flex-wrap: wrap;
			justify-content: space-between;
			gap: 0 1rem;
		}

		.command.bare {
			align-items: center;
			min-height: calc(var(--hit) - 0.5rem);
		}

		.bare .about,
		.step {
			margin-left: auto;
		}

		.step {
			font-size: var(--small);
			text-decoration: underline;
			text-decoration-color: var(--line-2);
			text-underline-offset: 3px;
		}

		.reference {
			display: none;
		}

		ul {
			gap: 0.25rem;
			padding: 0.125rem 0 0.25rem;
		}

		ul a {
			padding: calc((var(--hit) - 1.75rem) / 2) 0.375rem;
			min-height: 1.5rem;
			background: var(--paper);
		}

		a:hover {
			background: var(--hover);
		}

		ul a:hover {
			text-decoration: underline;
		}

		a.marked {
			background: var(--honey-soft);
			box-shadow: inset 3px 0 0 var(--honey);
		}
	}

	@media print {
		li:has(> .command) {
			padding: 0.5pt 0;
			break-inside: avoid;
		}

		.command {
			padding-left: 9pt;
			text-indent: -9pt;
		}

		.command code {
			margin-right: 3pt;
		}

		.command .reference {
			float: right;
			margin-left: 4pt;
			text-indent: 0;
		}

		.about > span {
			display: inline-block;
			text-indent: 0;
		}

		/* Add an arrow, so that the step's title isn't mistaken for a translation of the help text. */
		.step::before {
			content: '→ ';
		}

		.about > .unprinted {
			display: none;
		}

		ul {
			gap: 0 7pt;
			padding-left: 9pt;
		}

		ul .reference {
			position: relative;
			top: -2pt;
			margin-left: 1.5pt;
			font-size: 6.5pt;
		}
	}
</style>
