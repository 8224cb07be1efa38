// Checks blog posts with the command. browser/saved-work/stored-posts runs them in a browser.
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { PostReport } from '../../src/cli/post/report.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { expectCommand, type Command } from './commands.ts';
import { casesOf } from './releases.ts';

const firstReport = (json: string): PostReport => (JSON.parse(json) as { posts: [PostReport] }).posts[0];

it.each(casesOf<Command & { actions?: string[] }>('postCommands'))('%s', async (_, { release, expected }) => {
	const { actions, ...command } = expected;
	const stdout = await expectCommand(release, command);
	if (!actions) return;
	const described = firstReport(stdout)
		.blocks.flatMap((block) => block.actions)
		.map((one) =>
			[one.line, one.type === 'file' ? one.name : one.isSetup ? 'setup' : one.type, one.machine, one.status].join(' ')
		);
	expect(described).toEqual(actions);
});

describe('a post passes with the `fix` of post check', () => {
	it.each(casesOf<{ line: number; services: object[] }>('postFixes'))('%s', async (_, { release, name, expected }) => {
		const { line, services } = expected;
		const { fix } = firstReport((await swarmlab('post', 'check', '--json', release.path(name))).stdout).problems[0]!;
		expect(fix).toEqual({ hint: expect.any(String) as string, line, paste: expect.any(String) as string });

		const fixed = join(temporaryFolder(), basename(name));
		const lines = release.read(name).split('\n');
		writeFileSync(fixed, lines.toSpliced(line - 1, 0, fix!.paste).join('\n'));
		const { code, stdout } = await swarmlab('post', 'check', '--json', fixed);
		expect(firstReport(stdout)).toMatchObject({ problems: [], services });
		expect(code).toBe(0);
	});
});
