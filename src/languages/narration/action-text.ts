import type { Language } from '../../core/locale/languages.ts';
import type { LastAction } from '../../core/view/last-action.ts';
import type { Effect } from '../../core/view/reducers/actions.ts';
import { summarizeRequest } from '../../core/view/requests/request-summary.ts';
import { imageName } from '../../core/view/text/names.ts';
import { ageOf } from './age.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';
import { explain } from './explain.ts';

/** Networks, secrets, images and containers often only prepare for what matters, although they come first in time. */
const RANKS: Partial<Record<Effect['type'], number>> = {
	container: 1,
	'image.transfer': 2,
	'image.list': 2,
	'object.change': 3
};
const rankOf = ({ type }: Effect): number => RANKS[type] ?? 0;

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
	const attribute = (text: string): string => (action.isShared ? CLUSTER_TEXTS[language].bySomebody(text) : text);
	if (action.is === 'waiting')
		return [...(hidesWhy ? [] : [t.awaitsLeader(action.machine)]), t.waits(action.machine)].map((text) =>
			t.dated(age, attribute(text))
		);
	const { ingress } = CLUSTER_TEXTS[language];
	const guarded = [
		...new Set(action.effects.flatMap((effect) => (effect.type === 'net.firewall' ? effect.where : [])))
	];
	const ended = action.effects.flatMap((effect) =>
		effect.type === 'journey' && effect.count > 0 ? summarizeRequest(effect) : []
	);
	const addresses = new Set(ended.map(({ address }) => address));
	const textOf = (effect: Effect): string => {
		// A firewall's rules are for Ingress to draw, because they change, and may be withheld.
		if (effect.type === 'net.firewall') return ingress.access.changed(guarded);
		if (effect.type === 'journey') {
			const { address } = summarizeRequest(effect);
			const [first, second] = ended.filter((one) => one.address === address);
			if (addresses.size > 1) return ingress.sentTo(addresses.size);
			if (second) return ingress.sentSeveral(address);
			return first && tellsOutcome && !hidesWhy ? t.ended(first) : t.sent(address);
		}
		if (effect.type === 'image.list') return t.built(effect.names ?? [], effect.where);
		if (effect.type === 'image.transfer') return t[effect.how](imageName(effect.image), effect.where);
		if (effect.type === 'container' && effect.taskId === '') return t.started(effect.name, effect.where);
		if (effect.type === 'service.change' && effect.what === 'updated' && effect.detail === '' && effect.names)
			return t.changed(effect.service.name, effect.names);
		if (effect.type !== 'engine.swarm' || effect.back || effect.created) return explain(effect, language);
		return (effect.state === 'active' ? t.joined : t.left)(effect.where);
	};
	const groupedTextOf = (effect: Effect): string => {
		if (effect.type !== 'service.change') return textOf(effect);
		const alike = action.effects.flatMap((one) =>
			one.type === 'service.change' && one.what === effect.what ? one.service.name : []
		);
		const names = [...new Set(alike)];
		return names.length > 1 ? t.several(names, effect.what) : textOf(effect);
	};
	const effects = action.effects.toSorted((a, b) => rankOf(a) - rankOf(b));
	const [all, grouped] = [
		[...new Set(effects.map(textOf).map(attribute))],
		[...new Set(effects.map(groupedTextOf).map(attribute))]
	];
	const shorter = grouped.slice(0, MAX_SENTENCES).map((_, i, some) => some.slice(0, some.length - i));
	const lists = [...(all.length <= MAX_SENTENCES ? [all] : []), ...shorter];
	// The first sentence alone is there for a line that has no room for several services' names.
	const wordings = new Set([...lists.map((some) => some.join(t.and)), all[0]!]);
	return [...wordings].map((text) => t.dated(age, text));
}
