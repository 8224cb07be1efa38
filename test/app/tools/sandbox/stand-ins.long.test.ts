import { describe, expect, it } from 'vitest';
import { readRecordingFile } from '../../../../src/app/simulation/session/branched-recording.ts';
import { fileVersionOf } from '../../../../src/app/simulation/session/file-version.ts';
import { RecordingCopy } from '../../../../src/app/simulation/session/recording-copy.ts';
import { DEFAULT_CHOICE, recordingOf, sandboxRecording } from '../../../../src/app/tools/sandbox/start-shape.ts';
import { packSession, unpackSession } from '../../../../src/app/work/links/link-data.ts';
import { serializeRecording } from '../../../../src/app/work/saving/serialize-recording.ts';
import { createWorld, replay, type World } from '../../../../src/cli/create-world.ts';
import { traitsOf } from '../../../../src/core/drill/stack/image-traits.ts';
import { beginningOf, readRecording, type Recording } from '../../../../src/core/world/recording.ts';

const NEW = recordingOf({ ...DEFAULT_CHOICE, managers: 1, workersText: '1' })!;
const EARLIER = sandboxRecording({ managers: 1, workers: 1, formed: true, era: '29', seed: 7 });

/** Starts a container that publishes port 80, and returns the whole seconds until it answers. */
function secondsToStart(world: World, container = 'acme/shop:1'): number {
	expect(world.run(`docker run -d -p 80:8000 ${container}`).code).toBe(0);
	const start = world.now;
	while (world.run('curl -s 127.0.0.1').code !== 0 && world.now < start + 10_000) world.wait(100);
	return Math.round((world.now - start) / 1000);
}

/** Changes the tag of two replicas of an unknown image, and returns how many visitors got no page. */
function lostInUpdate(start: Recording, options = ''): number {
	const world = replay(start);
	world.run(`docker service create --name web --replicas 2 -p 8080:80 ${options} acme/shop:1`);
	world.visitors(8080);
	world.run('docker service update --image acme/shop:2 web');
	const { visitors } = world.snapshot();
	expect(visitors.served).toBeGreaterThan(0);
	return visitors.failed;
}

describe('a stand-in in a new sandbox', () => {
	it('takes as long to start as in the drill, and a note says so', () => {
		const world = replay(NEW);
		expect(secondsToStart(world)).toBe(traitsOf('acme/shop:1').startsMs / 1000);
		expect(world.notes()).toContainEqual(expect.stringContaining('takes 3 seconds to start'));
	});

	it.each([
		['a script', 'FROM python:3.13\\nRUN touch app.py\\nCMD ["python", "app.py"]'],
		['a program that the build left out', 'FROM node:22\\nRUN npm install\\nCMD ["npm", "start"]']
	])('also does in the place of %s', (_, dockerfile) => {
		const world = replay(NEW);
		expect(world.run(`mkdir app && printf '${dockerfile}\\n' > app/Dockerfile && docker build -t app app`).code).toBe(
			0
		);
		expect(secondsToStart(world, 'app')).toBe(3);
	});

	it('loses requests in an update, unless it has a health check', () => {
		expect(lostInUpdate(NEW)).toBeGreaterThan(0);
		expect(lostInUpdate(NEW, "--health-cmd 'curl -f 127.0.0.1' --health-interval 2s")).toBe(0);
	});

	it('can be stopped while it starts', () => {
		const world = replay(NEW);
		world.run('docker run -d --name shop -p 80:80 acme/shop:1');
		const start = world.now;
		expect(world.run('docker stop shop').code).toBe(0);
		expect(world.now - start).toBeLessThan(2000);
	});

	it('keeps its time after a reset, in a file with branches, in a copy and in a link', async () => {
		const world = replay(NEW);
		world.run('docker node ls');
		const recording = world.recording() as Recording;
		const branches = { current: { id: 1, name: '', from: undefined }, others: [] };
		const file = serializeRecording({ recording, branches });
		const link = packSession({ recording, branches, hash: '', note: '', terminals: [] }, false);
		const linked = await unpackSession(link, () => Promise.resolve(undefined));
		expect([JSON.parse(file), { version: fileVersionOf(linked) }]).toMatchObject([{ version: 6 }, { version: 6 }]);
		expect(readRecordingFile(file).branches).toEqual(branches);
		const copy = new RecordingCopy(NEW).confirmed(0);
		for (const kept of [beginningOf(recording), readRecordingFile(file).recording, copy, linked.recording])
			expect(secondsToStart(replay(kept))).toBe(3);
	});

	it.each([-1, '3s', 1e12])('is refused in a file that gives it the time %j', (standInStartMs) => {
		const text = JSON.stringify({ ...NEW, cluster: { ...NEW.cluster, standInStartMs } });
		expect(() => readRecording(text)).toThrow('cluster.standInStartMs');
	});
});

it('a stand-in listens at once in scripts and earlier recordings, which keep their format', () => {
	for (const world of [createWorld(), replay(EARLIER)]) {
		expect(secondsToStart(world)).toBe(0);
		expect(world.notes().join()).not.toContain('seconds to start');
		expect(world.recording().version).toBe(1);
	}
	expect(lostInUpdate(EARLIER)).toBe(0);
});
