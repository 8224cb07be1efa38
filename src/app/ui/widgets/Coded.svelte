<!-- @component Renders text, formatting the parts between backticks as code. -->
<script lang="ts">
	interface Props {
		text: string;
		/** The pieces of code that get the class `uncopyable`. */
		uncopyable?: readonly string[];
	}

	let { text, uncopyable }: Props = $props();
</script>

{#each text.split('`') as piece, i (i)}{#if i % 2 === 1}<code
			class={{ flag: /^(?=\S*-)\S{2,25}$/.test(piece), uncopyable: uncopyable?.includes(piece) }}
		>
			{piece}
		</code>{:else}{piece}{/if}{/each}

<style>
	code {
		font-size: 0.93em;
		font-weight: 600;
		overflow-wrap: anywhere;
	}

	/* A flag or a name would otherwise break at its dashes. */
	.flag {
		white-space: nowrap;
	}
</style>
