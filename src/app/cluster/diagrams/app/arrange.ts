import { collapseStacks } from '../../../../core/view/app/collapse-stacks.ts';
import type { AppViewModel } from '../../../../core/view/app/app.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Extent } from '../layout/boxes.ts';
import { textWidth } from '../layout/text.ts';
import { cardOf, type Card, type Detail } from './cards.ts';
import { layOutColumns } from './columns.ts';
import { MARGIN, STACK, type AppLayout } from './app-layout.ts';
import { GUTTER, layOutRows } from './rows.ts';

export interface Arrangement extends AppLayout {
	/** Names of the collapsed stacks, each of which is drawn as a single box. */
	folded: string[];
}

/** If the diagram has more boxes than this, only one stack is expanded by default. */
const LARGE_BOX_COUNT = 12;
/** Preferred gap between columns, in px. If the gap would be smaller, the boxes are made narrower. */
const PREFERRED_GAP = 84;

/**
 * Returns the most detailed layout that fits the available space. If none fits, returns the most compact one, and the
 * panel scrolls.
 * @param chosen the stacks that the user has expanded (true) or collapsed (false)
 */
export function arrange(
	view: AppViewModel,
	space: Extent & { isPhone: boolean; isStrip?: boolean },
	chosen: ReadonlyMap<string, boolean>,
	texts: ClusterTexts
): Arrangement {
	const attempt = (detail: Detail, open: number): Arrangement => {
		const foldable = view.stacks.filter((name) => view.boxes.filter(({ stack }) => stack === name).length > 1);
		const folded = view.stacks.filter((name) => !(chosen.get(name) ?? foldable.indexOf(name) < open));
		const shown = collapseStacks(view, folded);
		const cards = (widest: number): Map<string, Card> =>
			new Map(
				shown.boxes.map((box) => {
					const card = cardOf(box, detail, widest, texts);
					const title = box.stack ? titleWidth(box.stack, texts) : 0;
					return [box.key, { ...card, width: Math.max(card.width, title) }];
				})
			);
		if (space.isPhone)
			return {
				...layOutRows(shown, cards(space.width * (1 - GUTTER) - MARGIN - STACK.side - 1), space.width, space.isStrip),
				folded
			};
		const wide = layOutColumns(shown, cards(220), space.width);
		return { ...(wide.gap >= PREFERRED_GAP ? wide : layOutColumns(shown, cards(150), space.width)), folded };
	};
	const isLarge = view.boxes.length > LARGE_BOX_COUNT;
	if (space.isPhone && !space.isStrip) return attempt('networks', isLarge ? 1 : Infinity);
	const choices: [Detail, open: number][] = isLarge
		? [
				['networks', 1],
				['belongings', 1],
				[chosen.size > 0 ? 'networks' : 'name', 1]
			]
		: [
				['image', Infinity],
				['networks', Infinity],
				['networks', 2],
				['belongings', Infinity],
				['networks', 1],
				['belongings', 1]
			];
	if (space.isStrip) choices.push(['name', isLarge ? 1 : Infinity], ['name', 1]);
	let tried: Arrangement | undefined;
	for (const choice of choices) {
		tried = attempt(...choice);
		if (tried.height <= space.height) break;
	}
	return tried!;
}

/** Returns the width of a stack's title, in px. */
export const titleWidth = (stack: string, texts: ClusterTexts): number =>
	textWidth(`${texts.app.stack} `, 11) + textWidth(stack, 11.5, 'mono') + 4;

/**
 * Returns a cache key that changes whenever the layout must be recomputed. Request counts and task states don't affect
 * it.
 */
export function layoutKey({ boxes, links, stacks }: AppViewModel): string {
	return JSON.stringify([
		stacks,
		links.map(({ key }) => key),
		boxes.map((box) => [
			box.key,
			box.stack,
			box.image,
			box.wanted,
			box.ports,
			box.networks,
			box.belongings,
			box.error,
			box.settings,
			box.findings
		])
	]);
}
