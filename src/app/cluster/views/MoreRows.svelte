<!-- @component The items of the "More" menu: further diagrams, display options, tools and the choice of viewpoint. -->
<script lang="ts">
	import { diagramsOf, type DiagramName } from '../../../core/lesson/lesson-types.ts';
	import { DIAGRAMS } from '../diagrams/diagram-table.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import SwitchRow from '../../ui/widgets/SwitchRow.svelte';
	import { VIEWPOINTS } from './lazy.ts';
	import { FIXED_TAB_COUNT } from './tabs.ts';

	let { session, tabs, oncut }: { session: Session; tabs: readonly DiagramName[]; oncut: () => void } = $props();
	const { settings, workspace } = useApp();
	let t = $derived(settings.t.diagram);
	let names = $derived(diagramsOf(session.shape));
	let viewpoints = $derived(session.facts.cluster.managers().length > 1 ? VIEWPOINTS.current : undefined);
	let extras = $derived((['images', 'log', 'beliefs'] as const).slice(workspace.isCauseHidden ? 1 : 0));
	let isEnlarged = $derived(workspace.enlarged === 'diagram');

	function switchExtra(extra: (typeof extras)[number], on: boolean): void {
		workspace.setOpen(extra, on);
		if (on) workspace.choose(extra === 'images' ? 'replicas' : 'raft');
	}
</script>

{#each names.filter((name, i) => i >= FIXED_TAB_COUNT || !tabs.includes(name)) as name (name)}
	{const text = $derived(settings.t.diagramNames[name][0])}
	{const hasNews = $derived(workspace.diagram.unseen.includes(name))}
	<button
		class="row"
		role="menuitem"
		data-diagram={name}
		aria-label={hasNews ? t.withNews(text) : undefined}
		onclick={() => workspace.choose(name)}
	>
		<Icon path={DIAGRAMS[name].icon} />{text}{#if hasNews}<span class="dot"></span>{/if}
	</button>
{/each}
{#if names.includes('raft')}
	<hr />
	{#each extras as extra (extra)}
		<SwitchRow name={extra} isOn={workspace.isOpen(extra)} onchange={(on) => switchExtra(extra, on)}>
			{t.extras[extra]}
		</SwitchRow>
	{/each}
	<SwitchRow name="slow-motion" isOn={settings.hasSlowMotion} onchange={(on) => settings.setSlowMotion(on)}>
		{t.slowMotion}
	</SwitchRow>
	<hr />
{/if}
{#if workspace.isQuiet}
	<SwitchRow name="text" isOn={settings.asText} onchange={(on) => settings.setAsText(on)}>{t.asText}</SwitchRow>
	<SwitchRow name="timeline" isOn={workspace.isOpen('timeline')} onchange={(on) => workspace.setOpen('timeline', on)}>
		{settings.t.time.timeline}
	</SwitchRow>
	<hr />
{/if}
<button class="row" role="menuitem" disabled={session.machines.length < 2 || settings.asText} onclick={oncut}>
	<Icon name="cut" />{settings.t.fault.cutTool}
</button>
{#if !settings.touch}
	<button class="row" role="menuitem" onclick={() => (workspace.enlarged = isEnlarged ? undefined : 'diagram')}>
		<Icon name={isEnlarged ? 'shrink' : 'expand'} />{settings.t.pane[isEnlarged ? 'shrink' : 'enlarge']}
	</button>
{/if}
{#if viewpoints}
	<hr />
	<viewpoints.SeenBy {session} />
{/if}

<style>
	.row {
		white-space: nowrap;
	}

	.dot {
		margin-left: auto;
		border: 0.21875rem solid var(--d1);
		border-radius: 50%;
	}
</style>
