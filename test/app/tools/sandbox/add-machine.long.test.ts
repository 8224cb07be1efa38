// Tests adding a machine to a sandbox, and sandboxes whose machines have names and memory of their own.
import { describe, expect, it, vi } from 'vitest';
import { stackCommand } from '../../../../src/app/editor/file-import/stack-command.ts';
import { readRecordingFile } from '../../../../src/app/simulation/session/branched-recording.ts';
import { cleanedSessions } from '../../../../src/app/simulation/worker/tools/cleaning.ts';
import { addMachine, planAddition } from '../../../../src/app/tools/sandbox/add-machine.ts';
import { breakagesFor } from '../../../../src/app/tools/sandbox/breakages.ts';
import { readMachines } from '../../../../src/app/tools/sandbox/own-machines.ts';
import { DEFAULT_CHOICE, recordingOf, SANDBOX_ERAS } from '../../../../src/app/tools/sandbox/start-shape.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { exampleFor } from '../../../../src/common/example-stacks.ts';
import { blueprintOf } from '../../../../src/core/drill/own-swarm.ts';
import { recordedLesson } from '../../../../src/core/lesson/draft/record.ts';
import { exportSession } from '../../../../src/core/lesson/export/export-session.ts';
import { parseLesson } from '../../../../src/core/lesson/parse/parse.ts';
import { withMachines } from '../../../../src/core/world/added-machines.ts';
import { joinsAtStart, type MachineShape } from '../../../../src/core/world/cluster-shape.ts';
import type { Recording } from '../../../../src/core/world/recording.ts';
import { tryAdding } from '../../../../src/core/world/try-adding.ts';
import { authoring } from '../../../../src/languages/en/authoring.ts';
import { localSource, openSession } from '../../embed/lab.ts';
import { LessonPlay } from '../../../../src/cli/lessons/play.ts';

const SRV4: MachineShape = { name: 'srv4', role: 'worker', host: 4, memoryBytes: 8 * 1024 ** 3 };
const create = (recording: Recording): World => new World(recording);

/** Returns a sandbox with three machines of 4 GiB, whose names count on from `first`. */
function sandbox(first = 'srv1', managers = 3): Recording {
	const plain = recordingOf({ ...DEFAULT_CHOICE, managers, workersText: String(3 - managers) })!;
	const own = readMachines(plain.cluster.machines, { mgr1: { name: first, memory: '4g' } });
	return { ...plain, cluster: { ...plain.cluster, machines: own.map(({ shape }) => shape) } };
}

function run(world: World, machine: string, command: string): string {
	let output: string | undefined;
	world.run(machine, command, ({ stdout, stderr }) => (output = stdout + stderr));
	while (output === undefined) world.sim.runUntil(world.sim.now + 1000);
	return output;
}

/** Types lines on the first machine. Each Tab is a key of its own, as in a browser. */
function typed(lines: readonly string[]): Recording {
	const world = new World(sandbox());
	for (const line of lines) {
		for (const keys of `${line}\r`.split(/(\t)/).filter(Boolean)) {
			world.terminal('srv1').input(keys);
			world.sim.runUntil(world.sim.now + 100);
		}
		world.sim.runUntil(world.sim.now + 5000);
	}
	return world.recording();
}

describe('earlier inputs', () => {
	it.each([
		'docker-machine create srv4',
		'docker service create -d --constraint node.hostname==srv4 nginx',
		'fault partition srv2',
		'cat /etc/hosts /etc/resolv.conf; ping -c 1 10.0.0.254',
		'docker service create -d -p 80:80 nginx; visitors 80',
		'ufw allow 22; ufw --force enable',
		'fault power off s\t\t2'
	])('turn out the same: %s', (line) => {
		const recording = typed([line, 'docker node ls']);
		expect(tryAdding(recording, SRV4, create)).toEqual({ inputs: recording.inputs });
	});

	it.each(['ssh srv4', 'ping -c 1 srv4', 'fault power off srv4', 'fault partition srv1 srv2 srv3'])(
		'are reported if they would turn out differently: %s',
		(line) => {
			expect(tryAdding(typed(['hostname', line, 'docker ps']), SRV4, create).changed).toBe(line);
		}
	);

	it('keep what Tab has completed', () => {
		const recording = typed(['fault power off s\t2', 'fault power on s\t2']);
		const trial = tryAdding(recording, { ...SRV4, name: 'db' }, create);
		expect(trial.changed).toBeUndefined();
		expect(trial.inputs).not.toEqual(recording.inputs);
	});
});

it.each(SANDBOX_ERAS)('a machine with Docker %s boots with the two events that branches are moved by', (era) => {
	const plain = recordingOf({ ...DEFAULT_CHOICE, era, formed: false })!;
	expect(new World(withMachines(plain, [SRV4])).sim.trace.count - new World(plain).sim.trace.count).toBe(2);
});

it('keeps the terminals, editor, branches and redo, and skips an address that has been tried', async () => {
	const { session, printed } = openSession(localSource());
	const { time } = session;
	await session.start(
		typed(['ping -c 1 -W 1 10.0.0.4', 'docker swarm join-token worker', 'docker node ls', 'echo undone'])
	);
	await time.undo();
	session.playback.pause();
	session.files.open('srv2', '/etc/hostname');
	const before = { text: printed['srv1'], moments: (await time.present()).moments };
	const plan = await planAddition(session, SRV4, (...trial) => Promise.resolve(tryAdding(...trial, create)));
	for (const name of Object.keys(printed)) delete printed[name];
	await addMachine(session, plan);

	expect(session.machines.at(-1)).toMatchObject({ name: 'srv4', address: '10.0.0.5' });
	const tokenAndIds = (text = ''): unknown => text.match(/SWMTKN\S+|\b[a-z\d]{25}\b/g);
	expect(tokenAndIds(printed['srv1'])).toHaveLength(4);
	expect(tokenAndIds(printed['srv1'])).toEqual(tokenAndIds(before.text));
	expect(session.playback.isPlaying).toBe(false);
	expect(session.files.tabs.map(({ path }) => path)).toEqual(['/etc/hostname']);
	const [current, undone] = await time.allBranches();
	expect(current!.moments).toHaveLength(before.moments.length);
	expect(undone!.moments.slice(0, -1)).toEqual(current!.moments);
	const branches = time.branches.serialize(current!.recording);
	expect(readRecordingFile(JSON.stringify({ ...current!.recording, branches })).branches?.others).toHaveLength(1);

	expect(await time.redo()).toBe(true);
	await vi.waitFor(() => expect(session.facts.cluster.commands.at(-1)?.line).toBe('echo undone'));
	expect(await time.undo()).toBe(true);
	expect(session.machines).toHaveLength(4);
});

describe('machines with names of their own', () => {
	const FIRST = 'Srv1.Example.com';
	const NEW = 'Big_4';

	function grown(): World {
		const world = new World(withMachines(sandbox(FIRST), [{ ...SRV4, name: NEW }]));
		run(world, NEW, /docker swarm join .*/.exec(run(world, FIRST, 'docker swarm join-token worker'))![0]);
		run(world, FIRST, 'docker service create --name big --reserve-memory 6g nginx');
		return world;
	}

	it('have the memory that reservations are checked against', () => {
		const world = grown();
		expect(run(world, FIRST, "docker service ps big --format '{{.Node}}'")).toBe(`${NEW}\n`);
		run(world, FIRST, 'docker service create -d --name small --replicas 4 --reserve-memory 3g nginx; sleep 20');
		expect(run(world, FIRST, 'docker service ls')).toMatch(/small +replicated +3\/4/);
	});

	it('are exported as a script, a transcript and a lesson draft that passes', () => {
		const world = grown();
		run(world, FIRST, `docker node update --availability drain ${NEW}`);
		const recording = world.recording();
		const titles = { title: 'Sandbox', summary: '', steps: {} };
		const script = exportSession(recording, create, 'sh', titles);
		expect(script.match(new RegExp(`^run ${NEW} .*swarm join .*`, 'gm'))).toEqual([
			expect.stringContaining('$worker_token $address_Srv1_Example_com:2377')
		]);
		expect(exportSession(recording, create, 'md', titles)).toContain('This node joined a swarm');

		const text = recordedLesson(recording, create(recording), authoring.recorded);
		const draft = parseLesson(text, 'draft', 'en', 'draft/en.md', { chapter: '' });
		expect(draft.cluster.machines.map(({ role }) => role).join()).toBe('manager,manager,manager,worker');
		const play = new LessonPlay(draft);
		for (const [index, { solutions }] of draft.steps.entries()) {
			play.enter(index);
			expect(play.attempt(solutions[0]!).map(({ result }) => result.code)).not.toContain(1);
			expect(play.untilDone()).toBe(true);
		}
	});

	it("are all in the fire drill's swarm once they have joined", () => {
		const blueprint = blueprintOf(grown(), 'services: {}').next();
		expect(blueprint.done && blueprint.value.swarm.cluster.machines.filter(joinsAtStart)).toHaveLength(4);
	});

	it('can be hit by the suggested breakages', () => {
		const recording = sandbox(FIRST, 1);
		const world = new World(recording);
		for (const { fault } of breakagesFor(recording.cluster.machines)) expect(world.fault(fault)).toEqual({});
	});

	it('have their cut link listed, even if only one of them has a hyphen', () => {
		const world = new World(withMachines(sandbox(), [{ ...SRV4, name: 'worker-1' }]));
		run(world, 'srv1', 'fault cut srv1-worker-1');
		expect(world.view.faults.links).toMatchObject([{ a: 'srv1', b: 'worker-1' }]);
	});

	it.each(['wordpress', 'voting'] as const)("run the example %s, whose passwords aren't the user's", (name) => {
		const world = new World(sandbox(FIRST));
		const files = Object.entries(exampleFor(name, FIRST)).map(([name, text]) => ({ name, text }));
		for (const file of files) world.writeFile(FIRST, file.name, file.text);
		run(world, FIRST, `${stackCommand(files)!}; sleep 60`);
		expect(run(world, FIRST, 'docker service ls')).not.toMatch(/ 0\//);
		let page = '';
		world.browse(
			{ url: /http:\S+\w/.exec(files[0]!.text)![0], method: 'GET', body: '' },
			(result) => (page = JSON.stringify(result))
		);
		world.sim.runUntil(world.sim.now + 2000);
		expect(page).toMatch(/install\.php|Cats/);
		expect(cleanedSessions([{ recording: world.recording() }], []).values).toEqual([]);
	});
});
