import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { messageOf } from '../../../src/core/drill/output/describe.ts';
import { userValuesIn } from '../../../src/core/drill/user-values.ts';
import { findingsOf, type Report } from '../../../src/core/drill/report.ts';
import { reportText } from '../../../src/core/drill/output/terminal-report.ts';
import { readRecording } from '../../../src/core/world/recording.ts';
import { drill as en } from '../../../src/languages/en/drill.ts';
import { drill as zh } from '../../../src/languages/zh-CN/drill.ts';
import { drilled } from './drilled.ts';

const stack = (service: string, rest = ''): string => `services:\n  a: {${service}}\n${rest}`;
const failing = (script: string): string => `image: alpine, command: [sh, -c, '${script}; exit 1']`;
const withFiles = (text: string, files: Record<string, string>): Report =>
	drilled(text, { read: (path) => files[path] }, 1);

/** Stacks that use a variable in a place where its value could leak into a message. */
const USES = [
	stack('image: redis, healthcheck: {test: [CMD, "redis-cli -a ${V} ping"], interval: 1s}'),
	stack('image: alpine, command: ["${V}"]'),
	stack(failing('${V}')),
	stack(`${failing(`echo ${'x'.repeat(230)}"$$V"`)}, environment: [V]`),
	stack(`${failing('echo "$$U" | tr a-z A-Z')}, environment: {U: "db://me:\${V}@db"}`),
	stack(`${failing('echo "$$V" | cut -c 2-10')}, environment: [V]`),
	stack('image: "example.com/app:${V}"'),
	stack('image: nginx, user: "${V}"'),
	stack('image: nginx, ports: ["${V}"]'),
	stack('image: nginx, deploy: {replicas: "${V}"}'),
	stack('image: alpine, volumes: ["/srv/${V}:/data"], env_file: "${V}.env", logging: {driver: "${V}"}'),
	stack('image: alpine, deploy: {placement: {constraints: ["node.labels.a == ${V}", "node.hostname == ${V}"]}}'),
	stack('image: alpine, networks: [net]', 'networks: {net: {external: true, name: "${V}"}}')
];
const SECRET = stack(`${failing('cat /run/secrets/key')}, secrets: [key]`, 'secrets: {key: {file: ./f}}');
const ENV_FILE = stack(`${failing('echo "$$V"')}, env_file: ./f`);
const FILES: [text: string, content: (value: string) => string][] = [
	[ENV_FILE, (value) => `V=${value}\r\n`],
	[ENV_FILE, (value) => `V: ${value}\n`],
	[ENV_FILE, (value) => `=${value}\n`],
	[SECRET, (value) => `first\n${value}\n`],
	[stack(`${failing('cat /key')}, configs: [key]`, 'configs: {key: {file: ./f}}'), (value) => `pass ${value}`],
	[stack(`${failing('. /a.sh')}, volumes: ["./f.sh:/a.sh"]`), (value) => `${value} now\n`]
];
const PLACES: ((value: string) => Report)[] = [
	...USES.map((text) => (value: string) => drilled(text, { variable: () => value }, 1)),
	...USES.map((text) => (value: string) => withFiles(text, { '.env': `V='${value}'\n` })),
	...FILES.map(
		([text, content]) =>
			(value: string) =>
				withFiles(text, { './f': content(value), './f.sh': content(value) })
	)
];

test('no part of a value reaches the report, wherever it comes from', async () => {
	const marker = fc.stringMatching(/^[qzjQZJ][qzjQZJ7]{11}$/);
	const glue = fc.constantFrom('', '-', ' ', '"', '\\', ';', ':', '/', '=', '$', '\t', 'ü', '.*');
	let [cases, quoted] = [0, 0];
	for (const [seed, plant] of PLACES.entries())
		await fc.assert(
			fc.property(marker, glue, marker, (first, between, second) => {
				const report = plant(first + between + second);
				const said = [en, zh].map((words) => [
					findingsOf(report).map((found) => messageOf(found, words)),
					report.assumptions.map((one) => words.assumptions[one.guess](one)),
					reportText(report, [{ name: 'compose.yaml', text: '' }], { isVerbose: true })
				]);
				const all = JSON.stringify([said, report], (key, value: unknown) => (key === 'recording' ? '' : value));
				expect(all).not.toMatch(/[qzj7]{5}/i);
				cases++;
				if (all.includes('${')) quoted++;
			}),
			{ seed, numRuns: Number(process.env['RUNS'] ?? 2), endOnFailure: true }
		);
	console.log(`${cases} drills in ${PLACES.length} places; ${quoted} of them quoted the value`);
	expect(quoted).toBeGreaterThan(cases * 0.8);
});

test.for<[string, Record<string, string>, string]>([
	[USES[0]!, { '.env': 'V=hunter2' }, 'redis-cli -a ${V} ping'],
	[USES[0]!, { '.env': 'V=42' }, 'redis-cli -a ${V} ping'],
	[ENV_FILE, { './f': 'V=!a b#' }, '“${V}”'],
	[stack(`${failing('printf %s "$$V" | base64')}, env_file: ./f`), { './f': 'V=hunter222' }, '“${V}”'],
	[SECRET, { './f': 'hunter2\n' }, '“${key}”'],
	[stack(`${failing('echo no 10.0.0.1 now')}, env_file: ./f`), { './f': 'A=10\nB=\nC=ow' }, '“no 10.0.0.1 now”']
])('replaces a value with its source, and keeps the rest of the text: %j with %j', ([text, files, said]) => {
	expect(messageOf(findingsOf(withFiles(text, files))[0]!, en)).toContain(said);
});

test("the path of a database file stays hidden if it's from an env_file", () => {
	const read = (path: string): string | undefined => (path === './f' ? 'DB=sqlite:////qzjqzj/a.db' : undefined);
	const findings = findingsOf(drilled(stack('image: acme/a, env_file: ./f'), { read }, 2));
	expect(findings).toMatchObject([{ cause: 'noVolume', name: 'DB' }]);
	expect(JSON.stringify(findings)).not.toContain('qzj');
});

test("the command that deploys the stack doesn't show values", () => {
	const { inputs } = withFiles(USES[1]!, { '.env': 'V=hunter2' }).runs[0]!.recording;
	expect(inputs.filter((input) => JSON.stringify(input).includes('hunter2'))).toMatchObject([{ type: 'file' }]);
});

test("a saved run lists the user's variables and files that it contains", () => {
	const saved = (report: Report): string => userValuesIn(readRecording(JSON.stringify(report.runs[0]!.recording)));
	expect(saved(withFiles(SECRET, { './f': 'hunter2' }))).toBe('./f');
	expect(saved(withFiles(USES[1]!, { '.env': 'V=hunter2\nUNUSED=1' }))).toBe('V');
	expect(saved(withFiles(SECRET, {}))).toBe('');
	expect(saved(withFiles(USES[1]!, {}))).toBe('');
});
