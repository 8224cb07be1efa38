import { expect, test } from 'vitest';
import { Trace } from '../../../src/core/sim/trace.ts';

/**
 * Emits events for `texts`, and returns the trace's final hash.
 * @param asked indexes after which the hash is also read along the way
 */
function hashOf(texts: readonly string[], asked: readonly number[] = []): string {
	const trace = new Trace({ now: 0 });
	for (const [i, text] of texts.entries()) {
		trace.emit({ type: 'fault', text });
		trace.emit({ type: 'raft.timer', where: text, timeoutMs: i });
		if (asked.includes(i)) trace.hash();
	}
	return trace.hash();
}

test("the hash depends on all events, but not on when it's read", () => {
	const texts = ['one', 'two', 'three'];
	expect(hashOf(texts, [0, 1])).toBe(hashOf(texts));
	expect(
		new Set([texts, ['one', 'two'], ['two', 'one', 'three'], ['one', 'two', 'four']].map((t) => hashOf(t))).size
	).toBe(4);
});
