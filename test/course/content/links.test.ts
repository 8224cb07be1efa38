import { expect, test } from 'vitest';
import { COURSE, courseLesson } from '../course.ts';

test("no lesson shows a link's Markdown, as it does if the link has an address that isn't allowed", () => {
	const raw = COURSE.files.flatMap((file) => {
		const found = JSON.stringify(courseLesson(file)).match(/\]\([\w.-]+\.(?:html|md)\b[^)]*\)/g) ?? [];
		return found.map((link) => `${file.path}: ${link}`);
	});
	console.log(`${COURSE.files.length} files`);
	expect([COURSE.files.length > 0, raw]).toEqual([true, []]);
});
