import { expect, test } from 'vitest';
import { compileExpression, patternProblemsIn } from '../../../src/core/lesson/expressions/compile.ts';

const matching = (text: string, pattern: string): string => `${JSON.stringify(text)}.matches(r'${pattern}')`;

test.each([
	['NGINX', '(?i)^nginx$', true],
	['NGINX', '^nginx$', false],
	['httpd', '(?i)nginx', false],
	['Set -E', '(?i)set +-[a-z]+', true],
	['a\nb', '(?m)^b$', true],
	['a\nb', '^b$', false],
	['a\nb', '(?s)a.b', true],
	['a\nb', 'a.b', false],
	['A\nB', '(?is)a.b', true],
	['A\nB', '(?i)(?m)(?i)^b', true],
	['web.1', '^(?P<service>[a-z]+)[.]1$', true],
	['(i)', String.raw`^\(?i\)$`, true],
	['?', '[(?i)]', true],
	['P', '^[(?P<]$', true],
	[String.raw`\A`, String.raw`^\\A$`, true]
])('%j matches %s: %s', (text, pattern, expected) => {
	expect(compileExpression(matching(text, pattern))({})).toBe(expected);
});

test.each([
	['a(?i)b', '`(?i)`'],
	['(?i:a)b', '`(?i:`'],
	['(?U)a+', '`(?U)`'],
	['(?i)a(?-i)b', '`(?-i)`'],
	[String.raw`\Aweb`, '`\\A`'],
	[String.raw`web\z`, '`\\z`'],
	[String.raw`\Qa.b\E`, '`\\Q`'],
	[String.raw`\x{41}`, '`\\x{`'],
	[String.raw`\pL`, '`\\p`'],
	[String.raw`[_\p{Han}]`, '`\\p`'],
	['[[:alpha:]]+', '`[:alpha:]`'],
	['[_[:^digit:]]', '`[:^digit:]`'],
	['[]a]', '`[]`']
])("%s gets a warning, since it doesn't mean what it seems to", (pattern, part) => {
	expect(() => compileExpression(matching('a', pattern))).not.toThrow();
	expect(patternProblemsIn(matching('a', pattern)).join()).toContain(`doesn't support ${part} in this pattern. `);
});

test.each(['(web', '[a-', '*.test'])('%s gets a warning that it is invalid, also inside a loop', (pattern) => {
	expect(patternProblemsIn(`commands.exists(c, c.line.matches('${pattern}'))`)).toEqual([
		`\`${pattern}\` isn't a valid regular expression.`
	]);
});

test('a computed pattern can have flags, and has no value if it is invalid', () => {
	const program = compileExpression("'WEB'.matches('(?i)' + configs[0])");
	expect([program({ configs: ['web'] }), program({ configs: ['(web'] })]).toEqual([true, undefined]);
});
