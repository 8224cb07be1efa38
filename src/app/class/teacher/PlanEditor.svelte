<!--
	@component A form that builds a class link from a class name, an ordered list of lessons, a language and a text size.
-->
<script lang="ts">
	import type { LanguageTag } from '../../../core/locale/languages.ts';
	import { SITE_LANGUAGES } from '../../routing/site-languages.ts';
	import { nameOf } from '../../../core/locale/language-tags.ts';
	import type { CourseEntry } from '../../catalog/site-index.ts';
	import Segmented from '../../ui/widgets/Segmented.svelte';
	import ClassLink from '../links/ClassLink.svelte';
	import { TEXT_SIZES, writeClassLink, writePlan } from '../../../classroom/class-plan.ts';
	import { liveClass } from '../live/lazy.ts';
	import Field from './Field.svelte';
	import LessonPicker from './LessonPicker.svelte';
	import { roster } from './roster.svelte.ts';
	import { siteAddress } from '../../routing/site-address.ts';
	import { useTexts } from '../texts.ts';

	let { course }: { course: readonly CourseEntry[] } = $props();
	const texts = useTexts();
	let t = $derived(texts().plan);
	let plan = $derived(roster.plan);
	/** A live class has one plan for everybody, so its link includes the homework. */
	let link = $derived(liveClass ? writePlan(plan) : writeClassLink(plan));
	let languages = $derived([
		{ value: '' as const, text: t.anyLanguage },
		...SITE_LANGUAGES.map((value) => ({ value, text: nameOf(value), lang: value }))
	]);

	function setLanguage(language: LanguageTag): void {
		const { language: _, ...rest } = plan;
		roster.plan = rest;
		roster.change(language ? { language } : {});
	}
</script>

<p>{t.lead}</p>
<Field label={t.name} maxlength={100} bind:value={() => plan.name, (name) => roster.rename(name)} />
<LessonPicker
	{course}
	value={plan.lessons}
	placeholder={t.lessonsLead}
	onchange={(lessons) => roster.change({ lessons })}
/>

<div class="choices">
	<div>
		<span>{t.language}</span>
		<Segmented label={t.language} options={languages} value={plan.language ?? ''} onchange={setLanguage} />
	</div>
	<div>
		<span>{t.size}</span>
		<Segmented
			label={t.size}
			options={TEXT_SIZES.map((value) => ({ value, text: `${value}%` }))}
			value={plan.size}
			onchange={(size) => roster.change({ size })}
		/>
	</div>
</div>

{#if plan.name.trim()}
	<ClassLink link="{siteAddress()}#/class/{link}" label={t.link} />
{:else}
	<p>{t.needsName}</p>
{/if}

<style>
	p {
		color: var(--ink-2);
	}

	.choices > div {
		display: grid;
		gap: 0.25rem;
		justify-items: start;
	}

	span {
		font-weight: 600;
	}

	.choices {
		display: flex;
		flex-wrap: wrap;
		gap: 1rem 2rem;
	}
</style>
