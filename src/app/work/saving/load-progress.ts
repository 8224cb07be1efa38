// The result of importing progress from a file or a code.
import { assignedSeed, normalizeName } from '../../../core/grading/assignment.ts';
import { loadedFrom } from '../../../core/grading/marks.ts';
import { integrityOf } from '../../../classroom/progress/checksum.ts';
import { assignmentOf, readPlan } from '../../../classroom/class-plan.ts';
import type { ProgressStore } from '../../storage/progress/progress-store.svelte.ts';
import type { Learner } from '../../storage/progress/learner.ts';
import { attemptsIn, readProgressFile, signatureIn } from '../../../classroom/progress/progress-file.ts';
import type { Progress } from '../../../classroom/progress/progress.ts';
import { unpackAttempts } from '../../../classroom/progress/attempts.ts';
import { noteSeen } from '../../storage/progress/seen-solutions.ts';
import type { PageStorage } from '../../storage/storage.ts';
import type { WorldStore } from '../../storage/world-store.ts';
import { saveAttempt } from './attempts.ts';

export interface ImportResult {
	/** The number of imported lessons that exist on this site. */
	lessons: number;
	/** The names of other people whose progress the learner now has. '' stands for a file that was edited by hand. */
	others: string[];
}

/**
 * Imports progress, and records its origin if it belongs to someone else.
 * @param owner the learner named in the file: '' if the file was edited, or undefined if it has no name
 */
export function loadProgress(
	read: Readonly<Record<string, Progress>>,
	owner: string | undefined,
	store: Pick<ProgressStore, 'of' | 'importAll'>,
	learner: Learner | undefined
): ImportResult {
	const isOthers = owner !== undefined && !isOwn(owner, learner);
	const marked = Object.entries(read).map(([lesson, progress]): [string, Progress] => {
		const isNew = progress.done.some((step) => !store.of(lesson)?.done.includes(step));
		return [
			lesson,
			isOthers && isNew ? { ...progress, from: [...new Set([...(progress.from ?? []), owner])] } : progress
		];
	});
	const lessons = Object.fromEntries(marked);
	// Don't report other owners to an unnamed learner, who may be importing their own file.
	return {
		lessons: store.importAll(lessons).length,
		others: learner ? loadedFrom({ name: learner.name, lessons }) : []
	};
}

const isOwn = (owner: string, learner: Learner | undefined): boolean =>
	learner !== undefined && owner !== '' && normalizeName(owner) === normalizeName(learner.name);

/**
 * Imports a progress file with its recordings, so that an assignment can be finished on another computer.
 * @param store the learner's storage, if they aren't the current learner
 * @returns undefined if `text` isn't a progress file
 */
export function loadProgressFile(
	text: string,
	{ allProgress, worlds }: { allProgress: Pick<ProgressStore, 'of' | 'importAll'>; worlds: WorldStore },
	learner: Learner | undefined,
	store?: PageStorage
): ImportResult | undefined {
	const read = readProgressFile(text);
	if (!read) return undefined;
	const file = JSON.parse(text) as Record<string, unknown>;
	const signature = signatureIn(file);
	// Mark an edited file's progress as foreign. Otherwise, importing and exporting it would give it a valid checksum.
	const owner = integrityOf(file) === 'edited' ? '' : signature.learner?.name;
	const assignment = assignmentOf(readPlan(signature.assignment ?? ''));
	if (assignment && owner && (!learner || isOwn(owner, learner))) {
		for (const lesson of assignment.lessons) {
			const seed = assignedSeed(assignment, owner, lesson);
			noteSeen(lesson, seed, read[lesson]?.assisted ?? [], store);
			for (const attempt of unpackAttempts(attemptsIn(file)[lesson]) ?? []) saveAttempt(worlds, lesson, seed, attempt);
		}
	}
	return loadProgress(read, owner, allProgress, learner);
}
