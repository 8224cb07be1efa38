import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { shortNames } from '../../src/nodejs/short-names.ts';
import {
	withoutUnusedMembers,
	withoutUnusedMethods,
	withoutUnusedVariables
} from '../../src/nodejs/slim-xterm/unused.ts';

it('removes the methods that nobody mentions', () => {
	const code =
		'class A { called() { this[`named`](); } named() {} taken() {} api() {} unused() {} } const { taken } = new A().called;';
	expect(withoutUnusedMethods(code, new Set(['api']))).toBe(code.replace('unused() {}', ''));
});

it('removes variables together with what sets them up', () => {
	const code = `var Used = class {}, Unused = class { gesture() {} }; Used.kept = 1, Unused.friction = 2;
		var Space; ((n) => { n.member = Unused; })(Space ||= {}); decorate([memoize], Unused, 'gesture');
		addEventListener('load', start); export { Used };`;
	const left = withoutUnusedVariables(code);
	expect(left).not.toMatch(/gesture|friction|member/);
	expect(left).toMatch(/Used = class[^]*Used\.kept = 1[^]*addEventListener/);
});

it('removes the members that nobody reads, unless their object is passed around', () => {
	const code = `var Space; ((n) => { n.read = 1; n.inside = 2; n.unused = 3; n.sum = () => n.inside; })(Space ||= {});
		var Table = { first: 1, needless: 2, last: 3 }, Whole = { kept: 1 }, Own = { size: 4, get() { return this.size; } };
		JSON.stringify([Space.read, Space.sum(), Table.last, Whole, Own.get()]);`;
	const left = withoutUnusedMembers(code);
	expect(left).not.toMatch(/unused|first|needless/);
	expect(runInNewContext(left)).toBe(runInNewContext(code));
});

it('shortens names, but not those that others, strings or the browser have', () => {
	const code = `class A { inner = 1; outer = 2; named = 3; textContent = 4; }
		const { inner } = new A(); JSON.stringify([inner, new A()[\`named\`], Object.keys(new A()), { inner }.inner]);`;
	const short = shortNames(code, ['outer'], (_, parent) => (parent.type === 'ClassBody' ? 'shorten' : undefined))(code);
	expect(JSON.parse(runInNewContext(short))).toEqual([
		1,
		3,
		[expect.stringMatching(/^..$/), 'outer', 'named', 'textContent'],
		1
	]);
});
