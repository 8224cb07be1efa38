import { readPlan } from '../../../classroom/class-plan.ts';
import type { Poll, Seat } from '../../../classroom/live-protocol.ts';
import { loadValue, storage } from '../../storage/storage.ts';
import { LearnerClient, TeacherClient } from '../live/client.ts';
import { liveClass } from '../live/lazy.ts';
import { teaching } from '../live/live-teacher.svelte.ts';

const isText = (value: unknown): value is string => typeof value === 'string';

/** How often a poll or an activity is sent again, in ms. The server forgets them when it or the projector stops. */
const REPEAT_MS = 2000;

/** What the projector knows about the class: from the server in a live class, and otherwise from the class page. */
export class ClassFeed {
	private link = $state(loadValue('class', isText) ?? '');
	readonly plan = $derived(readPlan(this.link));
	/** False until the class server has answered or failed once. */
	isReady = $state(!liveClass);
	isLost = $state(false);
	private seats = $state.raw<readonly Seat[]>();
	/** The `seat` IDs of the learners who are away, joined so that an equal list is no change. */
	private away = $state('');
	/** Everybody's progress and votes without their names, or undefined if this browser can't read any. */
	readonly learners = $derived(
		this.seats?.map(({ seat, work: { lessons, votes = {} } }) => ({ lessons, votes, isAway: this.away.includes(seat) }))
	);
	/** The poll that learners can vote in. */
	poll: Poll | undefined;
	/** See `ClassStatus.activity`. */
	activity: string | undefined;
	/** What the server has confirmed last, as JSON, and when. */
	private readonly sent = { poll: { json: 'null', at: 0 }, activity: { json: 'null', at: 0 } };

	/** Starts following the class, and returns a function that stops. */
	connect(): () => void {
		if (!liveClass) return this.followStorage();
		const base = `live/${liveClass}/`;
		const client = teaching.secret
			? new TeacherClient(base, teaching.secret)
			: new LearnerClient(base, '', () => undefined);
		return client.start(async () => {
			const isTeacher = client instanceof TeacherClient;
			this.link = (isTeacher ? client.results : client.news)?.plan ?? this.link;
			if (isTeacher) this.seats = client.seats;
			if (isTeacher) this.away = client.results?.away.join() ?? '';
			this.isLost = client.failure !== undefined;
			this.isReady = true;
			if (isTeacher && !this.isLost) await Promise.all([this.send('poll', client), this.send('activity', client)]);
		});
	}

	private async send(name: 'poll' | 'activity', client: TeacherClient): Promise<void> {
		const json = JSON.stringify(this[name] ?? null);
		const last = this.sent[name];
		if (json === last.json && (!this[name] || performance.now() - last.at < REPEAT_MS)) return;
		if (await client.request(name, json)) this.sent[name] = { json, at: performance.now() };
	}

	private followStorage(): () => void {
		const read = ({ key }: StorageEvent): void => {
			if (storage.keyOf(key ?? '') === 'class') this.link = loadValue('class', isText) ?? '';
		};
		addEventListener('storage', read);
		return () => removeEventListener('storage', read);
	}
}
