import { readFileSync } from 'node:fs';
import { hcl } from 'd3';
import { expect, it } from 'vitest';
import { serviceStyle } from '../../../../src/app/cluster/diagrams/glyphs/service-style.ts';

const css = readFileSync('src/app/ui/styles/tokens.css', 'utf8');
/** The minimum hue distance from the failure colour, in degrees. It rules out similar hues, such as pink beside orange. */
const APART = 80;
/** Colours with a chroma below this value count as grey. */
const GREY = 5;

it.each([1, 2])('no service colour has a hue close to the failure colour (colour %i of light-dark)', (theme) => {
	const colourOf = (value: string) => {
		const token = /--[\w-]+/.exec(value)![0];
		return hcl(new RegExp(`${token}: light-dark\\((#\\w+), (#\\w+)\\)`).exec(css)![theme]!);
	};
	const healthy = [0, 1, 2, 3, 4, 5].map(serviceStyle).flatMap(({ fill, soft }) => [fill, soft]);
	const alike = ['--bad', '--bad-soft'].flatMap((failure) =>
		healthy.filter((value) => {
			const { h, c } = colourOf(value);
			const degrees = Math.abs(h - colourOf(failure).h);
			return c >= GREY && Math.min(degrees, 360 - degrees) < APART;
		})
	);
	expect(alike).toEqual([]);
});
