import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { zipSync } from 'fflate';
import { COURSE } from '../site/built-page.ts';
import { filesIn } from '../site/file-list.ts';
import { InputError } from '../site/input-error.ts';
import { repositoryAround } from '../site/repository.ts';
import { isInProject } from './project.ts';
import { COPY, hasOldNode, pagesWorkflow, updatedWorkflow } from './site-workflow.ts';
import { shownPath } from '../site/shown-path.ts';

const WORKFLOWS = '.github/workflows';
const WORKFLOW = 'swarmlab.yml';

/**
 * Runs `swarmlab site --pages`: adds a GitHub Pages workflow to the current repository. Also adds a copy of Swarmlab,
 * so that the workflow needn't install it.
 * @returns the message to print
 * @throws InputError
 */
export function setUpPages(paths: readonly string[], withCourse: boolean): string {
	const root = repositoryAround(process.cwd()) ?? process.cwd();
	const text = pagesWorkflow([...paths.map((path) => within(root, path)), ...(withCourse ? ['--course'] : [])]);
	const shown = (...parts: string[]): string => shownPath(join(root, ...parts));
	const [folder, workflow, copy] = [shown(WORKFLOWS), shown(WORKFLOWS, WORKFLOW), shown(COPY)];
	const other = (existsSync(folder) ? readdirSync(folder) : [])
		.filter((name) => /\.ya?ml$/.test(name) && name !== WORKFLOW)
		.find((name) => /deploy-pages|gh-pages|github-pages/.test(readFileSync(join(folder, name), 'utf8')));
	if (other !== undefined)
		throw new InputError(
			`${join(folder, other)} already publishes this repository, and it can only have one site. Use --out to write the lessons into a folder of that site, or give them a repository of their own.`
		);
	const zip = zipPackage();
	mkdirSync(folder, { recursive: true });
	writeFileSync(copy, zip);
	const saved = existsSync(workflow) ? readFileSync(workflow, 'utf8') : text;
	const updated = updatedWorkflow(saved, text);
	if (updated === undefined) {
		const advice = hasOldNode(saved)
			? 'Set `node-version: 26` in it, because Swarmlab needs Node.js 26 or newer.\n'
			: '';
		return `Updated ${copy}.\n${workflow} has other lessons or your own changes, so it stays as it is. To get a new one, delete it and run this again.\n${advice}`;
	}
	writeFileSync(workflow, updated);
	return `Wrote ${workflow}, and ${copy} with the Swarmlab that it runs.
1. In your repository on GitHub, open Settings > Pages, and choose "GitHub Actions" as the source.
2. Commit both files and your lessons, and push them to the default branch.
The run in the Actions tab then shows your site's address. It replaces any other site that this repository has.
`;
}

/** Returns `path` relative to the repository root, for use in the workflow. */
function within(root: string, path: string): string {
	const inside = relative(realpathSync(root), realpathSync(path));
	const parts = inside.split(sep);
	if (parts[0] === '..' || isAbsolute(inside))
		throw new InputError(
			`${path} is outside ${root}, so GitHub won't have it. Run this in the repository with your lessons.`
		);
	return `./${parts.join('/')}`;
}

/** Zips the files needed to run the `swarmlab` command. In a clone, builds them first. */
function zipPackage(): Uint8Array {
	const root = dirname(COURSE);
	if (isInProject)
		execFileSync(process.execPath, ['--import', 'tsx', 'src/build/package/build.ts'], {
			cwd: root,
			env: { ...process.env, SWARMLAB_DIST: 'dist' }
		});
	const names = ['lib', 'lessons'].flatMap((folder) => filesIn(join(root, folder)).map((name) => `${folder}/${name}`));
	const files = ['LICENSE', 'package.json', 'src/cli/swarmlab.mjs', ...names].map(
		(name) => [name, new Uint8Array(readFileSync(join(root, name)))] as const
	);
	// Use a fixed timestamp, so that git sees no change unless the contents differ.
	return zipSync(Object.fromEntries(files), { mtime: new Date(1980, 0, 1) });
}
