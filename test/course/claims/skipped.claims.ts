// Checks that the diagrams stay the same after "Skip the wait", which drops some events, and after an undo, which restores a
// copy of the state. app/simulation/worker/history.long.test.ts tests this through the worker, and with reloads.
import { EventFilter } from '../../../src/app/simulation/worker/event-filter.ts';
import type { SeenEvent } from '../../../src/core/view/cluster.ts';
import { reviveView } from '../../../src/core/view/revive.ts';
import type { Claims } from './claims.ts';
import { textAlternativesOf } from './text-alternatives.ts';

const SKIP_MS = 15_000;

export const claims: Claims = ({ sim, view }, compare) => {
	const collapse = new EventFilter();
	const events: SeenEvent[] = [];
	const page = reviveView(structuredClone(view));
	sim.trace.listen((event) => events.push(event));
	return () => {
		if (view.now - page.now < SKIP_MS) return;
		for (const event of structuredClone(collapse.thin(events.splice(0)))) page.apply(event);
		// Set the page's clock explicitly. `thin` drops heartbeats, so the page may not have received the latest event.
		page.now = view.now;
		const watched = textAlternativesOf(view, sim.now);
		for (const [kind, other] of Object.entries({ skips: page, undos: reviveView(structuredClone(view)) })) {
			const shown = textAlternativesOf(other, sim.now);
			const at = watched.findIndex((line, i) => line !== shown[i]);
			compare(kind, kind, [shown.length, shown[at]], [watched.length, watched[at]]);
		}
	};
};
