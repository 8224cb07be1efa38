import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { ProgressStore } from '../storage/progress/progress-store.svelte.ts';
import type { Progress } from '../../classroom/progress/progress.ts';
import { Autosaver } from '../work/saving/autosaver.ts';
import { rememberTab } from '../work/saving/lesson-worlds.ts';
import { ATTEMPTS } from '../work/saving/lazy.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import { triesOf } from '../simulation/session/tries.ts';
import { askToPersist } from '../storage/persist.ts';
import { storage } from '../storage/storage.ts';
import { WorldStore } from '../storage/world-store.ts';
import type { Course } from './course.svelte.ts';
import type { LessonNavigator } from './lesson-navigator.svelte.ts';
import { StorageWarnings, type Backup } from './storage-warnings.svelte.ts';
import type { Workspace } from './workspace.svelte.ts';
import { uncountedAnswers } from './uncounted-answers.ts';

/** Saves the learner's progress and sessions automatically, so that closing the page loses nothing. */
export class Saving {
	/** The saved simulations, which can be resumed on a later visit. */
	readonly worlds = new WorldStore(storage);
	readonly warnings = new StorageWarnings(storage, this.worlds);
	/** The learner's progress in every lesson. */
	readonly allProgress: ProgressStore;
	/** The learner's progress in the open lesson. */
	progress = $state.raw<Progress | undefined>();
	lessonAutosaver: Autosaver | undefined;
	sandboxAutosaver: Autosaver | undefined;
	/** Called after the lesson's session has been saved. */
	onLessonSaved: () => void = () => {};
	/** Called instead of storing progress while the learner is practising. */
	onPractice: (() => void) | undefined;
	private readonly sessions = new WeakMap<Autosaver, Session>();

	constructor(
		private readonly course: Pick<Course, 'lessons' | 'stepsOf' | 'seedOf'>,
		private readonly lessonNav: Pick<LessonNavigator, 'lesson' | 'session' | 'step' | 'guide' | 'isPractice'>,
		private readonly workspace: Pick<Workspace, 'diagram'>
	) {
		this.allProgress = new ProgressStore(
			course.lessons.map(({ id }) => id),
			(id) => (lessonNav.lesson?.id === id ? lessonNav.lesson.steps : course.stepsOf(id))
		);
	}

	/** Installs listeners that save when the page is hidden or closed, and that pick up changes from other tabs. */
	watchPage(): void {
		const saveAll = (): void => {
			this.lessonAutosaver?.saveNow();
			this.sandboxAutosaver?.saveNow();
		};
		addEventListener('pagehide', () => {
			this.leave(this.lessonAutosaver);
			this.leave(this.sandboxAutosaver);
		});
		document.addEventListener('visibilitychange', saveAll);
		window.addEventListener('storage', ({ key }) => {
			const own = storage.keyOf(key ?? '');
			// Reload if another tab has switched to a different learner.
			if (own === 'current') location.reload();
			if (!own?.startsWith('progress.')) return;
			this.allProgress.refresh();
			this.readProgress();
		});
	}

	/**
	 * Saves a session that the user is leaving. Clears its crash marker unless the simulation was stuck, so that the next
	 * visit resumes it normally.
	 */
	leave(autosaver: Autosaver | undefined): void {
		autosaver?.saveNow();
		if (autosaver && !this.sessions.get(autosaver)?.risk?.isStuck) autosaver.setCrashMarker(undefined);
	}

	readProgress(): void {
		if (this.lessonNav.lesson) this.progress = this.allProgress.of(this.lessonNav.lesson.id);
	}

	/** Saves the current step, the completed steps and the answers. Does nothing for a real swarm. */
	saveProgress(): void {
		const { session } = this.lessonNav;
		if (!session || !this.lessonAutosaver) return;
		this.writeProgress();
		session.changed();
	}

	/**
	 * Starts autosaving a lesson's session.
	 * @param savedId the ID of the saved session that is being resumed, if any
	 */
	autosaveLesson(lesson: Lesson, session: Session, savedId?: string, isShared?: boolean): void {
		const isHomework = this.course.seedOf(lesson.id) !== undefined;
		if (isHomework) ATTEMPTS.request().catch(() => {});
		if ((lesson.project || isHomework) && !isShared) this.protect(lesson.project ? 'recording' : 'progress');
		this.lessonAutosaver = this.createAutosaver(session, savedId, isShared, (id) => {
			if (this.lessonNav.isPractice) return this.writeProgress();
			rememberTab(lesson.id, id);
			// Update the progress on every save, so that teachers also see the attempts at an unfinished step.
			if (this.lessonNav.lesson?.id === lesson.id && !isShared) this.writeProgress();
			this.onLessonSaved();
		});
	}

	/** Saves neither the lesson's session nor any progress, until `autosaveLesson` is called again. */
	stopAutosaving(session: Session): void {
		this.lessonAutosaver?.stop();
		this.lessonAutosaver = undefined;
		session.onChange = session.onRisk = () => {};
		session.holdSaves = () => () => {};
	}

	/**
	 * Creates the autosaver for a session.
	 * @param onSave called after each save, with the ID that the session was saved under
	 */
	createAutosaver(
		session: Session,
		savedId: string | undefined,
		isShared: boolean | undefined,
		onSave: (id: string) => void
	): Autosaver {
		const { lessonNav, workspace } = this;
		const state = () => {
			const own = session.serialize();
			const step = session === lessonNav.session ? (lessonNav.lesson?.steps[lessonNav.step]?.id ?? '') : '';
			// All lessons share one Session object, so a previous lesson's autosaver must not save the current lesson's
			// state.
			if (!own || (step && autosaver !== this.lessonAutosaver)) return undefined;
			// Between two sessions of a lesson, the step is unknown. The one that's being left has just been saved.
			if (session === lessonNav.session && !step) return undefined;
			const preview = {
				...own.desk.preview,
				...(step && session.phase === 'live' && { step: lessonNav.guide.toPreview() })
			};
			return {
				...own,
				isProject: !!session.initial?.lesson?.project,
				desk: { ...own.desk, focus: workspace.diagram.saved, step, preview }
			};
		};
		const autosaver: Autosaver = new Autosaver(this.worlds, state, savedId, onSave, isShared);
		session.onChange = () => autosaver.changed();
		session.holdSaves = () => autosaver.hold();
		session.onRisk = () => autosaver.setCrashMarker(session.risk?.reached);
		this.sessions.set(autosaver, session);
		return autosaver;
	}

	/** Asks the browser to keep the work. In Safari, which may not, also recommends the file that does. */
	private protect(backup: Backup): void {
		askToPersist();
		this.warnings.noteExpiry(backup);
	}

	private writeProgress(): void {
		const { lesson, session, step } = this.lessonNav;
		// Activity on a test copy of the cluster doesn't count as progress or as an attempt.
		if (!lesson || !session || session.facts.isCopy) return;
		if (this.lessonNav.isPractice) return this.onPractice?.();
		const { notes, facts } = session;
		const ids = lesson.steps.map(({ id }) => id);
		const own = this.lessonAutosaver?.isShared ? this.progress : undefined;
		const first = own ? {} : uncountedAnswers(lesson.steps, session);
		this.progress = this.allProgress.save(lesson.id, {
			step: own?.step ?? ids[step] ?? '',
			done: ids.filter((id, i) => facts.lessonState?.steps[i]?.done && !notes.played[id]),
			assisted: ids.filter((id) => notes.isAssisted(id)),
			skipped: ids.filter((id) => notes.skipped[id]),
			answers: {
				...Object.fromEntries(Object.entries(notes.answers).map(([key, { choice, sure }]) => [key, { choice, sure }])),
				...own?.answers
			},
			...(Object.keys(first).length > 0 && { first }),
			tries: triesOf(lesson, facts, notes)
		});
		if (this.course.seedOf(lesson.id) !== undefined && !this.lessonAutosaver?.isShared)
			ATTEMPTS.current?.saveSessionAttempt(this.worlds, session, (id) => this.course.seedOf(id));
	}
}
