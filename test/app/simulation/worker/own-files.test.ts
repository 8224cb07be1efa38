import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { ownFiles } from '../../../../src/app/simulation/worker/tools/own-files.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION, type Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

function typed(lesson: string, line: string): Recording {
	const cluster = { machines: numberedMachines(1, 0), formed: false, network: DEFAULT_NETWORK };
	const world = new World({ version: RECORDING_VERSION, seed: 1, era: '29', cluster, lesson, inputs: [], end: 0 });
	world.terminal('mgr1').input(`${line}\r`);
	world.sim.runUntil(5000);
	return world.recording();
}

test("the download has each lesson's files as the learner left them, but no logins", () => {
	const zip = ownFiles([
		typed('one', 'mkdir -p a/b/c/d .docker; echo 茶 > a/b/c/d/.env; ln -s /root a/loop; echo x > .docker/config.json'),
		typed('two', 'echo {} > /etc/docker/daemon.json')
	]);
	expect(Object.entries(unzipSync(zip)).map(([name, bytes]) => [name, strFromU8(bytes)])).toEqual([
		['one/mgr1/root/a/b/c/d/.env', '茶\n'],
		['two/mgr1/etc/docker/daemon.json', '{}\n']
	]);
});

test('files with passwords are only readable by their owner', () => {
	const zip = Buffer.from(ownFiles([typed('one', 'echo DB_PASSWORD=sesame > .env; echo tea > menu')]));
	// In a zip's central directory, a file's mode comes six bytes before its name.
	const modeOf = (name: string): string => zip.readUInt16LE(zip.lastIndexOf(`one/mgr1/root/${name}`) - 6).toString(8);
	expect(['.env', 'menu'].map(modeOf)).toEqual(['100600', '100644']);
});
