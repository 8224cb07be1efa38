import { readPlan } from '../../../classroom/class-plan.ts';
import type { Seat } from '../../../classroom/live-protocol.ts';
import { loadValue, storage } from '../../storage/storage.ts';
import { LearnerClient, TeacherClient } from '../live/client.ts';
import { liveClass } from '../live/lazy.ts';
import { teaching } from '../live/live-teacher.svelte.ts';

const isText = (value: unknown): value is string => typeof value === 'string';

/** What the projector knows about the class: from the server in a live class, and otherwise from the class page. */
export class ClassFeed {
	private link = $state(loadValue('class', isText) ?? '');
	readonly plan = $derived(readPlan(this.link));
	/** False until the class server has answered or failed once. */
	isReady = $state(!liveClass);
	isLost = $state(false);
	private seats = $state.raw<readonly Seat[]>();
	/** Everybody's progress without their names, or undefined if this browser can't read any. */
	readonly learners = $derived(this.seats?.map(({ work }) => ({ name: '', lessons: work.lessons })));

	/** Starts following the class, and returns a function that stops. It only ever reads. */
	connect(): () => void {
		if (!liveClass) return this.followStorage();
		const base = `live/${liveClass}/`;
		const client = teaching.secret
			? new TeacherClient(base, teaching.secret)
			: new LearnerClient(base, '', () => undefined);
		return client.start(() => {
			const isTeacher = client instanceof TeacherClient;
			this.link = (isTeacher ? client.results : client.news)?.plan ?? this.link;
			if (isTeacher) this.seats = client.seats;
			this.isLost = client.failure !== undefined;
			this.isReady = true;
		});
	}

	private followStorage(): () => void {
		const read = ({ key }: StorageEvent): void => {
			if (storage.keyOf(key ?? '') === 'class') this.link = loadValue('class', isText) ?? '';
		};
		addEventListener('storage', read);
		return () => removeEventListener('storage', read);
	}
}
