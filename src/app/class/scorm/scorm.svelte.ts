import { sha256Hex } from '../../../core/formats/sha256.ts';
import { saveValue, storage } from '../../storage/storage.ts';
import { ProgressStore } from '../../storage/progress/progress-store.svelte.ts';
import { COURSE_TITLES } from '../../catalog/site-index.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { stepIdsOf } from '../../catalog/step-ids.ts';
import type { Learner } from '../../storage/progress/learner.ts';
import { readAttempt, resultToReport, type Attempt } from './scorm-attempt.ts';
import { readSuspendData, withAttempt, writeSuspendData } from './suspend-data.ts';
import { EMBED_TEXTS } from '../../settings/embed-texts.ts';

/** The API that a learning platform provides to a SCORM 1.2 package. */
interface ScormApi {
	LMSInitialize(nothing: ''): string;
	LMSFinish(nothing: ''): string;
	LMSCommit(nothing: ''): string;
	LMSGetValue(element: string): string;
	LMSSetValue(element: string, value: string): string;
}

/** Maximum length of `cmi.core.lesson_location`, whose SCORM type is CMIString255. */
const MAX_LOCATION_LENGTH = 255;

/**
 * Loads the learner and their progress from the learning platform before the app starts. Does nothing if there is no
 * platform.
 * @param id ID of the lesson in the SCORM package
 * @returns a function that starts reporting progress; call it once the app has started
 */
export async function connectScorm(id: string): Promise<(app: AppState) => void> {
	const api = findApi(window);
	if (!api || api.LMSInitialize('') !== 'true') return () => {};
	const attempt = readAttempt((element) => api.LMSGetValue(element), newId);
	const student = api.LMSGetValue('cmi.core.student_id');
	// Use separate storage for each student and attempt, because the browser may hold progress from earlier attempts or
	// other learners.
	storage.setLearner(keyOf(attempt.id === '' ? student : `${student}\n${attempt.id}`));
	const learner: Learner = { id: keyOf(student), name: nameOf(api.LMSGetValue('cmi.core.student_name')), plan: '' };
	saveValue('learner', learner);
	const { data } = attempt;
	const stored = readSuspendData(
		data,
		id,
		data.startsWith('swarmlab-') ? stepIdsOf((await COURSE_TITLES.request()).course) : new Map()
	);
	const known = new ProgressStore([id], () => []);
	if (stored) known.importAll({ [id]: stored });
	const step = stored?.step || attempt.step || known.of(id)?.step || '';
	if (location.hash === '') history.replaceState(null, '', `#/lesson/${id}${step && `/${encodeURIComponent(step)}`}`);
	return (app) => new ScormReporter(api, id, learner, attempt).start(app);
}

const keyOf = (text: string): string => sha256Hex(text).slice(0, 6);
const newId = (): string => crypto.getRandomValues(new Uint32Array(1))[0]!.toString(36);

/** Converts a SCORM name such as "Okafor, Amara" to "Amara Okafor". */
const nameOf = (name: string): string => name.split(',').toReversed().join(' ').trim();

type HasApi = Window & { API?: ScormApi };

/** Searches the parent windows and then the opener for the SCORM API. Source: SCORM 1.2 Run-Time Environment, 3.3.6. */
function findApi(from: Window): ScormApi | undefined {
	const above = (start: Window): ScormApi | undefined => {
		for (let window = start; ; window = window.parent) {
			try {
				const { API } = window as HasApi;
				if (API) return API;
			} catch {
				// This window is cross-origin. Keep searching, because one of its ancestors may have the API.
			}
			if (window.parent === window) return undefined;
		}
	};
	const opener = from.top?.opener as Window | null | undefined;
	return above(from) ?? (opener ? above(opener) : undefined);
}

/** Formats a duration as `HHHH:MM:SS`. */
function timeSpan(ms: number): string {
	const seconds = Math.floor(ms / 1000);
	const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
	return parts.map((part, i) => String(part).padStart(i === 0 ? 4 : 2, '0')).join(':');
}

class ScormReporter {
	private readonly startedAt = Date.now();
	private readonly sentValues = new Map<string, string>();
	/** True if the last `LMSCommit` failed. */
	private isUnsent = false;

	constructor(
		private readonly api: ScormApi,
		private readonly lesson: string,
		private readonly learner: Learner,
		private readonly attempt: Attempt
	) {}

	start(app: AppState): void {
		if (this.attempt.reports !== 'all') app.notices.show(EMBED_TEXTS[app.settings.language].notCounted);
		// Set the exit mode up front, so that the attempt can be resumed even if the browser crashes.
		this.set('cmi.core.exit', 'suspend');
		$effect.root(() => {
			$effect(() => this.report(app));
		});
		addEventListener('pagehide', () => {
			this.report(app);
			this.set('cmi.core.session_time', timeSpan(Date.now() - this.startedAt));
			this.api.LMSFinish('');
		});
	}

	private report({ lessonNav: { lesson }, saving: { progress } }: AppState): void {
		if (lesson?.id !== this.lesson) return;
		const ids = lesson.steps.map(({ id }) => id);
		const done = ids.filter((id) => progress?.done.includes(id));
		const alone = done.filter((id) => !progress?.assisted.includes(id));
		const share = Math.round((100 * alone.length) / ids.length);
		const { score, status } = resultToReport(this.attempt, share, done.length === ids.length);
		const data = progress ? writeSuspendData(progress, lesson, this.learner) : '';
		this.set('cmi.suspend_data', withAttempt(this.attempt.id, data));
		const changes = [this.set('cmi.core.lesson_location', (progress?.step ?? '').slice(0, MAX_LOCATION_LENGTH))];
		if (score !== undefined) {
			this.set('cmi.core.score.min', '0');
			this.set('cmi.core.score.max', '100');
			changes.push(this.set('cmi.core.score.raw', String(score)));
		}
		if (status !== undefined) changes.push(this.set('cmi.core.lesson_status', status));
		// Only commit when the step, score or status changes, because each commit is a network request.
		if (changes.includes(true) || this.isUnsent) this.isUnsent = this.api.LMSCommit('') === 'false';
	}

	/** Sets a SCORM data model element if its value has changed. Returns true if the value was written. */
	private set(element: string, value: string): boolean {
		if (this.attempt.reports === 'nothing' || this.sentValues.get(element) === value) return false;
		this.sentValues.set(element, value);
		this.api.LMSSetValue(element, value);
		return true;
	}
}
