<!-- @component A poll's question, in the same words on the projector and on learners' pages. -->
<script lang="ts">
	import { withPremise } from '../../../classroom/votes.ts';
	import type { BlockOf, Step } from '../../../core/lesson/lesson-types.ts';
	import Coded from '../../ui/widgets/Coded.svelte';

	let { step, question }: { step: Step; question: BlockOf<'predict' | 'quiz'> } = $props();
	let text = $derived(withPremise(step, question));
</script>

{#if text}<Coded {text} />{:else}{@html question.ask}{/if}
