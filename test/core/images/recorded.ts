import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { marked } from './catalog/recording.ts';

export const RECORDINGS = join(import.meta.dirname, '../../support/data/proxies');

/** Returns the files that the recorded commands expect in /srv. */
export function givenFiles(): [path: string, text: string][] {
	const folder = join(RECORDINGS, 'files');
	const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
		statSync(join(folder, name)).isFile()
	);
	return names.map((name) => [`/srv/${name}`, readFileSync(join(folder, name), 'utf8')]);
}

/** Returns true if a command defines a shell function, which must stay available to later commands. */
export const isDefinition = (command: string): boolean => /^\w+\(\) \{/.test(command);

/** Replacements that mask output that differs from run to run. */
const VARYING: readonly (readonly [RegExp, string])[] = [
	[/\r/g, ''],
	[/\x1b\[\d+m/g, ''],
	[
		/\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d|\d{4}-\d\d-\d\dT[\d:.]+Z|\w{3}, \d\d \w{3} \d{4} [\d:]+ GMT|\d\d\/\w{3}\/\d{4}:[\d:.]+/g,
		'TIME'
	],
	[/\d+#\d+: (\*\d+ )?/g, 'PID: '],
	[/(?<=^\[[A-Z]+\] +)\(\d+\)/gm, '(PID)'],
	[/(?<=^etag: ).*/gim, 'TAG'],
	[/\b\d+ms\b/g, 'Nms']
];

/**
 * Normalizes output for comparison. It sorts HTTP headers and drops Connection, because our servers always send
 * Content-Length last, and only send Connection when closing.
 */
export function comparable({ stdout, stderr, code }: { stdout: string; stderr: string; code: number }): string[] {
	const plain = (text: string): string =>
		VARYING.reduce((result, [pattern, word]) => result.replace(pattern, word), text).replace(
			/(?<=^HTTP\/.*\n)(.+\n)+/gm,
			(head) =>
				head
					.split(/(?<=\n)/)
					.filter((line) => !/^connection:/i.test(line))
					.sort()
					.join('')
		);
	return marked({ stdout: plain(stdout), stderr: plain(stderr), code });
}
