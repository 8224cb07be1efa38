import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LAZY_MODULES } from '../../src/common/lazy-modules.ts';
import { APPLICATIONS } from '../../src/core/images/table.ts';

const HEADER = `// Generated from lazy-modules.ts by \`npm run lazy-modules\`. Don't edit this file.
// Exports World with all lazy modules loaded, for the CLI, the package and tests.
// The imports are static, because require() can't load a package that uses top-level await.`;

test('eager-world.ts matches the list of lazy modules (update it with `npm run lazy-modules`)', async () => {
	const list = readFileSync('src/common/lazy-modules.ts', 'utf8');
	const entries = [...list.matchAll(/entry\(\s*(\S+),\s*\(\) =>\s*import\(('.+?')\)/g)];
	expect(entries).toHaveLength(LAZY_MODULES.size);
	const lines = [
		HEADER,
		...list.match(/^import \{[^;]+;/gm)!,
		...entries.map(([, , path], index) => `import * as module${index} from ${path};`),
		'',
		...entries.map(([, lazyModule], index) => `${lazyModule}.provide(module${index});`),
		'',
		"export * from '../core/world/world.ts';\n"
	];
	await expect(lines.join('\n')).toMatchFileSnapshot('../../src/common/eager-world.ts');
});

test('the list has every application', () => {
	const missing = Object.entries(APPLICATIONS).filter(([, { code }]) => !LAZY_MODULES.has(code));
	expect(missing.map(([folder]) => folder)).toEqual([]);
});
