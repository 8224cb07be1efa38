<!-- @component The buttons below a terminal's last line, which explain its error or insert a join token. -->
<script lang="ts">
	import { isEmbedded } from '../../../routing/address.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { ERROR_OFFER } from '../lazy.ts';
	import { conditionLabel, markOf } from '../marks.ts';
	import { tokenOffer } from '../token-offer.ts';

	interface Props {
		session: Session;
		machine: string;
		/** False if the end of the output has been scrolled away or cleared. */
		showsOutput: boolean;
	}

	let { session, machine, showsOutput }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.terminal);
	let terminals = $derived(session.terminals);
	/** The token offer. On phones, `PhoneInput` shows it instead. */
	let offer = $derived(
		machine === terminals.shown && !settings.touch && !conditionLabel(markOf(session, machine), t)
			? tokenOffer(session, machine, t)
			: undefined
	);
	/** Only load this component once a command has finished or is hanging. */
	let ErrorOffer = $derived(
		!isEmbedded && (terminals.lastPrinted(machine) !== undefined || session.playback.status.waits?.hangs[machine])
			? ERROR_OFFER.current?.default
			: undefined
	);

	function insertToken(): void {
		terminals.insertToken(machine);
		// On a tablet, the learner needs the keyboard, too, to press Enter.
		terminals.screens.focus(machine);
	}
</script>

{#if showsOutput}<ErrorOffer {session} {machine} />{/if}
{#if offer}
	<button class="button small insert" onclick={insertToken}>
		<span class="label">{offer.label}</span><span class="key" aria-hidden="true">F2</span>
	</button>
{/if}

<style>
	.insert {
		min-width: 0;
	}

	.label {
		overflow: hidden;
		text-overflow: ellipsis;
	}
</style>
