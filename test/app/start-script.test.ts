// Tests the inline script in index.html, which shows an error if the app can't start.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const page = readFileSync('src/index.html', 'utf8');
const script = /<script>([^]*?)<\/script>/.exec(page)![1]!;

it('is the only inline script that the Content Security Policy allows', () => {
	const policy = /content="(default-src[^"]+)"/.exec(page)![1]!;
	const hash = createHash('sha256').update(script).digest('base64');
	expect(policy).toContain(`script-src 'self' 'sha256-${hash}';`);
	expect(page.match(/<script(?! type="(module|application\/json)")/g)).toHaveLength(1);
});

it('only uses syntax that old browsers can parse', () => {
	const code = script.replace(/\/\*[^]*?\*\//g, '').replace(/'[^'\n]*'|"[^"\n]*"/g, "''");
	expect(code).toContain('function');
	expect(code).not.toMatch(/=>|`|\b(const|let|class|async)\b|\?\.|\?\?|\.\.\./);
});
