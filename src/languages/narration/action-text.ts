import type { Language } from '../../core/locale/languages.ts';
import type { LastAction } from '../../core/view/last-action.ts';
import type { Deed } from '../../core/view/reducers/actions.ts';
import { summarizeRequest } from '../../core/view/requests/request-summary.ts';
import { imageName } from '../../core/view/text/names.ts';
import { ageOf } from './age.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';
import { explain } from './explain.ts';

/** Networks, secrets, images and containers often only prepare for what matters, although they come first in time. */
const RANKS: Partial<Record<Deed['type'], number>> = {
	container: 1,
	'image.transfer': 2,
	'image.list': 2,
	'object.change': 3
};
const rankOf = ({ type }: Deed): number => RANKS[type] ?? 0;

/** The most sentences in one wording. */
const MAX_SENTENCES = 3;

/**
 * Says how long ago the last action was, and what it did. The wordings have no full stop, and the longest is first.
 * @param hidesWhy true to leave out why a command is hanging, and how a request has ended
 * @param tellsOutcome true in a view that doesn't draw requests
 */
export function actionWordings(
	action: LastAction,
	now: number,
	language: Language,
	hidesWhy = false,
	tellsOutcome = false
): string[] {
	const t = CLUSTER_TEXTS[language].machine.action;
	const age = ageOf(now - action.t, language) ?? t.justNow;
	if (action.is === 'waiting')
		return [...(hidesWhy ? [] : [t.awaitsLeader(action.machine)]), t.waits(action.machine)].map((text) =>
			t.dated(age, text)
		);
	const { ingress } = CLUSTER_TEXTS[language];
	const guarded = [...new Set(action.deeds.flatMap((deed) => (deed.type === 'net.firewall' ? deed.where : [])))];
	const ended = action.deeds.flatMap((deed) =>
		deed.type === 'journey' && deed.count > 0 ? summarizeRequest(deed) : []
	);
	const textOf = (deed: Deed): string => {
		// A firewall's rules are for Ingress to draw, because they change, and may be withheld.
		if (deed.type === 'net.firewall') return ingress.access.changed(guarded);
		if (deed.type === 'journey') {
			const { address } = summarizeRequest(deed);
			const [first, second] = ended.filter((one) => one.address === address);
			if (second) return ingress.sentSeveral(address);
			return first && tellsOutcome && !hidesWhy ? t.ended(first) : t.sent(address);
		}
		if (deed.type === 'image.list') return t.built(deed.names ?? [], deed.where);
		if (deed.type === 'image.transfer') return t[deed.how](imageName(deed.image), deed.where);
		if (deed.type === 'container' && deed.taskId === '') return t.started(deed.name, deed.where);
		if (deed.type === 'service.change' && deed.what === 'updated' && deed.detail === '' && deed.names)
			return t.changed(deed.service.name, deed.names);
		if (deed.type !== 'engine.swarm' || deed.back || deed.created) return explain(deed, language);
		return (deed.state === 'active' ? t.joined : t.left)(deed.where);
	};
	const groupedTextOf = (deed: Deed): string => {
		if (deed.type !== 'service.change') return textOf(deed);
		const alike = action.deeds.flatMap((one) =>
			one.type === 'service.change' && one.what === deed.what ? one.service.name : []
		);
		const names = [...new Set(alike)];
		return names.length > 1 ? t.several(names, deed.what) : textOf(deed);
	};
	const deeds = action.deeds.toSorted((a, b) => rankOf(a) - rankOf(b));
	const [all, grouped] = [[...new Set(deeds.map(textOf))], [...new Set(deeds.map(groupedTextOf))]];
	const shorter = grouped.slice(0, MAX_SENTENCES).map((_, i, some) => some.slice(0, some.length - i));
	const lists = [...(all.length <= MAX_SENTENCES ? [all] : []), ...shorter];
	// The first sentence alone is there for a line that has no room for several services' names.
	const wordings = new Set([...lists.map((some) => some.join(t.and)), all[0]!]);
	return [...wordings].map((text) => t.dated(age, text));
}
