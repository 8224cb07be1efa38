import { expect, it } from 'vitest';
import { unpackSession } from '../../src/app/work/links/link-data.ts';
import { readLink } from '../../src/app/work/links/link.ts';
import { WorldInstance } from '../../src/app/simulation/worker/world-instance.ts';
import { loadWorldFactory } from '../../src/app/simulation/worker/world-factory.ts';
import { variantOf } from '../../src/core/lesson/incident/variant.ts';
import { lessonRecording } from '../../src/core/lesson/run/lesson-recording.ts';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import '../../src/common/eager-world.ts';
import { findLessons, readLesson } from '../../src/site/find-lessons.ts';
import { LINKS } from './fixtures-0.3.0.ts';

// A changed trace hash makes the page warn about an old link, so events added only for diagrams must not affect the hash.
it.each(Object.entries(LINKS.sessions))('the session link "%s" of 0.3.0 replays with its hash', async (_, link) => {
	let lesson: Lesson | undefined;
	const { recording, hash } = await unpackSession(await readLink(link.replace('#/session/', '')), (id, seed) => {
		const { files, course } = findLessons([`lessons/${id}`]);
		const written = readLesson(files[0]!, course);
		lesson = written.incident ? variantOf(written, seed ?? written.seed) : written;
		return Promise.resolve(lessonRecording(lesson));
	});
	const makers = await loadWorldFactory({ recording, ...(lesson && { lesson }), playing: false, speed: 1 });
	const { world } = new WorldInstance(makers);
	world.sim.runUntil(recording.end);
	expect(world.sim.trace.hash()).toBe(hash);
});
