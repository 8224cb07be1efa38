import type { AppState } from '../../page/state/app-state.svelte.ts';

/** Starts the machines anew at a step, and offers the way back. */
export async function restartAt(app: AppState, index: number): Promise<void> {
	const { walk, notices, settings } = app;
	if (index === 0 && walk.otherEra) return startOver(app);
	const goBack = await walk.restart(index);
	if (!goBack) return;
	const { back, ...words } = settings.t.step.kept;
	const run = (): void => {
		notices.note = undefined;
		void goBack();
	};
	notices.note = { tone: 'plain', ...words, isAboutStep: true, action: { text: back, run } };
}

/** Begins on the lesson's own version of Docker. Machines of another one can't be a branch of that, so they stay stored. */
async function startOver({ lessons, notices, saving, settings, walk }: AppState): Promise<void> {
	const { lesson, session } = walk;
	if (!lesson || !session) return;
	const left = saving.lessonKeeper;
	if (left) {
		saving.leave(left);
		saving.keepLesson(lesson, session);
	}
	await walk.playTo(0);
	if (!left || !saving.worlds.get(left.id)) return;
	const { title, text, back } = settings.t.step.startedOver;
	const action = { text: back, run: () => lessons.switchTo(left.id) };
	notices.note = { tone: 'plain', title: title(lesson.era), text, isAboutStep: true, action };
}
