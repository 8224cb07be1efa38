import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

/** Matches a client or an image name that uses `localhost`. On real Docker, that means ::1, where ingress ports hang. */
const LOCALHOST = /\b(?:curl|wget|telnet|nc|redis-cli|ab|visitors) [^;|`]*\blocalhost\b|\blocalhost:5000\//;
/** Matches commands that don't run on a node: health checks run in their container, and the laptop isn't in the swarm. */
const ELSEWHERE = /--health-cmd|`healthcheck`|\bhealth: |\btest: curl|^laptop\$/;
/** Matches the sentences that warn about `localhost`. */
const WARNING = /\bhangs?\b|卡住/u;
/** The error index reproduces mistakes, and coverage.yaml describes other people's articles. */
const EXEMPT = /errors|coverage\.yaml/;

test('no lesson reaches a published port through localhost', () => {
	const paths = ['lessons', join('docs', 'lessons')]
		.flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)))
		.filter((path) => /\.(?:md|ya?ml|sh)$/.test(path) && !EXEMPT.test(path));
	const found = paths.flatMap((path) =>
		readFileSync(path, 'utf8')
			.split('\n')
			.filter((line) => LOCALHOST.test(line) && !ELSEWHERE.test(line) && !WARNING.test(line))
			.map((line) => `${path}: ${line}`)
	);
	// The article prints this command, so its step runs it that way, and warns that it can hang.
	expect(found).toEqual([`${join('lessons', 'quick-start-services', 'en.md')}: moby$ telnet localhost 6379`]);
	expect(paths.length).toBeGreaterThan(100);
});
