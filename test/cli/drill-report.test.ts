import { stripVTControlCharacters } from 'node:util';
import { afterEach, expect, test, vi } from 'vitest';
import { failsOn } from '../../src/cli/drill/fail-on.ts';
import { asJson } from '../../src/cli/drill/json.ts';
import { asSarif } from '../../src/cli/drill/sarif.ts';
import { outputStyleOf } from '../../src/cli/drill/terminal.ts';
import { assumption, finding, type Report, type Run } from '../../src/core/drill/report.ts';
import { finalStateOf } from '../../src/core/drill/output/final-state.ts';
import { reportText } from '../../src/core/drill/output/terminal-report.ts';
import { emptySwarm } from '../../src/core/drill/input.ts';
import { DEFAULT_ERA } from '../../src/core/era/era.ts';

afterEach(() => vi.unstubAllEnvs());

const TEXT = 'services:\n  web:\n    environment: [PASSWORD=hunter2]\n    deploy:\n      replicas: 1 # \x1b[2J\n';
const sources = [{ name: 'a.yaml', text: TEXT }];
const patched = [{ name: 'a.yaml', text: TEXT.replace('1 #', '2 #') }];
const [used, unused] = [assumption('network', { name: 'edge' }), assumption('secret', { name: 'key' })];
const error = finding('stopsFirst', 'error', 5, { service: 'web', count: 16, total: 80 });
const warning = { ...finding('noRollback', 'warning', 4, { service: 'web' }), restsOn: [used] };
const accepted = { ...finding('ignored', 'warning', 2, { name: 'build' }), accepted: 'For Compose.' };
const before: Run = {
	type: 'update',
	service: 'web',
	outcome: undefined,
	findings: [error, warning],
	visits: { served: 64, failed: 16, strip: [] },
	recording: emptySwarm(DEFAULT_ERA),
	from: 0
};
const after: Run = { ...before, findings: [], visits: { served: 80, failed: 0, strip: [] } };
const report: Report = {
	swarm: { managers: 3, workers: 2, cpus: 2, memory: 2, era: DEFAULT_ERA },
	runs: [before],
	fileFindings: [accepted],
	assumptions: [used, unused],
	patches: [{ service: 'web', sources: patched, proofs: [{ finding: error, before, after }] }],
	patched: { sources: patched, findings: [warning] }
};

test('findings come first, with their lines and patches, and the counts agree', () => {
	const text = reportText(report, sources);
	expect(text).toMatch(/^a\.yaml:5: error: 16 of 80 requests failed\. .*\]\n +2 \| +web:\n +4 \| +deploy:\n +> +5 \|/);
	expect(text).toMatch(
		/0 of 80 requests failed instead of 16\.\n.*\n.*\n +- +5 \| +replicas: 1.*\n +\+ +\| +replicas: 2/
	);
	expect(text.match(/^a\.yaml:\d+: \w+/gm)).toEqual(['a.yaml:5: error', 'a.yaml:4: warning']);
	expect(text).toContain("found 1 error and 1 warning. You've accepted 1 other finding.");
	expect(text).toContain('That leaves 0 errors and 1 warning.');
	for (const absent of ['hunter2', '\x1b']) expect(text).not.toContain(absent);
});

test("after --fix, a remaining finding isn't reported as fixed", () => {
	const heads = (findings: Report['fileFindings']): unknown =>
		reportText({ ...report, patched: { sources: patched, findings } }, sources, { isFixed: true }).match(
			/(?<=^a\.yaml:)\d: \w+/gm
		);
	expect(heads([])).toEqual(['5: fixed', '4: fixed']);
	expect(heads([error, warning])).toEqual(['5: improved', '5: error', '4: warning']);
});

test('details only appear in verbose mode, unless a finding depends on them', () => {
	const shown = (isVerbose: boolean): string[] =>
		['`edge`', '`key`', 'For Compose.', 'Updated `web`'].filter((one) =>
			reportText(report, sources, { isVerbose }).includes(one)
		);
	expect(shown(false)).toEqual(['`edge`']);
	expect(shown(true)).toHaveLength(4);
});

test('similar warnings share their advice, but each keeps its own line', () => {
	const fileFindings = [2, 3, 4].flatMap((line) => [
		finding('ignored', 'warning', line, { name: 'links' }),
		finding('unknownHint', 'warning', line, { name: `hint${line}`, detail: 'job' })
	]);
	const many = { ...report, runs: [after], fileFindings };
	const text = reportText(many, sources, { width: 120 });
	expect(text.match(/`(hint\d|job|links)`/g)).toEqual(['`hint2`', '`job`', '`hint3`', '`hint4`', '`links`']);
	expect(text).toContain('And 2 more: a.yaml:3, a.yaml:4');
	expect(
		reportText(many, sources).match(/^a\.yaml:\d: warning: .*(`job`|`links`|Same advice as at a\.yaml:2)/gm)
	).toHaveLength(4);
	expect(reportText(many, sources, { isVerbose: true }).match(/: warning: /g)).toHaveLength(6);
});

const stayed: Report = {
	...report,
	runs: [after],
	fileFindings: [
		{ ...finding('noRollback', 'warning', 2, { service: 'a' }), conditions: ['rollback'] },
		{ ...finding('noRollback', 'warning', 3, { service: 'b' }), conditions: ['rollback'] },
		finding('manualRollback', 'warning', 4, { service: 'db' })
	]
};

test.for([undefined, 120])('a warning that applies to several services is printed once, at width %s', (width) => {
	const text = reportText(stayed, sources, { width }).replace(/\s+/g, ' ');
	for (const once of [
		'The broken release stayed',
		'rollback: true',
		'`b` (a.yaml:3)',
		'`db` (a.yaml:4)',
		'Make a backup',
		'2 suggestions'
	])
		expect(text.split(once), once).toHaveLength(2);
});

const withFindings = (...fileFindings: Report['fileFindings']): Report => ({ ...stayed, fileFindings });

test('the most urgent error comes first, except in JSON', () => {
	const both = withFindings(
		finding('unnoticed', 'error', 2, { service: 'a' }),
		finding('noVolume', 'error', 4, { service: 'b' })
	);
	expect(reportText(both, sources, { width: 80 })).toMatch(/^Fix this first:\na\.yaml:4: error/);
	expect(reportText(both, sources)).toMatch(/^a\.yaml:4: error/);
	expect(asJson(both, sources, finalStateOf(both, sources))).toMatchObject({ findings: [{ line: 2 }, { line: 4 }] });
});

test.for([undefined, 80])(
	'conditions and assumptions are printed once, and each finding refers to them, at width %s',
	(width) => {
		const findings = (['stopsFirst', 'notReady'] as const).flatMap((cause) =>
			['a', 'b'].map((service) => ({
				...finding(cause, 'warning', 2, { service }),
				conditions: ['overlap' as const],
				restsOn: [assumption('unknownImage', { service, name: `acme/${service}`, count: 80 })]
			}))
		);
		const text = reportText(withFindings(...findings), sources, { width }).replace(/\s+/g, ' ');
		for (const once of ['only safe', 'stand-in', '`a` (port 80), `b` (port 80)'])
			expect(text.split(once), once).toHaveLength(2);
		expect(text.match(/First read note 1\. Assumed: see note 2\./g)).toHaveLength(2);
	}
);

test('while there are errors, warnings about releases are listed without advice, but those about data keep it', () => {
	const mixed = withFindings(error, ...stayed.fileFindings, finding('noVolume', 'warning', 3, { service: 'db' }));
	const text = reportText(mixed, sources);
	expect(text).toContain('Also for `b` (a.yaml:3), `db` (a.yaml:4).\n');
	expect(text).toContain('copy it into a named volume');
	expect(text).toContain('--verbose has advice for every warning');
	expect(text).not.toContain('failure_action');
	expect(reportText(mixed, sources, { isVerbose: true })).toContain('failure_action');
});

test('after --fix, JSON names the keys that have changed', () => {
	expect(asJson(report, sources, finalStateOf(report, sources, true))).toHaveProperty('changed', [
		{ file: 'a.yaml', keys: ['services.web.deploy.replicas'] }
	]);
});

test("JSON includes a suggestion's hint, and SARIF escapes braces by doubling them", () => {
	const now = finalStateOf(stayed, sources);
	expect(asJson(stayed, sources, now)).toHaveProperty('findings.1.suggestion.hints', { rollback: true });
	const sarif = JSON.stringify(asSarif([{ ...sources[0]!, bytes: new Uint8Array(), path: undefined }], now));
	expect(sarif).toContain('{{rollback: true}}');
	expect(sarif).toContain('{{accept: [no-answer]}}');
});

test.for([40, 80])('the report fits %i columns without splitting words, with or without colour', (width) => {
	const look = { width, isVerbose: true };
	const text = reportText(report, sources, look);
	expect(text.split('\n').filter((line) => line.length > width)).toEqual([]);
	expect(text.split(/\s+/).sort()).toEqual(reportText(report, sources, { isVerbose: true }).split(/\s+/).sort());
	const colored = reportText(report, sources, { ...look, isColored: true });
	expect(colored).toContain('\x1b[1;31merror:\x1b[0m');
	expect(stripVTControlCharacters(colored)).toBe(text);
});

test.for<[boolean, object, boolean]>([
	[true, {}, true],
	[false, {}, false],
	[true, { NO_COLOR: '1' }, false],
	[true, { TERM: 'dumb' }, false],
	[true, { FORCE_COLOR: '0' }, false],
	[false, { FORCE_COLOR: '1' }, true]
])('with isTTY %s and environment %j, colour is %s', ([isTTY, variables, isColored]) => {
	for (const [name, value] of Object.entries({ NO_COLOR: '', FORCE_COLOR: '', TERM: 'xterm', ...variables }))
		vi.stubEnv(name, value);
	expect(outputStyleOf({ isTTY, columns: 70, write: () => true })).toEqual({
		isColored,
		width: isTTY ? 70 : undefined
	});
});

test.for<[string[], boolean[]]>([
	[[], [true, false, true]],
	[['warning'], [true, true, true]],
	[['never'], [false, false, false]],
	[['bad-release-stays'], [false, true, true]],
	[
		['no-answer, error', 'bad-release-stays'],
		[true, true, true]
	]
])('--fail-on %j', ([values, failing]) => {
	expect([error, warning, finding('invalid', 'error', 1, {})].map(failsOn(values))).toEqual(failing);
});
