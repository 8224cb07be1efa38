import type { Finding } from '../../core/grading/marks.ts';
import type { MarkTexts } from '../../languages/en/class/marks.ts';
import type { ClassLesson } from './standing.ts';

/** A finding as a sentence or two for the teacher. */
export function findingText(finding: Finding, lessons: readonly ClassLesson[], { findings: t }: MarkTexts): string {
	const title = 'lesson' in finding ? (lessons.find(({ id }) => id === finding.lesson)?.title ?? finding.lesson) : '';
	switch (finding.kind) {
		case 'cut':
		case 'edited':
		case 'plain':
		case 'late':
			return t[finding.kind];
		case 'unreadable':
		case 'machines':
		case 'inputs':
		case 'edition':
		case 'simulation':
		case 'slow':
			return t[finding.kind](title);
		case 'missed':
		case 'unrecorded':
			return t[finding.kind](title, finding.steps);
		case 'twin':
		case 'lent':
			return t[finding.kind](title, finding.name);
		case 'seed':
			return finding.owner ? t.owner(title, finding.owner) : t.seed(title);
		case 'failed':
			return t.failed(title, finding.message);
		case 'assignment':
			return t.assignment(finding.title);
		case 'sender':
			return t.sender(finding.sender, finding.name);
		case 'loaded': {
			const names = finding.names.filter(Boolean);
			return names.length > 0 ? t.loaded(names) : t.loadedEdited;
		}
	}
}
