import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { messageOf } from '../../../src/core/drill/output/describe.ts';
import { variablesIn } from '../../../src/core/drill/checks/attach-assumptions.ts';
import { SourceRedactor } from '../../../src/core/redaction/source-redactor.ts';
import { placeOfLine } from '../../../src/core/drill/output/lines.ts';
import type { DrillInput } from '../../../src/core/drill/input.ts';
import { readStackFile } from '../../../src/core/drill/stack/stack-file.ts';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { eraOf } from '../../../src/core/era/eras.ts';
import { drill as en } from '../../../src/languages/en/drill.ts';
import { drill as zh } from '../../../src/languages/zh-CN/drill.ts';
import { orderOf } from './drilled.ts';

const read = (text: string, more: Partial<DrillInput> = {}): ReturnType<typeof readStackFile> =>
	readStackFile(orderOf(text, more), eraOf(DEFAULT_ERA), new SourceRedactor(text));
const beside = (files: Record<string, string>): Partial<DrillInput> => ({ read: (path) => files[path] });
const APP = 'services:\n  app:\n    image: me/app\n';

describe('hints', () => {
	test("the manual's example", () => {
		const { file, findings } = read(/```yaml\n(services:[^`]*)/.exec(readFileSync('docs/drill.md', 'utf8'))![1]!);
		expect(findings).toEqual([]);
		const accept = new Map([['single-point-of-failure', 'Only our own team uses it.']]);
		expect(Object.fromEntries(file!.hints)).toEqual({
			'': { accept: new Map([['ignored-key', '']]) },
			api: { healthcheck: {}, startsMs: 40_000, data: ['/srv/uploads'], accept },
			migrate: { job: true }
		});
	});

	test("the most specific and latest hint wins, and a reason doesn't reveal a variable's value", () => {
		const text = `${APP}    x-swarmlab: {job: false, alone: true, accept: {no-answer: $V}}
x-swarmlab: {services: {app: {job: true, starts: $V}}}`;
		const overrides = [{ name: 'b', text: 'x-swarmlab: {services: {app: {alone: false, accept: data-split}}}' }];
		expect(read(text, { overrides, variable: () => '1m30s' }).file!.hints.get('app')).toEqual({
			job: false,
			alone: false,
			startsMs: 90_000,
			accept: new Map(Object.entries({ 'no-answer': '$V', 'data-split': '' }))
		});
	});

	test.for<[string, number, string]>([
		['    x-swarmlab:\n      jbo: true', 5, '`job`'],
		['    x-swarmlab:\n      constructor: true', 5, '`job`'],
		['    x-swarmlab:\n      job: maybe', 5, '`false`'],
		['    x-swarmlab:\n      starts: 40', 5, '`40s`'],
		['    x-swarmlab:\n      starts: 2h', 5, '10'],
		['    x-swarmlab:\n      data: [files]', 5, '/srv/files'],
		['    x-swarmlab:\n      accept:\n        - no-answer\n        - data-lost', 7, '`data-left-behind`'],
		['    x-swarmlab:\n      accept:\n        no-answer: false', 6, '[ignored-key]'],
		['    x-swarmlab: job', 4, '`starts`'],
		['    x-swarm-lab: {job: true}', 4, '`x-swarmlab`'],
		['x-swarmlab:\n  job: true', 5, '`services`'],
		['x-swarmlab:\n  services:\n    ap: {job: true}', 6, '`app`']
	])('the error for %j gives the line and the allowed values', ([hint, line, allowed]) => {
		const { file, findings } = read(APP + hint);
		expect(file).toBeDefined();
		expect(findings).toMatchObject([{ kind: 'invalid-hint', level: 'warning', line }]);
		for (const words of [en, zh]) expect(messageOf(findings[0]!, words)).toContain(allowed);
	});

	// The expected results come from `docker stack config` of Docker 28.2.2.
	test.for<[string, number[]]>([
		['3.3', [4, 5]],
		['3.4', [4]],
		['3.6', [4]],
		['3.7', []],
		['3', []]
	])('version %s refuses the lines %j', ([version, lines]) => {
		const { findings } = read(`${APP}    x-swarmlab: {}\nx-swarmlab: {}\nversion: "${version}"`);
		expect(findings).toMatchObject(lines.map((line) => ({ cause: 'hintVersion', kind: 'invalid-file', line })));
	});

	test('the error for a misplaced hint says where it belongs', () => {
		const { findings } = read(`${APP}    deploy:\n      x-swarmlab: {}`);
		expect(findings).toMatchObject([{ kind: 'invalid-file', line: 5 }]);
		expect(messageOf(findings[0]!, en)).toContain('beside `image`');
	});
});

const DOCKERFILE = `ARG BASE=node:22
FROM $BASE AS base
ARG PORT=3000
ENV FILES=/srv/files
EXPOSE $PORT 53/udp
FROM base AS Dev
EXPOSE 9229
HEALTHCHECK NONE
FROM base
VOLUME ["$FILES/"]
HEALTHCHECK --interval=5s \\
  CMD ["./check"]
`;
const LAST = { ports: [3000], volumes: ['/srv/files'], healthcheck: { test: ['CMD', './check'], interval: 5e9 } };

test.for<[string, object]>([
	['app/', LAST],
	['{context: app, args: {PORT: 81}}', { ...LAST, ports: [81] }],
	['{context: app, target: dev}', { ports: [3000, 9229], healthcheck: false }],
	['{context: app, target: base}', { ports: [3000], healthcheck: false }],
	['{context: app, target: base, args: [BASE=me/base]}', { ports: [3000] }],
	['app\n    x-swarmlab: {healthcheck: false}', { ...LAST, healthcheck: false }],
	['app\n    x-swarmlab: {healthcheck: true}', LAST],
	['{context: app, target: nosuch}', {}],
	['{context: app, dockerfile: broken}', {}],
	['elsewhere', {}]
])('the Dockerfile of build: %s', ([build, hints]) => {
	const files = beside({ 'app/Dockerfile': DOCKERFILE, 'app/broken': 'FORM x' });
	expect(read(`${APP}    build: ${build}`, files).file!.hints.get('app')).toEqual(hints);
});

describe('variables', () => {
	const valueOf = (more: Partial<DrillInput>): string | undefined =>
		read(`${APP}    environment: [V]`, more).file!.variables.values.get('V');

	test.for([
		['export V = a b # comment', 'a b'],
		['V=a#b', 'a#b'],
		['V="a # \\"b\\"\\n" # comment', 'a # "b"\n'],
		["A=1\nV='$A\nb'", '$A\nb'],
		['A=1\r\nV=${B:-${C:-$A}}-${A:+set}\r\n', '1-set'],
		['V="\\$A $$A"', '$A $A'],
		['V="\\0101"', 'A'],
		['V: a', 'a']
	])('.env has %j', ([text, value]) => expect(valueOf(beside({ '.env': text! }))).toBe(value));

	test('named files replace .env, later ones build on earlier ones, and the environment wins', () => {
		const order = { ...beside({ '.env': 'B=no', a: 'A=1\nV=no', b: 'V=$A$B' }), envFiles: ['a', 'b'] };
		expect(valueOf(order)).toBe('1');
		expect(valueOf({ ...order, variable: () => 'shell' })).toBe('shell');
	});
});

const summaryOf = (text: string, more?: Partial<DrillInput>): string[] =>
	read(text, more).findings.map(({ line, cause, name, detail }) => `${line} ${cause} ${name} ${detail}`.trim());

describe('values that YAML changes', () => {
	const withValue = (value: string): string[] => summaryOf(`${APP}    environment:\n      V: ${value}\n`);

	// The results come from `docker stack config` of Docker 28.2.2.
	test.for([
		['0000', 'Number V 0'],
		['0123', 'Number V 83'],
		['0189', 'Number V 189'],
		['+41791234567', 'Number V 41791234567'],
		['0x1F', 'Number V 31'],
		['0x20000000000001', 'Number V 9007199254740993'],
		['0b101', 'Number V 5'],
		['1_000', 'Number V 1000'],
		['1.10', 'Number V 1.1'],
		['8.0', 'Number V 8'],
		['.5', 'Number V 0.5'],
		['123e45', 'Number V 1.23e+47'],
		['1000000.5', 'Number V 1.0000005e+06'],
		['123456789012345678901234567890', 'Number V 1.2345678901234568e+29'],
		['2024-01-15', 'Date V 2024-01-15 00:00:00 +0000 UTC'],
		['null', 'Null V null'],
		['~', 'Null V ~'],
		['#ff0000', 'Syntax V #'],
		['!secret', 'Syntax V !'],
		['&secret', 'Syntax V &'],
		['"C:\\new"', 'Escape V'],
		['"\\bword\\b"', 'Escape V']
	])('%s is reported', ([value, result]) => expect(withValue(value!)).toEqual([`5 readAs${result}`]));

	test('values that arrive as they are written, or as they are meant, are not reported', () => {
		const values = String.raw`0|-1|8080|1.5|1.2.3|9007199254740993|12e4567|0o|yes|off|22:22|2024-13-45|"0000"|'1.10'|!!str 0123||# from the shell|a # b|a#b|&name text|"a\nb"|"C:\\new"|'C:\new'`;
		expect(values.split('|').flatMap(withValue)).toEqual([]);
	});

	test('they are found under every key that Docker uses, also through anchors', () => {
		const text = `x-common: &common {A: 010, B: 010}
x-unused: {environment: {A: 010}}
services:
  app:
    image: me/app
    build: {context: ., labels: {a: 1.10}}
    environment: {<<: *common, B: "010"}
    logging: {options: {tag: 1.10}}
    secrets: [{source: s, mode: 0440}, {source: s, target: b, mode: 420}, {source: s, target: c, mode: 400}]
    deploy: {replicas: 02, labels: {v: 1.0}}
    ulimits: {nofile: 010}
secrets: {s: {file: s}}
volumes: {v: {driver_opts: {mode: 0755}}}
`;
		expect(summaryOf(text)).toEqual([
			'6 ignored build',
			'1 readAsNumber A 8',
			'8 readAsNumber tag 1.1',
			'9 decimalMode mode 400',
			'10 readAsNumber v 1',
			'11 readAsOctal nofile 8',
			'13 readAsNumber mode 493'
		]);
	});

	test('a value that a later file replaces is not reported', () => {
		const overrides = [{ name: 'b', text: 'services: {app: {environment: {A: "01", C: 03}}}' }];
		expect(summaryOf(`${APP}    environment: {A: 01, B: 02}`, { overrides })).toEqual([
			'4 readAsNumber B 2',
			'5 readAsNumber C 3'
		]);
	});
});

test.for<[string, boolean, Partial<DrillInput>?]>([
	['hostname: $V', true],
	['hostname: ${V:?}', true],
	['hostname: ${V:-other}', true],
	['environment: [V]', true],
	['hostname: $V', false, { variable: () => 'exported' }],
	['hostname: $V', false, { envFiles: ['.env'] }],
	['hostname: ${V:-one}', false],
	['hostname: a$EMPTY', false],
	['hostname: $$V', false],
	['env_file: .env', false],
	['x-note: $V', false]
])("whether %s needs the .env that Docker doesn't read: %s", ([key, isNeeded, more]) => {
	const found = summaryOf(`${APP}    ${key}`, { ...beside({ '.env': 'V=one\nEMPTY=' }), ...more });
	expect(found).toEqual(isNeeded ? ['4 unreadEnvFile V'] : []);
});

test.for<[string, number, string]>([
	[`version:\u00a0"3.8"\n${APP}`, 1, 'U+00A0'],
	[`${APP}\u00a0   user: me\n`, 4, 'U+00A0'],
	[`${APP}    us\u200ber: me\n`, 4, 'U+200B'],
	[`${APP}\tuser: me\n`, 4, 'U+0009'],
	[`${APP}    user：me\n`, 4, 'U+FF1A'],
	[`${APP}    ports: [“80:80”]\n`, 4, 'U+201C'],
	[`${APP}    hostname: a\u00a0b\n    imag: x\n`, 5, 'Additional property imag']
])('%j is refused because of line %i', ([text, line, said]) => {
	const { findings } = read(text);
	expect(findings).toMatchObject([{ kind: 'invalid-file', level: 'error', line }]);
	for (const words of [en, zh]) expect(messageOf(findings[0]!, words)).toContain(said);
});

describe('several files', () => {
	const BASE = `${APP}    command: echo $$HOME $V\n    volumes:\n      - ./conf:/conf\n    deploy:\n      replicas: 2\n`;
	const both = (text: string) => {
		const overrides = [{ name: 'b', text }];
		const place = (counted: number): string => {
			const { source, line } = placeOfLine([{ name: 'a', text: BASE }, ...overrides], counted);
			return `${source.name}:${line}`;
		};
		return { ...read(BASE, { overrides, variable: () => 'p$w' }), place };
	};

	test('are merged into one equivalent file, and keys keep their line numbers', () => {
		const { file, place } = both('services:\n  app:\n    volumes:\n      - /srv:/data\n    deploy:\n      replicas: 3');
		expect(file!.loaded.services.get('app')).toMatchObject({
			command: ['echo', '$HOME', 'p$w'],
			deploy: { replicas: 3 }
		});
		expect(read(file!.text).file!.loaded).toEqual(file!.loaded);
		expect(file!.text).toContain('source: ./conf');
		const keys = [[''], ['image'], ['healthcheck'], ['deploy.replicas'], ['volumes', './conf'], ['volumes', '/srv']];
		expect(keys.map(([key, word]) => place(file!.lineOf('app', key, word))).join(' ')).toBe('a:2 a:3 a:2 b:6 a:6 b:4');
	});

	test('a guessed variable is still reported as a guess, unless a later file replaces it', () => {
		const text = `${APP}    user: $WHO\n    volumes: ["$DATA:/z", "$OLD:/m"]\n    deploy: {replicas: $N}`;
		const { file } = read(text, {
			overrides: [{ name: 'b', text: `${APP}    user: me\n    volumes: [/m:/m, /a:/a]` }]
		});
		const keys = ['deploy.replicas', 'user', 'volumes.0', 'volumes.1', 'volumes.2'];
		expect(keys.map((key) => variablesIn(file!, 'app', key).map(({ name }) => name))).toEqual([
			['N'],
			[],
			[],
			[],
			['DATA']
		]);
	});

	test.for([
		['services:\n  app:\n    imag: x', 'b:3', 'Additional property imag'],
		['services:\n  app:\n    networks:\n      - nosuch', 'b:4', 'undefined network'],
		['services:\n  other: {}', 'b:2', 'no image'],
		['\nversion: "3.8"', 'b:2', 'version mismatched'],
		['services:\n  app:\n    links: [app]', 'b:3', 'ignores `links`'],
		['services:\n  app: a: b', 'b:2', 'mapping values']
	])('%j has a finding at %s', ([text, where, said]) => {
		const { findings, place } = both(text!);
		expect(findings.map((found) => [place(found.line), messageOf(found, en)])).toEqual([
			[where, expect.stringContaining(said!)]
		]);
	});
});
