import { expect, test } from 'vitest';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';

test("a variant's visitors use that variant's port", () => {
	const { files, course } = findLessons(['lessons/incident-old-prices']);
	const written = readLesson(files[0]!, course);
	const streams = [1, 2, 3, 4, 5, 6]
		.flatMap((seed) => variantOf(written, seed).steps[0]!.visitors ?? [])
		.filter((order) => order.type === 'on');
	expect(new Set(streams.map(({ site }) => site)).size).toBeGreaterThan(1);
	for (const { site, url } of streams) expect(url.port).toBe(Number(site));
});
