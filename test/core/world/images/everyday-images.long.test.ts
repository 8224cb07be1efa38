// Tests images that beginners often try first, such as a database with an admin page, and common typos.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { run } from '../../../real/replay/play.ts';

const FIELD = 'test/real/field/everyday/everyday-images.txt';

function newWorld(): World {
	return new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 2), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
}

test('a stack of everyday images runs', () => {
	const file = /<<'EOF'\n([^]*?)\nEOF/.exec(readFileSync(FIELD, 'utf8'))![1]!;
	const world = newWorld();
	world.machine('mgr1').files.write('/root/notes.yml', file);
	expect(run(world, 'mgr1', 'docker stack deploy -d -c notes.yml notes')).toMatchObject({ code: 0 });
	world.sim.runUntil(world.sim.now + 60_000);
	const services = run(world, 'mgr1', "docker stack services notes --format '{{.Name}} {{.Replicas}}'").stdout;
	expect(services).toBe('notes_admin 1/1\nnotes_db 1/1\n');
	expect(run(world, 'mgr1', 'docker pull postgres')).toMatchObject({ code: 0 });
	expect(run(world, 'mgr1', 'curl -s localhost:8080').stdout).toContain('<h1>adminer</h1>');
});

/** Each case has arguments for `docker run`, the exit code, and a pattern for the output. */
const RUNS: readonly (readonly [command: string, code: number, words: RegExp])[] = [
	['ngnix', 125, /pull access denied for ngnix, repository does not exist/],
	['postgres:99', 125, /manifest for postgres:99 not found: manifest unknown/],
	['consul', 125, /manifest for consul:latest not found/],
	['hypriot/rpi-whoamy', 125, /pull access denied for hypriot\/rpi-whoamy/],
	['registry.example.com/app', 125, /no such host/],
	['ubuntu', 0, /^$/],
	['hello-world', 0, /Hello from Docker!/],
	['postgres:16', 1, /POSTGRES_PASSWORD/],
	['mysql', 1, /MYSQL_ROOT_PASSWORD/],
	['python:3.12 python app.py', 2, /can't open file '\/app.py'/],
	['ghcr.io/someone/thing:1.2 echo hi', 0, /^hi\n$/]
];

test.for(RUNS)('docker run %s ends with %i', ([command, code, words]) => {
	const result = run(
		newWorld(),
		'mgr1',
		`docker run --rm ${command} 2>err; code=$?; grep -v -e Pull -e Unable err; exit $code`
	);
	expect(result.code).toBe(code);
	expect(result.stdout).toMatch(code === 0 ? new RegExp(words.source.replace(/\$$/, ''), 'm') : words);
});

test('any other public image runs as a stand-in that says so', () => {
	const world = newWorld();
	run(world, 'mgr1', 'docker service create -d --name it -p 80:3000 someone/thing:2 --flag');
	world.sim.runUntil(world.sim.now + 20_000);
	expect(run(world, 'mgr1', 'docker service logs it').stdout).toContain('Swarmlab is standing in for someone/thing:2');
	expect(run(world, 'wrk1', 'curl -s localhost').stdout).toContain('standing in for someone/thing:2');
});
