import { parseOptions, type OptionRow, type Options } from '../../../src/cli/arguments.ts';
import { UsageError } from '../../../src/cli/usage-error.ts';
import { HAS_DESCRIPTION, NOT_VALIDATED } from '../api-description/description.ts';
import { fuzzCluster } from './cluster/fuzz-cluster.ts';
import { playCapped } from './play-capped.ts';

/** The subcommands of `swarmlab fuzz`. */
export const FUZZ_FORMS = [
	['commands', 'docker command lines: does one of them crash, hang, take all memory or print garbage?'],
	['requests', "requests to the engines' API: the same"],
	['cluster', 'whole clusters with commands and faults: do they keep their promises, and recover once repaired?']
] as const;

export const FUZZ_OPTIONS: readonly OptionRow[] = [
	{ name: 'seed', value: 'N', text: 'seed for the random input (default 1); each cluster has a seed of its own' },
	{ name: 'runs', value: 'N', text: 'number of commands, requests or clusters (default 1000, or 300 clusters)' },
	{
		name: 'from',
		value: 'N',
		text: 'start at command or request N (default 0); failures print the value that repeats them'
	},
	{ name: 'failures', value: 'N', text: 'stop after this many failures (default 20)' },
	{ name: 'out', value: 'DIR', text: 'cluster: folder for the recordings of failures (default .)' },
	{
		name: 'bugs',
		text: 'cluster: put known bugs into the simulation, one after the other, and count the clusters until each is found'
	}
];

/** Runs `swarmlab fuzz commands|requests|cluster`. Returns 1 if anything failed. */
export async function fuzz(argv: readonly string[]): Promise<number> {
	const options = parseOptions(argv, FUZZ_OPTIONS);
	const [what = ''] = options.positionals;
	if (!HAS_DESCRIPTION && (what === 'cluster' || what === 'requests')) console.log(NOT_VALIDATED);
	if (what === 'cluster') return options.has('bugs') ? seededBugs() : cluster(options);
	if (what !== 'commands' && what !== 'requests')
		throw new UsageError(
			'choose what to try: "commands" for docker command lines, "requests" for API requests, or "cluster" for whole clusters with faults'
		);
	const started = performance.now();
	const { runs, failures, summary } = await playCapped(
		{
			game: what,
			seed: options.count('seed', 1),
			from: options.count('from', 0),
			runs: options.count('runs', 1000, 1),
			mostFailures: options.count('failures', 20, 1)
		},
		(text) => console.log(`Failed. To repeat it, run: npx --no-install swarmlab fuzz ${what} ${text}\n`)
	);
	const seconds = (performance.now() - started) / 1000;
	console.log(`Sent ${runs} ${what} in ${seconds.toFixed(1)} s: ${failures} failed.\n${summary}`);
	return failures > 0 ? 1 : 0;
}

/** Breaks and repairs random clusters while checking the invariants. */
function cluster(options: Options): number {
	const seed = options.count('seed', 1) + options.count('from', 0);
	const runs = options.count('runs', 300, 1);
	console.log(
		`Seeds ${seed} to ${seed + runs - 1}. To repeat this, run: npx --no-install swarmlab fuzz cluster --seed ${seed} --runs ${runs}`
	);
	const started = performance.now();
	const tally = fuzzCluster(seed, runs, {
		mostFailures: options.count('failures', 20, 1),
		folder: options.text('out', '.'),
		say: (text) => console.log(text)
	});
	const seconds = (performance.now() - started) / 1000;
	console.log(`${tally.toString()}\n${(tally.seeds / seconds).toFixed(1)} clusters per second`);
	return tally.failures > 0 ? 1 : 0;
}

/** Checks that the invariants catch each seeded bug. */
async function seededBugs(): Promise<number> {
	const [{ buildBuggySimulation }, { SEEDED_BUGS }, { hunt, isFindable, MOST_SEEDS }] = await Promise.all([
		import('./cluster/seeded-bugs/build.ts'),
		import('./cluster/seeded-bugs/bugs.ts'),
		import('./cluster/seeded-bugs/hunt.ts')
	]);
	const simulation = await buildBuggySimulation();
	const bugs = SEEDED_BUGS.filter(isFindable);
	let missed = 0;
	for (const bug of bugs) {
		const found = hunt(simulation, bug);
		if (!found) missed++;
		console.log(
			found
				? `${found.seed.toString().padStart(4)}  ${bug.name}\n      ${found.problem.invariant ?? 'crash'}: ${found.problem.what}`
				: `   –  ${bug.name}\n      not found with ${MOST_SEEDS} seeds`
		);
	}
	console.log(`Found ${bugs.length - missed} of ${bugs.length} seeded bugs. The number is the first seed that does.`);
	return missed > 0 ? 1 : 0;
}
