import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import type { Source } from '../input.ts';

/** Returns a unified diff of the stack files, for `git apply` or `patch -p1`. Uses the file names in `before`. */
export function unifiedDiff(before: readonly Source[], after: readonly Source[]): string {
	const diffs = before.map(({ name, text }, i) => {
		if (text === after[i]!.text) return '';
		const diff = createTwoFilesPatch(`a/${name}`, `b/${name}`, text, after[i]!.text, undefined, undefined, {
			context: 3,
			headerOptions: FILE_HEADERS_ONLY
		});
		// End file names that contain spaces with a tab. Otherwise, `patch` cuts them off at the first space.
		return name.includes(' ') ? diff.replace(/^(.*)\n(.*)/, '$1\t\n$2\t') : diff;
	});
	return diffs.join('');
}
