import { normalizeName } from '../../../core/grading/assignment.ts';
import { offeredLanguage } from '../../settings/settings.svelte.ts';
import { askToPersist } from '../../storage/persist.ts';
import { canReload } from '../../ui/loading/can-reload.ts';
import { saveValue, storage } from '../../storage/storage.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { writeRoute, type Route } from '../../routing/route.ts';
import { classOf, currentLearner, learnerIn, type Learner } from '../../storage/progress/learner.ts';
import { keepingHomework, writePlan, type ClassPlan } from '../../../classroom/class-plan.ts';
import { liveClass } from '../live/lazy.ts';

/** A learner whose progress is saved in this browser. */
export interface KnownLearner {
	/** The learner's storage key, which is '' for the browser's first learner. */
	key: string;
	/** The learner's profile, or undefined if they haven't entered a name. */
	learner: Learner | undefined;
}

export function knownLearners(): KnownLearner[] {
	return storage.learners().map((key) => ({ key, learner: learnerIn(storage.of(key)) }));
}

type Person = Pick<Learner, 'name' | 'number'>;

/** Returns true if the names match. If both learners have a student number, the numbers must match too. */
export const isSameLearner = (a: Person, b: Person): boolean =>
	normalizeName(a.name) === normalizeName(b.name) &&
	(!a.number || !b.number || normalizeName(a.number) === normalizeName(b.number));

/** Finds a learner of this browser. Among namesakes, prefers the one who also has, or lacks, a student number. */
export function knownLearner(person: Person): KnownLearner | undefined {
	const same = knownLearners().filter(({ learner }) => learner && isSameLearner(learner, person));
	return same.find(({ learner }) => !learner!.number === !person.number) ?? same[0];
}

/** Updates and saves the current learner's profile. */
export function updateLearner({ course }: Pick<AppState, 'course'>, changes: Partial<Learner>): void {
	course.learner = { ...course.learner!, ...changes };
	// Merge with the stored profile, because another tab may have joined a different class.
	saveValue('learner', { ...(currentLearner() ?? course.learner), ...changes });
}

export const randomHex = (bytes: number): string =>
	[...crypto.getRandomValues(new Uint8Array(bytes))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/**
 * Returns a copy of `learner` that belongs to the class. For a live class this enables uploading progress, so the
 * learner must have seen the privacy notice.
 */
export function inClass(learner: Learner, plan: ClassPlan): Learner {
	const live = liveClass && { class: liveClass, key: learner.live?.key ?? randomHex(16) };
	return {
		...learner,
		plan: writePlan(liveClass ? plan : keepingHomework(plan, classOf(learner))),
		...(live && { live })
	};
}

/**
 * Starts the course under a newly entered name. Creates a learner if `isNew` is true, and otherwise names the current
 * anonymous learner.
 */
export function startAs(person: Person, isNew: boolean, plan: ClassPlan | undefined, app: AppState): Promise<void> {
	const id = randomHex(3);
	const key = isNew ? id : storage.learner;
	const learner = { id, ...person, plan: '' };
	storage.of(key).write('learner', JSON.stringify(plan ? inClass(learner, plan) : learner));
	return activateLearner(key, plan, app);
}

/** Switches to a learner who has used this browser before. */
export function continueAs({ key, learner }: KnownLearner, plan: ClassPlan | undefined, app: AppState): Promise<void> {
	if (learner && plan) storage.of(key).write('learner', JSON.stringify(inClass(learner, plan)));
	return activateLearner(key, plan, app);
}

/** Removes the current learner from their class, so that they see the whole course again. */
export function leaveClass(app: AppState): Promise<void> {
	storage.write('learner', JSON.stringify({ ...app.course.learner, plan: '' }));
	return activateLearner(storage.learner, undefined, app);
}

/**
 * Activates a learner, and opens the contents page or the link that they came for. Switching learners reloads the page,
 * so that no state of the previous learner remains.
 */
export async function activateLearner(key: string, plan: ClassPlan | undefined, app: AppState): Promise<void> {
	askToPersist();
	const destination: Route = app.visit.destination ?? { page: 'contents' };
	const isOther = key !== storage.learner;
	if (isOther || (plan?.size ?? 100) !== app.settings.textSize) {
		if (!(await canReload())) {
			const { title, offline } = app.settings.t.fileMissing;
			app.notices.note = { tone: 'bad', title, text: offline };
			return;
		}
		if (plan?.language) saveValue('language', plan.language);
		if (isOther) saveValue('current', key);
		app.visit.successor = key;
		history.replaceState(null, '', writeRoute(destination));
		location.reload();
		return;
	}
	const seedOf = (): number | undefined => app.lessonNav.lesson && app.course.seedOf(app.lessonNav.lesson.id);
	const before = seedOf();
	app.saving.lessonAutosaver?.saveNow();
	app.course.learner = currentLearner();
	app.visit.confirm();
	// Close the open lesson if its seed changed, so that it restarts with the assignment's machines.
	if (seedOf() !== before) app.lessonNav.lesson = undefined;
	if (plan?.language && plan.language !== app.settings.lessonLanguage)
		await app.setLanguage(offeredLanguage(plan.language));
	app.go(destination);
}
