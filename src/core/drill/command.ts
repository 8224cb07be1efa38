import { drill as words } from '../../languages/en/drill.ts';
import type { EraId } from '../era/era.ts';
import { absolutePath, parentPath } from '../sim/files.ts';
import { Deferred, type Process } from '../sim/process.ts';
import type { Sys } from '../sim/sys.ts';
import { seeFile } from '../world/machine-files.ts';
import { drill } from './drill.ts';
import { DRILL_LIMITS } from './limits.ts';
import { CannotDrill, emptySwarm, type Order } from './order.ts';
import { findingsOf, hasErrors } from './report.ts';
import { reportText } from './terminal-report.ts';

const USAGE = `Usage: swarmlab drill FILE

Tests a stack file on copies of a swarm with three managers and two workers. Your own machines aren't touched.
The other commands and options are only in the package that you can install on your own computer.
`;
/** The virtual time that a step of the drill takes, which is about its real time. */
const STEP_MS = 5;
const MOST_REMEMBERED = 8;

/** What a drill has printed at each step, and its exit code. */
interface Transcript {
	texts: string[];
	code: number;
}

/** Undo and the time machine live through the same command again. So each drill is kept with all that it has asked its machine. */
const remembered: {
	key: string;
	asked: [ask: 'read' | 'variable', name: string, answer: string | undefined][];
	was: Transcript;
}[] = [];

/** `swarmlab drill` on a simulated machine. */
export function* drillCommand(sys: Sys, era: EraId): Process<number> {
	const [, command, name, other] = sys.argv;
	if (command !== 'drill' || name === undefined || name.startsWith('-') || other !== undefined) {
		const isAsked = sys.argv.includes('--help');
		yield* (isAsked ? sys.stdout : sys.stderr).write(USAGE);
		return isAsked ? 0 : 2;
	}
	const path = absolutePath(sys.cwd, name);
	const textAt = (place: string): string | undefined => {
		const file = seeFile(sys.machine.files, place);
		return file.kind === 'text' ? file.text : undefined;
	};
	const text = textAt(path)?.replace(/^\ufeff/, '');
	if (text === undefined) {
		yield* sys.stderr.write(`swarmlab drill: can't read ${name}: no such text file\n`);
		return 2;
	}
	const steps = rememberedSteps(name, {
		name: path.slice(path.lastIndexOf('/') + 1),
		text,
		read: (beside) => textAt(absolutePath(parentPath(path), beside)),
		variable: (variable) => sys.env.get(variable),
		swarm: emptySwarm(era),
		isOwnSwarm: false
	});
	// The drill's steps run outside this process, or its limits would count for their worlds.
	for (let step = steps.next(); ;) {
		if (step.done) return step.value;
		if (step.value !== '') yield* sys.stdout.write(step.value);
		const next = new Deferred<IteratorResult<string, number>>();
		const timer = sys.machine.sim.after(STEP_MS, () => next.resolve(steps.next()));
		try {
			step = yield* next.wait();
		} finally {
			timer.cancel();
		}
	}
}

function* rememberedSteps(shown: string, order: Order): Generator<string, number, void> {
	// The process itself takes the first step.
	yield '';
	const key = JSON.stringify([shown, order.swarm.era, order.text]);
	const known = remembered.find(
		(one) => one.key === key && one.asked.every(([ask, name, was]) => order[ask](name) === was)
	);
	if (known) {
		yield* known.was.texts;
		return known.was.code;
	}
	const asked: (typeof remembered)[number]['asked'] = [];
	const noting = (ask: 'read' | 'variable') => (name: string) => {
		const answer = order[ask](name);
		asked.push([ask, name, answer]);
		return answer;
	};
	const texts: string[] = [];
	const steps = printing(shown, { ...order, read: noting('read'), variable: noting('variable') });
	for (;;) {
		const { done, value } = steps.next();
		if (done) {
			remembered.unshift({ key, asked, was: { texts, code: value } });
			remembered.length = Math.min(remembered.length, MOST_REMEMBERED);
			return value;
		}
		texts.push(value);
		yield value;
	}
}

function* printing(shown: string, order: Order): Generator<string, number, void> {
	const steps = drill(order);
	try {
		for (;;) {
			const { done, value } = steps.next();
			const report = done ? value : value.report;
			yield done ? reportText(report, [{ name: shown, text: order.text }]) : '';
			if (done) return hasErrors(findingsOf(report)) ? 1 : 0;
		}
	} catch (error) {
		if (!(error instanceof CannotDrill)) throw error;
		yield `swarmlab drill: ${words.cannot[error.why](DRILL_LIMITS)}\n`;
		return 2;
	}
}
