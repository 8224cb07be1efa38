import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shortestThat } from '../shorter.ts';
import { COMMAND_NAMES } from './commands.ts';
import { FAULT_NAMES } from './faults.ts';
import { INVARIANTS, problemText, type Problem } from './invariants.ts';
import { live, type Life } from './live.ts';
import { stepText, planOf, type Plan } from './plan.ts';
import { RESTORE_NAMES } from './restores.ts';

const zeros = (names: readonly string[]): Map<string, number> => new Map(names.map((name) => [name, 0]));

/** Counts the commands, faults and invariant checks across runs. */
export class Tally {
	seeds = 0;
	failures = 0;
	commits = 0;
	readonly commands = zeros([...COMMAND_NAMES, ...RESTORE_NAMES]);
	readonly faults = zeros(FAULT_NAMES);
	readonly checks = zeros(INVARIANTS);

	add({ steps }: Plan, { commits, checks, problems }: Life): void {
		this.seeds++;
		this.commits += commits;
		if (problems.length > 0) this.failures++;
		for (const step of steps) count('fault' in step ? this.faults : this.commands, step.name, 1);
		for (const [name, times] of Object.entries(checks)) count(this.checks, name, times);
	}

	/** Lists the commands, faults and invariants that were never exercised. */
	missing(): string[] {
		return [this.commands, this.faults, this.checks].flatMap((counts) =>
			[...counts].filter(([, times]) => times === 0).map(([name]) => name)
		);
	}

	toString(): string {
		const list = (counts: ReadonlyMap<string, number>): string =>
			[...counts].map(([name, times]) => `${name} ${times}`).join(', ');
		const rows = [...this.checks].map(([name, times]) => `  ${times.toString().padStart(9)}  ${name}\n`);
		return [
			`${this.seeds} clusters, ${this.commits} commits, ${this.failures} failures`,
			`${sum(this.commands)} commands: ${list(this.commands)}`,
			`${sum(this.faults)} faults and repairs: ${list(this.faults)}`,
			`${sum(this.checks)} checks:\n${rows.join('')}`
		].join('\n');
	}
}

const sum = (counts: ReadonlyMap<string, number>): number => [...counts.values()].reduce((all, one) => all + one, 0);

function count(counts: Map<string, number>, name: string, times: number): void {
	counts.set(name, (counts.get(name) ?? 0) + times);
}

/**
 * Runs one random cluster per seed. Each failure is minimized and saved as a recording that the page can open.
 * @param folder where to save the recordings
 */
export function fuzzCluster(
	seed: number,
	runs: number,
	{ mostFailures, folder, say }: { mostFailures: number; folder: string; say: (text: string) => void }
): Tally {
	const tally = new Tally();
	for (let at = seed; at < seed + runs && tally.failures < mostFailures; at++) {
		const plan = planOf(at);
		const life = live(plan);
		tally.add(plan, life);
		if (life.problems.length === 0) continue;
		const problems = life.problems.slice(0, 5).map(problemText);
		say(
			`Seed ${at} failed. To repeat it, run: npx --no-install swarmlab fuzz cluster --seed ${at} --runs 1\n  ${problems.join('\n  ')}`
		);
		const short = shortened(plan, life);
		const file = join(folder, `swarmlab-cluster-${at}.json`);
		writeFileSync(file, JSON.stringify(live(short).recording));
		const clusters = `${short.managers} managers, ${short.workers} workers`;
		say(
			`It still fails with ${clusters} and:\n  ${short.steps.map(stepText).join('\n  ')}\nOpen ${file} in the page to see it.\n`
		);
	}
	return tally;
}

/** Shrinks a plan to the steps that are needed to reproduce the same violation. */
export function shortened(plan: Plan, { problems }: Pick<Life, 'problems'>): Plan {
	const rule = kindOf(problems[0]!);
	const isSame = (steps: Plan['steps']): boolean =>
		live({ ...plan, steps }).problems.some((problem) => kindOf(problem) === rule);
	return { ...plan, steps: shortestThat(plan.steps, isSame) };
}

/** Strips the time, names and numbers from a problem, so that similar problems compare equal. */
const kindOf = ({ invariant, what }: Problem): string =>
	`${invariant} ${what.replace(/\b(?:mgr|wrk|web|app|glob|shop|net|secret|config)[\w.]*|\d+/g, '…')}`;
