import { runInNewContext, runInThisContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { globalName, LOADER } from '../../../src/app/worker/files/catalog.ts';
import { Loader } from '../../../src/app/worker/files/loader.ts';
import { createRng } from '../../../src/core/sim/rng.ts';
import { minified } from '../../../src/nodejs/syntax.ts';
import { groupByUse } from '../../../src/nodejs/worker-files/group.ts';
import { Linker } from '../../../src/nodejs/worker-files/linker.ts';
import type { Definition, Program } from '../../../src/nodejs/worker-files/program.ts';
import { takeApart } from '../../../src/nodejs/worker-files/take-apart.ts';

/** Makes a function long enough to be moved. */
const LONG = `/* ${'.'.repeat(100)} */`;

/** Makes a branch large enough to be moved. */
const BIG = `[${Array.from({ length: 20 }, (_, i) => i).join()}]`;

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
	'branches that return, throw, jump and yield': [
		`function sort(n, list) { if (n < 0) { ${BIG}; throw new Error('negative'); }
			if (n > 5) { ${BIG}; if (n > 7) return 'huge'; list.push('large'); } else if (n > 3) list.push(n, ${BIG}.length);
			for (const m of [1, 2, 3, 4]) { if (m === n) { list.push('at', m, ${BIG}[m]); continue; }
				if (m > n) { ${BIG}; if (m > 2) break; } list.push(m); }
			switch (n) { case 1: list.push('one', ${BIG}[1]); case 2: list.push('two', ${BIG}[2]); break; default: ${BIG}; return list; }
			outer: for (const a of [1, 2]) for (const b of [1, 2]) { if (b === 2) { ${BIG}; continue outer; } list.push(a, b); }
			return n > 1 ? [...list, ${BIG}[n]] : n && [${BIG}[n], list]; }
		function* talk(name) { try { const said = name ? [yield name, ${BIG}[1]] : 0; if (said) { ${BIG}; return yield said; } }
			catch (error) { ${BIG}; yield error; } finally { if (name) { ${BIG}; yield 'bye'; } } }`,
		`for (const n of [-1, 0, 1, 2, 4, 6, 8]) try { report(sort(n, [])); } catch (error) { report(error.message); }
		for (const end of ['next', 'throw', 'return']) { const one = talk('a'); report(one.next(), one[end]('b'), one.next('c'), one.next()); }`
	],
	'branches whose variables change, or have no value yet': [
		`function count(isOn) { let n = 0; let seen = 0; const later = []; const raise = () => n++;
			if (isOn) { ${BIG}; raise(); report(n); } if (isOn) { ${BIG}; seen = 1; }
			for (let i = 0; i < 2; i++) { ${BIG}; later.push(() => seen); } seen++; return [n, seen, later.map((get) => get())]; }
		function early(isOn) { report(hoisted(false)); const first = () => { ${BIG}; return isOn ? 1 : last; }; report(first(), below());
			if (isOn) { ${BIG}; var kept = 3; } if (!isOn) return; const last = 2; ${BIG};
			function hoisted(reads) { if (isOn) { ${BIG}; return reads ? last : 0; } } function below() { return 4; }
			return [kept, hoisted(true)]; }
		function all() { if (arguments.length > 0) { ${BIG}; return arguments[1]; } }
		var Box = class { size = 2; grow(by) { if (by) { ${BIG}; return [by].map((more) => this.size + more + ${BIG}[0]); } } };`,
		'report(count(true), early(true), all(1, 2), new Box().grow(3));'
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
function run(program: Program, groups: Definition[][], isThere: () => boolean = () => true, extract?: Set<Definition>) {
	const linker = new Linker(groups, minified, extract ? [extract] : []);
	const scripts = [...groups, ...(extract ? [extract] : [])].map((_, file) =>
		linker.file(file, file === 0 ? program.start : [])
	);
	const requested: string[] = [];
	let now = 0;
	const loader = new Loader(
		{ names: scripts.map((_, file) => String(file)), counts: linker.counts, sources: [], needs: {} },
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
	if (extract) runInThisContext(scripts.at(-1)!);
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

	it('does the same with copies of any of them in an extract, and loads nothing if that has all', () => {
		const program = programOf(modules);
		const rng = createRng('extracts');
		for (const share of [0.2, 0.4, 0.5, 0.6, 0.8, 1]) {
			const extract = new Set(program.definitions.filter(() => rng.chance(share)));
			const { reported, requested } = run(program, [[], program.definitions], undefined, extract);
			expect(JSON.stringify(reported)).toBe(JSON.stringify(expected));
			if (share === 1) expect(requested).toEqual([]);
		}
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

it("leaves out of an extract the branches that aren't needed", () => {
	const program = programOf([
		`function check(n) { if (n > 1) return ${BIG}[n]; return n; }`,
		'report(check(1), check);'
	]);
	const extract = new Set(program.definitions.filter(({ owner }) => !owner));
	const { reported, requested } = run(program, [[], program.definitions], undefined, extract);
	const [[, check]] = reported as [[number, (n: number) => number]];
	expect(requested).toEqual([]);
	expect([check(7), requested]).toEqual([7, ['1']]);
});

it.each(['empty', 'missing', 'there'])('requests the right files ahead if an extract is %s', async (state) => {
	const requested: string[] = [];
	const counts = [0, 1, 1].map((functions) => [functions, 0] as const);
	const loader: Loader = new Loader(
		{ names: ['', '1', '2', '3'], counts, sources: [[1, 2]], needs: {} },
		{
			now() {},
			soon(name) {
				requested.push(name);
				if (name !== '3' || state === 'there') loader.add(Number(name), [], []);
				return name === '3' && state === 'missing' ? Promise.reject(new Error('not found')) : Promise.resolve();
			},
			clock: () => 0
		}
	);
	await loader.loadAhead([3]);
	expect(requested).toEqual(state === 'there' ? ['3'] : ['3', '1', '2']);
	expect(loader.loadAhead([3])).toBeUndefined();
});

it('has a name for each number that is no keyword, and no global of its own', () => {
	const names = Array.from({ length: 60_000 }, (_, number) => globalName(number));
	expect(new Set(names).size).toBe(names.length);
	expect(names.filter((name) => !/^[a-zA-Z$_][A-Z\d$]\d*$/.test(name))).toEqual([]);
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
