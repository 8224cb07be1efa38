import { drill } from './drill.ts';
import { CannotDrill, type DrillInput } from './input.ts';
import { build, type Blueprint } from './own-swarm.ts';
import type { Report } from './report.ts';
import { progressText } from './output/terminal-report.ts';

type Request = Omit<DrillInput, keyof Blueprint>;
/** A running drill, which yields progress messages. */
export type RunningDrill = Generator<string, Report | CannotDrill, void>;

interface CacheEntry {
	key: string;
	asked: [ask: 'read' | 'variable', name: string, answer: string | undefined][];
	steps: string[];
	result: Report | CannotDrill;
}

const MAX_CACHED = 24;
const cache: CacheEntry[] = [];

/**
 * Runs a drill, or replays a cached result if the request and all files and variables that it read are unchanged. Undo
 * and seeking rerun the same command, so this saves them from repeating the drill.
 */
export function* cachedDrill(request: Request, blueprint: Blueprint): RunningDrill {
	const key = JSON.stringify([request, blueprint]);
	const known = cache.find(
		(one) => one.key === key && one.asked.every(([ask, name, was]) => request[ask](name) === was)
	);
	if (known) {
		yield* known.steps;
		return known.result;
	}
	const asked: CacheEntry['asked'] = [];
	// Read each file and variable only once, so that all patch trials see the same values.
	const noting = (ask: 'read' | 'variable') => (name: string) => {
		const earlier = asked.find((one) => one[0] === ask && one[1] === name);
		if (!earlier) asked.push([ask, name, request[ask](name)]);
		return (earlier ?? asked.at(-1)!)[2];
	};
	const steps: string[] = [];
	const drilling = newDrill({ ...request, read: noting('read'), variable: noting('variable') }, blueprint);
	for (;;) {
		const { done, value } = drilling.next();
		if (done) {
			cache.unshift({ key, asked, steps, result: value });
			cache.length = Math.min(cache.length, MAX_CACHED);
			return value;
		}
		steps.push(value);
		yield value;
	}
}

function* newDrill(request: Request, blueprint: Blueprint): RunningDrill {
	try {
		const swarm = yield* withProgressText(build(blueprint), () => 'Copying your swarm');
		return yield* withProgressText(drill({ ...request, ...blueprint, swarm }), progressText);
	} catch (error) {
		if (error instanceof CannotDrill) return error;
		throw error;
	}
}

function* withProgressText<Step, Result>(
	steps: Generator<Step, Result, void>,
	textOf: (step: Step) => string
): Generator<string, Result, void> {
	for (;;) {
		const step = steps.next();
		if (step.done) return step.value;
		yield textOf(step.value);
	}
}
