// Opens the work that an embed hands over to the full page. `work/saving/lab-handover.ts` has the messages.
import { WORK_REQUEST, type LabWork } from '../work/saving/lab-handover.ts';
import { parseRoute } from '../routing/route.ts';
import type { BranchedRecording } from '../simulation/session/branched-recording.ts';
import { SHARE_TEXTS } from '../work/links/texts.ts';
import { playedSteps, readRecordingFile } from '../work/saving/recordings.ts';
import type { AppState } from './app-state.svelte.ts';

/** How long to wait for the embed, in ms. A phone may have suspended its tab. */
const ANSWER_MS = 10_000;

/** Any site can open this page and answer, so only work from a frame of this site counts as the learner's own. */
type Answer = LabWork & { isOwn: boolean };

/**
 * Asks the embed that has opened this tab for the reader's work.
 * @param fragment the URL fragment of the lab's lesson, drill or sandbox
 * @returns a function that opens the work, or else that page
 */
export async function labSession(fragment: string, app: AppState): Promise<() => Promise<void>> {
	const { course, notices, router, settings } = app;
	const answer = await askOpener();
	const { name, text } = answer?.stack ?? {};
	if (typeof name === 'string' && typeof text === 'string') return () => openStack(name, text, app);
	const work = readWork(answer);
	const id = work?.recording.lesson;
	const route = parseRoute(fragment);
	const isOfLesson = route.page === 'lesson' && route.lesson === id;
	const lesson = isOfLesson ? await course.load(id, settings.lessonLanguage, work!.recording.seed) : undefined;
	if (!answer || !work || (isOfLesson && !lesson))
		return async () => {
			router.write(route, 'replace');
			await router.follow(route);
			notices.note ??= { tone: 'bad', title: settings.t.fromLab.missing, text: settings.t.fromLab.stillThere };
		};
	return async () => {
		const { lessons, lessonNav, saving } = app;
		const { outcome: _, ...recording } = work.recording;
		// An assignment only counts what's done on the learner's own machines.
		const isAssigned = lesson !== undefined && course.seedOf(lesson.id) !== undefined;
		const isShared = isAssigned || !answer.isOwn;
		const desk = answer.isOwn ? answer.desk : undefined;
		const earlier = lesson && saving.worlds.of(lesson.id).find((world) => !world.isShared && !world.outdated);
		const opened = app.openSession(recording, {
			...(lesson && { lesson }),
			desk: { ...desk, ...(work.branches && { branches: work.branches }) },
			played: isShared ? (lesson?.steps.map((step) => step.id) ?? []) : playedSteps(recording),
			isShared
		});
		if (lesson && desk && !isShared) {
			const { notes } = lessonNav.session!;
			notes.deserialize(desk.notes);
			if (saving.progress) notes.restoreAnswers({ ...notes.answers, ...saving.progress.answers });
			if (earlier) saving.lessonAutosaver?.pairWith(earlier.id);
		} else if (isAssigned || earlier) {
			const t = SHARE_TEXTS[settings.language];
			const action = { text: t.back, run: () => lessons.leaveShared() };
			notices.note = { tone: 'plain', title: isAssigned ? settings.t.learner.notCounted : t.yours, text: '', action };
		}
		await opened;
		(lesson ? saving.lessonAutosaver : saving.sandboxAutosaver)?.saveNow();
	};
}

function askOpener(): Promise<Answer | undefined> {
	const lab = window.opener as Window | null;
	if (!lab) return Promise.resolve(undefined);
	const done = new AbortController();
	return new Promise<Answer | undefined>((resolve) => {
		setTimeout(resolve, ANSWER_MS, undefined);
		const receive = ({ source, origin, data }: MessageEvent<LabWork | null>): void => {
			if (source === lab && data?.type === 'swarm-lab:work') resolve({ ...data, isOwn: origin === location.origin });
		};
		addEventListener('message', receive, { signal: done.signal });
		lab.postMessage(WORK_REQUEST, '*');
	}).finally(() => {
		done.abort();
		window.opener = null;
	});
}

function readWork(answer: Answer | undefined): BranchedRecording | undefined {
	try {
		return readRecordingFile(answer?.recording ?? '');
	} catch {
		return undefined;
	}
}

/** Opens the fire drill with the lab's stack file. If the learner has another one here, they choose. */
async function openStack(name: string, text: string, { notices, router, settings, views }: AppState): Promise<void> {
	const { drillState } = await views.drill.request();
	const use = (): void => {
		notices.note = undefined;
		drillState.edit(text, name);
	};
	const t = settings.t.fromLab;
	if (drillState.file.text.trim() === '' || drillState.file.text === text) use();
	else notices.note = { tone: 'plain', title: t.ownStack, text: '', action: { text: t.useStack, run: use } };
	router.go({ page: 'drill' });
}
