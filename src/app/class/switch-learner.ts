import { normalizeName } from '../../core/grading/assignment.ts';
import { askToPersist } from '../work/storage/persist.ts';
import { canReload } from '../ui/loading/can-reload.ts';
import { saveValue, storage } from '../work/storage/storage.ts';
import type { AppState } from '../page/state/app-state.svelte.ts';
import { currentLearner, learnerIn, type Learner } from '../work/progress/learner.ts';
import { writePlan, type ClassPlan } from '../../classroom/class-plan.ts';
import { liveClass } from './live/parts.ts';

/** Somebody who has progress in this browser. */
export interface KnownLearner {
	/** '' for the first one. */
	key: string;
	/** undefined: without a name. */
	learner: Learner | undefined;
}

export function knownLearners(): KnownLearner[] {
	return storage.learners().map((key) => ({ key, learner: learnerIn(storage.of(key)) }));
}

type Person = Pick<Learner, 'name' | 'number'>;

/** Two with the same name are only told apart if both have a student number. */
export const isSameLearner = (a: Person, b: Person): boolean =>
	normalizeName(a.name) === normalizeName(b.name) &&
	(!a.number || !b.number || normalizeName(a.number) === normalizeName(b.number));

export const knownLearner = (person: Person): KnownLearner | undefined =>
	knownLearners().find(({ learner }) => learner && isSameLearner(learner, person));

/** Changes the one who's learning now. */
export function changeLearner({ course }: Pick<AppState, 'course'>, changes: Partial<Learner>): void {
	course.learner = { ...course.learner!, ...changes };
	// Another tab may have opened another class link.
	saveValue('learner', { ...(currentLearner() ?? course.learner), ...changes });
}

export const randomHex = (bytes: number): string =>
	[...crypto.getRandomValues(new Uint8Array(bytes))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/** If the class is live, the learner has just read what's sent. */
export function inClass(learner: Learner, plan: ClassPlan): Learner {
	const live = liveClass && { class: liveClass, key: learner.live?.key ?? randomHex(16) };
	return { ...learner, plan: writePlan(plan), ...(live && { live }) };
}

/** Somebody types a name: a new learner, or the one in this browser who has no name yet. */
export function startAs(person: Person, isNew: boolean, plan: ClassPlan | undefined, app: AppState): Promise<void> {
	const id = randomHex(3);
	const key = isNew ? id : storage.learner;
	const learner = { id, ...person, plan: '' };
	storage.of(key).write('learner', JSON.stringify(plan ? inClass(learner, plan) : learner));
	return enter(key, plan, app);
}

/** Somebody goes on who was here before. */
export function goOnAs({ key, learner }: KnownLearner, plan: ClassPlan | undefined, app: AppState): Promise<void> {
	if (learner && plan) storage.of(key).write('learner', JSON.stringify(inClass(learner, plan)));
	return enter(key, plan, app);
}

/** The learner sees the whole course again. */
export function leaveClass(app: AppState): Promise<void> {
	storage.write('learner', JSON.stringify({ ...app.course.learner, plan: '' }));
	return enter(storage.learner, undefined, app);
}

/** Opens the contents for a learner. With another one, the page begins anew, so that nothing of the one before is left in it. */
export async function enter(key: string, plan: ClassPlan | undefined, app: AppState): Promise<void> {
	askToPersist();
	const isOther = key !== storage.learner;
	if (isOther || (plan?.size ?? 100) !== app.settings.textSize) {
		if (!(await canReload())) {
			const { title, offline } = app.settings.t.fileMissing;
			app.notices.note = { tone: 'bad', title, text: offline };
			return;
		}
		if (plan?.language) saveValue('language', plan.language);
		if (isOther) saveValue('current', key);
		history.replaceState(null, '', '#/contents');
		location.reload();
		return;
	}
	const seedOf = (): number | undefined => app.lessonNav.lesson && app.course.seedOf(app.lessonNav.lesson.id);
	const before = seedOf();
	app.saving.lessonAutosaver?.saveNow();
	app.course.learner = currentLearner();
	// The lesson that's open has to begin anew, with the machines of the assignment.
	if (seedOf() !== before) app.lessonNav.lesson = undefined;
	if (plan?.language && plan.language !== app.settings.language) await app.setLanguage(plan.language);
	app.go({ page: 'contents' });
}
