import type { RequestPath } from '../../../../core/view/app/traffic.ts';
import type { AppBox } from '../../../../core/view/app/app.ts';
import type { Arrangement } from './arrange.ts';

/** The part of a request's animation that follows one link. */
export interface PathSegment {
	d: string;
	isReply: boolean;
}

/**
 * Returns the path segments of a request and its replies, in animation order. If a service calls two others, the first
 * reply comes before the second call.
 */
export function requestSegments(
	{ legs }: RequestPath,
	boxes: readonly AppBox[],
	{ paths: ways, folded }: Arrangement
): PathSegment[] {
	const drawnAs = (key: string): string => {
		const stack = boxes.find((box) => box.key === key)?.stack ?? '';
		return folded.includes(stack) ? `stack ${stack}` : key;
	};
	const segments: PathSegment[] = [];
	const go = ({ key, from, to, isAnswered }: RequestPath['legs'][number], isReply: boolean): void => {
		const way = ways.get(to === '' ? key : `${drawnAs(from)} > ${drawnAs(to)}`);
		if (way && (isAnswered || !isReply)) segments.push({ d: way.d, isReply });
	};
	const open: RequestPath['legs'] = [];
	for (const leg of legs) {
		while (open.length > 0 && open.at(-1)!.to !== leg.from) go(open.pop()!, true);
		go(leg, false);
		open.push(leg);
	}
	for (const leg of open.reverse()) go(leg, true);
	return segments;
}
