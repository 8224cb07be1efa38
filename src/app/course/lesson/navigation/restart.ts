import type { Blame } from '../../../../core/lesson/guide/finding.ts';
import { OWN_WORK } from '../../../simulation/autoplay/lazy.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import type { WayBack } from '../../../state/lesson-navigator.svelte.ts';

/** Restarts the machines, and plays our solutions up to a step. A notice lets the learner undo that. */
export async function restartAt(app: AppState, index: number): Promise<void> {
	if (index === 0 && app.lessonNav.otherEra) return startOver(app);
	offerBranch(app, await app.lessonNav.restart(index));
}

/** Returns to the learner's own start of the current step. A notice lets them undo that. */
export async function restartStep(app: AppState): Promise<void> {
	if (app.lessonNav.step === 0) return restartAt(app, 0);
	offerBranch(app, await app.lessonNav.restartStep());
}

/**
 * Rewinds to just before one of the learner's actions, but keeps their files, and shows the step in which they performed
 * it. If that step was complete by then, continues with the next one.
 * @param title the title of the notice that offers to undo this
 */
export async function goBackTo(app: AppState, blame: Blame, title?: string): Promise<void> {
	const { lessonNav } = app;
	const { session, step } = lessonNav;
	if (!session) return;
	const { time } = session;
	const { goBack } = await OWN_WORK.request();
	const { id } = time.branches.current;
	const show = (index: number): void => lessonNav.showStep((lessonNav.targetStep = index), 'replace');
	const isRewound = await lessonNav.inOneStep(() => {
		if (blame.step !== step) show(blame.step);
		return goBack(session, blame.backTo);
	});
	// Clusters that several labs share can't be rewound.
	if (!isRewound) return restartAt(app, step);
	const left = time.branches.others.find((branch) => branch.id === id);
	if (lessonNav.session !== session || !left) return;
	if (blame.step < step && lessonNav.guide.canLeave) await lessonNav.goToStep(lessonNav.nextIndex!);
	offerBranch(app, () => lessonNav.inOneStep(() => time.switchTo(left).then(() => show(step))), title);
}

/** Shows a notice with a button that returns to the branch that the learner has left. */
function offerBranch({ notices, settings }: AppState, goBack: WayBack, title?: string): void {
	if (!goBack) return;
	const { kept } = settings.t.step;
	const run = (): void => {
		notices.note = undefined;
		void goBack();
	};
	notices.note = {
		tone: 'plain',
		title: title ?? kept.title,
		text: kept.text,
		isAboutStep: true,
		action: { text: kept.back, run }
	};
}

/** Jumps to the challenge, or back to the first step. Asks for confirmation if this costs points in an assignment. */
export async function jumpTo(app: AppState, index: number): Promise<void> {
	const { lessons, saving, lessonNav } = app;
	const { lesson } = lessonNav;
	if (!lesson || lessonNav.session?.phase === 'starting') return;
	if (
		(await lessons.confirmAutoplay(lesson, lesson.steps.slice(0, index))) === false ||
		lessonNav.lesson?.id !== lesson.id
	)
		return;
	lessons.resumeAt = undefined;
	await restartAt(app, index);
	if (lessonNav.lesson?.id !== lesson.id) return;
	saving.saveProgress();
	document.querySelector<HTMLElement>('#lesson h1')?.focus({ preventScroll: true });
}

/**
 * Restarts the lesson with its default Docker version. The old session is saved separately, because branches can't
 * differ in their Docker version.
 */
async function startOver({ lessons, notices, saving, settings, lessonNav }: AppState): Promise<void> {
	const { lesson, session } = lessonNav;
	if (!lesson || !session) return;
	const left = saving.lessonAutosaver;
	if (left) {
		saving.leave(left);
		saving.autosaveLesson(lesson, session);
	}
	await lessonNav.playTo(0);
	if (!left || !saving.worlds.get(left.id)) return;
	const { title, text, back } = settings.t.step.startedOver;
	const action = { text: back, run: () => lessons.switchTo(left.id) };
	notices.note = { tone: 'plain', title: title(lesson.era), text, isAboutStep: true, action };
}
