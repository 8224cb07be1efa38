import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { pictureStyles } from '../../../src/site/previews/picture.ts';
import { plainSvg } from '../../../src/site/previews/plain-svg.ts';

it('applies the cascade, custom properties and both themes to a drawing', () => {
	const picture = plainSvg(
		{
			html: `<div class="peek"><svg data-drawing width="20" height="10" style="--service: var(--d1)">
			<desc>One task.</desc><rect class="task" data-mark="task 1" x="1.23456"></rect><g class="ring"></g></svg></div>`,
			styles: [
				`.peek .task { fill: color-mix(in srgb, var(--service) 50%, var(--panel)); cursor: pointer }
			.task { fill: none; stroke: var(--missing, var(--ink)) } .task:hover { stroke: red } .ring { display: none }
			@media (pointer: coarse) { .task { stroke: none } }`
			]
		},
		readFileSync('src/app/ui/styles/tokens.css', 'utf8')
	)!;
	const [, root, ...content] = picture.tree;
	expect(root).toMatchObject({ viewBox: '0 0 20 10', 'aria-label': 'One task.' });
	expect(content).toEqual([['rect', { x: '1.23', class: expect.any(String) }]]);
	expect(pictureStyles([picture], 'light')).toContain('{fill:#80b9d9;stroke:#12181b}');
	expect(pictureStyles([picture], 'both')).toContain('stroke:light-dark(#12181b,#e7edef)');
});
