import { assignedSeed } from '../../core/grading/assignment.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import type { StepIds } from '../../core/lesson/step-ids.ts';
import { pageLanguageOf, type Language, type LanguageTag } from '../../core/locale/languages.ts';
import { COURSE_TITLES, headOf, lessons, withSideTrips, type CourseEntry } from '../catalog/site-index.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';
import { assignmentOf } from '../../classroom/class-plan.ts';
import { classOf, courseOf, currentLearner } from '../storage/progress/learner.ts';
import { isRemoteLesson } from '../routing/remote-lesson.ts';

const INCIDENTS = new Lazy(() => import('../catalog/incidents.ts'));
const REMOTE_LESSONS = new Lazy(() => import('../catalog/remote/load-lesson.ts'));

/** The available lessons and the current learner. */
export class Course {
	/** The current learner, if a name has been entered in this browser. */
	learner = $state.raw(currentLearner());
	/** The current learner's assignment, if any. */
	readonly assignment = $derived(assignmentOf(classOf(this.learner)));
	/** Every lesson of the site. */
	readonly lessons = lessons;
	/** Lessons that their author has edited since the page was opened, keyed by "ID/language". */
	private readonly edited = new Map<string, Lesson>();

	/** A hook that can transform a lesson after it has loaded. */
	adapt: (lesson: Lesson, language: Language) => Lesson = (lesson) => lesson;

	/**
	 * @param onRefused called if a remote lesson isn't opened. `problem` is undefined if the learner declined to open it.
	 */
	constructor(private readonly onRefused: (id: string, problem: { title: string; text: string } | undefined) => void) {}

	/**
	 * The lessons of the learner's class, or all lessons if there's no class. Empty until the course index has loaded.
	 */
	get entries(): readonly CourseEntry[] {
		const entries = courseOf(COURSE_TITLES.current?.course ?? [], classOf(this.learner));
		return this.learner ? entries.map(withSideTrips) : entries;
	}

	/** Returns a lesson's steps, which are the same in every language. Empty until the course index has loaded. */
	stepsOf(id: string): readonly StepIds[] {
		const entry = COURSE_TITLES.loaded?.course.find((one) => one.id === id);
		return entry ? headOf(entry).steps : [];
	}

	/** Returns the learner's assigned seed for a lesson, or undefined if the lesson isn't in their assignment. */
	seedOf(id: string): number | undefined {
		const { assignment, learner } = this;
		return learner && assignment?.lessons.includes(id) ? assignedSeed(assignment, learner.name, id) : undefined;
	}

	/**
	 * Loads a lesson, by default with the learner's assigned seed.
	 * @param wanted overrides the seed, which also selects the variant of an incident or project. Pass null to ignore the
	 * assignment.
	 */
	async load(id: string, language: LanguageTag, wanted?: number | null): Promise<Lesson | undefined> {
		const found = this.edited.get(`${id}/${language}`) ?? (await this.loadAsWritten(id, language));
		if (!found) return undefined;
		// Without a translation, the author has been editing the lesson in another language.
		const lesson = this.edited.get(`${id}/${found.language}`) ?? found;
		const assigned = lesson.seedFixed && !this.canVary(id) ? lesson.seed : this.seedOf(id);
		const seed = wanted === null ? undefined : (wanted ?? assigned);
		if (lesson.incident ?? lesson.project)
			return (await INCIDENTS.request()).openVariant(lesson, pageLanguageOf(language), seed);
		return this.adapt(seed === undefined ? lesson : { ...lesson, seed }, pageLanguageOf(language));
	}

	/** Returns true if the learner may choose the lesson's variant. Assigned lessons have a fixed variant. */
	canVary(id: string): boolean {
		return this.seedOf(id) === undefined;
	}

	applyEdit(lesson: Lesson): void {
		this.edited.set(`${lesson.id}/${lesson.language}`, lesson);
	}

	async loadAsWritten(id: string, language: LanguageTag): Promise<Lesson | undefined> {
		if (!isRemoteLesson(id)) return lessons.find((entry) => entry.id === id)?.load(language);
		const { loadRemoteLesson: lessonFromElsewhere } = await REMOTE_LESSONS.request();
		return lessonFromElsewhere(id, language, (problem) => this.onRefused(id, problem));
	}
}
