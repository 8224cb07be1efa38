// Runs random commands, faults and repairs while checking the invariants in fuzz/cluster, and checks that replays give the same
// trace. SEEDS=7-7 runs one seed. To minimize a failure, use `npx --no-install swarmlab fuzz cluster`.
//
// The invariants must also catch each one-line bug in fuzz/cluster/seeded-bugs within 200 seeds, starting with its known seed.
// The other tests use the same bundle with the bugs disabled, because it's much faster than running the sources in Vitest.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { HAS_DESCRIPTION } from '../api-description/description.ts';
import { problemText } from './cluster/invariants.ts';
import { stepText } from './cluster/plan.ts';
import { buildBuggySimulation, withSwitch, type BuggySimulation } from './cluster/seeded-bugs/build.ts';
import { SEEDED_BUGS } from './cluster/seeded-bugs/bugs.ts';
import { hunt, isFindable } from './cluster/seeded-bugs/hunt.ts';
import { byTier } from '../../support/tiers.ts';

const [FIRST, LAST] = (process.env['SEEDS'] ?? byTier('1-30', '1-300')).split('-').map(Number) as [number, number];
/** The share of runs that are also replayed from their recording. */
const REPLAYED = 1 / 15;

let simulation: BuggySimulation;

beforeAll(async () => {
	simulation = await buildBuggySimulation();
}, 120_000);

test('random clusters never violate an invariant, and reach their desired state once repaired', () => {
	const { live, planOf, readRecording, World } = simulation;
	const tally = new simulation.Tally();
	let replays = 0;
	const failures: string[] = [];
	const { user, system } = process.cpuUsage();
	for (let seed = FIRST; seed <= LAST; seed++) {
		const plan = planOf(seed);
		const life = live(plan);
		tally.add(plan, life);
		if (life.problems.length > 0)
			failures.push(
				`seed ${seed}: ${life.problems.map(problemText).join('; ')}\n\t${plan.steps.map(stepText).join('\n\t')}`
			);
		if ((seed * REPLAYED) % 1 !== 0) continue;
		replays++;
		const again = new World(readRecording(JSON.stringify(life.recording)));
		again.sim.runUntil(life.recording.end);
		if (again.sim.trace.hash() !== life.world.sim.trace.hash())
			failures.push(`seed ${seed}: its recording gives another trace`);
	}
	const used = process.cpuUsage({ user, system });
	console.log(
		`seeds ${FIRST}-${LAST}: ${tally.toString()}${replays} replays, ${Math.round((used.user + used.system) / 1e6)} s of processor time`
	);
	expect(failures.join('\n')).toBe('');
	const uncheckable = HAS_DESCRIPTION ? [] : ['every API response is valid'];
	if (LAST - FIRST >= 299) expect(tally.missing(), 'never tried or never checked').toEqual(uncheckable);
});

test('a crowded cluster settles even if it has no leader for a minute after its repair', () => {
	expect(simulation.live(simulation.planOf(758007590)).problems.map(problemText)).toEqual([]);
});

/** Minimized recordings of bugs that the fuzzer has found. */
const FOUND = join(import.meta.dirname, '../../support/data/clusters');

test.each(readdirSync(FOUND).filter((name) => name.endsWith('.json')))('regression: %s', (name) => {
	const recording = simulation.readRecording(readFileSync(join(FOUND, name), 'utf8'));
	expect(simulation.watchedRecording(recording).problems.map(problemText)).toEqual([]);
});

describe('seeded bugs', () => {
	const bugs = SEEDED_BUGS.filter(isFindable);
	let tried = 0;
	afterAll(() => console.log(`${bugs.length} of ${SEEDED_BUGS.length} seeded bugs, found with ${tried} clusters`));

	test.each(bugs)('$name', (bug) => {
		const found = hunt(simulation, bug, [bug.seed]);
		expect(found, 'not found').toBeDefined();
		tried += found!.tried;
		if (found!.seed !== bug.seed) console.log(`${bug.name}: write seed ${found!.seed} into bugs.ts, to find it faster`);
	});

	test('a failure prints its seed and is saved as a minimized recording', () => {
		const bug = SEEDED_BUGS.find(({ name }) => name === 'the scheduler ignores constraints')!;
		const { seed = 0 } = hunt(simulation, bug, [bug.seed]) ?? {};
		const folder = mkdtempSync(join(tmpdir(), 'clusters-'));
		const said: string[] = [];
		simulation.switchOn(bug);
		const { failures } = simulation.fuzzCluster(seed, 1, { mostFailures: 1, folder, say: (text) => said.push(text) });
		const recording = simulation.readRecording(readFileSync(join(folder, `swarmlab-cluster-${seed}.json`), 'utf8'));
		const { problems } = simulation.watchedRecording(recording);
		simulation.switchOn(undefined);
		rmSync(folder, { recursive: true });
		expect(failures).toBe(1);
		expect(said.join('\n')).toContain(`npx --no-install swarmlab fuzz cluster --seed ${seed} --runs 1\n`);
		expect(problems.map(({ invariant }) => invariant)).toContain('tasks go to nodes that their constraints allow');
		expect(recording.inputs.filter(({ type }) => type === 'run').length).toBeLessThan(5);
		expect(simulation.watchedRecording(recording).problems).toEqual([]);
	});

	test("a bug whose line doesn't exist any more is reported", () => {
		const bug = { ...SEEDED_BUGS[0]!, right: 'no such line' };
		expect(() => withSwitch('something else', bug)).toThrow(/exactly one "no such line", but there are 0/);
		expect(() => withSwitch('no such line, no such line', bug)).toThrow(/but there are 2/);
	});
});
