import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Matches the JavaScript chunks that the start page and a lesson's first commands need. */
const USED =
	/^assets\/(index|spare|worker|course-pages|cache-site|live-screens|addon|cluster-views|texts-en-cluster|extras|sim-(first|lists|tree|services|containers|all-programs|catalog|more-tools|explain-goal))-/;
const withoutHash = (name: string): string => name.replace(/-[\w-]{8}\.\w+$/, '');

/** Removes most assets from a site's files.json, to speed up offline caching. The server still serves them. */
export function shortenFileList(site: string): void {
	const read = (name: string): string => readFileSync(join(site, name), 'utf8');
	const files = Object.entries(JSON.parse(read('files.json')) as Record<string, string>);
	const used = new Set(files.map(([name]) => name).filter((name) => USED.test(name)));
	for (const name of used)
		for (const [, imported] of read(name).matchAll(/(?:from|import)"\.\/([^"]+\.js)"/g)) used.add(`assets/${imported}`);
	// A chunk's stylesheet has the same name as the chunk, with a different hash.
	const names = new Set([...used].map(withoutHash));
	const listed = files.filter(([name]) => !name.startsWith('assets/') || names.has(withoutHash(name)));
	writeFileSync(join(site, 'files.json'), JSON.stringify(Object.fromEntries(listed)));
}
