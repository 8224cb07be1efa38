// Compares the diagrams' nodes, services, tasks and containers with Docker's output, after each lesson step and in random
// worlds. `SEEDS=7-7` runs a single world, and `PRINT=1` prints its actions. The extra Docker commands take time and can reach
// goals, so these tests can't share the runs of lessons.test.ts.
import { afterAll, expect, test } from 'vitest';
import { formatAction } from '../../src/core/lesson/lesson-types.ts';
import { isUnnoticed } from '../../src/core/view/machine-mark.ts';
import { raftView } from '../../src/core/view/raft/raft.ts';
import { replicasView } from '../../src/core/view/replicas/replicas.ts';
import { STATES, stateOf } from '../../src/core/view/text/common.ts';
import type { World } from '../../src/core/world/world.ts';
import { LessonPlay } from '../../src/cli/lessons/play.ts';
import { randomWorld } from './random-world.ts';
import { ask, rowsOf } from './terminal.ts';
import { chosen } from './chosen.ts';
import { diagramChecks, MOST_SHOWN, onlyLooks } from './checkers/diagrams.ts';
import { guidedLessons } from './guided.ts';
import { courseLesson } from './course.ts';
import { byTier, SAMPLES } from '../support/tiers.ts';

const [FIRST, LAST] = (process.env['SEEDS'] ?? byTier('1-12', '1-40')).split('-').map(Number) as [number, number];
const tally = { moments: 0, nodes: 0, services: 0, tasks: 0, containers: 0, machines: 0, changing: 0 };
const shapeOf = (): 'worker' => 'worker';
const short = (id: string): string => id.slice(0, 12);
const ENDED = /^(Orphaned|Shutdown|Failed|Rejected|Complete)$/;
const NOT_DRAWN = 'not drawn';

/** Maps an object's kind and name to its displayed state. */
type Facts = Map<string, string>;

function drawn({ view }: World): Facts {
	const facts: Facts = new Map();
	const { nodeRows, services, waiting } = replicasView(view, shapeOf);
	const managers = raftView(view, shapeOf).managers.filter(({ role }) => role !== 'stopped');
	for (const { mark, tasks, history } of nodeRows) {
		const { machine, nodeId, away, state } = mark;
		const isMember = nodeId === '' ? away !== '' : away !== 'left';
		const isManager = managers.some((one) => one.machine === machine);
		// The diagram doesn't show whether a down node has left. A machine that has rejoined appears as two nodes.
		if (state !== 'down' && (isMember || !facts.has(`machine ${machine}`)))
			facts.set(`machine ${machine}`, `${isMember ? 'active' : 'inactive'} ${isManager}`);
		if (nodeId === '') continue;
		facts.set(`node ${short(nodeId)}`, [machine, stateOf(mark), mark.availability, mark.manager].join(' ').trim());
		for (const task of [...tasks, ...history]) {
			if (!task.container) continue;
			const isRunning = task.state === 'running' || task.lost === 'runs';
			// A manager learns of a container's start or exit with a delay, or never if it has lost contact with the node.
			const there = [...view.machines.get(machine)!.containers.values()].find(({ id }) => short(id) === task.container);
			const isChanging = isRunning !== (there?.state === 'running') && state !== 'down' && !isUnnoticed(mark);
			facts.set(
				`container ${task.container} on ${machine}`,
				isChanging ? 'changing' : isRunning ? 'running' : 'not running'
			);
		}
	}
	const all = nodeRows.flatMap(({ tasks, history }) => [...tasks, ...history]);
	for (const { name, mode, listed, wanted, slots } of services) {
		const finished = slots.filter(({ state }) => state === 'complete').length;
		// Newer versions of Docker also count tasks on nodes that are down.
		const onDown = all.filter(
			(task) => task.service === name && task.listed === 'running' && task.state === 'lost'
		).length;
		const counts = [listed, listed + onDown].map((running) => (mode === 'global' ? running : `${running}/${wanted}`));
		facts.set(`service ${name}`, mode.endsWith('-job') ? `${finished}/${wanted} completed` : counts.join(' or '));
	}
	for (const task of [...all, ...waiting]) {
		const { node, desired, listed, err } = task;
		facts.set(
			`task ${short(task.id)}`,
			[node, STATES[desired], listed === 'missing' ? listed : STATES[listed], err].join(' ').trim()
		);
	}
	return facts;
}

function printed(world: World): Facts {
	const facts: Facts = new Map();
	const leader = world.view.leader()?.machine;
	const nodes = leader && ask(world, leader, 'docker node ls');
	if (leader && nodes) {
		const members = rowsOf(nodes).map((row) => row['HOSTNAME'] ?? row['NAME']);
		for (const row of rowsOf(nodes)) {
			const [id = ''] = row['ID']!.split(' ');
			const status = row['LEADER'] === 'Yes' ? 'Leader' : row['MANAGER STATUS'];
			const name = row['HOSTNAME'] ?? row['NAME'];
			facts.set(
				`node ${short(id)}`,
				[name, row['STATUS'], row['AVAILABILITY']?.toLowerCase(), status].join(' ').trim()
			);
		}
		for (const row of rowsOf(ask(world, leader, 'docker service ls') ?? '')) {
			const name = row['NAME']!;
			const count =
				/\((.* completed)\)/.exec(row['REPLICAS'] ?? '')?.[1] ?? /^\d+\/\d+/.exec(row['REPLICAS'] ?? '')?.[0];
			if (count) facts.set(`service ${name}`, row['MODE'] === 'global' ? count.split('/')[0]! : count);
			// The earliest swarm mode clients list tasks with a different command.
			const tasks =
				ask(world, leader, `docker service ps --no-trunc ${name}`) ??
				ask(world, leader, `docker service tasks ${name}`);
			for (const task of rowsOf(tasks ?? '')) {
				const [state] = (task['CURRENT STATE'] ?? task['LAST STATE'] ?? '').split(' ');
				const error = (task['ERROR'] ?? '').replace(/^"|"$/g, '');
				if (!('ERROR' in task) && /Failed|Rejected/.test(state!)) continue;
				// An ended task belongs to its node's row, so it must be left out if it never had a node, or that's been removed.
				const isGone = !members.includes(task['NODE']) && ENDED.test(state!);
				const text = [task['NODE'], task['DESIRED STATE'], state, error].join(' ').trim();
				facts.set(`task ${short(task['ID']!)}`, isGone ? NOT_DRAWN : text);
			}
		}
	}
	// Check a different machine each time.
	const { hostname } = world.machines[tally.moments % world.machines.length]!;
	const info = ask(world, hostname, 'docker info') ?? '';
	const swarm = /^ *Swarm: (active|inactive)$/m.exec(info)?.[1];
	if (swarm) facts.set(`machine ${hostname}`, `${swarm} ${/Is ?Manager: (true|Yes)/.test(info)}`);
	const containers = ask(world, hostname, 'docker ps --no-trunc');
	if (containers !== undefined) {
		const ids = rowsOf(containers).map((row) => short(row['CONTAINER ID']!));
		for (const key of drawn(world).keys())
			if (key.endsWith(` on ${hostname}`)) facts.set(key, ids.includes(key.split(' ')[1]!) ? 'running' : 'not running');
	}
	return facts;
}

function problemsOf(world: World, when: string): string[] {
	const before = drawn(world);
	const told = printed(world);
	const after = drawn(world);
	tally.moments++;
	const problems: string[] = [];
	for (const [key, text] of told) {
		// The diagrams omit machines that belong to another swarm.
		if (!after.has(key) && key.startsWith('machine ')) continue;
		if (before.get(key) !== after.get(key) || after.get(key) === 'changing') {
			tally.changing++;
			continue;
		}
		tally[`${key.split(' ')[0] as 'node'}s`]++;
		const shown = after.get(key) ?? NOT_DRAWN;
		if (!shown.split(' or ').includes(text))
			problems.push(`${when}, ${key}: Docker says "${text}", the diagram "${shown}"`);
	}
	return problems;
}

const claims = diagramChecks();
const { files } = guidedLessons();
const lessons = files.filter(({ language }) => language === 'en').map(courseLesson);

test.each(chosen(lessons, SAMPLES.drawn))('$id', (lesson) => {
	const play = new LessonPlay(lesson);
	const problems: string[] = [];
	const check = (when: string): number => problems.push(...problemsOf(play.world, when));
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		for (const action of step.solutions[0]?.actions ?? []) {
			play.attempt({ actions: [action] });
			if (!onlyLooks(action)) check(`step ${index + 1}, ${formatAction(action).split('\n')[0]}`);
		}
		play.untilDone();
		check(`step ${index + 1}`);
	}
	expect(problems.slice(0, MOST_SHOWN)).toEqual([]);
});

test(`random worlds ${FIRST}-${LAST}`, () => {
	const problems: string[] = [];
	for (let seed = FIRST; seed <= LAST; seed++) {
		let checkClaims: () => void;
		randomWorld(
			seed,
			(world) => {
				checkClaims();
				problems.push(...problemsOf(world, `seed ${seed}, ${world.sim.now} ms`));
			},
			(world) => (checkClaims = claims.watch(world, problems, `seed ${seed}`))
		);
	}
	expect(problems.slice(0, MOST_SHOWN)).toEqual([]);
});

afterAll(() => {
	const { moments, nodes, services, tasks, containers, machines, changing } = tally;
	console.log(
		`${moments} moments: the diagrams agree with Docker on ${nodes} nodes, ${services} services, ${tasks} tasks, ${containers} containers and the swarm membership of ${machines} machines. ${changing} more were just changing.`
	);
});
