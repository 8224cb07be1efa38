import type { Component } from 'svelte';
import type { Lesson, Step } from '../../core/lesson/lesson-types.ts';
import type { Lazy } from '../ui/loading/lazy.svelte.ts';
import type { Route } from '../routing/route.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import type { Settings } from '../settings/settings.svelte.ts';
import type { AppState } from './app-state.svelte.ts';
import type { Course } from './course.svelte.ts';
import type { Notices } from './notices.svelte.ts';
import type { Router } from './router.svelte.ts';
import type { Saving } from './saving.svelte.ts';
import type { LessonNavigator } from './lesson-navigator.svelte.ts';
import type { Workspace } from './workspace.svelte.ts';

/** Lets the state wait for lazy UI modules without importing them. Implemented in page/frame/lazy.ts. */
export interface LazyViews {
	/** Returns the modules that must be loaded before a page can be shown. */
	ofPage(page: Route['page']): readonly Lazy<object>[];
	ofLesson(lesson: Lesson, step: number): readonly Lazy<object>[];
	readonly addMachine: Lazy<{ default: Component<{ session: Session }> }>;
	readonly classwork: Lazy<Classwork>;
	readonly drill: Lazy<{ drillState: { readonly file: { text: string }; edit(text: string, name: string): void } }>;
	readonly watch: Lazy<{ openWatch(app: AppState, id: string, step: string, isWanted: () => boolean): Promise<void> }>;
}

/** The features that only named learners and assignments need. Implemented in class/learner/classwork.ts. */
interface Classwork {
	HandIn: Component<{ isBrief?: boolean }>;
	Reminder: Component;
	playCost(app: AppContext, lesson: Lesson, steps: readonly Step[]): string;
	mayPlay(app: AppContext, lesson: Lesson, steps: readonly Step[]): Promise<boolean>;
	maySee(app: AppContext, lesson: string, step: string): Promise<boolean>;
	goOnAsOwner(app: AppState, file: string): Promise<boolean>;
}

/** The subset of `AppState` that is needed to open lessons and sandboxes. */
export interface AppContext {
	readonly settings: Pick<Settings, 't' | 'language' | 'lessonLanguage'>;
	readonly views: LazyViews;
	readonly notices: Notices;
	readonly workspace: Workspace;
	readonly router: Router;
	readonly course: Course;
	readonly lessonNav: LessonNavigator;
	readonly saving: Saving;
	/** False in an embed whose author hasn't asked for Watch. */
	readonly offersWatch: boolean;
	newSession(): Session;
	closeSession(session: Session): void;
	/** Offers the saved sessions that no longer fit a lesson. `lesson` is undefined if the course has dropped it. */
	offerOutdated(id: string, lesson: Lesson | undefined): void;
	/** Pauses the sandbox until the learner returns to it. */
	leaveSandbox(): void;
}
