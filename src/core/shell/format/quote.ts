import { singleQuoted } from '../../formats/shell-quote.ts';

/** Quotes a value like bash: with single quotes, or with `$'…'` if it contains control characters. */
export function quoteForShell(value: string): string {
	if (/[\x00-\x1f\x7f]/.test(value)) {
		const escapes: Record<string, string> = {
			'\n': '\\n',
			'\t': '\\t',
			'\r': '\\r',
			'\x1b': '\\E',
			'\x07': '\\a',
			'\b': '\\b'
		};

		return `$'${value.replace(/[\\']/g, '\\$&').replace(/[\x00-\x1f\x7f]/g, (c) => escapes[c] ?? `\\${c.charCodeAt(0).toString(8).padStart(3, '0')}`)}'`;
	}
	return singleQuoted(value);
}
