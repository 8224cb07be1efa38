import { runInNewContext, runInThisContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { globalName, LOADER } from '../../../src/app/worker/files/catalog.ts';
import { Loader } from '../../../src/app/worker/files/loader.ts';
import { minified } from '../../../src/nodejs/syntax.ts';
import { groupByUse } from '../../../src/nodejs/worker-files/group.ts';
import { Linker } from '../../../src/nodejs/worker-files/linker.ts';
import type { Definition, Program } from '../../../src/nodejs/worker-files/program.ts';
import { takeApart } from '../../../src/nodejs/worker-files/take-apart.ts';

/** Makes a function long enough to be moved. */
const LONG = `/* ${'.'.repeat(100)} */`;

/** Each has its modules, of which the last one calls `report`. */
const PROGRAMS: Readonly<Record<string, readonly string[]>> = {
	'functions, constants and names that hide them': [
		`const ONE = 1; const table = { ONE, twice };
		function twice(A0, { B0 = ONE } = {}, ...rest) { const table = 2; return A0 * table + B0 + rest.length; }
		function* count(n) { if (n > 0) { yield n; yield* count(n - 1); } }
		function own() { return [this === undefined, arguments.length]; }`,
		'report(table.twice(3), table.ONE, [...count(3)], own(1, 2), table.twice === twice, ONE.toFixed(1));'
	],
	'classes with methods in other files': [
		`var Base = class Base { static made; #secret = 7; size = 1;
			copy() { ${LONG} return new Base(); }
			tell() { ${LONG} return this.#secret; }
			*all(...more) { ${LONG} yield this.size; yield* more; }
			get double() { ${LONG} return this.size * 2; } };
		var Derived = class extends Base { tell() { ${LONG} return super.tell() + 1; } };
		var Early = class Early { static one = new Early().value(); value() { ${LONG} return 1; } };`,
		`report(new Derived().tell(), new Base().copy() instanceof Base, [...new Derived().all(2)], new Base().double);
		report(Object.keys(Base.prototype), Object.assign(new Base(), { copy: 3 }).copy, Early.one);`
	],
	'functions within values, and functions that are objects': [
		`const command = { name: 'ls', *run(a) { ${LONG} yield this.name + a; }, get it() { ${LONG} return 1; },
			list: [(b) => { ${LONG} return b + 1; }] };
		function Old() { this.is = 'old'; }
		function two(a, b) { return a + b; }`,
		'report([...command.run(1)], command.it, command.list[0](1), new Old().is, two.length);'
	],
	messages: [
		`function* say(name) { let i = 0; const keys = { 'a key that is long enough to be moved': 1 };
			yield 'a message that is long enough to be moved';
			yield \`no such \\\`thing\\\` as \${name} in \${i++, i} or \${yield \`another place, which has \${i} things\`}\\n\`;
			return[keys, String.raw\`a template with a tag is left \\alone\`, typeof'a string right after a keyword']; }`,
		`const said = say('web');
		report(said.next(), said.next(), said.next('there'), said.next());`
	],
	'a library that fills its tables with statements': [
		`var Token; (function (Token) { Token[(Token.End = 0)] = 'End'; })(Token || (Token = {}));
		const ends = []; let count = 0; const [A, B] = [1, 2];
		for (let i = 0; i < 3; i++) ends[i] = i + Token.End;
		function next() { return ++count; }
		function reset() { count = 10; }`,
		'reset(); report(next(), ends, Token[0], A + B);'
	]
};

function programOf(modules: readonly string[]): Program {
	const starts = modules.map((_, i) => ({ path: `${i}.ts`, at: modules.slice(0, i).join('').length }));
	return takeApart(modules.join(''), starts);
}

/** Starts the first file, as the worker does. */
function run(program: Program, groups: Definition[][], isThere: () => boolean = () => true) {
	const linker = new Linker(groups, minified);
	const scripts = groups.map((_, file) => linker.file(file, file === 0 ? program.start : []));
	const requested: string[] = [];
	let now = 0;
	const loader = new Loader(
		{ names: scripts.map((_, file) => String(file)), counts: linker.counts, needs: {} },
		{
			now(name) {
				requested.push(name);
				if (!isThere()) throw new Error('no network');
				runInThisContext(scripts[Number(name)]!);
			},
			soon: () => Promise.reject(new Error('no network')),
			clock: () => (now += 100)
		}
	);
	const reported: unknown[] = [];
	Object.assign(globalThis, { [LOADER]: loader, report: (...values: unknown[]) => reported.push(values) });
	runInThisContext(scripts[0]!);
	return { reported, requested, loader };
}

const apart = ({ definitions }: Program): Definition[][] => [[], ...definitions.map((definition) => [definition])];

describe.each(Object.entries(PROGRAMS))('%s', (_, modules) => {
	const expected: unknown[] = [];
	runInNewContext(`'use strict';${modules.join('')}`, { report: (...values: unknown[]) => expected.push(values) });

	it('does the same in one file, and with a file for each definition', () => {
		const program = programOf(modules);
		expect(expected).not.toEqual([]);
		expect(JSON.stringify(run(program, [program.definitions]).reported)).toBe(JSON.stringify(expected));
		const { reported, requested } = run(program, apart(program));
		expect(JSON.stringify(reported)).toBe(JSON.stringify(expected));
		expect(requested.length).toBeGreaterThan(2);
		expect(new Set(requested).size).toBe(requested.length);
	});
});

describe('the loader', () => {
	const program = programOf([
		`function used() { return 1; } function unused() { return 2; }
		const table = { used, unused }; const other = [3];
		function careless() { try { return other[0]; } catch { return 'caught'; } }`,
		'report(table.used(), careless);'
	]);
	const namesOf = (files: readonly string[]): string[] => files.map((file) => apart(program)[+file]![0]!.name);

	it("doesn't load a function that's only mentioned", () => {
		expect(namesOf(run(program, apart(program)).requested)).toEqual(['table', 'used']);
	});

	it('asks once more for a file, and counts the wait', () => {
		let attempts = 0;
		const { requested, loader } = run(program, apart(program), () => attempts++ > 0);
		expect(namesOf(requested)).toEqual(['table', 'table', 'used']);
		expect([loader.failure, loader.blockedMs > 1000]).toEqual([undefined, true]);
	});

	it('remembers a failure that the program has caught, and loads the file when it is needed again', () => {
		let isOnline = true;
		const { definitions } = program;
		const groups = [
			definitions.filter(({ name }) => name !== 'other'),
			definitions.filter(({ name }) => name === 'other')
		];
		const { reported, loader } = run(program, groups, () => isOnline);
		const [[, careless]] = reported as [[number, () => unknown]];
		isOnline = false;
		expect(careless()).toBe('caught');
		expect(loader.failure?.message).toMatch(/^Couldn't load a part of the simulation/);
		isOnline = true;
		expect(careless()).toBe(3);
	});
});

it('has a name for each number that is no keyword, and no global of its own', () => {
	const names = Array.from({ length: 19_000 }, (_, number) => globalName(number));
	expect(new Set(names).size).toBe(names.length);
	expect(names.filter((name) => !/^[a-zA-Z$_][A-Z\d$]\d?$/.test(name))).toEqual([]);
});

it('groups definitions by who needs them', () => {
	const definition = (name: string, size: number): Definition => ({
		name,
		module: 'core/a.ts',
		kind: 'function',
		code: ['x'.repeat(size)]
	});
	const all = [
		definition('shared', 50_000),
		definition('small', 100),
		definition('first', 30_000),
		definition('second', 30_000),
		definition('rare', 100)
	];
	const use = (...names: string[]) => ({
		weight: 1,
		definitions: new Set(all.filter(({ name }) => names.includes(name)))
	});
	const groups = groupByUse(all, [use('shared', 'first', 'small'), use('shared', 'second'), use('shared', 'small')]);
	expect(groups.map((group) => group.map(({ name }) => name))).toEqual([
		['shared', 'small'],
		['first'],
		['second'],
		['rare']
	]);
});
