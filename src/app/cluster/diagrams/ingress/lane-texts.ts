import { max } from 'd3';
import type { InterfaceAccess, MachineAccess } from '../../../../core/view/ingress/access.ts';
import type { MachineMark } from '../../../../core/view/machine-mark.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { SUBTITLE, subtitleOf } from '../glyphs/machine-row.ts';
import { firstThatFits, textWidth, wrap } from '../layout/text.ts';

export interface LaneLine {
	text: string;
	kind: 'address' | 'open' | 'closed';
}

/**
 * The texts in a machine's lane. `near` is shown below the machine's name, and `far` at the right end, next to the
 * private network.
 */
export interface LaneTexts {
	near: { text: string; isFault: boolean }[];
	far: LaneLine[];
}

export interface LaneDetail {
	/** False if the lane is too narrow for text at its right end, so all text goes below the name. */
	hasFarEnd: boolean;
	/**
	 * How to show the machine's role and its local address: on a line each, on one line, or without the address.
	 * 'brief' also drops the role if there are lines about the firewall.
	 */
	form: 'tall' | 'wide' | 'brief';
}

const MAX_WIDTH = 170;

/** Returns the role, node labels, addresses and firewall summaries to show in a machine's lane. */
export function laneTexts(
	mark: MachineMark,
	access: MachineAccess | undefined,
	{ hasFarEnd, form }: LaneDetail,
	texts: ClusterTexts
): LaneTexts {
	const t = texts.ingress.access;
	const lines = (text: string, kind: LaneLine['kind']): LaneLine[] =>
		wrap(text, MAX_WIDTH, 11).map((line) => ({ text: line, kind }));
	const linesOf = (card: InterfaceAccess): LaneLine[] => {
		const own = card.network === 'local' ? [] : lines(`${card.name} ${card.address}`, 'address');
		const ports = portsLine(card, t);
		return ports ? [...own, ...lines(ports.text, ports.kind)] : own;
	};
	const { cards = [], labels = [], isOutside } = access ?? {};
	const far = cards.filter(({ network }) => network !== 'public').flatMap(linesOf);
	const below = [...cards.filter(({ network }) => network === 'public').flatMap(linesOf), ...(hasFarEnd ? [] : far)];
	const role = subtitleOf(mark, texts);
	const isLocal = !isOutside && cards.every(({ network }) => network === 'local');
	const first = [
		form === 'brief' && below.length > 0 && !role.isFault ? '' : isOutside && !role.isFault ? t.onInternet : role.text,
		isLocal && form === 'wide' ? mark.address : '',
		labels.length > 0 ? firstThatFits([labels.join(' '), `${labels[0]} …`, '…'], MAX_WIDTH - 40, SUBTITLE.px) : ''
	].filter((text) => text !== '');
	return {
		near: [
			...(first.length > 0 ? [{ text: first.join(' · '), isFault: role.isFault }] : []),
			...(isLocal && form === 'tall' ? [{ text: mark.address, isFault: false }] : []),
			...below.map(({ text, kind }) => ({ text, isFault: kind === 'closed' }))
		],
		far: hasFarEnd ? far : []
	};
}

export const linesWidth = (lines: readonly LaneLine[]): number =>
	max(lines, ({ text, kind }) => textWidth(text, 11, kind === 'address' ? 'mono' : 'sans', 600)) ?? 0;

/**
 * Summarises the firewall of a network interface: the open ports of a public interface, or the blocked ports of a
 * private interface.
 */
export function portsLine(
	{ network, open, closed, isUfwOnly }: InterfaceAccess,
	texts: ClusterTexts['ingress']['access']
): LaneLine | undefined {
	if (open.length + closed.length === 0) return undefined;
	if (network === 'public') return { text: texts.open(open, isUfwOnly), kind: 'open' };
	return closed.length > 0 ? { text: texts.closed(closed), kind: 'closed' } : { text: texts.swarmOpen, kind: 'open' };
}
