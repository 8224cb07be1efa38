// Checks that directives work the same way in script files, lesson solutions and figures.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { LessonPlay } from '../../src/cli/lessons/play.ts';
import { warningsOf } from '../../src/cli/lessons/warnings.ts';
import { parseFigure } from '../../src/core/lesson/figure/standalone-figure.ts';
import '../../src/common/eager-world.ts';
import { playFigure } from '../../src/core/lesson/figure/play-now.ts';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../src/core/lesson/parse/parse.ts';
import { swarmlab } from './swarmlab.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-script-'));
afterAll(() => rmSync(folder, { recursive: true }));

const CLUSTER = 'cluster: { managers: 1, workers: 1 }';

function exec(script: string): ReturnType<typeof swarmlab> {
	writeFileSync(join(folder, 'script.txt'), script);
	return swarmlab('exec', '--cluster', '1m1w', join(folder, 'script.txt'));
}

const figureText = (script: string): string => `caption: A test.\n${CLUSTER}\nplay: |\n${script.replace(/^/gm, '  ')}`;

function lessonWith(fence: string, content: string): Lesson {
	const text = `---\nformat: 1\ntitle: T\nsummary: S\nsource: https://example.org\n${CLUSTER}\n---\n## One {#one}\n\`\`\`${fence}\n${content}\n\`\`\`\n`;
	return parseLesson(text, 'one', 'en', 'en.md', { chapter: '' });
}

const SCRIPT = `# create the files
# create notes
+old
# change notes
-old
+changed
mgr1$ read word; echo $word {{node-address wrk1}} >> notes
mgr1< typed
# start a container, and lose it
  wrk1$ docker run -d --name box \\
  > nginx
# reboot wrk1
# wait 1m30s
mgr1$ docker service create -d --name web nginx
# until converged('web')
mgr1$ echo $(cat notes; ssh wrk1 docker inspect -f {{.State.Status}} box; docker service ls --format {{.Replicas}})`;
const LAST_OUTPUT = 'changed typed 10.0.0.2 exited 1/1';

test('`exec` obeys every directive', async () => {
	const { code, stdout, stderr } = await exec(SCRIPT);
	expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
	expect(stdout).toContain('# reboot wrk1\n');
	expect(stdout).toContain(LAST_OUTPUT);
	expect(stdout).toMatch(/4 commands, 1[0-4]\d\.\d virtual seconds/);
});

test('a solution obeys every directive', () => {
	const lesson = lessonWith('solution', SCRIPT);
	expect(new LessonPlay(lesson).attempt(lesson.steps[0]!.solutions[0]!).at(-1)!.result.stdout).toContain(LAST_OUTPUT);
	expect(warningsOf(lesson)).toEqual([]);
});

test('a figure obeys every directive', () => {
	expect(playFigure(parseFigure(figureText(SCRIPT), 'figure')).facts().output).toContain(LAST_OUTPUT);
});

test.each([
	['# reboot the worker later', "taken as a comment, because there's no machine called `the`"],
	['# reboot leader', 'because the leader changes'],
	['# reboot test\n# cluster 3m', "there's no cluster yet"],
	['#reboot wrk1', 'Did you mean `# reboot wrk1`?'],
	['# Reboot', 'Did you mean `# reboot`?'],
	['# until the leader is back', 'mistake in the expression'],
	["# until converged('none')", 'still false after 180 s'],
	["# until ran('ls')", "can't use `ran`"],
	['# change compose.yaml', 'lines are missing'],
	['# power off wrk1', 'Did you mean `# fault power off wrk1`?'],
	['# wait 1m 30s', 'Did you mean `# wait 1m30s`?'],
	['# sleep 5', 'Did you mean `# wait 5s`?'],
	['# interrupt 5s', 'only works in `swarmlab conformance`']
])('`exec` warns about %j and continues', async (line, warning) => {
	const { code, stdout, stderr } = await exec(`${line}\n  mgr1$ echo next`);
	expect(code).toBe(0);
	expect(stdout).toContain('\nnext\n');
	expect(stderr).toContain('script.txt:1: warning: ');
	expect(stderr).toContain(warning);
});

test('a command without a machine in its prompt gets a warning', () => {
	expect(warningsOf(lessonWith('console', '$ docker node ls\nmgr1$ true'))).toContainEqual(
		expect.stringMatching(/en.md:\d+: this line is shown as output, because its prompt names no machine/)
	);
});

test('comments in a figure are never errors, but get a warning if they look like directives', () => {
	const lines = '# machines are slow\n# Reboot wrk1\n# cluster 3m2w\nmgr1$ true';
	expect(warningsOf(lessonWith('figure', figureText(lines)))).toEqual([
		expect.stringMatching(/en.md:14: .*Did you mean `# reboot wrk1`/),
		expect.stringMatching(/en.md:15: .*only works in script files/)
	]);
});
