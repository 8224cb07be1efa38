<!-- @component The body of errors.html, rendered at build time. page-script.ts implements its search box. -->
<script lang="ts">
	import { ERROR_TOPICS } from '../../core/lesson/errors/entry.ts';
	import type { Language } from '../../core/locale/languages.ts';
	import { errorsPage, EXAMPLE_LINK } from '../catalog/errors/addresses.ts';
	import type { ErrorData } from '../catalog/errors/lazy.ts';
	import Coded from '../ui/widgets/Coded.svelte';
	import StaticHeader from '../ui/widgets/StaticHeader.svelte';
	import BeforeAfter from './BeforeAfter.svelte';
	import Explanation from './Explanation.svelte';
	import Message from './Message.svelte';

	let { entries, words, language }: ErrorData & { language: Language } = $props();
	let topics = $derived(
		ERROR_TOPICS.map((topic) => ({ topic, own: entries.filter((entry) => entry.topic === topic) }))
	);

	/** Rewrites `{{worker-token}}` as `<worker-token>`, because this page has no cluster to supply the value. */
	const withPlaceholders = (command: string): string => command.replace(/\{\{([a-z]+-[\w -]+)\}\}/g, '<$1>');
</script>

<StaticHeader {language} pageIn={errorsPage} dark={words.dark}>
	<a class="button skip" href="#topic-{ERROR_TOPICS[0]}">{words.skip}</a>
</StaticHeader>
<main>
	<h1>{words.title}</h1>
	<p>{words.lead}</p>
	<noscript><p>{words.withoutScripts}</p></noscript>
	<div class="search scripted" role="search">
		<label for="pasted">{words.field}</label>
		<textarea id="pasted" rows="3" spellcheck="false" autocapitalize="off" aria-describedby="privacy"></textarea>
		<small id="privacy">{words.privacy}</small>
		<div role="status">
			<p data-result="quoted" hidden>{words.quoted}</p>
			<p data-result="similar" hidden>{words.similar}</p>
			<p data-result="none" hidden><Coded text={words.none} /></p>
		</div>
		<ol id="matches"></ol>
	</div>
	<nav aria-label={words.contents}>
		{#each topics as { topic, own } (topic)}
			<div>
				<a class="topic" href="#topic-{topic}">{words.topics[topic]}</a>
				<ul>
					{#each own as { id, text } (id)}<li><a href="#{id}">{text.title}</a></li>{/each}
				</ul>
			</div>
		{/each}
	</nav>
	{#each topics as { topic, own } (topic)}
		<h2 id="topic-{topic}">{words.topics[topic]}</h2>
		{#each own as entry (entry.id)}
			<article id={entry.id} data-priority={entry.priority}>
				<h3><a href="#{entry.id}">{entry.text.title}</a></h3>
				<Message message={entry.messages[0]!} />
				{#if entry.messages.length > 1}
					<details>
						<summary>{words.otherWordings}</summary>
						{#each entry.messages.slice(1) as message (message)}<Message {message} />{/each}
					</details>
				{/if}
				<Explanation {entry} {words} heading="h4">
					{#snippet command({ node, text })}
						<pre class={{ uncopyable: entry.uncopyable.includes(text) }}><span>{`${node}$ `}</span>{withPlaceholders(
								text
							)}</pre>
					{/snippet}
					{#snippet change(shown)}<BeforeAfter change={shown} {words} />{/snippet}
					{#snippet lesson(step)}<a href="./index.html#/lesson/{step}">{words.lesson}</a>{/snippet}
				</Explanation>
				<footer>
					{#if entry.example}
						<a class="button primary" href="./index.html#/session/{EXAMPLE_LINK}{entry.id}">{words.see}</a>
					{/if}
					<a href={entry.source}>{words.source}</a>
					<a href="#top">{words.top}</a>
				</footer>
			</article>
		{/each}
	{/each}
</main>

<style>
	.skip {
		position: absolute;
	}

	.skip:not(:focus) {
		top: -5rem;
	}

	main {
		max-width: 50rem;
		margin-inline: auto;
		padding: 2rem 1rem 4rem;
		font: 400 1rem/1.6 var(--sans);
		overflow-wrap: break-word;
	}

	h1,
	h2,
	h3,
	label,
	.topic {
		font-weight: 650;
		line-height: 1.3;
	}

	h1 {
		margin-bottom: 0.5rem;
		font-size: clamp(1.5rem, 6vw, 2rem);
	}

	h2 {
		margin-block: 3rem 1rem;
		font-size: 1.5rem;
	}

	h3 {
		font-size: 1.1875rem;
	}

	h3 a:not(:hover) {
		text-decoration: none;
	}

	.search {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		gap: 0.375rem;
		margin-top: 1.5rem;
	}

	textarea {
		padding: 0.625rem 0.75rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--term-bg);
		color: inherit;
		font: 400 1rem/1.4 var(--mono);
	}

	ol :global(li) {
		margin-bottom: 1rem;
		font-weight: 650;
	}

	nav {
		margin-top: 1.5rem;
		columns: 20rem;
		font-size: 0.9375rem;
	}

	nav div {
		padding-bottom: 1rem;
		break-inside: avoid;
	}

	nav a {
		display: block;
		padding-block: 0.1875rem;
		text-decoration-color: var(--line-2);
	}

	article {
		padding-block: 1.5rem;
		border-top: 1px solid var(--line);
	}

	small,
	summary,
	footer {
		color: var(--ink-2);
		font-size: 0.875rem;
	}

	summary {
		padding-block: 0.125rem;
		cursor: pointer;
	}

	pre {
		margin: 0;
		padding: 0.5rem 0.75rem;
		border-radius: 6px;
		background: var(--sunk);
		font: 400 0.84375rem/1.5 var(--mono);
		overflow-wrap: anywhere;
		white-space: pre-wrap;
	}

	pre span {
		color: var(--ink-2);
		user-select: none;
	}

	footer {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 1rem;
		margin-top: 1rem;
	}

	@media (scripting: none), print {
		.scripted {
			display: none;
		}
	}

	@media print {
		footer {
			display: none;
		}
	}
</style>
