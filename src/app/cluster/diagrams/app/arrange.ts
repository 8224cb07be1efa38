import { withFolded } from '../../../../core/view/app-folding.ts';
import type { AppViewModel } from '../../../../core/view/app.ts';
import type { Words } from '../../../../languages/en/cluster.ts';
import type { Extent } from '../layout/boxes.ts';
import { textWidth } from '../layout/text.ts';
import { cardOf, type Card, type Detail } from './cards.ts';
import { inColumns } from './columns.ts';
import { MARGIN, STACK, type Places } from './places.ts';
import { GUTTER, inRows } from './rows.ts';

export interface Arrangement extends Places {
	/** The stacks that are drawn as one box. */
	folded: string[];
}

/** With more boxes than this, stacks are folded before anything else is tried. */
const MANY = 12;
/** Boxes get narrower if their links would have less room. */
const GOOD_GAP = 84;

/**
 * The most telling arrangement that fits into the room. If none does, the place scrolls.
 * @param chosen whether a stack is open, if the reader has said so
 */
export function arrange(
	view: AppViewModel,
	room: Extent & { isPhone: boolean },
	chosen: ReadonlyMap<string, boolean>,
	words: Words
): Arrangement {
	const attempt = (detail: Detail, open: number): Arrangement => {
		const foldable = view.stacks.filter((name) => view.boxes.filter(({ stack }) => stack === name).length > 1);
		const folded = view.stacks.filter((name) => !(chosen.get(name) ?? foldable.indexOf(name) < open));
		const shown = withFolded(view, folded);
		const cards = (widest: number): Map<string, Card> =>
			new Map(
				shown.boxes.map((box) => {
					const card = cardOf(box, detail, widest, words);
					const title = box.stack ? titleWidth(box.stack, words) : 0;
					return [box.key, { ...card, width: Math.max(card.width, title) }];
				})
			);
		if (room.isPhone)
			return { ...inRows(shown, cards(room.width * (1 - GUTTER) - MARGIN - STACK.side - 1), room.width), folded };
		const wide = inColumns(shown, cards(220), room.width);
		return { ...(wide.gap >= GOOD_GAP ? wide : inColumns(shown, cards(150), room.width)), folded };
	};
	const isLarge = view.boxes.length > MANY;
	if (room.isPhone) return attempt('networks', isLarge ? 1 : Infinity);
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
	let tried: Arrangement | undefined;
	for (const choice of choices) {
		tried = attempt(...choice);
		if (tried.height <= room.height) break;
	}
	return tried!;
}

/** Of the words at the top of a stack's outline. */
export const titleWidth = (stack: string, words: Words): number =>
	textWidth(`${words.app.stack} `, 11) + textWidth(stack, 11.5, 'mono') + 4;

/** All that an arrangement depends on. Counts and the states of tasks aren't part of it. */
export function structureOf({ boxes, links, stacks }: AppViewModel): string {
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
