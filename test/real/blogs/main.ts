// `npm run test:blogs`: builds our posts with real generators, tries them in Chromium, and prints a table. See README.md.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { parseHTML } from 'linkedom';
import type { Browser } from 'playwright';
import { serveFolder } from '../../../src/site/file-server.ts';
import { CHROMIUM_FLAGS, launchBrowser, provideBrowser } from '../../support/install/browser.ts';
import { build, install, swarmlab } from './build.ts';
import { EMBED_CHECKS } from './embed-checks.ts';
import { GENERATORS, type Generator } from './generators.ts';
import { POST_CHECKS } from './post-checks.ts';
import { fixtureOf } from './posts.ts';
import { Visit, type Check } from './visit.ts';

const CHECKS = [...EMBED_CHECKS, ...POST_CHECKS];
const FAILS = 'FAILS';

const { values: options, positionals: names } = parseArgs({
	allowPositionals: true,
	options: {
		// Build outside the project, or the generators would pick up our packages and settings.
		work: { type: 'string', default: join(homedir(), '.cache/swarmlab-blogs') },
		'no-build': { type: 'boolean' }
	}
});
const work = resolve(options.work);
const labs = { tag: join(work, 'swarmlab'), attribute: join(work, 'swarmlab-posts') };
const idOf = (one: Generator | Check): string => ('id' in one ? one.id : one.name.toLowerCase());
const folderOf = (generator: Generator): string => join(work, idOf(generator));

function chosen<One extends Generator | Check>(all: readonly One[]): readonly One[] {
	const named = all.filter((one) => names.includes(idOf(one)));
	return named.length > 0 ? named : all;
}

function writeFixtures(generator: Generator): void {
	for (const post of ['embeds', 'runnable'] as const) {
		const { document } = parseHTML(readFileSync(join(folderOf(generator), 'tag/out', post, 'index.html'), 'utf8'));
		writeFileSync(fixtureOf(generator, post), `${document.querySelector(generator.content)!.outerHTML}\n`);
	}
}

async function cellOf(browser: Browser, generator: Generator, check: Check): Promise<string> {
	if (check.needs && !generator[check.needs]) return 'has none';
	const folder = join(folderOf(generator), check.variant ?? 'tag', 'out');
	const { address, server } = await serveFolder(folder, 0);
	const visit = await Visit.begin(browser, { generator, folder, address, lab: labs[check.variant ?? 'tag'] });
	try {
		await check.run(visit);
		if (visit.complaints.length > 0) throw new Error('the console has messages');
		return 'works';
	} catch (error) {
		const path = join(work, `${idOf(generator)}-${check.id}.png`);
		console.error(
			[`${generator.name}, ${check.id} (${path}):`, (error as Error).stack, ...visit.complaints].join('\n')
		);
		await visit.page.screenshot({ path }).catch(() => console.error("The page doesn't answer."));
		return FAILS;
	} finally {
		await visit.page.close();
		server.close();
	}
}

/** Runs the checks on one generator, and returns its column of the results table: a heading, then one cell per check. */
async function columnOf(browser: Browser, generator: Generator, checks: readonly Check[]): Promise<string[]> {
	console.log(`${generator.name} …`);
	try {
		const column = [`${generator.name} ${install(generator, folderOf(generator))}`];
		for (const variant of options['no-build'] ? [] : new Set(checks.map((check) => check.variant ?? 'tag'))) {
			build(generator, folderOf(generator), variant, labs[variant]);
			if (variant === 'tag' && process.env['REWRITE']) writeFixtures(generator);
		}
		for (const check of checks) column.push(await cellOf(browser, generator, check));
		return column;
	} catch (error) {
		console.error(String(error));
		return [generator.name, ...checks.map(() => FAILS)];
	}
}

function printTable(columns: string[][]): void {
	const padded = columns.map((cells) => {
		const width = Math.max(...cells.map(({ length }) => length));
		return cells.toSpliced(1, 0, '-'.repeat(width)).map((cell) => cell.padEnd(width));
	});
	for (const row of padded[0]!.keys()) console.log(`| ${padded.map((cells) => cells[row]).join(' | ')} |`);
}

const known = [...GENERATORS, ...CHECKS].map(idOf);
const unknown = names.find((name) => !known.includes(name));
if (unknown) {
	console.error(`Unknown name: ${unknown}. Choose from ${known.join(', ')}.`);
	process.exit(2);
}
if (!(await provideBrowser())) process.exit(2);
if (!options['no-build']) {
	execFileSync(process.execPath, ['src/clone/update-site.mjs'], { stdio: 'inherit' });
	mkdirSync(work, { recursive: true });
	swarmlab('site', '--out', labs.tag);
	swarmlab('site', '--posts', '--out', labs.attribute);
}
const checks = chosen(CHECKS);
const columns = [['Check', ...checks.map(({ id, title }) => `${id}: ${title}`)]];
const browser = await launchBrowser('any', {
	// Block DNS lookups too, because themes preconnect to other hosts.
	args: [...CHROMIUM_FLAGS, '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1']
});
for (const generator of chosen(GENERATORS)) columns.push(await columnOf(browser, generator, checks));
await browser.close();
printTable(columns);
const count = (text: string): number => columns.flat().filter((cell) => cell === text).length;
console.log(`${count('works')} cells work, and ${count(FAILS)} fail.`);
process.exitCode = count(FAILS) > 0 || count('works') === 0 ? 1 : 0;
