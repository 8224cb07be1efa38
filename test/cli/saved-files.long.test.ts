import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readProgressFile, writeProgressFile } from '../../src/classroom/progress/progress-file.ts';
import { EncodingError, decodeTextFile } from '../../src/common/decode-text.ts';
import { DAY_MS, MAX_RECORDING_MS, readRecording, RecordingError } from '../../src/core/world/recording.ts';
import { findLessons, readLesson } from '../../src/site/find-lessons.ts';
import { newLesson } from '../../src/cli/lessons/new.ts';
import { OLD_ENCODINGS, WAYS } from '../support/saved-ways.ts';
import { swarmlab } from './swarmlab.ts';

const folder = mkdtempSync(join(tmpdir(), 'saved-files-'));
afterAll(() => rmSync(folder, { recursive: true }));
const file = (name: string, content: string | Buffer): string => {
	writeFileSync(join(folder, name), content);
	return join(folder, name);
};

const LESSONS = ['quick-start-services', 'deep-dive-logs'];

/** Loads a course's lessons and YAML files, and serializes them for comparison. */
function loadedCourse(way?: (text: string) => Buffer): string {
	const course = mkdtempSync(join(folder, 'course-'));
	const names = ['course.yaml', 'glossary.yaml', 'advice.yaml', 'images.yaml', 'deep-dive-logs/images.yaml'];
	for (const lesson of LESSONS) {
		mkdirSync(join(course, lesson));
		names.push(`${lesson}/en.md`, `${lesson}/zh-CN.md`);
	}
	for (const name of names) {
		const text = readFileSync(join('lessons', name), 'utf8');
		writeFileSync(join(course, name), way ? way(text) : text);
	}
	const found = findLessons([course]);
	expect(found.files).toHaveLength(2 * LESSONS.length);
	return JSON.stringify([
		found.course.chapters,
		[...found.course.glossary],
		found.files.map((each) => readLesson(each, found.course))
	]);
}

test('lessons, course, glossary and images load the same with any supported encoding or line ending', () => {
	const clean = loadedCourse();
	expect(clean).toContain('"images":[');
	const ways = {
		...WAYS,
		'no-break spaces after the prompts': (text: string) => Buffer.from(text.replace(/^(\w+\$) /gm, '$1\u00a0'))
	};
	const wrong = Object.entries(ways).filter(([, way]) => loadedCourse(way) !== clean);
	expect(wrong.map(([name]) => name)).toEqual([]);
	console.log(`${Object.keys(ways).length} ways to save ${LESSONS.length * 2 + 4} files`);
});

const SCRIPT = `# Jürgen's first service: 你好
# cluster 1m1w
mgr1$ docker service create -d --name web \\
  --replicas 2 nginx
# wait 30s
mgr1$ cat <<END
> 你好
> END
mgr1$ docker service ls
`;

test('a script prints the same output with any supported encoding or line ending', async () => {
	const clean = await swarmlab('exec', file('script.txt', SCRIPT));
	expect(clean).toMatchObject({ code: 0, stderr: '', stdout: expect.stringMatching(/你好[^]*2\/2/) as string });
	const ways = {
		...WAYS,
		'indented, as in a list': (text: string) => Buffer.from(text.replace(/^/gm, '   ')),
		'no-break spaces, as from a web page': (text: string) => Buffer.from(text.replaceAll(' ', '\u00a0'))
	};
	for (const [name, way] of Object.entries(ways))
		expect(await swarmlab('exec', file('script.txt', way(SCRIPT))), name).toEqual(clean);
	console.log(`${Object.keys(ways).length} ways to save a script`);
});

test('recordings and progress files open with any supported encoding or line ending', () => {
	const recording = JSON.stringify(recordingUntil(60_000), null, 1);
	const progress = writeProgressFile({
		'deep-dive-logs': {
			step: 'one',
			done: ['one'],
			assisted: [],
			answers: { 'one/predict': { choice: 1, sure: 'guess' } }
		}
	});
	for (const [name, way] of Object.entries(WAYS)) {
		expect(readRecording(decodeTextFile(way(recording))), name).toEqual(readRecording(recording));
		expect(readProgressFile(decodeTextFile(way(progress))), name).toEqual(readProgressFile(progress));
	}
});

test('a file in a legacy encoding is rejected with a line number and a reason', async () => {
	for (const [encoding, name] of Object.entries(OLD_ENCODINGS)) {
		const old = Buffer.concat([Buffer.from('# first\n# '), name, Buffer.from('\n')]);
		expect(() => decodeTextFile(old), encoding).toThrow(EncodingError);
		expect(await swarmlab('exec', file('old.txt', old)), encoding).toMatchObject({
			code: 1,
			stderr: expect.stringMatching(/old\.txt:2: .*UTF-8/) as string
		});
	}
	const old = Buffer.from('# first\n# J\xfcrgen\n', 'latin1');
	mkdirSync(join(folder, 'old/lesson'), { recursive: true });
	file('old/lesson/en.md', old);
	const { files, course } = findLessons([join(folder, 'old')]);
	expect(() => readLesson(files[0]!, course)).toThrow(/en\.md:2: .*UTF-8/);
});

test('adding a lesson preserves the line endings of course.yaml', () => {
	const home = process.cwd();
	mkdirSync(join(folder, 'author/lessons'), { recursive: true });
	cpSync('lessons/course.yaml', join(folder, 'author/lessons/course.yaml'));
	process.chdir(join(folder, 'author'));
	try {
		const saved = WAYS['Windows line ends']!(readFileSync('lessons/course.yaml', 'utf8'));
		writeFileSync('lessons/course.yaml', saved);
		newLesson('mine', '');
		expect(readFileSync('lessons/course.yaml', 'utf8')).toMatch(/^(?:[^\r\n]*\r\n)+$/);
		expect(readFileSync('lessons/course.yaml', 'utf8')).toContain('mine');
	} finally {
		process.chdir(home);
	}
});

const recordingUntil = (end: number): object => ({
	version: 1,
	seed: 3,
	era: '28.2',
	cluster: { machines: [{ name: 'mgr1', role: 'manager', host: 1 }], formed: true, network: '10.0.0.' },
	lesson: '',
	inputs: [{ t: 20_000, type: 'key', machine: 'mgr1', data: "echo 'Jürgen 你好'\r" }],
	end
});

test('a recording that spans sixty days opens, but one that spans years is rejected immediately', async () => {
	expect(readRecording(JSON.stringify(recordingUntil(MAX_RECORDING_MS))).end).toBe(60 * DAY_MS);
	const endless = JSON.stringify(recordingUntil(Date.UTC(2026, 0)));
	expect(() => readRecording(endless)).toThrow(RecordingError);
	expect(await swarmlab('lesson', 'record', file('endless.json', endless))).toMatchObject({
		code: 1,
		stderr: expect.stringContaining("ends after 20454 days, but a recording can't be longer than 60") as string
	});
});

test('a comment that looks like a directive gets a warning', async () => {
	const ignored = ['# clusters 1m1w', '## Wait: 5s', '#  wait 5s', '# faults stop wrk1', '# wiat 5s', '# Cluster 1m1w'];
	const comments = [
		'# Waits 5 s for the leader',
		'# Clusters need a manager',
		'# At 5s, it is up',
		'# The default stop signal'
	];
	const script = [...ignored, ...comments, '#wait 5s', 'mgr1$ true', ''].join('\n');
	const { code, stdout, stderr } = await swarmlab('exec', file('near.txt', script));
	expect(code).toBe(0);
	const lines = stderr.trim().split('\n');
	expect(lines).toHaveLength(ignored.length + 1);
	expect(lines[0]).toMatch(/near\.txt:1: warning: .*Did you mean `# cluster 1m1w`\?$/);
	expect(lines.at(-1)).toContain('write a space after the #: `# wait 5s`');
	expect(stdout).toContain('1 commands, 7.');
	console.log(`${ignored.length + 1} near misses, ${comments.length} comments`);
});

test("an invalid cluster stops the run with a message that says what's allowed", async () => {
	const impossible = [
		'cluster 0m2w',
		'cluster 99m',
		'cluster three',
		'classic 2.0',
		'machines a a',
		'machines',
		'cluster 3m2w5x'
	];
	for (const words of impossible) {
		const { code, stdout, stderr } = await swarmlab(
			'exec',
			file('impossible.txt', `# ${words}\nmgr1$ docker node ls\n`)
		);
		expect({ words, code, stdout }).toEqual({ words, code: 2, stdout: '' });
		expect(stderr).toMatch(/impossible\.txt:1: .*(limits|rc1 or 1\.2\.5|such as)/);
	}
	console.log(`${impossible.length} impossible clusters`);
});
