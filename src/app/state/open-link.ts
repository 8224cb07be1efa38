import { entersStep } from '../../core/lesson/run/test-marks.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { RecordingError, SWARMLAB_VERSION } from '../../core/world/recording.ts';
import { EXAMPLE_LINK } from '../catalog/errors/addresses.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';
import { whyUnreadable } from '../work/saving/recording-file.ts';
import { LAB_LINK } from '../work/saving/lab-handover.ts';
import { isRemoteLesson } from '../routing/remote-lesson.ts';
import { lessonRecording } from '../../core/lesson/run/lesson-recording.ts';
import { replayNote } from '../work/saving/replay-note.ts';
import type { AppState } from './app-state.svelte.ts';
import { actionTimes } from '../simulation/session/shared-actions.ts';
import type { HashedRecording } from '../simulation/worker/protocol.ts';
import { LessonChangedError, LessonMissingError, unpackSession, type SharedSession } from '../work/links/link-data.ts';
import { LinkError, MAX_MEGABYTES, readLink } from '../work/links/link.ts';
import { SHARE_TEXTS } from '../work/links/texts.ts';

const LAB_WORK = new Lazy(() => import('./open-lab-work.ts'));
const EXAMPLES = new Lazy(() => import('./open-error.ts'));

/**
 * Decodes a shared link.
 * @returns a function that opens the link's session, or undefined after showing an error notice
 */
export async function sessionFrom(link: string, app: AppState): Promise<(() => Promise<void>) | undefined> {
	if (link.startsWith(EXAMPLE_LINK))
		// Ignore load failures here, because the lazy loader shows its own notice.
		return EXAMPLES.request().then(
			(part) => part.exampleSession(link.slice(EXAMPLE_LINK.length), app),
			() => undefined
		);
	if (link.startsWith(LAB_LINK))
		return LAB_WORK.request().then(
			(part) => part.labSession(link.slice(LAB_LINK.length), app),
			() => undefined
		);
	let lesson: Lesson | undefined;
	/** True if loading the lesson failed or was declined, in which case no further notice is needed. */
	let isReported = false;
	try {
		const shared = await unpackSession(await readLink(link), async (id, seed) => {
			if (!isRemoteLesson(id) && !app.course.lessons.some((entry) => entry.id === id)) return undefined;
			isReported = true;
			lesson = await app.course.load(id, app.settings.lessonLanguage, seed ?? null);
			isReported = lesson === undefined;
			return lesson && lessonRecording(lesson);
		});
		return () => open(shared, lesson, app);
	} catch (error) {
		if (isReported) return undefined;
		const t = SHARE_TEXTS[app.settings.language];
		const text = `${describeError(error, app)} ${app.settings.t.recording.unchanged}`;
		app.notices.note = { tone: 'bad', title: t.unreadable, text };
		return undefined;
	}
}

function describeError(error: unknown, app: AppState): string {
	const t = SHARE_TEXTS[app.settings.language];
	if (error instanceof LinkError && error.kind === 'newer') return t.newer(String(error.version));
	if (error instanceof LinkError && error.kind === 'large') return t.large(MAX_MEGABYTES);
	if (error instanceof LessonMissingError) return t.lessonGone(error.lesson);
	if (error instanceof LessonChangedError) return t.lessonChanged;
	if (error instanceof RecordingError) return whyUnreadable(error, app.settings.t.recording.why);
	return t.damaged;
}

async function open(
	{ recording, branches, hash, note, terminals, moment, diagram }: SharedSession,
	lesson: Lesson | undefined,
	app: AppState
) {
	const t = SHARE_TEXTS[app.settings.language];
	const { outcome: _, ...beginning } = recording;
	const [active = ''] = terminals;
	const isWide = app.settings.layout === 'wide' || app.settings.layout === 'desk';
	const steps = recording.inputs.flatMap((input) => (entersStep(input) ? input.step : []));
	const sharedTimes = actionTimes([recording, ...(branches?.others ?? [])].flatMap(({ inputs }) => inputs));
	let end: HashedRecording | undefined;
	const opened = app.openSession(beginning, {
		...(lesson && { lesson }),
		played: steps,
		isShared: true,
		desk: { columns: { machines: isWide ? terminals : [active], active }, sharedTimes, ...(branches && { branches }) },
		onReplayed: (moment) => (end = moment)
	});
	// `openSession` has just saved the learner's own session, so the list of saved sessions is up to date.
	const isAssigned = lesson !== undefined && app.course.seedOf(lesson.id) !== undefined;
	const hasOwn =
		isAssigned || (lesson !== undefined && app.saving.worlds.of(lesson.id).some(({ isShared }) => !isShared));
	const back = hasOwn ? { action: { text: t.back, run: () => app.lessons.leaveShared() } } : {};
	const text = [note, isAssigned && app.settings.t.learner.notCounted].filter(Boolean).join(' ');
	app.notices.note = note || hasOwn ? { tone: 'plain', title: note ? t.says : t.yours, text, ...back } : undefined;
	await opened;
	const { session } = app;
	if (!end || !session?.hasStartedFrom(beginning) || session.stopped) return;
	if (diagram) {
		// The link's diagram stays like a saved choice, and is also shown in a step that names another one.
		app.workspace.diagram.reset(diagram);
		app.workspace.diagram.bring(diagram);
	}
	// If the link's last step is unfinished, the learner can still earn credit for it.
	const last = steps.at(-1);
	const index = lesson?.steps.findIndex(({ id }) => id === last) ?? -1;
	if (last !== undefined && !session.facts.lessonState?.steps[index]?.done) delete session.notes.played[last];
	if (moment) await session.time.seek(moment.t, moment.seq);
	if (end.hash === hash) return;
	const differs = replayNote(recording, end.recording, app.settings.t.recording.differs) ?? {
		title: t.differs.title,
		text: t.differs.text(recording.madeBy ?? '?', SWARMLAB_VERSION)
	};
	app.notices.note = { tone: 'plain', ...differs, ...(note && { text: `${differs.text} ${t.says} ${note}` }), ...back };
}
