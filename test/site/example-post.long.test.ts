import { expect, it } from 'vitest';
import type { PostReport } from '../../src/cli/post/report.ts';
import { examplePostPage } from '../../src/common/example-post.ts';
import { COMPLETE_LANGUAGES } from '../../src/core/locale/languages.ts';
import { swarmlab } from '../cli/swarmlab.ts';

it.each(COMPLETE_LANGUAGES)(
	'the built example post passes `post check` and behaves as its text describes: %s',
	async (language) => {
		const { code, stdout } = await swarmlab('post', 'check', `dist/${examplePostPage(language)}`, '--json');
		const { blocks, nodes, services, problems } = (JSON.parse(stdout) as { posts: [PostReport] }).posts[0];
		expect({ code, problems }).toEqual({ code: 0, problems: [] });
		expect(nodes.map(({ name, role }) => `${name} ${role}`)).toEqual(['ada manager', 'bob worker', 'cleo worker']);
		expect(services).toMatchObject([{ name: 'blog_web', running: 6 }]);

		const actions = blocks.flatMap((block) => block.actions);
		const outputOf = (words: string): string => actions.find(({ text }) => text.includes(words))!.output;
		expect(outputOf('curl')).toContain('Welcome to nginx!');
		expect(outputOf('service ps').match(/ (?:ada|cleo) +Running/g)).toHaveLength(6);
		console.log(`${actions.length} actions`);
	}
);
