import { currentEvent } from '../../../src/app/cluster/explanation/current-event.ts';
import { EventExplainer } from '../../../src/app/cluster/explanation/event-explainer.ts';
import { Headline } from '../../../src/app/simulation/session/headline.ts';
import { appView } from '../../../src/core/view/app/app.ts';
import type { SeenEvent } from '../../../src/core/view/cluster.ts';
import { visitCounts } from '../../../src/core/view/reducers/visitors.ts';
import { ingressView, type IngressRequest } from '../../../src/core/view/ingress/ingress.ts';
import { visitorsStrips } from '../../../src/core/view/requests/visitors.ts';
import { NO_SUBJECT, type Subject } from '../../../src/core/view/subject.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import type { World } from '../../../src/core/world/world.ts';

/** What the page says about requests, in English. */
export interface Screen {
	/** The explanation line, and the event that it's about. */
	line: string;
	event: SeenEvent | undefined;
	/** The request in the Ingress diagram. */
	flight: IngressRequest | undefined;
	/** The caption beside each site's strip of recent requests. */
	strips: Map<string, string>;
	/** The request count in the Browser tab, or '' if no simulated visitors are sending requests. */
	browser: string;
	/** The request counts on those links of the App diagram that have failures. */
	app: string[];
}

/** Follows a world's events, and returns a function that reads what the page would currently show. */
export function watchScreen({ sim, view }: World, subject: () => Subject = () => NO_SUBJECT): () => Screen {
	const past = new EventExplainer(sim.trace.retained);
	const headline = new Headline();
	const words = CLUSTER_TEXTS.en;
	let taken = 0;
	return () => {
		for (; taken < past.events.length; taken++) headline.apply(past.events[taken]!, past);
		const event = currentEvent(headline.event, view, past, subject());
		const told = event && past.explain(event, 'en');
		const coming = [...view.visitors.values()].filter(({ everyMs }) => everyMs > 0);
		const counts = visitCounts(coming);
		const links = counts.failed > 0 ? appView(view).links : [];
		return {
			event,
			line: told ? [told.text, ...told.causes.map(({ text }) => text)].join(' because ') : '',
			get flight() {
				return ingressView(view, () => 'worker').flight;
			},
			strips: new Map(visitorsStrips(view).map((strip) => [strip.site, words.visitors.status(strip).join('')])),
			browser: coming.length > 0 ? words.visitors.count(counts) : '',
			app: links.flatMap(({ isFailing, failure }) => (isFailing && failure?.seq ? words.app.failed(failure) : []))
		};
	};
}
