import { createHash, randomUUID } from 'node:crypto';
import type { ClassStatus, Results, Seat } from '../../classroom/live-protocol.ts';
import { assignmentOf, readPlan, writePlan } from '../../classroom/class-plan.ts';
import { progressIn, signatureIn } from '../../classroom/progress/progress-file.ts';
import { assignmentKey, normalizeName } from '../../core/grading/assignment.ts';
import type { ClassFile } from './class-file.ts';
import { MOST, Refusal } from './limits.ts';
import { fieldsOf, stepIn, workIn } from './work.ts';

/**
 * A learner counts as away after this long without a request. It's over a minute because browsers only wake background
 * tabs once a minute.
 */
const AWAY_MS = 75_000;
/** If a learner returns after being away for this long, the timer for their current step restarts. */
const BREAK_MS = 15 * 60_000;
const OFFER_MS = 10 * 60_000;

const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64url').slice(0, 22);

function assignmentIn(link: string): string | undefined {
	const assignment = assignmentOf(readPlan(link));
	return assignment && assignmentKey(assignment);
}

/** Tracks the learners in a class and their progress. Methods reject invalid changes by throwing an `HttpError`. */
export class Classroom {
	/** Identifies this server run, because the change counter resets on restart. */
	private readonly run = randomUUID();
	private changes = 0;
	/** Value of `changes` at each seat's last update. */
	private readonly lastChange = new Map<string, number>();
	private readonly heardAt = new Map<string, number>();
	/** Number of learners who have joined from each IP address. */
	private readonly joined = new Map<string, number>();
	private isFailing = false;

	/** @param steps the step IDs of each lesson, by lesson ID */
	constructor(
		readonly file: ClassFile,
		private readonly steps: ReadonlyMap<string, readonly string[]>
	) {}

	news(key: string): ClassStatus {
		const { plan, offer } = this.file.head;
		const now = Date.now();
		const seat = this.file.seats.get(hashOf(key));
		if (seat && this.isBack(seat)) this.put({ ...seat, since: now });
		if (seat) this.heardAt.set(seat.seat, now);
		return { plan, offer: offer && now - offer.madeAt < OFFER_MS ? offer : undefined, receipt: seat?.receipt };
	}

	takeWork(key: string, address: string, given: unknown): void {
		const sent = workIn(given);
		if (!sent) throw new Refusal(400, "this isn't a learner's work");
		const seat = hashOf(key);
		const before = this.file.seats.get(seat);
		const joined = this.joined.get(address) ?? 0;
		if (!before && (this.file.seats.size >= MOST.learners || joined >= MOST.learnersOfAddress))
			throw new Refusal(409, 'the class is full');
		const known = Object.entries(sent.lessons).filter(([id]) => this.steps.has(id));
		// Merge with the saved progress, because browsers only send the lessons that the site currently has.
		const work = { ...sent, lessons: { ...before?.work.lessons, ...Object.fromEntries(known) } };
		const text = JSON.stringify(work);
		if (Buffer.byteLength(text) > MOST.bytes) throw new Refusal(413, `more than ${MOST.bytes} bytes`);
		const receipt = hashOf(text);
		if (receipt === before?.receipt) return;
		const now = Date.now();
		const hasStayed = before && !this.isBack(before) && JSON.stringify(before.work.at) === JSON.stringify(work.at);
		this.put({ ...before, seat, work, receipt, savedAt: now, since: hasStayed ? before.since : now });
		if (!before) this.joined.set(address, joined + 1);
	}

	/**
	 * Saves a learner's submission for the assignment, replacing their previous one. The teacher's page verifies it by
	 * replaying it.
	 */
	takeHandIn(key: string, given: unknown): void {
		const seat = this.file.seats.get(hashOf(key));
		if (!seat) throw new Refusal(403, "you haven't joined this class");
		const { learner, assignment: link = '' } = signatureIn(fieldsOf(given));
		if (!progressIn(given) || normalizeName(learner?.name ?? '') !== normalizeName(seat.work.name))
			throw new Refusal(400, "this isn't your progress file");
		const assignment = assignmentIn(this.file.head.plan);
		if (!assignment || assignment !== assignmentIn(link))
			throw new Refusal(412, "this isn't for the class's assignment");
		const text = JSON.stringify(given);
		const bytes = Buffer.byteLength(text);
		const before = seat.handIns?.[assignment];
		const all = [...this.file.seats.values()].flatMap(({ handIns = {} }) => Object.values(handIns));
		const total = all.reduce((sum, one) => sum + one.bytes, bytes - (before?.bytes ?? 0));
		if (bytes > MOST.handInBytes || total > MOST.allHandInBytes)
			throw new Refusal(413, "there's no room for this file");
		const id = createHash('sha256')
			.update(seat.seat + text)
			.digest('hex')
			.slice(0, 24);
		this.save(() => this.file.keepHandIn(id, text));
		if (id === before?.id) return;
		this.put({ ...seat, handIns: { ...seat.handIns, [assignment]: { id, savedAt: Date.now(), bytes } } });
		if (before) this.file.dropHandIn(before.id);
	}

	results(after: string): Results {
		const [run, count] = after.split('.');
		const seen = run === this.run ? Number(count) : -1;
		const now = Date.now();
		const seats = [...this.file.seats.values()];
		return {
			after: `${this.run}.${this.changes}`,
			now,
			plan: this.file.head.plan,
			changed: seats.filter(({ seat }) => (this.lastChange.get(seat) ?? 0) > seen),
			away: seats.filter((seat) => this.silenceOf(seat) > AWAY_MS).map(({ seat }) => seat)
		};
	}

	setPlan(given: unknown): void {
		const plan = typeof given === 'string' && readPlan(given);
		if (!plan) throw new Refusal(400, "this isn't a class link");
		this.save(() => this.file.change({ plan: writePlan(plan) }));
	}

	offer(given: unknown): void {
		const step = stepIn(given);
		if (!step || !this.steps.get(step.lesson)?.includes(step.step)) throw new Refusal(400, 'the site has no such step');
		this.save(() => this.file.change({ offer: { ...step, madeAt: Date.now() } }));
	}

	private silenceOf({ seat, savedAt }: Seat): number {
		return Date.now() - (this.heardAt.get(seat) ?? savedAt);
	}

	private isBack(seat: Seat): boolean {
		return this.silenceOf(seat) > BREAK_MS;
	}

	private put(seat: Seat): void {
		this.save(() => this.file.put(seat));
		this.lastChange.set(seat.seat, ++this.changes);
		this.heardAt.set(seat.seat, Date.now());
	}

	private save(write: () => void): void {
		try {
			write();
			this.isFailing = false;
		} catch (error) {
			if (!this.isFailing)
				process.stderr.write(
					`swarmlab class: can't write to ${this.file.path} (${(error as Error).message}). Learners' pages will keep trying.\n`
				);
			this.isFailing = true;
			throw new Refusal(507, "the results can't be saved");
		}
	}
}
