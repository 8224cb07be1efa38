import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import type { Source } from './order.ts';

/** The changes to stack files, for `git apply` or `patch -p1`. The names are those of `before`. */
export function unifiedDiff(before: readonly Source[], after: readonly Source[]): string {
	const diffs = before.map(({ name, text }, i) => {
		if (text === after[i]!.text) return '';
		const diff = createTwoFilesPatch(`a/${name}`, `b/${name}`, text, after[i]!.text, undefined, undefined, {
			context: 3,
			headerOptions: FILE_HEADERS_ONLY
		});
		// Without a tab after it, `patch` ends a name at its first space.
		return name.includes(' ') ? diff.replace(/^(.*)\n(.*)/, '$1\t\n$2\t') : diff;
	});
	return diffs.join('');
}
