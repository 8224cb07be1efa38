import type { FileName, GradingFinding } from '../../core/grading/submission.ts';
import type { MarkTexts } from '../../languages/en/class/marks.ts';
import { dateOf } from './date-of.ts';
import { isCorrectionOutdated } from './rows.ts';
import type { ClassLesson, Marked } from './standing.ts';

/** Returns the reasons for a mark, as sentences: its findings, and then where points were lost. */
export const reasonTexts = ({ mark, losses }: Marked, lessons: readonly ClassLesson[], t: MarkTexts): string[] => [
	...mark.findings.map((finding) => findingText(finding, lessons, t)),
	...losses.map(({ lesson, why, steps, points }) => t.losses[why](titleOf(lesson, lessons), steps, points))
];

const titleOf = (lesson: string, lessons: readonly ClassLesson[]): string =>
	lessons.find(({ id }) => id === lesson)?.title ?? lesson;

/** Formats a grading finding as text for the teacher. */
export function findingText(
	finding: GradingFinding,
	lessons: readonly ClassLesson[],
	{ findings: t, verdicts }: MarkTexts
): string {
	const title = 'lesson' in finding ? titleOf(finding.lesson, lessons) : '';
	const nameOf = ({ source, savedAt }: FileName): string => t.file(source, savedAt === 0 ? '' : dateOf(savedAt));
	switch (finding.kind) {
		case 'cut':
		case 'missing':
		case 'edited':
		case 'plain':
		case 'absent':
		case 'pending':
		case 'listedTwice':
			return t[finding.kind];
		case 'unreadable':
		case 'machines':
		case 'inputs':
		case 'edition':
		case 'simulation':
		case 'seed':
		case 'busy':
		case 'slow':
		case 'stopped':
		case 'offline':
			return t[finding.kind](title);
		case 'late':
			return finding.receivedAt === undefined ? t.late : t.receivedLate(dateOf(finding.receivedAt));
		case 'lost':
			return t.lost(finding.path);
		case 'long':
			return t.long(title, finding.days);
		case 'missed':
		case 'unrecorded':
			return t[finding.kind](title, finding.steps);
		case 'twin':
		case 'owner':
		case 'overlap':
		case 'lent':
			return t[finding.kind](title, finding.name);
		case 'namesake':
		case 'typedName':
		case 'numberOnly':
			return t[finding.kind](finding.name);
		case 'otherNumber':
			return t.otherNumber(finding.number);
		case 'failed':
			return t.failed(title, finding.message);
		case 'assignment':
			return t.assignment(finding.title);
		case 'sender':
		case 'otherName':
			return t[finding.kind](finding.sender, finding.name);
		case 'otherFile':
			return t.otherFile(title, nameOf(finding.file));
		case 'unconfirmedFile':
			return t.unconfirmedFile(title, nameOf(finding.file), verdicts[finding.verdict]);
		case 'fewerPoints': {
			const { counted, other } = finding;
			return t.fewerPoints(title, counted.points ?? 0, nameOf(counted), other.points, nameOf(other));
		}
		case 'fewerSteps': {
			const { counted, other } = finding;
			return t.fewerSteps(title, counted.steps, nameOf(counted), other.steps, nameOf(other));
		}
		case 'loaded': {
			const names = finding.names.filter(Boolean);
			return names.length > 0 ? t.loaded(names) : t.loadedEdited;
		}
	}
}

/** Describes the teacher's changes to a row, as a list of sentences. */
export function changeTexts({ row, mark, calculated }: Marked, { changes: t, verdicts }: MarkTexts): string[] {
	const { made, correction } = row;
	const changes = [
		mark.verdict !== calculated.verdict && t.verdict(verdicts[calculated.verdict]),
		mark.points !== calculated.points &&
			mark.points !== undefined &&
			(calculated.points === undefined ? t.ownPoints : t.points(calculated.points))
	];
	const all = [
		made && t[made],
		...changes,
		correction && mark.points !== undefined && !changes.some(Boolean) && t.confirmed,
		isCorrectionOutdated(row) && t.newFile,
		correction?.note
	];
	return all.flatMap((text) => text || []);
}
