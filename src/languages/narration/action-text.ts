import type { Language } from '../../core/locale/languages.ts';
import type { LastAction } from '../../core/view/last-action.ts';
import type { Deed } from '../../core/view/reducers/actions.ts';
import { summarizeRequest } from '../../core/view/requests/request-summary.ts';
import { ageOf } from './age.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';
import { explain } from './explain.ts';

/** A stack's networks and secrets come first in time, but its services matter more. */
const rankOf = ({ type }: Deed): number => Number(type === 'object.change');

/**
 * Says how long ago the last action was, and what it did. The wordings have no full stop, and the longest is first.
 * @param hidesWhy true to leave out why a command is hanging
 */
export function actionWordings(action: LastAction, now: number, language: Language, hidesWhy = false): string[] {
	const t = CLUSTER_TEXTS[language].machine.action;
	const age = ageOf(now - action.t, language) ?? t.justNow;
	if (action.is === 'waiting')
		return [...(hidesWhy ? [] : [t.awaitsLeader(action.machine)]), t.waits(action.machine)].map((text) =>
			t.dated(age, text)
		);
	const { ingress } = CLUSTER_TEXTS[language];
	const guarded = [...new Set(action.deeds.flatMap((deed) => (deed.type === 'net.firewall' ? deed.where : [])))];
	const ended = action.deeds.flatMap((deed) =>
		deed.type === 'journey' && deed.count > 0 ? summarizeRequest(deed).address : []
	);
	const textOf = (deed: Deed): string => {
		// A request's outcome and a firewall's rules are for Ingress to draw, because they change, and may be withheld.
		if (deed.type === 'net.firewall') return ingress.access.changed(guarded);
		if (deed.type === 'journey') {
			const { address } = summarizeRequest(deed);
			return ended.filter((one) => one === address).length > 1 ? ingress.sentSeveral(address) : t.sent(address);
		}
		if (deed.type !== 'engine.swarm' || deed.back || deed.created) return explain(deed, language);
		return (deed.state === 'active' ? t.joined : t.left)(deed.where);
	};
	const all = [...new Set(action.deeds.toSorted((a, b) => rankOf(a) - rankOf(b)).map(textOf))];
	const wordings = all.length > 1 ? [...(all.length <= 3 ? [all.join(t.and)] : []), t.more(all[0]!)] : all;
	return wordings.map((text) => t.dated(age, text));
}
