import { readFileSync } from 'node:fs';
import { parseHTML } from 'linkedom';
import { describe, expect, it } from 'vitest';
import { readPost } from '../../../src/cli/post/read-post.ts';
import { codeFor } from '../../../src/post/html/code-blocks.ts';
import { planPost } from '../../../src/post/plan.ts';
import { GENERATORS } from './generators.ts';
import { fixtureOf, markdownOf } from './posts.ts';
import { POST_TAG, readRecipe } from './recipes.ts';

/** Returns a post's plan without the blocks' indexes, which differ because each generator splits the text differently. */
function planOf(file: string, text: string): { blocks: unknown[] } {
	const plan = planPost(readPost(file, text).parts);
	return { ...plan, blocks: plan.blocks.map((block) => ({ ...block, part: undefined })) };
}

console.log(`2 posts from each of ${GENERATORS.length} generators`);

describe.each(GENERATORS)('$name', (generator) => {
	it.each([
		['runnable', 10],
		['embeds', 5]
	] as const)('gives the same plan as %s.md', (post, buttons) => {
		const plan = planOf('post.html', readFileSync(fixtureOf(generator, post), 'utf8'));
		expect(plan).toEqual(planOf('post.md', markdownOf(post)));
		expect(plan.blocks).toHaveLength(buttons);
	});

	it('lets each for="prev" find its code', () => {
		const { document } = parseHTML(readFileSync(fixtureOf(generator, 'embeds'), 'utf8'));
		const found = [...document.querySelectorAll('swarm-lab[for]')].map((lab) => codeFor(lab)?.text.trimEnd());
		// Hugo's highlighter adds spaces to the last line of a block scalar in YAML.
		expect(found.map((code) => code?.replace(/ +$/gm, ''))).toEqual(
			markdownOf('embeds').match(/(?<=^```\w+\n)[^]*?(?=\n```)/gm)
		);
	});

	it('has a recipe with the tag, and one without', () => {
		expect(readRecipe(generator.name, 'tag').html).toContain(POST_TAG);
		const { html, settings } = readRecipe(generator.name, 'attribute');
		expect(html + settings).toContain('data-post');
		expect(html).not.toContain(POST_TAG);
	});
});

it('the test blogs embed the lesson and the figures of the manual', () => {
	const manual = readFileSync('docs/embedding.md', 'utf8');
	const figure = /<script type="text\/yaml">\n([^]*?) *<\/script>/.exec(manual)![1]!.replace(/^ {4}/gm, '');
	const tags = manual.match(/<swarm-lab (?:lesson=|figure=|figure for=|drill for=)"[\w-]+"><\/swarm-lab>/g)!;
	expect(tags).toHaveLength(4);
	for (const code of [...tags, figure]) expect(markdownOf('embeds')).toContain(code);
});

it('the guide has the lines of a recipe', () => {
	const guide = readFileSync('docs/bloggers.md', 'utf8').replace(/^ +/gm, '');
	const { html, labFolder } = readRecipe('Hugo', 'tag');
	expect(guide).toContain(`swarmlab site --posts my-post.md --out ${labFolder}\n`);
	expect(guide).toContain(html);
});
