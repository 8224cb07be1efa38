import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { LessonError } from '../core/lesson/lesson-error.ts';
import { findLessons, LESSON_FILE } from '../site/find-lessons.ts';
import { InputError } from '../site/input-error.ts';
import { parseOptions, type OptionRow } from './arguments.ts';
import { UsageError } from './usage-error.ts';
import { writeScormPackage } from './scorm.ts';
import { scormContents } from './scorm-contents.ts';
import { setUpPages } from './site-pages.ts';
import type { PostCopyContents } from './site-posts.ts';
import { COURSE } from '../site/built-page.ts';
import { serveFolder, untilStopped } from '../site/file-server.ts';
import type { ReadLesson } from '../site/lesson-files.ts';
import { embeddedFiles } from '../site/post-copy/embedded-files.ts';
import { postFiles } from '../site/post-copy/post-files.ts';
import { writePostCopy } from '../site/post-copy/write-post-copy.ts';
import { readLessons } from '../site/read-lessons.ts';
import { describeEditing, parseRepository, withRepository, type Repository } from '../site/repository.ts';
import { writeDrawnSite } from '../site/write-site.ts';

export const SITE_OPTIONS: readonly OptionRow[] = [
	{ name: 'out', value: 'DIR', text: 'folder for the site; files of the same name are replaced' },
	{
		name: 'posts',
		text: 'write a small copy for a blog. Name your posts, and it has the lessons and figures that they embed'
	},
	{ name: 'course', text: "also include Swarmlab's own course, after your lessons" },
	{
		name: 'scorm',
		value: 'LESSON',
		text: 'write a lesson, a chapter or a folder as a SCORM 1.2 package, to --out FILE; repeat it to add more'
	},
	{ name: 'pages', text: 'set up your repository so that each push publishes the site on GitHub Pages' },
	{
		name: 'url',
		value: 'URL',
		text: "the site's address: prints the script for your posts, and lets editors embed links (oEmbed)"
	},
	{
		name: 'repository',
		value: 'URL',
		text: 'your repository on GitHub: each step then offers "Report a problem" and "Edit this step"'
	},
	{ name: 'serve', text: 'show the site right away, on 127.0.0.1, until you press Ctrl-C' },
	{ name: 'port', value: 'N', text: 'serve: port of the site (default 8000)' }
];

/**
 * Runs `swarmlab site`, which writes a static site.
 * @returns 0, or 1 if a lesson is invalid
 */
export async function site(argv: readonly string[]): Promise<number> {
	const options = parseOptions(argv, SITE_OPTIONS);
	const out = options.has('out') ? options.text('out', '') : undefined;
	if (options.has('posts')) {
		const extra = ['course', 'scorm', 'pages'].find((name) => options.has(name));
		if (extra !== undefined)
			throw new UsageError(`--posts writes a folder for your blog. Use it with --out DIR, and without --${extra}`);
		if (out === undefined && !options.has('serve'))
			throw new UsageError('where should the copy go? Use --out DIR to write it, or --serve to look at it');
	}
	const other = ['out', 'scorm', 'url', 'repository', 'serve', 'port'].find((name) => options.has(name));
	if (options.has('pages') && other !== undefined)
		throw new UsageError(`with --pages, GitHub writes the site and knows its address. Use it without --${other}`);
	const repository = options.has('repository')
		? parseRepository(options.text('repository', ''), '--repository')
		: undefined;
	if (options.has('scorm')) return scorm(options.all('scorm'), options.positionals, out, repository);
	if (out === undefined && !options.has('serve') && !options.has('pages'))
		throw new UsageError(
			'where should the site go? Use --out DIR to write it, --pages for GitHub Pages, or --serve to look at it'
		);
	if (out !== undefined && existsSync(out) && !statSync(out).isDirectory())
		throw new InputError(`can't write the site to ${out}: there's a file with this name`);
	const url = options.has('url') ? options.text('url', '') : undefined;
	if (url !== undefined && !/^https?:\/\/[^/]/.test(url))
		throw new UsageError(`--url needs the whole address, such as https://example.org/docker, not ${url}`);
	const port = options.count('port', 8000);
	const own = options.positionals;
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-site-'));
	try {
		if (options.has('posts')) {
			// The posts' parser is only loaded here.
			const { postCopyContents } = await import('./site-posts.ts');
			const contents = postCopyContents(own, out);
			const files = postFiles(await embeddedFiles(contents, repository), url);
			if (out !== undefined) {
				writePostCopy(out, files);
				process.stdout.write(howToRunPosts(out, files, contents, url));
			}
			sayWhereEditsGo(findLessons(contents.folders).files, repository);
			if (options.has('serve')) writePostCopy(folder, files);
		} else await writeLessons(folder, own, options.has('course'), { out, url, repository });
		if (options.has('pages')) {
			process.stdout.write(setUpPages(own, options.has('course')));
			return 0;
		}
		if (!options.has('serve')) {
			process.stdout.write(
				`Any web server can serve it. To look at it: npx --no-install swarmlab site ${[...argv, '--serve'].join(' ')}\n`
			);
			return 0;
		}
		const { address, server } = await serveFolder(folder, port);
		process.stdout.write(`${address}\nPress Ctrl-C to stop.\n`);
		await untilStopped();
		server.closeAllConnections();
		server.close();
		return 0;
	} catch (error) {
		if (!(error instanceof LessonError)) throw error;
		process.stderr.write(`${error.message}\n`);
		return 1;
	} finally {
		rmSync(folder, { recursive: true });
	}
}

/**
 * Writes a site with lessons into the empty `folder`, and copies it to `out`.
 * @throws LessonError, InputError
 */
async function writeLessons(
	folder: string,
	own: readonly string[],
	withCourse: boolean,
	{ out, url, repository }: Record<'out' | 'url', string | undefined> & { repository: Repository | undefined }
): Promise<void> {
	const paths = own.length === 0 || withCourse ? [...own, COURSE] : own;
	const { lessons, essays, course } = readLessons(paths);
	if (lessons.length + essays.length === 0)
		throw new InputError(`no lessons found in ${own.join(', ')}. A lesson is a folder with ${LESSON_FILE}.`);
	for (const { file, lesson } of [...lessons, ...essays])
		for (const { line, problem } of [...(lesson.misfits ?? []), ...(lesson.warnings ?? [])])
			process.stderr.write(`Warning: ${file.shown}:${line}: ${problem}\n`);
	const linked = withRepository(lessons, repository);
	for (const warning of await writeDrawnSite(folder, { lessons: linked, essays, course }, url))
		process.stderr.write(`Warning: ${warning}\n`);
	sayWhereEditsGo(
		lessons.map(({ file }) => file),
		repository
	);
	if (out === undefined) return;
	cpSync(folder, out, { recursive: true });
	process.stdout.write(
		`Wrote a site with ${lessons.length > 0 ? counted(lessons, 'lesson') : counted(essays, 'essay')} to ${out}.\n`
	);
	if (url !== undefined && lessons.length > 0)
		process.stdout.write(
			howToEmbed(out, url, own.length > 0 ? lessons[0]!.lesson.id : course.chapters[0]!.lessons[0]!)
		);
}

function sayWhereEditsGo(files: readonly { path: string }[], repository: Repository | undefined): void {
	const paths = files.map(({ path }) => path);
	if (repository && paths.length > 0) process.stdout.write(describeEditing(paths, repository));
}

function counted(files: readonly ReadLesson[], noun: string): string {
	const { size } = new Set(files.map(({ lesson }) => lesson.id));
	return `${size} ${noun}${size === 1 ? '' : 's'}`;
}

function howToEmbed(site: string, url: string, lesson: string): string {
	return `To embed a lesson, paste this into your post:
${scriptTag(url)}
<swarm-lab lesson="${lesson}"></swarm-lab>
To give the post's own commands Run buttons, use <swarm-lab post></swarm-lab> as the second line.
${howToPin(site)}`;
}

function howToRunPosts(
	site: string,
	files: ReadonlyMap<string, string | Uint8Array>,
	{ folders, figures, unreachable }: PostCopyContents,
	url: string | undefined
): string {
	const bytes = [...files.values()].reduce((sum, content) => sum + Buffer.byteLength(content), 0);
	const address = url ?? `/${encodeURIComponent(basename(resolve(site)))}/`;
	const embedded = [...folders.map((folder) => basename(folder)), ...figures.filter(Boolean)];
	const wrote = `Wrote Swarmlab for posts to ${site} (${files.size} files, ${(bytes / 1e6).toFixed(1)} MB).`;
	const served = `If your blog serves this folder at ${address}`;
	const lines =
		embedded.length > 0
			? [wrote, `Your posts can embed: ${embedded.join(', ')}`, `${served}, they need this script:`, scriptTag(address)]
			: [wrote, `${served}, paste this into your post:`, scriptTag(address), '<swarm-lab post></swarm-lab>'];
	const warnings = unreachable.map(
		(one) =>
			`Warning: ${one.file} loads ${one.address}, which your readers can't reach. Use ${address} instead of ${new URL(one.address).href.replace(/embed(?:\.js|\.html|\/figures\/).*/, '')}`
	);
	return `${[...lines, ...warnings].join('\n')}\n${url === undefined ? '' : howToPin(site)}`;
}

const scriptTag = (url: string): string => `<script async src="${url.replace(/(?<!\/)\/*$/, '/')}embed.js"></script>`;

/** Offers the `integrity` attribute. It's optional, because it blocks the script unless the host supports CORS. */
function howToPin(site: string): string {
	const hash = createHash('sha384')
		.update(readFileSync(join(site, 'embed.js')))
		.digest('base64');
	return `If this copy never changes and its host sends "Access-Control-Allow-Origin: *", you can add this to the script:
integrity="sha384-${hash}" crossorigin
`;
}

/** Runs `swarmlab site --scorm`, and returns the exit code. */
function scorm(
	names: readonly string[],
	words: readonly string[],
	out: string | undefined,
	repository: Repository | undefined
): number {
	if (out === undefined) throw new UsageError('where should the package go? Use --out FILE.zip');
	try {
		const contents = scormContents(names, words);
		// A lesson's file has the solution, which costs points here, so the steps don't offer to edit it.
		const lessons = withRepository(contents.lessons, repository && { url: repository.url });
		writeScormPackage({ ...contents, lessons }, out);
		const { length } = contents.ids;
		process.stdout.write(`Wrote a SCORM package${length > 1 ? ` with ${length} lessons` : ''} to ${out}.\n`);
	} catch (error) {
		if (!(error instanceof LessonError)) throw error;
		process.stderr.write(`${error.message}\n`);
		return 1;
	}
	return 0;
}
