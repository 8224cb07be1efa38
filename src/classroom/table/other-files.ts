// Tells the teacher about a learner's other files: those that count for a lesson, and those that claim more in vain.
import { normalizeName, type Assignment } from '../../core/grading/assignment.ts';
import { isForAssignment } from '../../core/grading/marks.ts';
import type { FileName, GradingFinding } from '../../core/grading/submission.ts';
import type { Report } from '../uploads/report.ts';
import { compareFiles, needsReplay, worthAtMost, worthOf, type Replayed } from './best-work.ts';
import { sourceFor, type Row } from './rows.ts';
import { countUnassisted, stepsIn } from './sources.ts';
import type { ClassLesson } from './standing.ts';

/**
 * Returns the files under other names that may be worth more in a lesson than the one that counts. The list is empty
 * until that one has been replayed.
 */
export function rivalsOf(assignment: Assignment, row: Row, lesson: ClassLesson, replayed: Replayed): Report[] {
	const { id } = lesson;
	const source = sourceFor(row, id);
	const files = foreignFiles(row).filter((file) => isForAssignment(assignment, file));
	if (files.length === 0 || needsReplay(source, id, replayed)) return [];
	const worth = worthOf(source, lesson, replayed);
	return files.filter((file) => worthAtMost(file, source, worth, id).points! > (worth.points ?? Infinity));
}

/**
 * Returns a file that doesn't count for a lesson, although it claims more. Either it has another name, or its replay
 * doesn't confirm the claim.
 */
export function betterFile(
	assignment: Assignment,
	row: Row,
	lesson: ClassLesson,
	replayed: Replayed
): Report | undefined {
	const source = sourceFor(row, lesson.id);
	const isGraded = isForAssignment(assignment, source);
	const amountIn = (file: Report): number =>
		isGraded ? (worthOf(file, lesson, replayed).points ?? Infinity) : stepsIn(file, lesson.id).length;
	const files = isGraded ? rivalsOf(assignment, row, lesson, replayed) : foreignFiles(row);
	const foreign = files.reduce<Report | undefined>(
		(best, file) => (amountIn(file) > amountIn(best ?? source) ? file : best),
		undefined
	);
	const isUnconfirmed = (file: Report): boolean =>
		file !== source &&
		worthOf(file, lesson, replayed).verdict !== 'verified' &&
		countUnassisted(file, lesson.id) > worthOf(source, lesson, replayed).earning;
	return foreign ?? compareFiles(assignment, row, lesson, replayed).compared.find(isUnconfirmed);
}

/** @param better the result of `betterFile` for each lesson */
export function findingsOnFiles(
	assignment: Assignment,
	row: Row,
	lessons: readonly ClassLesson[],
	better: readonly (Report | undefined)[],
	replayed: Replayed
): GradingFinding[] {
	const mentioned = new Set<Report>();
	const mention = (file: Report): FileName => {
		mentioned.add(file);
		return { source: file.source, savedAt: file.savedAt };
	};
	const findings = lessons.flatMap((lesson, i): GradingFinding[] => {
		const { id } = lesson;
		const [source, other] = [sourceFor(row, id), better[i]];
		if (!other || row.ownFiles.includes(other)) {
			const own: GradingFinding[] = [];
			if (source !== row.report && stepsIn(source, id).length > 0)
				own.push({ kind: 'otherFile', lesson: id, file: mention(source) });
			if (other) {
				const { verdict } = worthOf(other, lesson, replayed);
				own.push({ kind: 'unconfirmedFile', lesson: id, file: mention(other), verdict });
			}
			return own;
		}
		const pointsIn = (file: Report) => ({ ...mention(file), points: worthOf(file, lesson, replayed).points });
		const ticksIn = (file: Report) => ({ ...mention(file), steps: stepsIn(file, id).length });
		return isForAssignment(assignment, source)
			? [{ kind: 'fewerPoints', lesson: id, counted: pointsIn(source), other: pointsIn(other) }]
			: [{ kind: 'fewerSteps', lesson: id, counted: ticksIn(source), other: ticksIn(other) }];
	});
	if (row.account?.isAnonymous || !isForAssignment(assignment, row.report)) return findings;
	// Seeds follow from the name, so the teacher has to know if any of this work was done under another one.
	const names = new Map([...mentioned].map(({ name }) => [normalizeName(name), name]));
	names.delete(normalizeName(row.report.name));
	return [
		...findings,
		...[...names.values()].map((name): GradingFinding => ({ kind: 'otherName', sender: row.name, name }))
	];
}

/** Returns a row's intact files that no lesson is taken from, such as a classmate's file in the same upload. */
const foreignFiles = ({ others, ownFiles }: Row): Report[] =>
	others.filter((file) => !ownFiles.includes(file) && file.state === 'intact');
