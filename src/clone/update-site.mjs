// @ts-check
// Builds the site into `dist`, unless it's up to date. `npm start` and the tests run this first. With `--draft`, it leaves out
// what a first visit doesn't need, and the next run without that flag only adds the rest. With `--only-finish`, it never
// begins a new build.
import { compile } from './compile.mjs';
import { siteStamp } from './site-stamp.mjs';

const SETTINGS = ['SWARMLAB_URL', 'SWARMLAB_REPOSITORY', 'SWARMLAB_COMPRESS', 'NODE_ENV', 'BROWSERSLIST'];
// Vite sets this default too, so it's already there when the server runs this script.
process.env['NODE_ENV'] ||= 'production';
const settings = SETTINGS.map((name) => process.env[name]);
const whole = siteStamp('site', settings);
const draft = siteStamp('draft', settings);
// A site that's built to be published has pages and copies that depend on the previews, so it's never a draft.
const isDraft = process.argv.includes('--draft') && !process.env['SWARMLAB_URL'] && !process.env['SWARMLAB_COMPRESS'];

try {
	if (whole.matches('dist') || (isDraft && draft.matches('dist'))) console.log('The site in dist is up to date.');
	else if (draft.matches('dist')) await finishDraft();
	else if (!process.argv.includes('--only-finish')) await buildSite();
} catch (error) {
	console.error(error instanceof Error ? error.message : error);
	process.exit(1);
}

async function buildSite() {
	console.log("Building the site. This can take half a minute, and it's skipped next time if nothing has changed.");
	// Skip Vite's compatibility check for its native config loader, which takes seconds.
	process.env['VITE_CONFIG_NATIVE_IGNORE_WARNING'] = 'true';
	process.env['SWARMLAB_DRAFT'] = isDraft ? '1' : '';
	const { build } = await import('vite');
	await build({ logLevel: 'warn', build: { reportCompressedSize: false } });
	(isDraft ? draft : whole).save('dist');
	console.log(`Built in ${Math.round(process.uptime())} s.`);
}

async function finishDraft() {
	console.log("Drawing the lessons' previews.");
	// Compile the command first, because somebody may be about to run it.
	await compile('src/cli/main.ts').catch(() => {});
	const { addPreviews } = await import((await compile('src/build/add-previews.ts')).href);
	await addPreviews('lessons', 'dist');
	whole.save('dist');
}
