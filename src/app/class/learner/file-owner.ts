import { normalizeName } from '../../../core/grading/assignment.ts';
import { integrityOf } from '../../../classroom/progress/checksum.ts';
import { ProgressStore } from '../../storage/progress/progress-store.svelte.ts';
import { classOf } from '../../storage/progress/learner.ts';
import { readProgressFile, signatureIn } from '../../../classroom/progress/progress-file.ts';
import { loadProgressFile } from '../../work/saving/load-progress.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { storage } from '../../storage/storage.ts';
import { WorldStore } from '../../storage/world-store.ts';
import { showConfirmDialog } from '../../ui/widgets/confirm-dialog.ts';
import { joinedClass } from '../live/joined.ts';
import { updateLearner, activateLearner, inClass, isSameLearner, knownLearner, randomHex } from './switch-learner.ts';
import { requestTexts } from '../texts.ts';

/**
 * Offers to switch to the learner named in a progress file, if the current learner's name differs. Recordings only earn
 * points under the name that they were made with.
 * @returns true if the learner switched and the file was loaded
 */
export async function goOnAsOwner(app: AppState, text: string): Promise<boolean> {
	const { course, saving, settings } = app;
	const { learner } = course;
	if (!learner || !readProgressFile(text)) return false;
	const file = JSON.parse(text) as Record<string, unknown>;
	const { learner: owner, assignment = '' } = signatureIn(file);
	if (!owner || integrityOf(file) !== 'intact') return false;
	// Adopt the file's learner ID. Otherwise, the teacher would see two learners with identical recordings.
	if (isSameLearner(learner, owner)) updateLearner(app, { ...owner, name: learner.name });
	if (normalizeName(owner.name) === normalizeName(learner.name)) return false;

	const t = (await requestTexts(settings.language)).owner;
	const hasWork = Object.values(saving.allProgress.all()).some(
		({ done, assisted }) => done.length + assisted.length > 0
	);
	const question = {
		title: t.title(owner.name),
		text: (hasWork ? t.keeps : t.text)(learner.name),
		yes: t.yes(owner.name),
		no: t.no(learner.name)
	};
	if (!(await showConfirmDialog(question))) return false;

	const known = knownLearner(owner);
	const key = known?.key ?? (hasWork ? randomHex(3) : storage.learner);
	const store = storage.of(key);
	const next = { ...(key === storage.learner ? learner : known?.learner), ...owner, plan: learner.plan || assignment };
	const plan = classOf(next);
	store.write('learner', JSON.stringify(plan && joinedClass(learner) ? inClass(next, plan) : next));
	const allProgress = new ProgressStore(
		course.lessons.map(({ id }) => id),
		(id) => course.stepsOf(id),
		store
	);
	loadProgressFile(text, { allProgress, worlds: new WorldStore(store) }, next, store);
	saving.allProgress.refresh();
	await activateLearner(key, plan, app);
	return true;
}
