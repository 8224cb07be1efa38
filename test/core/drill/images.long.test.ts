// Tests fire drills on images from public stack files, each deployed with a port but no other settings. Many images can't
// start without settings, and the drill must report why.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { messageOf } from '../../../src/core/drill/output/describe.ts';
import { findingsOf } from '../../../src/core/drill/report.ts';
import { drill as words } from '../../../src/languages/en/drill.ts';
import { drilled } from './drilled.ts';

const SETS = Object.entries(
	JSON.parse(readFileSync('test/real/field/images-by-stack.json', 'utf8')) as Record<string, string[]>
);

test.for(SETS)('%s', ([, images]) => {
	const services = images.map((image, i) => `  s${i}:\n    image: ${image}\n    ports: ["${8000 + i}:80"]\n`);
	const report = drilled(`services:\n${services.join('')}`);
	const findings = findingsOf(report);
	for (const [i, image] of images.entries()) {
		const failure = findings.find(({ service, kind }) => service === `s${i}` && kind === 'never-starts');
		const tests = report.runs.filter(({ service }) => service === `s${i}`).map(({ type }) => type);
		expect(tests, image).toEqual(failure ? [] : ['update', 'release', 'power']);
		// Only consul may be reported as missing, because its official image no longer has a `latest` tag.
		expect(image === 'consul' ? ['noImage'] : ['exits', 'ends', undefined], image).toContain(failure?.cause);
	}
	for (const one of findings) {
		expect(messageOf(one, words)).not.toMatch(/undefined|NaN|``|does not simulate|the limit is/);
		if (one.service !== '') expect(Math.floor((one.line - 2) / 3)).toBe(Number(one.service.slice(1)));
	}
});

test('there are image sets', () => {
	console.log(`${SETS.length} image sets`);
	expect(SETS.length).toBeGreaterThanOrEqual(26);
});
