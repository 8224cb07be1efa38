<!--
	@component Shows a figure written by a blogger. Such figures are untested, so errors from the last run are listed
	below it.
-->
<script lang="ts">
	import type { ComponentProps } from 'svelte';
	import type { Outcome } from '../../../core/lesson/figure/figure.ts';
	import Figure from '../../course/figure/Figure.svelte';
	import Problems from './Problems.svelte';
	import type { FigureErrors } from './parse-custom-figure.ts';

	interface Props extends Pick<ComponentProps<typeof Figure>, 'figure' | 'language' | 'words'> {
		judge: (outcome: Outcome) => FigureErrors | undefined;
	}

	let { judge, ...shown }: Props = $props();
	let refusal = $state.raw<FigureErrors>();
</script>

<Figure {...shown} onresult={(outcome) => (refusal = judge(outcome))} />
{#if refusal}<Problems {...refusal} />{/if}
