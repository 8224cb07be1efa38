import { drill } from '../../../core/drill/drill.ts';
import { CannotDrill, emptySwarm, USUAL_CLUSTER } from '../../../core/drill/order.ts';
import type { Progress, Report } from '../../../core/drill/report.ts';
import { DEFAULT_ERA } from '../../../core/era/era.ts';
import { numberedMachines } from '../../../core/world/cluster-shape.ts';

/** What the page wants to have drilled. */
export interface DrillWish {
	name: string;
	text: string;
	/** The texts of other files. Browsers only tell their names, not their folders. */
	beside: [name: string, text: string][];
	managers: number;
	workers: number;
}

export type DrillNews =
	| { state: 'running'; progress: Progress }
	| { state: 'done'; report: Report }
	| { state: 'refused'; why: CannotDrill['why'] };

/** The drill of this worker. */
let steps: ReturnType<typeof drill> | undefined;
let told = '';

/** Begins a drill, or goes on with it, until a test begins or ends. The page stops it by ending the worker. */
export function drillOn({ name, text, beside, managers, workers }: DrillWish): DrillNews {
	const files = new Map(beside);
	steps ??= drill({
		name,
		text,
		read: (path) => files.get(path.slice(path.lastIndexOf('/') + 1)),
		variable: () => undefined,
		swarm: emptySwarm(DEFAULT_ERA, { ...USUAL_CLUSTER, machines: numberedMachines(managers, workers) }),
		isOwnSwarm: false
	});
	try {
		for (;;) {
			const { done, value } = steps.next();
			if (done) return { state: 'done', report: value };
			const news = `${value.report.runs.length} ${value.test.type} ${value.test.service}`;
			if (news === told) continue;
			told = news;
			return { state: 'running', progress: value };
		}
	} catch (error) {
		if (error instanceof CannotDrill) return { state: 'refused', why: error.why };
		throw error;
	}
}
