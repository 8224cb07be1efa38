// @ts-check
// Builds the site into `dist`, unless it's up to date. `npm start` and the tests run this first.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE } from './cache.mjs';
import { fingerprint, TOOLS } from './fingerprint.mjs';

const SOURCES = ['src', 'lessons', 'editions', 'public', 'LICENSE', 'vite.config.ts', ...TOOLS];
const SETTINGS = ['SWARMLAB_URL', 'SWARMLAB_COMPRESS', 'NODE_ENV', 'BROWSERSLIST'];
const STAMP = join(CACHE, 'site.json');

// Fingerprint the sources before building, so that an edit during the build triggers a rebuild next time.
const inputs = [fingerprint(SOURCES), ...SETTINGS.map((name) => process.env[name])];
const stamp = () => JSON.stringify({ inputs, output: fingerprint(['dist']) });

if (existsSync(STAMP) && readFileSync(STAMP, 'utf8') === stamp()) {
	console.log('The site in dist is up to date.');
} else {
	console.log("Building the site. This can take half a minute, and it's skipped next time if nothing has changed.");
	// Skip Vite's compatibility check for its native config loader, which takes seconds.
	process.env['VITE_CONFIG_NATIVE_IGNORE_WARNING'] = 'true';
	const { build } = await import('vite');
	try {
		await build({ logLevel: 'warn', build: { reportCompressedSize: false } });
	} catch (error) {
		console.error(error instanceof Error ? error.message : error);
		process.exit(1);
	}
	mkdirSync(CACHE, { recursive: true });
	writeFileSync(STAMP, stamp());
	console.log(`Built in ${Math.round(process.uptime())} s.`);
}
