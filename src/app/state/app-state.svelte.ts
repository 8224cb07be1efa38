import { createContext, tick } from 'svelte';
import { isPuzzle } from '../../core/lesson/puzzle.ts';
import { diagramsOf, type DiagramName, type Lesson } from '../../core/lesson/lesson-types.ts';
import type { Recording } from '../../core/world/recording.ts';
import type { LanguageTag } from '../../core/locale/languages.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';
import { Address } from '../routing/address.ts';
import { stepToWatch, type Route } from '../routing/route.ts';
import { isRemoteLesson } from '../routing/remote-lesson.ts';
import { TERMINAL } from '../xterm/lazy.ts';
import { Session } from '../simulation/session/session.svelte.ts';
import { provideSettings, Settings, initialLanguage } from '../settings/settings.svelte.ts';
import { createLiveSource } from '../simulation/worker-client/live.ts';
import type { Source } from '../simulation/worker-client/source.ts';
import { beginSpare } from '../simulation/worker-client/spare.ts';
import type { AppContext, LazyViews } from './app-context.ts';
import { Course } from './course.svelte.ts';
import { DiagramChoice, type DiagramSetting } from './diagram-choice.svelte.ts';
import { Lessons } from './lessons.svelte.ts';
import { Notices } from './notices.svelte.ts';
import { saveRecording } from './recording-files.ts';
import type { OpenOptions } from './replay.ts';
import { Router } from './router.svelte.ts';
import { Sandboxes } from './sandboxes.svelte.ts';
import { Saving } from './saving.svelte.ts';
import { LessonNavigator } from './lesson-navigator.svelte.ts';
import { Visit } from './visit.svelte.ts';
import { Workspace, type ShownStep } from './workspace.svelte.ts';

const LINKS = new Lazy(() => import('./open-link.ts'));
const OUTDATED = new Lazy(() => import('./outdated-sessions.ts'));
const FOLLOW_STEP = new Lazy(() => import('./follow-step.ts'));

/** The time that a slow computer needs to render a new page. */
const RENDER_MS = 300;

/** Overrides for embedded labs and for the page that shows a real swarm. */
interface AppOverrides {
	settings?: Settings;
	createNavigator?(...usual: ConstructorParameters<typeof LessonNavigator>): LessonNavigator;
}

/** The root of the page's state. Connects the other state objects, and opens the page for each route. */
export class AppState implements AppContext {
	readonly settings: Settings;
	readonly notices = new Notices();
	readonly workspace: Workspace = new Workspace(
		() => this.shownStep,
		new DiagramChoice(() => this.diagramSetting),
		() => !this.mayRewindIncident && (this.session?.isCauseHidden ?? false)
	);
	readonly router = new Router(new Address(), (route, isCurrent) => this.show(route, isCurrent));
	readonly course: Course;
	readonly visit: Visit;
	readonly lessonNav: LessonNavigator;
	readonly saving: Saving;
	readonly lessons = new Lessons(this);
	readonly sandboxes = new Sandboxes(this);
	readonly offersWatch: boolean = true;
	/** False if the page has no controls that break or repair machines. */
	readonly offersFaults: boolean = true;
	/** False if the diagrams' controls mustn't type commands. */
	readonly offersCommands: boolean = true;
	private readonly sessions = new Set<Session>();

	/** The displayed session, or undefined on pages without a cluster. */
	readonly session = $derived.by<Session | undefined>(() => {
		const { page } = this.router.route;
		if (page === 'lesson') return this.lessonNav.watch ? undefined : this.lessonNav.session;
		return page === 'sandbox' ? this.sandboxes.session : undefined;
	});
	private readonly shownStep = $derived.by<ShownStep | undefined>(() => {
		const { lesson, step: index } = this.lessonNav;
		const step = lesson?.steps[index];
		if (!lesson || !step || this.router.route.page !== 'lesson') return undefined;
		const isCauseHidden = this.lessonNav.session?.isCauseHidden ?? false;
		const cause = isCauseHidden ? undefined : lesson.incident?.causes[0]?.step;
		const show = (lesson.incident ? cause : step)?.show ?? [];
		const key = `${lesson.id}/${step.id}`;
		if (this.mayRewindIncident) return { key, show: [...show, 'timeline'] };
		return { key, show, isQuiet: !this.settings.touch && !lesson.incident && isPuzzle(step) };
	});
	/** The available diagrams, with those listed by the lesson first. */
	readonly diagrams = $derived.by<DiagramName[]>(() => {
		const wanted = this.router.route.page === 'lesson' ? (this.lessonNav.lesson?.view ?? []) : [];
		return [...new Set([...wanted, ...diagramsOf(this.session?.shape)])];
	});
	private readonly diagramSetting = $derived.by(() => this.describeDiagrams());

	constructor(
		readonly views: LazyViews,
		{ settings = new Settings(), createNavigator = (...usual) => new LessonNavigator(...usual) }: AppOverrides = {}
	) {
		this.settings = settings;
		settings.onChange = () => {
			for (const { terminals } of this.sessions) terminals.screens.setAppearance(settings.screenOptions);
		};
		this.course = new Course((id, problem) => {
			if (problem) this.notices.note = { tone: 'bad', ...problem };
			// Fall back to the home page, unless the lesson is already open and only a translation failed to load.
			if (this.lessonNav.lesson?.id !== id) this.go({ page: 'home' });
		});
		this.visit = new Visit(this.course);
		// Embeds, learning platforms and real swarms have no way to change the learner.
		if (!document.documentElement.matches('[data-embed], [data-scorm], [data-connect]')) this.visit.watchPage();
		this.lessonNav = createNavigator(this.router, this.workspace, {
			leaves: () => this.notices.leaveStep(),
			skips: (lesson, steps) =>
				this.saving.lessonAutosaver?.isShared ? undefined : this.lessons.confirmAutoplay(lesson, steps),
			takesSideTrips: () => this.course.learner !== undefined || document.documentElement.matches('[data-embed]'),
			arrived: () => this.saving.saveProgress(),
			reopened: ({ id }, steps) => this.saving.allProgress.clearAnswers(id, steps),
			restarted: () => this.notices.show(settings.t.step.restarted, true)
		});
		this.saving = new Saving(this.course, this.lessonNav, this.workspace);
		this.saving.onLessonSaved = () => this.lessons.offerOtherTab();
		this.saving.watchPage();
		$effect.root(() => {
			$effect(() => {
				const { lessonNav } = this;
				if (lessonNav.lesson && (lessonNav.guide.mayBeTested || lessonNav.guide.step.isSetup))
					FOLLOW_STEP.current?.followStep(lessonNav);
			});
			$effect(() => this.lessonNav.guide.help.requestForecasts());
		});
	}

	/**
	 * Starts the app and opens the route in the URL.
	 * @param mount renders the page. It's called once the texts have loaded.
	 */
	async begin(mount: () => void): Promise<void> {
		const { router, settings } = this;
		const language = initialLanguage();
		if (language !== settings.lessonLanguage) {
			// Load the lesson in parallel with the texts, because it's needed next.
			if (router.route.page === 'lesson') this.course.load(router.route.lesson, language).catch(() => {});
			await this.initLanguage(language);
		}
		const opened = router.follow(router.route);
		// Yield before mounting, so that keystrokes from during startup are handled first.
		await new Promise((resolve) => setTimeout(resolve));
		mount();
		await opened;
		await this.requestViews(router.route);
	}

	/** Switches the UI and the open lesson to `language`, and saves the choice. */
	async setLanguage(language: LanguageTag): Promise<void> {
		if (!(await this.tryLoadLanguage(language))) return;
		const { lessonNav } = this;
		const open = lessonNav.lesson;
		const lesson = open && (await this.course.load(open.id, language, open.seed));
		// If another lesson has opened in the meantime, that one has to be loaded in the new language.
		if (lessonNav.lesson?.id !== open?.id) return this.setLanguage(language);
		if (lesson) lessonNav.lesson = lesson;
		this.settings.setLanguage(language, true);
	}

	/** True if a teacher is looking at a learner's session, and isn't doing so in front of the class. */
	private get mayRewindIncident(): boolean {
		return this.lessonNav.helpRequest !== undefined && !this.settings.isPresenting;
	}

	/** The indexes of the first and the last step that an embed shows. Undefined on the full page. */
	get stepRange(): { first: number; last: number } | undefined {
		return undefined;
	}

	go(route: Route): void {
		this.router.go(route);
	}

	/** Opens a recording in its lesson, or as a new sandbox if it has no lesson. */
	openSession(recording: Recording, opening: OpenOptions): Promise<void> {
		const { lesson } = opening;
		return lesson
			? this.lessons.openRecorded(lesson, recording, opening)
			: this.sandboxes.start(recording, undefined, opening);
	}

	/** Shows a machine's terminal and moves the focus there. */
	openTerminal(machine: string): void {
		const { session, workspace } = this;
		if (!session) return;
		session.terminals.show(machine);
		workspace.showTerminal();
		// Don't wait for the next frame: the learner may already be typing.
		void tick().then(() => session.terminals.focus(machine));
	}

	newSession(source: Source = createLiveSource()): Session {
		const session = new Session(source, this.settings.screenOptions);
		session.firstStep = () => this.stepRange?.first ?? 0;
		session.onFailure = (failure) => {
			if ('refusal' in failure) this.notices.note = { tone: 'bad', title: '', text: failure.refusal };
			else this.reportError(this.settings.t.stopped.action, failure.error, session);
		};
		this.sessions.add(session);
		return session;
	}

	/** Shows a notice about an internal error, with a button to save the recording. */
	reportError(title: string, error: unknown, session = this.session): void {
		const { settings } = this;
		const action = { text: settings.t.stopped.save, run: () => void saveRecording({ session, settings }) };
		this.notices.note = { tone: 'bad', title, text: String(error), action };
	}

	closeSession(session: Session): void {
		this.sessions.delete(session);
		session.close();
	}

	offerOutdated(id: string, lesson: Lesson | undefined): void {
		const { lessonNav, saving } = this;
		if (saving.worlds.of(id).every((world) => world.id === saving.lessonAutosaver?.id)) return;
		OUTDATED.request().then(
			({ offerOutdated }) => (!lesson || lessonNav.lesson?.id === id) && offerOutdated(this, id, lesson),
			// The lazy loader shows its own notice.
			() => {}
		);
	}

	leaveSandbox(): void {
		this.sandboxes.session?.leave();
	}

	/** Returns what the open page asks of the diagrams. Embeds and real swarms add to it. */
	protected describeDiagrams(): DiagramSetting {
		const { shownStep: step, diagrams: available } = this;
		if (!step) return { scene: this.router.route.page, available };
		const { lesson, guide, session } = this.lessonNav;
		// An incident's diagram would be a hint, so it waits for the debrief.
		const cause = session?.phase === 'live' && !session.isCauseHidden ? lesson?.incident?.causes[0]?.step : undefined;
		return {
			scene: cause ? `${step.key}/debrief` : step.key,
			available,
			ofStep: cause?.view ?? (guide.step.viewAfter && guide.laterView) ?? guide.step.view,
			// Images are only drawn in the large Replicas diagram.
			isHeld: step.show.includes('images')
		};
	}

	/** Sets the initial language without saving it as a preference. */
	protected async initLanguage(language: LanguageTag): Promise<void> {
		this.settings.setLanguage((await this.tryLoadLanguage(language)) ? language : this.settings.lessonLanguage, false);
	}

	/** Loads a language's texts. On failure, shows a notice and returns false. */
	private async tryLoadLanguage(language: LanguageTag): Promise<boolean> {
		try {
			await this.settings.loadLanguage(language);
			return true;
		} catch {
			this.notices.note = { tone: 'bad', ...this.settings.t.languageMissing };
			return false;
		}
	}

	private async show(route: Route, isCurrent: () => boolean): Promise<void> {
		const { router, lessonNav } = this;
		if (this.visit.maybeHold(route)) return;
		// Close a learner's cluster, so that returning to its lesson opens the teacher's own session.
		if (lessonNav.helpRequest) {
			lessonNav.lesson = lessonNav.helpRequest = undefined;
			lessonNav.session?.discard();
		}
		if (route.page === 'lesson') {
			const watched = stepToWatch(route.step);
			const isKnown = isRemoteLesson(route.lesson) || this.course.lessons.some(({ id }) => id === route.lesson);
			if (watched === undefined || !isKnown) return this.lessons.follow(route.lesson, watched ?? route.step, isCurrent);
			return (await this.views.watch.request()).openWatch(this, route.lesson, watched, isCurrent);
		}
		if (route.page === 'shared') return this.followLink(route.link, isCurrent);
		lessonNav.session?.leave();
		if (route.page === 'sandbox') {
			if (await this.sandboxes.follow(route.world, isCurrent)) return;
			if (route.world !== undefined) this.notices.show(this.settings.t.sandbox.gone);
			router.route = { page: 'start' };
			void this.requestViews(router.route);
			return;
		}
		// Save the sessions now, because the home page lists them.
		if (router.route.page === 'lesson') this.saving.lessonAutosaver?.saveNow();
		this.saving.sandboxAutosaver?.saveNow();
		this.leaveSandbox();
		// Keep showing the previous page until the new page's modules have loaded.
		const { hash } = location;
		if (this.views.ofPage(route.page).some(({ loaded }) => !loaded)) await this.requestViews(route);
		if (isCurrent()) {
			router.route = route;
			// A lesson that was still starting has written its step into the URL meanwhile.
			if (location.hash !== hash) router.write(route, 'replace');
		}
		// Delay the preloading, because compiling the simulation would slow down the rendering of this page.
		if (route.page !== 'class') setTimeout(preloadSimulation, RENDER_MS);
	}

	private async followLink(link: string, isCurrent: () => boolean): Promise<void> {
		const { router } = this;
		const isFirst = router.route.page === 'shared';
		const before: Route = isFirst ? { page: 'home' } : router.route;
		const module = await LINKS.request().catch(() => undefined);
		const open = await module?.sessionFrom(link, this);
		if (!isCurrent()) return;
		// Replace the link's history entry, so that Back doesn't open the link again.
		router.write(before, 'replace');
		if (open) await open();
		else if (isFirst) await router.follow(before);
	}

	/**
	 * Loads a page's lazy modules. Never rejects: a failed load shows its own notice, and the rest of the page still
	 * works.
	 */
	private async requestViews({ page }: Route): Promise<void> {
		await Promise.allSettled(this.views.ofPage(page).map((module) => module.request()));
	}
}

/** Preloads the worker and the terminal, which every lesson and sandbox needs. */
function preloadSimulation(): void {
	beginSpare();
	TERMINAL.request().catch(() => {});
}

const [useApp, provideState] = createContext<AppState>();
export { useApp };

/** Puts the app state and the settings into the Svelte context. Call this from the root component. */
export function provideApp(app: AppState): void {
	provideState(app);
	provideSettings(app.settings);
}
