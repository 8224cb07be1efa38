// Finds the files that goal expressions refer to, so that only those files are watched.
import type { FileLocation } from '../../world/file-inputs.ts';
import { parseExpression } from '../expressions/parse-expression.ts';
import { ANY, ITEM, readsOf, withoutBefore } from '../expressions/reads.ts';
import { awaitedResultsOf, checksOf, predictionsOf, type Lesson } from '../lesson-types.ts';
import type { Fail } from '../yaml/yaml-block.ts';
import { parseFileReference } from './file-names.ts';

/** Returns the files that the lesson's expressions read, keyed by the name used in the expression. */
export function filesOfGoals({ steps, cluster, incident }: Lesson, fail: Fail): Map<string, FileLocation> {
	const machines = cluster.machines.map(({ name }) => name);
	const places = new Map<string, FileLocation>();
	const read = (line: number, expressions: readonly unknown[]): void => {
		const fields = expressions.flatMap((one) => (typeof one === 'string' ? readsOf(parseExpression(one)).fields : []));
		for (const [variable, name = ANY] of fields.map(withoutBefore)) {
			if (variable !== 'files') continue;
			if (name === ANY || name === ITEM)
				fail(line, "write the name of the file out: `files['compose.yaml']` or `'compose.yaml' in files`.");
			places.set(
				name,
				parseFileReference(name, machines, (problem) => fail(line, problem))
			);
		}
	};
	read(steps[0]!.line, [incident?.symptom]);
	for (const { line, when } of incident?.remarks ?? []) read(line, [when]);
	for (const step of steps) {
		read(step.line, awaitedResultsOf(step));
		for (const { line, that } of step.always ?? []) read(line, [that]);
		for (const { line, that, while: moment, progress, else: reasons } of checksOf(step))
			read(line, [that, moment, progress?.reached, progress?.wanted, ...reasons.map(({ when }) => when)]);
		for (const { reveal, choices } of predictionsOf(step))
			read(step.line, [reveal, ...choices.map(({ that }) => that)]);
	}
	return places;
}
