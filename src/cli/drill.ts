import { statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { messageOf, reportText, runLine } from '../core/drill/describe.ts';
import { drill } from '../core/drill/drill.ts';
import { DRILL_LIMITS } from '../core/drill/limits.ts';
import { CannotDrill, emptySwarm, type Order } from '../core/drill/order.ts';
import { findingsOf, hasErrors, type Report } from '../core/drill/report.ts';
import { DEFAULT_ERA } from '../core/era/era.ts';
import { LessonError } from '../core/lesson/lesson-error.ts';
import '../core/world/whole-world.ts';
import { drill as words } from '../languages/en/drill.ts';
import { InputError } from '../site/input-error.ts';
import { parseOptions, type OptionRow, type Options } from './arguments.ts';
import { eraNamed, UsageError } from './usage-error.ts';
import { recordingIn } from './lessons/record.ts';
import { readInput } from './read-input.ts';
import { formedShape } from './script.ts';

export const DRILL_OPTIONS: readonly OptionRow[] = [
	{
		name: 'cluster',
		value: 'SIZE',
		text: 'size of the swarm: 3m2w means three managers and two workers (default 3m2w)'
	},
	{ name: 'from', value: 'FILE', text: 'use a copy of your own swarm, from "swarmlab import"' },
	{ name: 'name', value: 'STACK', text: "the stack's name, if the file or the swarm depends on it" },
	{ name: 'era', value: 'ERA', text: `Docker version (default ${DEFAULT_ERA})` },
	{ name: 'seed', value: 'N', text: 'seed for the random numbers; the same seed gives the same report (default 1)' },
	{ name: 'json', text: 'print one JSON object: {findings: [{kind, level, service, line, message}], assumptions}' }
];

/**
 * `swarmlab drill`: tests a stack file on a simulated swarm.
 * @returns 1 if it has found errors
 * @throws UsageError, also for files that can't be read, so that 1 is always about the stack
 */
export function drillCommand(argv: readonly string[]): number {
	const options = parseOptions(argv, DRILL_OPTIONS);
	const [path, other] = options.words;
	if (path === undefined || other !== undefined)
		throw new UsageError('name one stack file, or - for standard input: swarmlab drill compose.yaml');
	try {
		const isJson = options.has('json');
		const report = follow(orderOf(path, options), isJson ? () => {} : (text) => process.stdout.write(text));
		process.stdout.write(
			isJson ? `${JSON.stringify(asJson(report), undefined, 2)}\n` : reportText(report, path, words)
		);
		return hasErrors(findingsOf(report)) ? 1 : 0;
	} catch (error) {
		if (error instanceof CannotDrill) throw new UsageError(words.cannot[error.why](DRILL_LIMITS));
		throw error instanceof InputError || error instanceof LessonError ? new UsageError(error.message) : error;
	}
}

function orderOf(path: string, options: Options): Order {
	const isOwnSwarm = options.has('from');
	const other = ['cluster', 'era', 'seed'].find((option) => options.has(option));
	if (isOwnSwarm && other !== undefined)
		throw new UsageError(`the recording already says what --${other} does. Use --from without it`);
	const swarm = isOwnSwarm
		? recordingIn(options.text('from', ''))
		: emptySwarm(
				eraNamed(options.text('era', DEFAULT_ERA)),
				formedShape(options.text('cluster', '3m2w')),
				options.count('seed', 1)
			);
	const stack = options.text('name', '');
	if (options.has('name') && !/^[a-z0-9][\w-]*$/i.test(stack))
		throw new UsageError(`"${stack}" isn't a stack's name. Use letters, digits, - and _`);
	return {
		name: basename(path),
		text: readInput(path === '-' ? 0 : path),
		read: (name) => textBeside(resolve(dirname(path), name)),
		variable: (name) => (Object.hasOwn(process.env, name) ? process.env[name] : undefined),
		swarm,
		isOwnSwarm,
		...(stack !== '' && { stack })
	};
}

/** The drill makes up what's missing, large or not text, and says so. */
function textBeside(path: string): string | undefined {
	try {
		const stat = statSync(path);
		return stat.isFile() && stat.size <= DRILL_LIMITS.characters ? readInput(path) : undefined;
	} catch {
		return undefined;
	}
}

/** Prints each test when it has ended. */
function follow(order: Order, print: (text: string) => void): Report {
	const steps = drill(order);
	for (let printed = 0; ;) {
		const { done, value } = steps.next();
		const report = done ? value : value.report;
		for (; printed < report.runs.length; printed++) print(runLine(report.runs[printed]!, words));
		if (done) return report;
	}
}

function asJson(report: Report): object {
	return {
		findings: findingsOf(report).map((found) => {
			const { kind, level, service, line } = found;
			return { kind, level, service, line, message: messageOf(found, words) };
		}),
		assumptions: report.assumptions.map((one) => words.assumptions[one.guess](one))
	};
}
