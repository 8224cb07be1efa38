import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

/** The sections that an expected.yaml may have. README.md says which test reads each of them. */
export const SECTIONS = [
	...(['courses', 'steps', 'editions', 'lessons', 'lessonCommands', 'notes', 'films', 'routes'] as const),
	...(['recordings', 'sessionLinks', 'classLinks', 'progress', 'storage'] as const),
	...(['marks', 'gradescope', 'attempts', 'classes'] as const),
	...(['postCommands', 'postFixes', 'scripts', 'programs', 'workflows', 'drills', 'sarif', 'patches'] as const),
	...(['resumed', 'databases', 'liveDatabases', 'addresses', 'readyPlans', 'anchors', 'figurePages', 'embeds'] as const)
];
type Section = (typeof SECTIONS)[number];

/** The folder with the examples that one version of Swarmlab has written. */
export class Release {
	constructor(readonly version: string) {}

	path(name: string): string {
		return join(import.meta.dirname, this.version, name);
	}

	read(name: string): string {
		return readFileSync(this.path(name), 'utf8');
	}

	json<T>(name: string): T {
		return JSON.parse(this.read(name)) as T;
	}

	/** Returns the entries of localStorage in a dump of a browser's storage. The oldest dump has nothing else. */
	localStorage(name: string): Record<string, string> {
		const dump = this.json<{ localStorage?: Record<string, string> }>(name);
		return dump.localStorage ?? (dump as Record<string, string>);
	}

	/** Returns the entry of links.json at a path such as `sessions/ship`, or the link in a file such as `./link.txt`. */
	link<T = string>(name: string): T {
		if (name.startsWith('./')) return this.read(name).trim() as T;
		const entry = name
			.split('/')
			.reduce((part, key) => (part as Record<string, unknown>)[key], this.json<unknown>('links.json'));
		if (entry === undefined) throw new Error(`${this.version}/links.json has no ${name}`);
		return entry as T;
	}

	get expected(): Partial<Record<Section, Record<string, unknown>>> {
		return parse(this.read('expected.yaml'), { merge: true }) as Release['expected'];
	}
}

/** All releases, the oldest first. */
export const RELEASES = readdirSync(import.meta.dirname, { withFileTypes: true })
	.flatMap((entry) => (entry.isDirectory() ? new Release(entry.name) : []))
	.sort((a, b) => a.version.localeCompare(b.version, 'en', { numeric: true }));

export interface Case<T> {
	release: Release;
	/** The case's key in its section: an example's path, a link's name, or a description. */
	name: string;
	expected: T;
}

/** Returns a section's cases from all releases, with titles for `it.each`. Throws if there are none. */
export function casesOf<T>(section: Section): [title: string, Case<T>][] {
	const cases = RELEASES.flatMap((release) =>
		Object.entries(release.expected[section] ?? {}).map(([name, expected]): [string, Case<T>] => [
			`${release.version}: ${name.replace(/^\.\//, '')}`,
			{ release, name, expected: expected as T }
		])
	);
	if (cases.length === 0) throw new Error(`No expected.yaml has a case in \`${section}\`.`);
	return cases;
}
