import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { needsOf, type Catalog } from '../../app/worker/files/catalog.ts';
import type { Recording } from '../../core/world/recording.ts';

/** The catalog in the worker's script, which plugin.ts has put there as JSON. */
const CATALOG = /\{"names":.*?\]\]\}\}/;

/**
 * @param site a folder with the built page
 * @returns how many kB the worker requests ahead for a world, besides its own script
 */
export function kilobytesAhead(site: string): (recording: Recording) => number {
	const assets = join(site, 'assets');
	const script = existsSync(assets) && readdirSync(assets).find((name) => /^worker-.*\.js$/.test(name));
	const text = script && CATALOG.exec(readFileSync(join(assets, script), 'utf8'))?.[0];
	if (!text) return () => 0;
	const catalog = JSON.parse(text) as Catalog;
	const sizes: number[] = [];
	const sizeOf = (file: number): number =>
		(sizes[file] ??= gzipSync(readFileSync(join(assets, catalog.names[file]!))).length / 1000);
	return (recording) =>
		needsOf(catalog, recording)
			.flat()
			.reduce((sum, file) => sum + sizeOf(file), 0);
}
