import { expect, it } from 'vitest';
import { patchAction } from '../../../../src/app/tools/drill/apply-patch.ts';
import { movedLine } from '../../../../src/app/tools/drill/moved-line.ts';
import type { Patch } from '../../../../src/core/drill/patches/patch.ts';

const file = (version: string, a = '', b = ''): string =>
	`version: "${version}"\nservices:\n  a:\n    image: nginx\n${a}\n  # The other one\n  "b":\n    image: nginx\n${b}`;
const [A, B, MINE] = ['    init: true\n', '    command: echo $$&\n', '    user: me\n'];
const DRILLED = file('3');
const sources = (text: string) => [{ name: 'c.yaml', text }];
const a: Patch = { service: 'a', sources: sources(file('3.7', A)), proofs: [] };
const b: Patch = { service: 'b', sources: sources(file('3.4', '', B)), proofs: [] };
const BOTH = file('3.7', A, B);
const report = { patches: [a, b], patched: { sources: sources(BOTH), findings: [] } };
const click = (text: string, ...clicks: Patch[][]): string | undefined =>
	clicks.reduce<string | undefined>((now, chosen) => now && patchAction(chosen, now, DRILLED, report)?.text, text);

it('applies and undoes patches in any order', () => {
	const orders = [[[a], [b]], [[b], [a]], [[a, b]]];
	for (const order of orders) {
		expect(click(DRILLED, ...order)).toBe(BOTH);
		expect(click(BOTH, ...order)).toBe(DRILLED);
	}
	expect(click(DRILLED, [b], [a, b])).toBe(BOTH);
});

it('keeps edits elsewhere, and leaves an edited service alone', () => {
	const edited = file('3.9', '', MINE);
	expect(click(edited, [a])).toBe(file('3.9', A, MINE));
	expect(click(edited, [a], [a])).toBe(edited);
	expect([click(edited, [b]), click(edited, [a, b]), click(file('3.7', A + MINE), [a])]).toEqual([
		undefined,
		undefined,
		undefined
	]);
});

it('follows lines that a patch has moved', () => {
	expect([1, 4, 5, 8].map((line) => movedLine(line, sources(DRILLED)[0]!, BOTH))).toEqual([1, 4, 6, 9]);
});

function offered(now: string, drilled: string, patched: string): string | undefined {
	const patches = [{ service: 'a', sources: sources(patched), proofs: [] }];
	return patchAction(patches, now, drilled, { patches })?.text;
}

it("doesn't bring back an inherited value that has been edited since", () => {
	const drilled = 'x-a: &a\n  deploy: {labels: {id: 123456789012345678}}\nservices:\n  a:\n    <<: *a\n';
	const patched = `${drilled}    deploy: {labels: {id: 123456789012345678}, replicas: 2}\n`;
	expect(offered(`# Mine\n${drilled}`, drilled, patched)).toBe(`# Mine\n${patched}`);
	expect(offered(drilled.replace('678}', '679}'), drilled, patched)).toBeUndefined();
});

it("doesn't patch a service that another one has begun to inherit from", () => {
	const drilled = 'services:\n  a: &a\n    image: nginx\n';
	expect(offered(`${drilled}  b: *a\n`, drilled, drilled + A)).toBeUndefined();
});

it('keeps edits elsewhere in a JSON file', () => {
	const json = (version: string, more: object, image: string): string =>
		JSON.stringify({ version, services: { a: { image: 'nginx', ...more }, b: { image } } }, undefined, 2);
	expect(offered(json('3.3', {}, 'new'), json('3.3', {}, 'old'), json('3.7', { init: true }, 'old'))).toBe(
		json('3.7', { init: true }, 'new')
	);
});
