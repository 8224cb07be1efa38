import { sha256Hex } from '../../core/sim/sha256.ts';
import { keep, storage } from '../storage/storage.ts';
import { KeptProgress } from '../progress/kept-progress.svelte.ts';
import { COURSE_TITLES } from '../course/site-index.ts';
import type { AppState } from '../state/app-state.svelte.ts';
import { stepIdsOf } from '../course/step-ids.ts';
import type { Learner } from '../progress/learner.ts';
import { readSuspendData, writeSuspendData } from './suspend-data.ts';

/** What a learning platform gives to a SCORM 1.2 package. Every function returns a text. */
interface ScormApi {
	LMSInitialize(nothing: ''): string;
	LMSFinish(nothing: ''): string;
	LMSCommit(nothing: ''): string;
	LMSGetValue(element: string): string;
	LMSSetValue(element: string, value: string): string;
}

/** CMIString255 */
const MOST_LOCATION = 255;

/**
 * Takes up what the platform knows of its learner, before the page begins. Without a platform, a package is an ordinary page.
 * @param id of the lesson that the package has
 * @returns reports from then on, once the page has begun
 */
export async function connectScorm(id: string): Promise<(app: AppState) => void> {
	const api = findApi(window);
	if (!api || api.LMSInitialize('') !== 'true') return () => {};
	// On a shared computer, the browser has stored others' progress.
	const student = api.LMSGetValue('cmi.core.student_id');
	storage.become(sha256Hex(student).slice(0, 6));
	const learner: Learner = { id: storage.learner, name: nameOf(api.LMSGetValue('cmi.core.student_name')), plan: '' };
	keep('learner', learner);
	const data = api.LMSGetValue('cmi.suspend_data');
	const stored = readSuspendData(
		data,
		id,
		data.startsWith('{') ? new Map() : stepIdsOf((await COURSE_TITLES.request()).course)
	);
	const known = new KeptProgress([id], () => []);
	if (stored) known.takeAll({ [id]: stored });
	const step = stored?.step || api.LMSGetValue('cmi.core.lesson_location') || known.of(id)?.step || '';
	if (location.hash === '') history.replaceState(null, '', `#/lesson/${id}${step && `/${encodeURIComponent(step)}`}`);
	return (app) => new ScormReport(api, id, learner).follow(app);
}

/** "Okafor, Amara" */
const nameOf = (name: string): string => name.split(',').toReversed().join(' ').trim();

type HasApi = Window & { API?: ScormApi };

/** In a window around this one, or in the one that opened it (SCORM 1.2 Run-Time Environment, 3.3.6). */
function findApi(from: Window): ScormApi | undefined {
	const above = (start: Window): ScormApi | undefined => {
		for (let window = start; ; window = window.parent) {
			try {
				const { API } = window as HasApi;
				if (API) return API;
			} catch {
				// It's from another site. The platform may be around it.
			}
			if (window.parent === window) return undefined;
		}
	};
	const opener = from.top?.opener as Window | null | undefined;
	return above(from) ?? (opener ? above(opener) : undefined);
}

/** `HHHH:MM:SS` */
function timeSpan(ms: number): string {
	const seconds = Math.floor(ms / 1000);
	const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
	return parts.map((part, i) => String(part).padStart(i === 0 ? 4 : 2, '0')).join(':');
}

class ScormReport {
	private readonly begunAt = Date.now();
	private readonly told = new Map<string, string>();

	constructor(
		private readonly api: ScormApi,
		private readonly lesson: string,
		private readonly learner: Learner
	) {}

	follow(app: AppState): void {
		$effect.root(() => {
			$effect(() => this.report(app));
		});
		addEventListener('pagehide', () => {
			this.report(app);
			this.set('cmi.core.session_time', timeSpan(Date.now() - this.begunAt));
			this.set('cmi.core.exit', 'suspend');
			this.api.LMSFinish('');
		});
	}

	private report({ walk: { lesson }, saving: { progress } }: AppState): void {
		if (lesson?.id !== this.lesson) return;
		const ids = lesson.steps.map(({ id }) => id);
		const done = ids.filter((id) => progress?.done.includes(id));
		const alone = done.filter((id) => !progress?.assisted.includes(id));
		const isComplete = done.length === ids.length;
		this.set('cmi.suspend_data', progress ? writeSuspendData(progress, lesson, this.learner) : '');
		const news = [
			this.set('cmi.core.lesson_location', (progress?.step ?? '').slice(0, MOST_LOCATION)),
			this.set('cmi.core.score.min', '0'),
			this.set('cmi.core.score.max', '100'),
			this.set('cmi.core.score.raw', String(Math.round((100 * alone.length) / ids.length))),
			this.set('cmi.core.lesson_status', isComplete ? 'completed' : 'incomplete')
		];
		// Platforms send it over the network, so not with every command.
		if (news.includes(true)) this.api.LMSCommit('');
	}

	/** @returns whether it's news */
	private set(element: string, value: string): boolean {
		if (this.told.get(element) === value) return false;
		this.told.set(element, value);
		this.api.LMSSetValue(element, value);
		return true;
	}
}
