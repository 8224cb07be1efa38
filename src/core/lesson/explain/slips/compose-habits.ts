// What works with `docker compose up`, but not with `docker stack deploy`.
import { absolutePath, parentPath } from '../../../sim/fs/paths.ts';
import { readsField } from '../../expressions/reads.ts';
import { solutionOf } from '../../lesson-types.ts';
import { environmentOf, hasPrinted } from '../../snapshot/program-output.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';
import { cardsOf } from '../cards.ts';
import type { Slip } from '../slip.ts';
import { ifShown, isFailure, type Work } from '../work.ts';
import { latestStack, valuesIn } from './stack-files.ts';

const ASSIGNMENT = /^[ \t]*(?:export[ \t]+)?([a-zA-Z_]\w*)=(.*\S)/gm;
/** Matches a variable without a default. `$$` is a dollar sign. */
const VARIABLE = /\$\$|\$([a-zA-Z_]\w*)|\$\{([a-zA-Z_]\w*)(?::?\?[^}]*)?\}/g;

const assignmentsIn = (text = ''): Map<string, string> =>
	new Map([...text.matchAll(ASSIGNMENT)].map(([, name, value]) => [name!, value!]));

/** Returns true if the lesson uses a variable that no solution has set yet, unless the goal is to give it its value. */
function isLeftEmptyOnPurpose({ lesson, step, check }: Work, key: string, variable: string): boolean {
	const steps = lesson.steps.slice(0, lesson.steps.indexOf(step) + 1);
	if (
		steps.flatMap(cardsOf).some(({ name, line }) => name === 'source' || name === '.' || line.includes(`${variable}=`))
	)
		return false;
	const isUsedIn = (part: unknown): boolean => JSON.stringify(part).includes(`\${${variable}}`);
	const written = solutionOf(step).map((one) =>
		one.type === 'change' ? one.lines.filter((line) => line[0] === '+') : one
	);
	const isUsedEarlier = isUsedIn([lesson.cluster.files, steps.map(solutionOf)]);
	return isUsedIn(written) || (isUsedEarlier && !readsField(check, `services.*.env.${key}`));
}

/** Finds a variable that `.env` has and the stack file uses, but that the latest deploy didn't get from its shell. */
export function unreadEnv(work: Work): Slip | undefined {
	const stack = latestStack(work);
	if (!stack || stack.run.started < (work.last?.at ?? Infinity) / 1000) return undefined;
	const { run, name, path, text } = stack;
	const hasFailed = isFailure(run.code);
	const dotEnv = assignmentsIn(work.readFile(run.machine, absolutePath(parentPath(path), '.env')));
	for (const [key, value] of valuesIn(text))
		for (const [, bare, variable = bare] of value.matchAll(VARIABLE)) {
			if (!variable || !dotEnv.has(variable) || environmentOf(run)?.has(variable) !== false) continue;
			const place = key === 'image' ? 'invalid reference|image reference' : key;
			if (
				hasFailed ? !hasPrinted(run, `${variable}*missing a value|${place}`) : isLeftEmptyOnPurpose(work, key, variable)
			)
				continue;
			const command = `set -a; source ${name.slice(0, name.lastIndexOf('/') + 1)}.env; set +a`;
			return { kind: 'unreadEnv', variable, hasFailed, command: ifShown(work, command) };
		}
	return undefined;
}

export function quotedEnv(work: Work): Slip | undefined {
	const stack = latestStack(work);
	if (!stack) return undefined;
	for (const [, file] of valuesIn(stack.text).filter(([key]) => key === 'env_file')) {
		const text = work.readFile(stack.run.machine, absolutePath(parentPath(stack.path), file));
		for (const [variable, value] of assignmentsIn(text)) {
			const isIn = ({ services }: Snapshot): boolean =>
				Object.values(services).some(({ env }) => env?.[variable] === value);
			if (/^(["']).*\1$/.test(value) && isIn(work.now) && !isIn(work.before))
				return { kind: 'quotedEnv', variable, file };
		}
	}
	return undefined;
}
