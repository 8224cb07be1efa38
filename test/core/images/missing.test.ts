import { expect, test } from 'vitest';
import { packSession, unpackSession } from '../../../src/app/work/links/link-data.ts';
import { createWorld } from '../../../src/cli/create-world.ts';
import { editionOf, restoreLesson } from '../../../src/core/grading/edition.ts';
import { lessonRecording } from '../../../src/core/lesson/run/lesson-recording.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { beginningOf, readRecording, type Recording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { run } from '../../real/replay/play.ts';

const FORMER = ['nosuchcorp/app', 'hypriot/rpi-busybox-httpd', 'nigelpoulton/ddd-book'];
const NAMES = [...FORMER, 'hypriot/rpi-whoami', 'acme/shop:2', 'acme/shopping'];

function refused(start: Recording): string[] {
	const world = new World(start);
	return NAMES.filter((name) => run(world, 'mgr1', `docker pull ${name}`).code !== 0);
}

function lessonWith(setting: string): Lesson {
	const front = `format: 1\ntitle: A\nsummary: B\nsource: C\ncluster: { managers: 1, workers: 0 }\n${setting}`;
	return parseLesson(`---\n${front}\n---\n## One {#one}\nText.\n`, 'a', 'en', 'en.md', { chapter: '' });
}

test('a new sandbox can pull every image, even after it has been saved', () => {
	expect(refused(beginningOf(readRecording(JSON.stringify(createWorld().recording()))))).toEqual([]);
});

test('a lesson says which images are missing', () => {
	expect(refused(lessonRecording(lessonWith('missing: [acme/shop, hypriot/*]')))).toEqual([
		'hypriot/rpi-busybox-httpd',
		'acme/shop:2'
	]);
	expect(() => lessonWith('missing: [acme/shop:2]')).toThrow('en.md:7: `missing` takes names');
});

test('recordings, lessons and editions without a list of missing images use the list of 0.3.0', () => {
	const old = lessonWith('');
	expect(refused(readRecording(JSON.stringify({ ...createWorld().recording(), missingImages: undefined })))).toEqual(
		FORMER
	);
	expect(refused(lessonRecording(old))).toEqual(FORMER);
	expect(refused(lessonRecording(restoreLesson(editionOf(old), lessonWith('missing: []'))))).toEqual(FORMER);
});

test.each(['', 'missing: []', 'missing: [acme/*]'])(
	"a link made with %j keeps its missing images when the lesson's list changes",
	async (setting) => {
		const recording = lessonRecording(lessonWith(setting));
		const link = packSession({ recording, hash: '', note: '', terminals: [] }, true);
		const opened = await unpackSession(link, () =>
			Promise.resolve(lessonRecording(lessonWith('missing: [other/app]')))
		);
		expect(opened.recording.missingImages).toEqual(recording.missingImages);
	}
);
