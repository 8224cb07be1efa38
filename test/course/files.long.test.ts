// Tests lessons that include files: the authoring tools, goals that read files, and exports.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { solutionRecording } from '../../src/cli/export/solution.ts';
import { LessonPlay } from '../../src/cli/lessons/play.ts';
import { testLanguages, testLesson } from '../../src/cli/lessons/test.ts';
import { exportSession, type ExportFormat } from '../../src/core/lesson/export/export-session.ts';
import { functionsFor } from '../../src/core/lesson/export/script-functions.ts';
import { withStartFiles } from '../../src/core/lesson/files/start-files.ts';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../src/core/lesson/parse/parse.ts';
import { recordedLesson } from '../../src/core/lesson/draft/record.ts';
import { readRecording, type Recording } from '../../src/core/world/recording.ts';
import { World } from '../../src/common/eager-world.ts';
import { textsIn } from '../../src/languages/all.ts';
import { readLessons } from '../../src/site/read-lessons.ts';

const FOLDER = 'test/support/data/lessons/with-files';
const [lesson, chinese] = readLessons([FOLDER]).lessons.map((one) => one.lesson) as [Lesson, Lesson];
const MARKDOWN = readFileSync(`${FOLDER}/en.md`, 'utf8');
const COMPOSE = readFileSync(`${FOLDER}/files/mgr1/compose.yaml`, 'utf8');
const scratch = mkdtempSync(join(tmpdir(), 'swarmlab-files-'));
afterAll(() => rmSync(scratch, { recursive: true }));

/** Returns a copy of the `with-files` lesson with `files` written into its folder, and without its list of files. */
function changed(files: Record<string, string | Uint8Array>, markdown = MARKDOWN): Lesson {
	const folder = join(mkdtempSync(join(scratch, 'course-')), 'with-files');
	cpSync(`${FOLDER}/files`, `${folder}/files`, { recursive: true });
	for (const [name, content] of Object.entries({ 'en.md': markdown.replace(/^files:.*/m, ''), ...files })) {
		mkdirSync(dirname(join(folder, name)), { recursive: true });
		writeFileSync(join(folder, name), content);
	}
	return readLessons([folder]).lessons[0]!.lesson;
}
const written = (from: string, to: string): Lesson => changed({}, MARKDOWN.replace(from, to));
const lineOf = (text: string): number => MARKDOWN.slice(0, MARKDOWN.indexOf(text)).split('\n').length;

/** Plays the lesson up to the step that changes the file. */
function atScale(): LessonPlay {
	const play = new LessonPlay(lesson);
	play.enter(0);
	play.attempt(lesson.steps[0]!.solutions[0]!);
	play.untilDone();
	play.enter(1);
	return play;
}
const run = (play: LessonPlay, text: string): void =>
	void play.attempt({ actions: [{ type: 'command', node: 'mgr1', text }] });
const wait = (play: LessonPlay, ms: number): void => void play.attempt({ actions: [{ type: 'wait', ms }] });

/** Changes the number of replicas with nano, and saves without leaving it. */
function inNano(play: LessonPlay): void {
	for (const keys of ['nano compose.yaml\r', `${'\x1b[B'.repeat(6)}\x05\x7f3`, '\x0f', '\r']) {
		play.world.terminal('mgr1').input(keys);
		wait(play, 500);
	}
}

test('the lesson passes its tests in both languages, and its goals need every change', () => {
	const reports = testLanguages([lesson, chinese], { seeds: 2, mutate: () => true });
	expect(reports.flatMap(({ problems, needless }) => [...problems, ...needless])).toEqual([]);
	expect(reports[0]!.mutations).toBe(8);
});

describe('authors', () => {
	test("get the same files however they were saved, without editors' temporary files", () => {
		const windows = `\ufeff${COMPOSE.replaceAll('\n', '\r\n')}`;
		for (const content of [windows, Buffer.from(windows, 'utf16le')]) {
			const litter = { 'files/.DS_Store': '\0', 'files/mgr1/compose.yaml~': 'old' };
			expect(changed({ 'files/mgr1/compose.yaml': content, ...litter }).cluster).toEqual(lesson.cluster);
		}
	});

	test('can still keep pictures in a folder of that name', () => {
		const plain = parseLesson(`${MARKDOWN.slice(0, MARKDOWN.indexOf('## '))}## A {#a}`, 'a', 'en', 'en.md', {
			chapter: ''
		});
		expect(withStartFiles(plain, [{ name: 'a.png', shown: 'a.png', read: () => expect.unreachable() }])).toStrictEqual(
			plain
		);
	});

	test('get the images that only a file names', () => {
		const files = { 'images.yaml': 'example/tea:v1: { port: 80 }\n', 'files/wrk1/tea.yaml': 'image: example/tea:v1\n' };
		expect(changed(files).cluster.images).toHaveLength(1);
	});

	test.each<[Record<string, string | Uint8Array>, RegExp]>([
		[{ 'files/compose.yaml': '' }, /files\/compose.yaml:1: this file is on no machine.*files\/mgr1\/compose.yaml/],
		[{ 'files/mrg1/a': '' }, /files\/mrg1\/a:1: .*Did you mean `mgr1`\? Allowed: mgr1, wrk1, all/],
		[{ 'files/mgr1/a': Buffer.from('a\ncafé', 'latin1') }, /files\/mgr1\/a:2: .*Save the file as UTF-8/],
		[{ 'files/mgr1/a': 'ab\0' }, /a:1: this isn't a text file/],
		[{ 'files/all/a': 'x'.repeat(100_001) }, /a:1: .*200,000 characters/],
		[{ 'en.md': MARKDOWN, 'files/wrk1/a': '' }, /en.md:10: .*mgr1\/compose.yaml, wrk1\/a\]/]
	])('are told about a mistake in their files: %#', (files, message) => {
		expect(() => changed(files)).toThrow(message);
	});

	test.each([
		['```diff file=compose.yaml', '```diff', 'say which file this changes'],
		['```diff file=compose.yaml', '```diff file=wrk2:compose.yaml', "there's no machine `wrk2`"],
		['```diff file=compose.yaml', '```diff file=../compose.yaml', "`../compose.yaml` isn't the name of a file"],
		['```yaml file=extra/ports.yaml new', '```yaml file=extra/ports.yaml neu', 'unknown word `neu`'],
		['+      placement:', 'placement:', 'each line of a change must begin with'],
		['# change compose.yaml\n# =>', '# change other.yaml\n# =>', 'the step shows no more changes'],
		["that: files['compose.yaml'].data", "that: files['compose.yaml'].date", '`files` has no field `date`']
	])('are told the line of a mistake in their text: %#', (from, to, message) => {
		expect(() => written(from, to)).toThrow(`en.md:${lineOf(from)}: ${message}`);
	});

	test.each([
		[
			'-      replicas: 2\n+      replicas: 3',
			'-      replicas: 4\n+      replicas: 3',
			"can't change mgr1:/root/compose"
		],
		['    image: nginx', '    image: httpd', "these lines aren't in mgr1:/root/compose.yaml"],
		['```yaml file=compose.yaml\n```', '```diff file=compose.yaml\n+a: 1\n```', 'no `solution` or `wrong` block makes']
	])("get a report of each mismatch from the lesson's test: %#", (from, to, message) => {
		expect(testLesson(written(from, to), { seeds: 0 }).problems.join('\n')).toContain(message);
	});

	test('of a lesson without files still get sample text from a fence that names one', () => {
		const text =
			'---\nformat: 1\ntitle: T\nsummary: S\nsource: x\n---\n## A {#a}\n```yaml file=app.yaml title="App" {1}\na: 1\n```\n';
		const { steps } = withStartFiles(parseLesson(text, 'old', 'en', 'en.md', { chapter: '' }), []);
		expect(steps[0]!.blocks).toEqual([{ type: 'output', text: 'a: 1' }]);
	});
});

describe('goals', () => {
	const goals = (play: LessonPlay): unknown[] => play.runner.state.steps[1]!.checks.map((one) => one.passed || one.say);
	const EDITED = [true, "You've changed the file, but you haven't deployed it yet."];

	test.each<[string, (play: LessonPlay) => void]>([
		[
			'the editor, with anchors and braces',
			(play) => {
				play.world.writeFile(
					'mgr1',
					'compose.yaml',
					'x-a: &a { replicas: 3 }\nservices: { web: { deploy: { <<: *a } } }'
				);
				wait(play, 0);
			}
		],
		['sed', (play) => run(play, "sed -i 's/replicas: 2/replicas: 3/' compose.yaml")],
		["nano, while it's still open", inNano]
	])('notice an edit by %s at once', (_, edit) => {
		const play = atScale();
		expect(goals(play)).toEqual(['The file still asks for another number.', "Three replicas aren't running yet."]);
		edit(play);
		expect(goals(play)).toEqual(EDITED);
		// The edit must mark the step as tried, because only then does the page show why a goal isn't met.
		expect(play.runner.state.steps[1]!.tried).toBe(true);
	});

	test("a file only counts as deployed after a successful command has read it, and editing a comment doesn't change that", () => {
		const play = atScale();
		run(play, "echo '# mine' >> compose.yaml");
		expect(goals(play)[1]).toBe("Three replicas aren't running yet.");
		run(play, "cp compose.yaml other.yaml; sed -i 's/replicas: 2/replicas: 3/' compose.yaml");
		run(play, 'docker stack deploy -d -c other.yaml shop; docker stack deploy -c compose.yaml');
		expect(goals(play)).toEqual(EDITED);
		run(play, 'cat compose.yaml | docker stack deploy -d -c - shop');
		expect(play.untilDone()).toBe(true);
	});
});

describe('a recording', () => {
	const exported = (recording: Recording, form: ExportFormat): string =>
		exportSession(recording, (from) => new World(from), form, { title: 'Files', summary: '', steps: {} });

	/** Records a session in which the learner saves twice in the editor, edits with nano, and deploys. */
	function ownEdits(): Recording {
		const play = atScale();
		for (const image of ['redis:a', 'redis:alpine']) {
			play.world.writeFile('mgr1', 'compose.yaml', COMPOSE.replace('redis', image));
			wait(play, 1000);
		}
		inNano(play);
		play.world.terminal('mgr1').input('\x18');
		wait(play, 500);
		run(play, 'docker stack deploy -d -c compose.yaml shop');
		play.untilDone();
		return play.world.recording();
	}
	const OWN = COMPOSE.replace('redis', 'redis:alpine').replace('replicas: 2', 'replicas: 3');

	test('contains a file saved in `vi` once, and no interactive commands', () => {
		const play = atScale();
		play.world.terminal('mgr1').input('vi notes\r');
		wait(play, 1000);
		play.world.writeFile('mgr1', 'notes', 'from the editor\n');
		wait(play, 1000);
		play.world.terminal('mgr1').input(':q\r');
		wait(play, 1000);
		const script = exported(play.world.recording(), 'sh');
		expect(script.match(/from the editor|vi notes/g)).toEqual(['from the editor']);
	});

	test("works without the lesson's folder", () => {
		const recording = readRecording(JSON.stringify(solutionRecording(lesson, false)));
		const world = new World(recording);
		world.sim.runUntil(recording.end);
		expect(world.recording().outcome).toEqual(recording.outcome);
		expect(recording.outcome?.services).toHaveProperty('shop_web');
	});

	test('becomes a script that saves the files', () => {
		const script = exported(ownEdits(), 'sh');
		expect(script).not.toContain('nano');
		// Run only the script's `save_file` lines, with a local folder standing in for each machine.
		const lines = script.match(/^save_file \w+ \S+ '[^']*'(?: 755)?$/gm)!;
		expect(lines).toHaveLength(7);
		const home = mkdtempSync(join(scratch, 'machines-'));
		const here = `on() { mkdir -p "$1" && (cd "$1" && sh -c "$2"); }\n${lines.join('\n').replaceAll(' /srv', ' srv')}`;
		execFileSync('bash', ['-c', `${functionsFor('save_file')}\n${here}`], { cwd: home });
		expect(readFileSync(`${home}/mgr1/compose.yaml`, 'utf8')).toBe(OWN);
		expect(readFileSync(`${home}/wrk1/srv/shop/hours.txt`, 'utf8')).toBe('Open from nine to five\n');
		expect(statSync(`${home}/mgr1/srv/shop/bin/list`).mode & 0o100).toBe(0o100);
	});

	test('becomes a transcript and a terminal recording with what has changed', () => {
		const recording = ownEdits();
		const markdown = exported(recording, 'md');
		expect(markdown).toContain(`\`compose.yaml\` on mgr1:\n\n\`\`\`yaml\n${COMPOSE}\`\`\``);
		expect(markdown.match(/^[+-] .*/gm)?.map((line) => line.replace(/ +/, ' '))).toEqual([
			'- image: redis',
			'+ image: redis:alpine',
			'- replicas: 2',
			'+ replicas: 3'
		]);
		expect(exported(recording, 'cast')).toMatch(/# saved compose.yaml.*\+ +image: redis:alpine/);
	});

	test('becomes a draft that leads to the same files', () => {
		const recording = ownEdits();
		const text = recordedLesson(recording, new World(recording), textsIn('en').authoring.recorded);
		const draft = parseLesson(text, 'draft', 'en', 'draft/en.md', { chapter: '' });
		const play = new LessonPlay(draft);
		for (const [index, { solutions }] of draft.steps.entries()) {
			play.enter(index);
			expect(play.attempt(solutions[0]!).map(({ result }) => result.code)).not.toContain(1);
			expect(play.untilDone()).toBe(true);
		}
		expect(play.world.readFile('mgr1', 'compose.yaml')).toBe(OWN);
		expect(text.match(/^```diff file=/gm)).toHaveLength(2);
	});
});
