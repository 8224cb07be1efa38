import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import {
	beginningOf,
	readRecording,
	RECORDING_VERSION,
	SWARMLAB_VERSION,
	type Recording
} from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

const CREATE = 'docker service create -d --name web -p 8080:80 --replicas 2 nginx';

function start(): Recording {
	const cluster = { machines: numberedMachines(3, 2), formed: true, network: '10.0.0.' };
	return { version: RECORDING_VERSION, seed: 3, era: '28.2', cluster, lesson: '', inputs: [], end: 0 };
}

function type(world: World, text: string): void {
	world.terminal('mgr1').input(text.replaceAll('\n', '\r'));
	world.sim.runUntil(world.sim.now + 20_000);
}

function replay(recording: Recording): World {
	const world = new World(recording);
	world.sim.runUntil(recording.end);
	return world;
}

/** Simulates saving a recording and opening it again. */
const reopened = (recording: Recording): Recording => readRecording(JSON.stringify(recording));

test('a recording stores the version that made it and how it ended, and a replay ends the same way', () => {
	const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
	expect(SWARMLAB_VERSION).toBe(version);
	const world = new World(start());
	type(world, `${CREATE}\ndocker node update --availability drain wrk2\n`);
	const recording = world.recording();
	expect(recording.madeBy).toBe(version);
	expect(recording.outcome).toMatchObject({ nodes: { wrk2: 'worker ready drain' }, services: { web: '2/2' } });
	const again = replay(reopened(recording));
	expect(again.recording()).toEqual(recording);
	expect(again.sim.trace.hash()).toBe(world.sim.trace.hash());
});

test('a recording of version 0.1.0 can be continued, saved and opened again', () => {
	// Imitate a recording from Swarmlab 0.1.0 by removing newer fields. Commands took no time in that version, so scaling a
	// service right after creating it failed.
	const { madeBy: _, outcome: __, ...old } = { ...start(), end: 24_000 };
	const lines = `${CREATE}\rdocker service scale -d web=3\r`;
	const world = replay(reopened({ ...old, inputs: [{ t: 4000, type: 'key', machine: 'mgr1', data: lines }] }));
	expect(world.recording().outcome?.services).toEqual({ web: '2/2' });
	// Commands typed after the old recording's end take time as usual.
	type(world, `docker service update -d --publish-add 8081:81 web\ndocker service scale -d web=4\n`);
	const recording = world.recording();
	expect(recording.outcome?.services).toEqual({ web: '4/4' });
	expect(replay(reopened(recording)).recording()).toEqual(recording);
	expect(reopened(beginningOf(recording))).toEqual(start());
});
