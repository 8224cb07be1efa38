// `npm run fix -- [COMMIT]` formats the files that differ from a commit, updates what's generated, and lists the translations
// that need a look. It never touches a test's expected results, or confirms a translation.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { withScriptAllowed } from '../../../src/build/script-policy.ts';
import { eagerWorldSource } from '../../common/eager-world-source.ts';
import { changedFiles } from './changed-files.ts';

function update(path: string, text: string): void {
	if (readFileSync(path, 'utf8') === text) return;
	writeFileSync(path, text);
	console.log(`Updated ${path}`);
}

function node(...args: string[]): void {
	if (spawnSync(process.execPath, args, { stdio: 'inherit' }).status !== 0) process.exit(1);
}

const changed = changedFiles(process.argv[2] ?? 'HEAD').filter((path) => existsSync(path));
if (changed.length > 0)
	node('node_modules/prettier/bin/prettier.cjs', '--write', '--list-different', '--ignore-unknown', ...changed);
update('src/index.html', withScriptAllowed(readFileSync('src/index.html', 'utf8')));
update('src/common/eager-world.ts', eagerWorldSource());

// These import the simulation, which may not load before eager-world.ts is current.
const { saveEditions } = await import('../../../src/build/save-editions.ts');
const { LessonError } = await import('../../../src/core/lesson/lesson-error.ts');
const { descriptionFile, HAS_DESCRIPTION, readDescription } = await import('../../real/api-description/description.ts');
const { leftOutPage, routesPage } = await import('../../real/api-description/left-out.ts');
const { fieldsPages } = await import('../../course/fields-page.ts');
const { dockerSyntaxSource } = await import('../../common/docker-syntax-source.ts');

update('src/core/redaction/docker-syntax.json', dockerSyntaxSource());
for (const [path, text] of Object.entries(fieldsPages())) update(path, text);
update('docs/reference/left-out.md', leftOutPage().text);
if (HAS_DESCRIPTION) update('docs/reference/api-routes.md', routesPage(readDescription(descriptionFile('1.50'))).text);
else console.log("docs/reference/api-routes.md wasn't checked. That needs `npm run test:data`.");

try {
	const { COURSE, courseLesson } = await import('../../course/course.ts');
	for (const id of saveEditions(COURSE.files.map(courseLesson)))
		console.log(`Added an edition to lessons/editions/${id}.jsonl`);
	const outdated = [...COURSE.files, ...COURSE.essays].flatMap((file) =>
		(courseLesson(file).misfits ?? []).map(({ line, problem }) => `${file.shown}:${line}: ${problem}`)
	);
	// The page's texts have no checksums, so all we know is that only the English file has changed.
	const untouched = changed
		.filter((path) => path.startsWith('src/languages/en/'))
		.map((path) => path.replace('/en/', '/zh-CN/'))
		.filter((path) => !changed.includes(path))
		.map((path) => `${path}: its English file has changed. Check that it says the same; there's nothing to confirm.`);
	const looks = [...outdated, ...untouched];
	console.log(
		looks.length > 0 ? `\nTranslations that need a look:\n${looks.join('\n')}` : 'No translation is marked as outdated.'
	);
} catch (error) {
	if (!(error instanceof LessonError)) throw error;
	console.error(error.message);
	process.exitCode = 1;
}
