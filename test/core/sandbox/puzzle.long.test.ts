import { describe, expect, test } from 'vitest';
import { World } from '../../../src/common/eager-world.ts';
import { worded } from '../../../src/common/test-report.ts';
import { lastUndoableAction } from '../../../src/core/lesson/guide/undoable-action.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { WorldMachines } from '../../../src/core/lesson/run/world-machines.ts';
import { draftPuzzle } from '../../../src/core/sandbox/draft-puzzle.ts';
import { PuzzleCopy, unsolved } from '../../../src/core/sandbox/puzzle-copy.ts';
import { withPuzzle } from '../../../src/core/sandbox/with-puzzle.ts';
import { readRecording, type Recording } from '../../../src/core/world/recording.ts';
import { puzzle as texts } from '../../../src/languages/en/puzzle.ts';
import type { StartedMachines } from '../world/started-machines.ts';
import { inContainer, sandbox, startDatabase } from './sandboxes.ts';

const WEB = 'docker service create -q --name web --replicas 2 -p 8080:80 nginx';

function share(box: StartedMachines): { goals: string[]; puzzle: Recording; hash: string } {
	const recording = box.world.recording();
	const { goals, hash } = draftPuzzle(recording);
	const puzzle = withPuzzle(recording, { symptom: 'It is down.', goals });
	return { goals: goals.map((goal) => worded(goal, texts.goals)), puzzle, hash };
}

function open(puzzle: Recording): World {
	const world = new World(readRecording(JSON.stringify(puzzle)));
	world.sim.runUntil(puzzle.end);
	return world;
}

/** Runs commands such as `wrk1$ reboot`, on mgr1 by default, and returns what's wrong with each goal. */
function attempt(puzzle: Recording, ...lines: string[]): (string | undefined)[] {
	const world = open(puzzle);
	for (const line of lines) {
		const [, node = 'mgr1', text] = /^(?:(\w+)\$ )?(.*)$/.exec(line)!;
		playNow(new WorldMachines(world).run({ node, text: text! }));
	}
	const fixed = world.recording();
	return new PuzzleCopy(unsolved(fixed)).testFix(fixed).map((one) => one?.kind);
}

test('a working swarm has no goals, and neither has what heals by itself', () => {
	const box = sandbox(3, 1);
	box.run(WEB);
	box.wait(10);
	expect(share(box).goals).toEqual([]);
	box.run('reboot', 'wrk1');
	box.fault('kill task web.1');
	box.wait(1);
	expect(share(box).goals).toEqual([]);
});

test("a port is only a goal if it has answered, and another program on it doesn't count", () => {
	const box = sandbox(1, 1);
	box.run(WEB);
	box.run('docker service create -q --name never -p 9090:81 nginx');
	box.wait(10);
	box.run('docker service update -q --publish-rm 80 --publish-add 8080:81 web');
	for (let i = 0; i < 12; i++) box.run('docker service ls; sleep 5');
	const { goals, puzzle } = share(box);
	expect(goals).toEqual(['`web` answers on port 8080 without errors']);
	expect(attempt(puzzle)).toEqual(['silent']);
	expect(attempt(puzzle, 'docker service rollback -d web')).toEqual([undefined]);
	expect(attempt(puzzle, 'docker service rm web', WEB)).toEqual([undefined]);
	const hostMode = WEB.replace('8080:80', 'mode=host,published=8080,target=80');
	expect(attempt(puzzle, 'docker service rm web', hostMode)).toEqual(['hostMode']);
	const unpublish = 'docker service update -q --publish-rm 81 web';
	expect(attempt(puzzle, unpublish, WEB.replace('web', 'other'))).toEqual(['unpublished']);
	expect(attempt(puzzle, 'docker service rm web', WEB.replace('nginx', 'httpd'))).toEqual(['otherProgram']);
});

test("a program that starts afresh doesn't count, because it shows another page", () => {
	const box = sandbox(1, 0);
	const create = 'docker service create -q --name blog -p 8080:80';
	box.run('docker network create -d overlay back');
	box.run(
		'docker service create -q --name db --network back -e MYSQL_ROOT_PASSWORD=pw -e MYSQL_DATABASE=wordpress mysql:8'
	);
	box.run(
		`${create} --network back -e WORDPRESS_DB_HOST=db -e WORDPRESS_DB_USER=root -e WORDPRESS_DB_PASSWORD=pw wordpress`
	);
	box.wait(20);
	box.run('docker service update -q --network-rm back blog');
	const { puzzle } = share(box);
	expect(attempt(puzzle, 'docker service rm blog', `${create} wordpress`)).toEqual(['otherPage']);
	expect(attempt(puzzle, 'docker service update -d --network-add back blog')).toEqual([undefined]);
});

test('the replicas are those of the last state that worked', () => {
	const box = sandbox(1, 1);
	box.run('docker service create -q --name job --replicas 5 alpine:3 sleep 1d; sleep 5');
	box.run('docker service scale job=3; sleep 5; docker service update -d --constraint-add node.labels.a==b job');
	box.run('docker service scale -d job=0');
	const { goals, puzzle } = share(box);
	expect(goals).toEqual(['`job` is running 3 replicas of `alpine`']);
	expect(attempt(puzzle, 'docker service scale -d job=3')).toEqual(['running']);
	expect(attempt(puzzle, 'docker service update -d --replicas 3 --constraint-rm node.labels.a==b job')).toEqual([
		undefined
	]);
});

test('lost data has to come back from its volume, or with the same rows', () => {
	const box = sandbox(1, 2);
	const host = startDatabase(box, '--constraint node.role==worker');
	box.run(`docker node update --availability drain ${host}`);
	box.wait(30);
	inContainer(box, 'db', 'psql -U postgres -c "create table t (n int); insert into t values (4), (5), (6), (7)"');
	box.wait(5);
	const { goals, puzzle } = share(box);
	expect(goals).toEqual(['`db` has its data back', `\`${host}\` is ready, and can take tasks`]);
	const activate = `docker node update --availability active ${host}`;
	expect(attempt(puzzle, activate)).toEqual(['otherData', undefined]);
	const pin = `docker service update -d --constraint-add node.hostname==${host} db`;
	expect(attempt(puzzle, activate, pin)).toEqual([undefined, undefined]);
});

test("a new swarm doesn't bring the quorum back, but a recovered one does", () => {
	const box = sandbox(3, 0);
	box.run('docker service create -q --name job --constraint node.hostname==mgr1 alpine sleep 1d; sleep 5');
	box.fault('power off mgr2');
	box.fault('power off mgr3');
	box.wait(1);
	const shared = share(box);
	expect(shared.goals[0]).toBe('The managers have a quorum');
	expect(attempt(shared.puzzle, 'docker swarm leave -f; docker swarm init')[0]).toBe('emptySwarm');
	expect(attempt(shared.puzzle, 'docker swarm init --force-new-cluster')[0]).toBeUndefined();
});

describe('whoever opens a puzzle', () => {
	const box = sandbox(1, 2);
	box.run(WEB);
	box.wait(10);
	const typed = { mgr1: 'docker service scale -d web=0\rwatch date\r', wrk1: 'ssh wrk2\rhalf a li', wrk2: 'ls\r' };
	for (const [machine, keys] of Object.entries(typed)) box.world.terminal(machine).input(keys);
	box.wait(5);
	box.fault('power off wrk2');
	box.wait(1);
	const { puzzle, hash } = share(box);

	test('gets terminals without the commands before it', () => {
		const world = open(puzzle);
		expect(world.sim.trace.hash()).toBe(hash);
		expect(world.view.commands.filter(({ code, machine }) => code === undefined && machine !== 'wrk2')).toEqual([]);
		expect(lastUndoableAction(world.recording(), world.view.commands)).toBeUndefined();
		world.fault('power on wrk2');
		world.sim.runUntil(world.sim.now + 1000);
		for (const machine of Object.keys(typed)) {
			let output = '';
			world.terminal(machine).onOutput((text) => (output += text));
			world.terminal(machine).input('\x1b[A\rhistory; hostname\r');
			world.sim.runUntil(world.sim.now + 3000);
			expect(output.match(/ \d {2}.*/g)).toEqual([' 1  history; hostname']);
			expect(output).toContain(`\r\n${machine}\r\n`);
			expect(output).not.toMatch(/Every|half/);
		}
	});

	test.each([
		['goals', []],
		['goals', [{ kind: 'that', that: 'true', workedAt: 1 }]],
		['goals', [{ kind: 'port', port: '80; reboot', service: 'web', workedAt: 1 }]],
		['goals', [{ kind: 'quorum', workedAt: puzzle.end + 1 }]],
		['symptom', 7]
	])('is told that it is damaged if %s is %j', (field, value) => {
		const inputs = puzzle.inputs.map((input) => (input.type === 'puzzle' ? { ...input, [field]: value } : input));
		expect(() => open({ ...puzzle, inputs })).toThrow(new RegExp(`^broken: inputs.*${field}`));
	});
});
