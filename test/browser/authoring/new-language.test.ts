// Tests adding a language to a copy of the project, following src/languages/README.md. The new language is English in ⟦brackets⟧,
// and partial: it lacks most files, and one group of keys.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { dump, load } from 'js-yaml';
import { afterAll, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { hasLesson } from '../../../src/site/find-lessons.ts';
import { useSite } from '../support/site.ts';

const TAG = 'en-XA';
const FILES = ['page.ts', 'cluster.ts', 'start.json'];
const project = mkdtempSync(join(tmpdir(), 'swarmlab-language-'));
afterAll(() => rmSync(project, { recursive: true }));

const MARKED = `export function marked(value) {
	if (typeof value === 'string') return value && '⟦' + value + '⟧';
	if (typeof value === 'function') return (...given) => marked(value(...given));
	if (Array.isArray(value)) return value.map(marked);
	if (value?.constructor !== Object) return value;
	return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, marked(one)]));
}`;

function addLanguage(languages: string): void {
	const write = (name: string, text: string): void => writeFileSync(join(languages, TAG, name), text);
	const read = (name: string): string => readFileSync(join(languages, name), 'utf8');
	mkdirSync(join(languages, TAG));
	write('marked.js', MARKED);
	for (const file of FILES.filter((one) => one.endsWith('.ts'))) {
		const name = /^export (?:const|function) (\w+)/m.exec(read(`en/${file}`))![1]!;
		const imports = `import { ${name} as en } from '../en/${file}'; import { marked } from './marked.js'; import { withEnglish } from '../with-english.ts';`;
		write(file, `${imports} export const ${name} = withEnglish(en, { ...marked(en), editor: {} });`);
	}
	write('start.json', read('en/start.json').replace(/: "(.*)"/g, ': "⟦$1⟧"'));
	const table = join(project, 'src/core/locale/languages.ts');
	const row = `'${TAG}': { name: '⟦English⟧', short: '⟦EN⟧', lessons: '⟦Lessons⟧', files: ${JSON.stringify(FILES)} }`;
	writeFileSync(table, readFileSync(table, 'utf8').replace(/(const \w+ = \{\n[^]*?)\n\};/, `$1, ${row} };`));
}

/** Shortens the course to save build time. The test only opens the first lesson. */
function keepFirstChapter(lessons: string): void {
	const file = join(lessons, 'course.yaml');
	const course = load(readFileSync(file, 'utf8')) as { chapters: { lessons: string[] }[] };
	const first = course.chapters[0]!;
	writeFileSync(file, dump({ chapters: [first] }));
	rmSync(join(lessons, 'class-plans.yaml'));
	for (const entry of readdirSync(lessons, { withFileTypes: true }))
		if (entry.isDirectory() && hasLesson(join(lessons, entry.name)) && !first.lessons.includes(entry.name))
			rmSync(join(lessons, entry.name), { recursive: true });
}

const site = useSite(() => {
	for (const name of ['src', 'lessons', 'public', 'package.json', 'vite.config.ts'])
		cpSync(name, join(project, name), { recursive: true });
	for (const name of ['node_modules', 'LICENSE', 'tsconfig.base.json']) symlinkSync(resolve(name), join(project, name));
	addLanguage(join(project, 'src/languages'));
	keepFirstChapter(join(project, 'lessons'));
	execFileSync('npx', ['vite', 'build', '--logLevel', 'error', '--sourcemap', 'false'], {
		cwd: project,
		env: { ...process.env, NODE_ENV: 'production' }
	});
	return join(project, 'dist');
}).withoutMotion();

it('a browser set to the new language gets a translated page with English lessons, and the top bar offers the language', async () => {
	const page = await site.open('#/lesson/first-swarm', { locale: TAG });
	expect(await page.locator('html').getAttribute('lang')).toBe(TAG);
	await expect.poll(() => page.locator('#lesson footer .next').textContent()).toContain('⟦');
	expect(await page.locator('#lesson h1').textContent()).toMatch(/^[^⟦]+$/);
	await page.evaluate(() => window.swarmlab.run('docker swarm init'));
	await expect.poll(() => page.locator('#explanation strong').textContent()).toContain('⟦');
	expect(await page.locator('[role=tab][data-name=replicas]').textContent()).toContain(
		`⟦${en.diagramNames.replicas[0]}⟧`
	);
	expect(await page.locator('[data-pane=web]').textContent()).toBe(`⟦${en.panes.web}⟧`);
	await page.getByText(en.editor.tab, { exact: true }).waitFor();
	await page.goto(`${site.origin}/#/contents`);
	await expect.poll(() => page.locator('h1').first().textContent()).toContain('⟦');
	expect(readFileSync(join(project, 'dist/index.html'), 'utf8')).toContain('⟦Your browser is too old');

	await page.click('header button[lang="en"]');
	await expect.poll(() => page.locator('h1').first().textContent()).not.toContain('⟦');
	await page.reload();
	await expect.poll(() => page.locator('header button[lang]').count()).toBe(2);
	await page.click(`header button[lang="${TAG}"]`);
	await expect.poll(() => page.locator('h1').first().textContent()).toContain('⟦');
});
