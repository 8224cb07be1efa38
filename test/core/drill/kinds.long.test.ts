import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { emptySwarm } from '../../../src/core/drill/input.ts';
import { CAUSES, findingsOf, hasErrors } from '../../../src/core/drill/report.ts';
import { drilled, expected, found, STACKS, stackText } from './drilled.ts';
import { byTier } from '../../support/tiers.ts';

const FILES = readdirSync(STACKS).filter((name) => name.endsWith('.yaml'));

test.for(FILES)('reports exactly the findings that the comments in %s list', (name) => {
	const text = stackText(name);
	const report = drilled(text);
	expect(found(report)).toEqual(expected(text));
	if (name.includes('repaired')) expect(hasErrors(findingsOf(report))).toBe(false);
	else expect(FILES).toContain(name.replace('.yaml', '.repaired.yaml'));
});

test('every kind of finding that a run can report has a stack file', () => {
	const kinds = new Set(FILES.flatMap((name) => expected(stackText(name))).map((one) => one.split(' ')[2]));
	console.log(`${FILES.length} stack files with ${kinds.size} kinds`);
	const others = new Set(Object.values(CAUSES).flatMap(([kind]) => (kinds.has(kind) ? [] : kind)));
	expect([...others]).toEqual(['invalid-hint', 'invalid-file', 'unread-env-file', 'missing-on-swarm']);
});

test.for(byTier([1], [1, 2]))('a well-built blog with a pinned database has no error, with seed %i', (seed) => {
	const report = drilled(stackText('well-built.yml'), { swarm: emptySwarm('29', undefined, seed) });
	expect(found(report)).toEqual([
		'15 warning single-point-of-failure db',
		'3 warning data-left-behind blog',
		'9 warning update-drops-requests db'
	]);
});

test('a stack that depends on private resources starts, and the report lists each guess', () => {
	const report = drilled(stackText('from-the-field.yml'), {}, 1);
	expect(report.runs[0]!.findings.map(({ cause, name }) => `${cause} ${name}`)).toEqual([
		'localPath ./certs',
		'localPath ./'
	]);
	const guesses = report.assumptions.map(({ guess, name, service }) => `${guess} ${name || service}`);
	expect(guesses).toEqual(
		expect.arrayContaining([
			'variable REGISTRY',
			'envFile db.env',
			'content ./nginx.conf',
			'path ./certs',
			'network public',
			'label pg=true',
			'constraint node.platform.arch == aarch64',
			'shared uploads',
			'shared /mnt/gluster/x',
			'logging loki',
			'built registry.example.com/api:latest',
			'unknownJob acme/migrate',
			'cannotRun nginx:1.27-alpine',
			'cannotRun node:22-alpine',
			'proxy script'
		])
	);
	// PostgreSQL was given a password, so the drill must be able to run the image instead of substituting a placeholder.
	expect(guesses).not.toContain('cannotRun postgres:16-alpine');
});
