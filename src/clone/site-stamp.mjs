// @ts-check
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { CACHE } from './cache.mjs';
import { fingerprint, PROJECT, TOOLS } from './fingerprint.mjs';

const SOURCES = ['src', 'lessons', 'public', 'LICENSE', 'vite.config.ts', ...TOOLS];

/**
 * Records which sources a site was built from. Create the stamp before building, so that an edit during the build
 * counts as a change. Each folder has its own record, so that a build elsewhere leaves this one valid.
 * @param {string} name
 * @param {readonly unknown[]} settings other inputs of the build
 * @returns {{ matches(site: string): boolean, save(site: string): void }} both take the site's folder
 */
export function siteStamp(name, settings = []) {
	/** @param {string} site */
	const fileOf = (site) =>
		join(CACHE, `${name}-${createHash('sha256').update(resolve(PROJECT, site)).digest('hex').slice(0, 8)}.json`);
	const inputs = [fingerprint(SOURCES), ...settings];
	/** @param {string} site */
	const text = (site) => JSON.stringify({ inputs, output: fingerprint([site]) });
	return {
		matches: (site) => existsSync(fileOf(site)) && readFileSync(fileOf(site), 'utf8') === text(site),
		save(site) {
			mkdirSync(CACHE, { recursive: true });
			writeFileSync(fileOf(site), text(site));
		}
	};
}
