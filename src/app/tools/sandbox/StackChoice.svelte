<!-- @component Buttons that start a sandbox with an example stack or the learner's own Compose file. -->
<script lang="ts">
	import { firstClick } from '../../ui/dom/first-click.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { EXAMPLE_NAMES } from '../../../common/example-names.ts';
	import type { Stack } from './open-stack.ts';
	import { SANDBOX_TEXTS } from './texts.ts';

	let { disabled, onchoose }: { disabled: boolean; onchoose: (stack: Stack) => void } = $props();
	const settings = useSettings();
	let { start: t, stacks } = $derived(SANDBOX_TEXTS[settings.language]);
</script>

<section aria-labelledby="stacks">
	<h2 id="stacks">{t.withStack}</h2>
	<ul>
		{#each EXAMPLE_NAMES as name (name)}
			<li>
				<button data-example={name} {disabled} onclick={firstClick(() => onchoose(name))}>
					<strong>{stacks.examples[name].title}</strong>
					<span>{stacks.examples[name].text}</span>
				</button>
			</li>
		{/each}
	</ul>
	<p>
		<button class="button" {disabled} onclick={firstClick(() => onchoose('own'))}>
			<Icon name="open" />{stacks.own}
		</button>
		<a class="button" href="#/drill"><Icon name="bolt" />{settings.t.top.drill}</a>
		<span>{t.ownStays}</span>
	</p>
</section>

<style>
	section {
		margin-top: 1.75rem;
	}

	h2 {
		margin-bottom: 0.625rem;
		font-size: 0.9375rem;
		font-weight: 650;
	}

	ul {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(min(15rem, 100%), 1fr));
		gap: 0.625rem;
	}

	li button {
		display: grid;
		align-content: start;
		gap: 0.125rem;
		width: 100%;
		height: 100%;
		padding: 0.75rem 0.875rem;
		border: 1px solid var(--line-2);
		border-radius: 8px;
		background: var(--panel);
		text-align: left;
		transition: border-color var(--t-hover);
	}

	li button:hover:enabled {
		border-color: var(--outline);
	}

	li button:disabled {
		opacity: 0.6;
	}

	strong {
		font-size: 0.9375rem;
		font-weight: 600;
	}

	span {
		color: var(--ink-2);
		font-size: 0.8125rem;
		line-height: 1.4;
	}

	p {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem 0.875rem;
		margin-top: 0.875rem;
	}
</style>
