import { mount, unmount } from 'svelte';
import { folderOf } from '../../../../core/locale/languages.ts';
import { SWARMLAB_VERSION } from '../../../../core/world/recording-version.ts';
import type { FeedbackTexts } from '../../../../languages/en/feedback.ts';
import { sourcesOf, suppliesOf } from '../../../cluster/pictures/mask/sources.ts';
import { writeRoute } from '../../../routing/route.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { saveCleanedRecording } from '../../../work/cleaning/save-cleaned.ts';
import { issueFor } from './issue.ts';
import ReportDialog from './ReportDialog.svelte';
import { withoutValues } from './without-values.ts';

const TEXTS = import.meta.glob<FeedbackTexts>('../../../../languages/*/feedback.ts', {
	eager: true,
	import: 'feedback'
});

/** Opens the dialog that shows a report about the current step, and links to it as a new issue. */
export async function reportProblem({ settings, lessonNav }: AppState, session: Session): Promise<void> {
	const t = TEXTS[`../../../../languages/${folderOf(settings.language, 'feedback.ts')}/feedback.ts`]!;
	const lesson = lessonNav.lesson!;
	const repository = lesson.repository!.url;
	const { step } = lessonNav.guide;
	const text = goalsText();
	// A simulation that won't start is worth a report too. Without its recording we can't hide values, so we quote nothing.
	const recording = session.phase === 'live' ? await session.recording().catch(() => undefined) : undefined;
	const sources = sourcesOf(session.facts.present.cluster, [...session.facts.past.events], suppliesOf(lesson));
	const said = recording ? withoutValues(text, sources, recording, lesson) : '';
	// The page's own address can have a session, or the address of a post.
	const address = new URL(`./${writeRoute({ page: 'lesson', lesson: lesson.id, step: step.id })}`, document.baseURI);
	const { era, seed } = recording ?? lesson;
	const facts = [t.issue.step(step.title, address.href), t.issue.version(SWARMLAB_VERSION, lesson.language, era, seed)];
	const props = {
		...issueFor({ repository, id: `${lesson.id}/${step.id}`, facts, said }, t.issue),
		t,
		title: settings.t.step.stuck.report,
		repository: new URL(repository).pathname.slice(1),
		fileName: settings.t.recording.fileName,
		onsave: recording && (() => saveCleanedRecording(session, settings.t.recording.fileName, settings.language)),
		onclose: (): void => void unmount(dialog)
	};
	const dialog = mount(ReportDialog, { target: document.body, props });
}

/** Returns the goals with their states, and the message below them, including what a small pane has folded away. */
function goalsText(): string {
	const goals = document.getElementById('goals')?.cloneNode(true) as Element | undefined;
	if (!goals) return '';
	for (const control of goals.querySelectorAll('.fold, .button, .jump, .how, [aria-hidden=true]')) control.remove();
	for (const line of goals.querySelectorAll('li, p, div')) line.append('\f');
	return goals.textContent
		.split('\f')
		.map((line) => line.replace(/\s+/g, ' ').trim())
		.filter(Boolean)
		.join('\n');
}
