import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { swarmlab } from '../swarmlab.ts';

const MANUAL = readFileSync('docs/lessons/figures.md', 'utf8');
const [EXAMPLE = '', TRANSLATED = ''] = MANUAL.match(/^```figure\n[^]*?^```\n/gm)!;
const root = mkdtempSync(join(tmpdir(), 'swarmlab-figures-'));
afterAll(() => rmSync(root, { recursive: true }));

/** Writes a temporary lesson that contains the code block `fence`, starting at line 10. */
function lessonWith(fence: string, kind = 'lesson', more: Record<string, string> = {}): string {
	const folder = join(mkdtempSync(join(root, 'course-')), 'my-lesson');
	const text = `---\nformat: 1\nkind: ${kind}\ntitle: A\nsummary: B\nsource: C\ncluster: { managers: 1 }\n---\n## D {#d}\n${fence}`;
	for (const [name, content] of Object.entries({ 'en.md': text, ...more })) {
		mkdirSync(dirname(join(folder, name)), { recursive: true });
		writeFileSync(join(folder, name), content);
	}
	return folder;
}

const figure = (lines: string): string => `\`\`\`figure\ncaption: E\n${lines}\n\`\`\`\n`;
const chinese = (fence: string): Record<string, string> => ({
	'zh-CN.md': `---\noriginal: en.md\ntitle: 甲\nsummary: 乙\n---\n## 丁 {#d}\n${fence}`
});
const DIAL = 'controls: { n: { label: N, switch: [1, 2] } }\nplay: mgr1$ echo {{n}}\n';

it("prints what the manual says for the manual's example", async () => {
	const { code, stdout } = await swarmlab(
		'lesson',
		'test',
		lessonWith(EXAMPLE, 'lesson', chinese(TRANSLATED)),
		'--figure',
		'spare'
	);
	expect(stdout).toContain(/^```text\n([^]*?)^```/m.exec(MANUAL)![1]);
	expect(code).toBe(0);
});

it.each([
	[
		`${DIAL}claims:\n  - code == 0\n  - output == '1'`,
		/en.md:16: .*n=2: this claim isn't true.\n.*\n +`output` is "2"/
	],
	[`${DIAL}claims:\n  - { when: n == 3, that: code == 0 }`, /en.md:15: .*never checked/],
	[`${DIAL}goal: G\nthat: n == 3`, /en.md:10: .*no setting reaches/],
	[`${DIAL}goal: G\nthat: n > 0`, /en.md:10: .*every setting reaches/],
	[`${DIAL}result: "{{services.web.running}}"`, /en.md:14: .*gives no text or number/],
	[`${DIAL}result: [{ when: n == 1, say: One }]`, /en.md:14: .*n=2: no result applies/],
	['play: |\n  # wait 1s\n  mgr1$ docker service rm web', /en.md:14: .*failed with exit code 1:\n.*not found/],
	['setup: mgr1$ false\nresult: "{{code}}"', /en.md:12: .*failed with exit code 1/],
	['play: |\n  mgr1$ dokcer ps\n  mgr1$ true\nresult: "{{output}}"', /en.md:13: .*failed with exit code 127/],
	['play: mgr1$ cat\nresult: "{{code}}"', /en.md:12: .*didn't end/],
	['play: |\n  # until swarm.nodes == 2', /en.md:13: .*still false after 180 s/]
])('fails for %j', async (lines, problem) => {
	const { code, stdout } = await swarmlab('lesson', 'test', lessonWith(figure(lines)));
	expect(stdout).toMatch(problem);
	expect(stdout).toContain('1 problem found');
	expect(code).toBe(1);
});

it("gives a figure its lesson's files and images", async () => {
	const lines =
		"play: |\n  mgr1$ docker stack deploy -c shop.yaml a\n  # until converged('a_web')\n  # wait 3s\n  mgr1$ curl -s 127.0.0.1\nresult: '{{output}}'";
	const folder = lessonWith(figure(lines), 'lesson', {
		'files/mgr1/shop.yaml': 'services: { web: { image: "acme/shop:1", ports: ["80:80"] } }\n',
		'images.yaml': 'acme/shop:1: { port: 80, replies: { /: Open } }\n'
	});
	expect((await swarmlab('lesson', 'test', folder)).stdout).toMatch(/s\): Open\n[^]*0 problems/);
});

it('starts a translation of each kind of figure, without the commands', async () => {
	const results = 'result:\n  - { when: n == 1, say: "{{n}}: one" }\n  - say: More';
	const folder = lessonWith(
		[DIAL + results, 'measure: split', 'rows: [{ label: L, flow: [a, b] }]'].map(figure).join('')
	);
	await swarmlab('lesson', 'translate', folder);
	expect(readFileSync(join(folder, 'zh-CN.md'), 'utf8')).not.toMatch(/echo|when|split/);
	const { files, course } = findLessons([folder]);
	const { steps, misfits } = readLesson(files[1]!, course);
	expect(misfits).toBeUndefined();
	expect(steps[0]!.blocks.map(({ type }) => type)).toEqual(['simulation', 'experiment', 'figure']);
	expect((await swarmlab('lesson', 'test', folder)).code).toBe(0);
});

it("reports where a translation doesn't match its original", async () => {
	const { stdout } = await swarmlab(
		'lesson',
		'lint',
		lessonWith(EXAMPLE, 'lesson', chinese(TRANSLATED.replace('cut:', 'cat:')))
	);
	expect(stdout).toMatch(/zh-CN.md:9: .*there's no control `cat`. Did you mean `cut`/);
});

it('leaves an essay out of the course, but still tests it', async () => {
	const course = dirname(lessonWith(figure(DIAL), 'essay'));
	expect(findLessons([course])).toMatchObject({ files: [], essays: [{ id: 'my-lesson' }] });
	expect((await swarmlab('lesson', 'test', course)).stdout).toMatch(/n=2[^]*0 problems/);
});
