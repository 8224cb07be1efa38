// @ts-check
// Builds the site into `dist`, unless it's up to date. `npm start` and the tests run this first. Pass --maps to include
// source maps.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE } from './cache.mjs';
import { fingerprint, TOOLS } from './fingerprint.mjs';

const SOURCES = ['src', 'lessons', 'editions', 'public', 'LICENSE', 'vite.config.ts', ...TOOLS];
const SETTINGS = ['SWARMLAB_URL', 'SWARMLAB_COMPRESS', 'NODE_ENV', 'BROWSERSLIST'];
const STAMP = join(CACHE, 'site.json');

const needsMaps = process.argv.includes('--maps');
// Fingerprint the sources before building, so that an edit during the build triggers a rebuild next time.
const inputs = [fingerprint(SOURCES), ...SETTINGS.map((name) => process.env[name])];
/** @param {boolean} hasMaps */
const stamp = (hasMaps) => JSON.stringify({ inputs, hasMaps, output: fingerprint(['dist']) });

if (existsSync(STAMP) && [stamp(true), stamp(needsMaps)].includes(readFileSync(STAMP, 'utf8'))) {
	console.log('The site in dist is up to date.');
} else {
	console.log("Building the site. This can take half a minute, and it's skipped next time if nothing has changed.");
	// Skip Vite's compatibility check for its native config loader, which takes seconds.
	process.env['VITE_CONFIG_NATIVE_IGNORE_WARNING'] = 'true';
	const { build } = await import('vite');
	try {
		await build({ logLevel: 'warn', build: { sourcemap: needsMaps, reportCompressedSize: false } });
	} catch (error) {
		console.error(error instanceof Error ? error.message : error);
		process.exit(1);
	}
	mkdirSync(CACHE, { recursive: true });
	writeFileSync(STAMP, stamp(needsMaps));
	console.log(`Built in ${Math.round(process.uptime())} s.`);
}
