import type { Unavailable } from '../../../core/grading/submission.ts';
import { readPlan } from '../../../classroom/class-plan.ts';
import { storage } from '../../storage/storage.ts';
import type { Report } from '../../../classroom/uploads/report.ts';
import { liveReports, readHandIn } from '../../../classroom/uploads/seat-report.ts';
import type { SentCommands } from '../help/sent-commands.ts';
import { TeacherClient, type RequestFailure } from './client.ts';
import { liveClass } from './lazy.ts';
import { filesOf, type UploadText, type Seat, type Step } from '../../../classroom/live-protocol.ts';

const KEY = `teacher.${liveClass}`;

/** The class page's copy of the class. */
export interface ClassCopy {
	/** Called with the initial class plan, and whenever another page changes the plan. */
	receivePlan(plan: string): void;
	/** Exchanges the table's changes with the server. Called after each poll. */
	sync(client: TeacherClient): Promise<void>;
}

/** The teacher's side of a live class. */
class LiveTeacher {
	/** The teacher's secret, from the URL that `swarmlab class` prints. Empty in learners' browsers. */
	secret = $state(storage.read(KEY) ?? '');
	seats = $state.raw<readonly Seat[]>([]);
	away = $state.raw<readonly string[]>([]);
	/** The current time on the server's clock. */
	now = $state(0);
	failure = $state<RequestFailure | undefined>();
	/** Key of the assignment whose hand-ins the teacher is viewing. */
	shown = $state<string | undefined>();
	/** The learner's commands in the request for help that's open. */
	sentCommands = $state.raw<SentCommands | undefined>();
	/** The submissions for the assignment that's shown. */
	private readonly handIns = $derived(
		this.seats.flatMap(({ seat, handIns }) =>
			this.shown ? filesOf(handIns?.[this.shown]).map((file) => ({ ...file, seat })) : []
		)
	);
	/** The reports parsed from downloaded submissions, by submission ID. */
	private files = $state.raw<Readonly<Record<string, Report | Unavailable>>>({});
	private readonly client = $derived(new TeacherClient(`live/${liveClass}/`, this.secret));
	/** The class plan most recently received from the server. */
	private plan: string | undefined;
	private pendingPlan: string | undefined;
	private isSending = false;
	private isLoading = false;

	/** Returns everybody's progress, and their hand-ins for the assignment with this key. */
	reportsFor(assignment: string | undefined): Report[] {
		return liveReports(this.seats, assignment, (_, { id }) => this.files[id] ?? { kind: 'pending' });
	}

	/**
	 * Starts polling the class server. Returns a function that stops polling.
	 * @param copy if omitted, only the learners are followed
	 */
	connect(copy?: ClassCopy): () => void {
		const { client, secret } = this;
		return client.start(async () => {
			const { results, seats, failure } = client;
			// Load the table first, so that no row appears without its files from home.
			await copy?.sync(client);
			this.failure = failure;
			if (failure === 'refused') this.secret = storage.read(KEY) ?? '';
			if (!results || failure) return;
			// Save the secret only after the server accepts it, so that an old or mistyped URL can't overwrite a valid
			// secret.
			if (storage.read(KEY) !== secret) storage.write(KEY, secret);
			this.seats = seats;
			this.away = results.away;
			this.now = results.now;
			if (!copy) return;
			if (!this.isLoading) void this.loadFiles();
			if (this.pendingPlan === undefined && results.plan !== this.plan) copy.receivePlan(results.plan);
			this.plan = results.plan;
			if (this.pendingPlan === results.plan) this.pendingPlan = undefined;
			else void this.sendPlan();
		});
	}

	setPlan(text: string): void {
		// Don't send an invalid plan. For example, the class name is briefly empty while the teacher retypes it.
		if (this.plan === undefined || !readPlan(text)) return;
		this.pendingPlan = text;
		void this.sendPlan();
	}

	/** Invites all learners to a step. Returns true if the server accepted the request. */
	async offer(step: Step): Promise<boolean> {
		return (await this.client.request('offer', JSON.stringify(step))) !== undefined;
	}

	/** Downloads a request for help. Returns '' if it no longer exists, and undefined if the server doesn't answer. */
	async loadHelp(id: string): Promise<string | undefined> {
		return (await this.client.request<UploadText>(`help?id=${id}`))?.text;
	}

	async closeHelp(id: string): Promise<void> {
		await this.client.request('helped', JSON.stringify(id));
	}

	/** Downloads new submissions. Failed downloads are retried after the next poll. */
	private async loadFiles(): Promise<void> {
		this.isLoading = true;
		const loaded: Record<string, Report | Unavailable> = {};
		try {
			for (const handIn of this.handIns.filter(({ id }) => !this.files[id])) {
				const file = await this.client.request<UploadText>(`hand-in?id=${handIn.id}`);
				if (file) loaded[handIn.id] = readHandIn(handIn.seat, handIn, file);
			}
		} finally {
			if (Object.keys(loaded).length > 0) this.files = { ...this.files, ...loaded };
			this.isLoading = false;
		}
	}

	/** Uploads the pending class plan. Uploads run one at a time, so that an older plan can't overwrite a newer one. */
	private async sendPlan(): Promise<void> {
		const text = this.pendingPlan;
		if (text === undefined || this.isSending) return;
		this.isSending = true;
		const news = await this.client.request<{ plan: string }>('plan', JSON.stringify(text));
		this.isSending = false;
		if (this.pendingPlan !== text) await this.sendPlan();
		// Use the plan from the response, because the server trims it.
		else if (news) this.pendingPlan = news.plan;
	}
}

export const teaching = new LiveTeacher();
