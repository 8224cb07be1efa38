import type { Trip } from '../../../../core/view/app-traffic.ts';
import type { AppBox } from '../../../../core/view/app.ts';
import type { Arrangement } from './arrange.ts';

/** A dot's way along one link. */
export interface Stretch {
	d: string;
	isReply: boolean;
}

/** Out and back. A service that asks two others has the first reply before it asks the second. */
export function stretchesOf({ legs }: Trip, boxes: readonly AppBox[], { ways, folded }: Arrangement): Stretch[] {
	const drawnAs = (key: string): string => {
		const stack = boxes.find((box) => box.key === key)?.stack ?? '';
		return folded.includes(stack) ? `stack ${stack}` : key;
	};
	const stretches: Stretch[] = [];
	const go = ({ key, from, to, isAnswered }: Trip['legs'][number], isReply: boolean): void => {
		const way = ways.get(to === '' ? key : `${drawnAs(from)} > ${drawnAs(to)}`);
		if (way && (isAnswered || !isReply)) stretches.push({ d: way.d, isReply });
	};
	const open: Trip['legs'] = [];
	for (const leg of legs) {
		while (open.length > 0 && open.at(-1)!.to !== leg.from) go(open.pop()!, true);
		go(leg, false);
		open.push(leg);
	}
	for (const leg of open.reverse()) go(leg, true);
	return stretches;
}
