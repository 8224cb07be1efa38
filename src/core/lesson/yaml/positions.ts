import { EVENT_ID, getScalarValue, parseEvents, SCALAR_STYLE } from 'js-yaml';
import { LESSON_LIMITS } from '../lesson-limits.ts';

/** The location of a YAML value in its source file. */
export interface Position {
	/** The line of the value's key or, for a list item, the line on which the item starts. */
	line: number;
	/** The line on which a scalar's text starts. For `key: |`, this is below the key. */
	textLine?: number;
	/** The positions of a map's values by key, or of a list's items by index. */
	children?: Map<string, Position>;
}

/**
 * Returns the positions of all values in a valid YAML document. Aliases aren't followed.
 * @param firstLine the line number at which `text` starts in its file
 */
export function readPositions(text: string, firstLine: number): Position {
	const events = parseEvents(text, { maxDepth: LESSON_LIMITS.yamlNesting });
	// Skip the event that opens the document.
	let next = 1;
	let offset = 0;
	let line = firstLine;

	// Events are in source order, so one pass over the text is enough.
	const advanceTo = (end: number): number => {
		for (; offset < end; offset++) if (text[offset] === '\n') line++;
		return line;
	};

	const readValue = (): Position => {
		const event = events[next++];
		if (event?.type === EVENT_ID.ALIAS) return { line: advanceTo(event.anchorStart) };
		if (event?.type === EVENT_ID.SCALAR) {
			const leadingSpace = text.slice(event.valueStart, event.valueEnd).search(/\S/);
			// A block scalar's text starts on the line after its `|` or `>`.
			const isBlock = event.style === SCALAR_STYLE.LITERAL_BLOCK || event.style === SCALAR_STYLE.FOLDED_BLOCK;
			return {
				line: advanceTo(event.valueStart - Number(isBlock)),
				textLine: advanceTo(event.valueStart + leadingSpace)
			};
		}
		if (!event || !('start' in event)) return { line };
		const children = new Map<string, Position>();
		const position = { line: advanceTo(event.start), children };
		while (events[next]!.type !== EVENT_ID.POP) {
			const firstEvent = events[next]!;
			const first = readValue();
			if (event.type === EVENT_ID.MAPPING) {
				const key = firstEvent.type === EVENT_ID.SCALAR ? getScalarValue(text, firstEvent) : '';
				children.set(key, { ...readValue(), line: first.line });
			} else children.set(String(children.size), first);
		}
		next++;
		return position;
	};

	return { ...readValue(), line: firstLine };
}
