<!-- @component The homework's link. If learners can't reach this site from home, it asks for a published one. -->
<script lang="ts">
	import { writePlan } from '../../../../classroom/class-plan.ts';
	import { isLocalAddress, linkForHome, readSiteAddress } from '../../../../classroom/homework-link.ts';
	import { nameOf } from '../../../../core/locale/language-tags.ts';
	import { siteAddress } from '../../../routing/site-address.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import ClassLink from '../../links/ClassLink.svelte';
	import { liveClass } from '../../live/lazy.ts';
	import { useTexts } from '../../texts.ts';
	import Field from '../Field.svelte';
	import { roster } from '../roster.svelte.ts';

	const settings = useSettings();
	const texts = useTexts();
	let t = $derived(texts().homework);
	const isLocal = liveClass !== undefined || isLocalAddress(siteAddress());
	let typed = $state(roster.plan.site ?? '');
	let isTyping = $state(false);
	let isInvalid = $derived(!isTyping && typed.trim() !== '' && !readSiteAddress(typed));
	let link = $derived(linkForHome(roster.plan));
	let problem = $derived.by(() => {
		if (isInvalid) return t.badSite;
		if (!link || new URL(link).host === new URL(siteAddress()).host) return t.notFromHome;
		return isLocalAddress(link) ? t.localSite : undefined;
	});
	let sentences = $derived([
		liveClass && t.inRoom,
		(link || !liveClass) && t.send,
		roster.plan.language && t.language(nameOf(roster.plan.language, settings.language))
	]);

	function setSite(text: string): void {
		typed = text;
		isTyping = true;
		roster.setSite(readSiteAddress(text) ?? '');
	}
</script>

{#if isLocal}
	<Field
		label={t.site}
		placeholder="https://example.org/swarmlab/"
		inputmode="url"
		autocapitalize="off"
		spellcheck="false"
		aria-invalid={isInvalid}
		aria-describedby="homework-site"
		bind:value={() => typed, setSite}
		onchange={() => (isTyping = false)}
	/>
	<p id="homework-site" class={['note', { bad: problem }]} role="status">
		<Icon name={problem ? 'cut' : 'web'} size={18} />{problem ?? t.checkSite}
	</p>
{/if}
<p><strong>{t.link}</strong><br />{sentences.filter(Boolean).join(settings.t.goals.space)}</p>
<ClassLink link={link ?? `${siteAddress()}#/class/${writePlan(roster.plan)}`} label={t.link} />
