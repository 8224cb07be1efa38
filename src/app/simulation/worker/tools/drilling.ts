import { drill } from '../../../../core/drill/drill.ts';
import { createRedactor } from '../../../../core/drill/run-tests.ts';
import { CannotDrill, emptySwarm, DEFAULT_DRILL_CLUSTER, type DrillInput } from '../../../../core/drill/input.ts';
import type { Progress, Report } from '../../../../core/drill/report.ts';
import { readStackFile } from '../../../../core/drill/stack/stack-file.ts';
import { eraOf } from '../../../../core/era/eras.ts';
import { DEFAULT_ERA } from '../../../../core/era/era.ts';
import { numberedMachines } from '../../../../core/world/cluster-shape.ts';

/** The stack file and cluster size for a fire drill. */
export interface DrillRequest {
	name: string;
	text: string;
	/**
	 * The other uploaded files. Browsers don't reveal paths, so `name` is a base name unless the drill requested the file
	 * by path.
	 */
	beside: [name: string, text: string][];
	/** The variables with which the stack was deployed in the sandbox. */
	variables?: [name: string, value: string][];
	managers: number;
	workers: number;
}

export type DrillUpdate = { wanted: string[] } & (
	| { state: 'running'; progress: Progress }
	| { state: 'done'; report: Report }
	| { state: 'refused'; why: CannotDrill['why'] }
);

/** The generator of the running drill. Each worker runs only one drill. */
let steps: ReturnType<typeof drill> | undefined;
let lastProgress = '';
/** The paths to request from the user: missing Dockerfiles, and files whose base name is ambiguous. */
let wanted: string[] = [];

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const plain = (path: string): string => path.replace(/^(\.\/)+/, '');

function begin({ name, text, beside, variables, managers, workers }: DrillRequest): ReturnType<typeof drill> {
	const files = new Map(beside);
	const named = new Set<string>();
	const order: DrillInput = {
		name,
		text,
		read: (path) => void named.add(plain(path)),
		variable: (key) => variables?.find(([one]) => one === key)?.[1],
		swarm: emptySwarm(DEFAULT_ERA, { ...DEFAULT_DRILL_CLUSTER, machines: numberedMachines(managers, workers) }),
		isOwnSwarm: false,
		// Only treat the machine count as the user's choice if it differs from the default.
		isOwnCount: managers + workers !== DEFAULT_DRILL_CLUSTER.machines.length
	};
	readStackFile(order, eraOf(DEFAULT_ERA), createRedactor(order));
	// Ignore .env, which the drill tries to read for every stack file.
	named.delete('.env');
	const isShared = (path: string): boolean => [...named].filter((one) => nameOf(one) === nameOf(path)).length > 1;
	const read = (path: string): string | undefined =>
		files.get(plain(path)) ?? (isShared(path) ? undefined : files.get(nameOf(path)));
	wanted = [...named].filter((path) => read(path) === undefined && (isShared(path) || /dockerfile/i.test(path)));
	return drill({ ...order, read });
}

/**
 * Starts or continues the drill, and returns whenever a test begins or ends. To cancel a drill, the page terminates the
 * worker.
 */
export function drillOn(request: DrillRequest): DrillUpdate {
	try {
		steps ??= begin(request);
		for (;;) {
			const { done, value } = steps.next();
			if (done) return { state: 'done', report: value, wanted };
			const progressKey = JSON.stringify([value.report.runs.length, value.test, value.trial]);
			if (progressKey === lastProgress) continue;
			lastProgress = progressKey;
			return { state: 'running', progress: value, wanted };
		}
	} catch (error) {
		if (error instanceof CannotDrill) return { state: 'refused', why: error.why, wanted };
		throw error;
	}
}
