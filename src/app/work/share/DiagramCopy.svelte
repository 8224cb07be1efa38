<!-- @component A second copy of a diagram outside the window, so that its picture is always large and light. -->
<script lang="ts">
	import type { Language } from '../../../core/locale/languages.ts';
	import type { diagramComponent } from '../../cluster/diagrams/diagram.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';

	interface Props {
		session: Session;
		Diagram: NonNullable<ReturnType<typeof diagramComponent>>;
		language: Language;
		/** True to draw Raft's log. */
		log: boolean;
	}

	let { session, Diagram, language, log }: Props = $props();
</script>

<div inert>
	<Diagram
		source={session.facts}
		now={session.now}
		speed={1}
		playing={false}
		form="full"
		narrow={false}
		{language}
		machines={session.machines}
		{log}
		watch={() => () => {}}
		onpick={() => {}}
		onmenu={() => {}}
	/>
</div>

<style>
	div {
		position: fixed;
		top: 0;
		left: -200vw;
		width: 60rem;
		height: 30rem;
		background: var(--panel);
		color: var(--ink);
		color-scheme: light;
	}
</style>
