import { createHash, randomUUID } from 'node:crypto';
import {
	filesOf,
	FREE_PLAY,
	type ClassStatus,
	type Poll,
	type Upload,
	type Results,
	type Seat,
	type Step,
	type TableChanges
} from '../../classroom/live-protocol.ts';
import { assignmentOf, readPlan, writePlan } from '../../classroom/class-plan.ts';
import { earlierLinks } from '../../classroom/homework-list.ts';
import { isTableEntry, outlastsClearing } from '../../classroom/table/entries.ts';
import { progressIn, signatureIn } from '../../classroom/progress/progress-file.ts';
import { assignmentKey, normalizeName, type Assignment } from '../../core/grading/assignment.ts';
import type { ClassFile } from './class-file.ts';
import { stillNeeded } from './earlier-hand-ins.ts';
import { LIMITS, HttpError } from './limits.ts';
import { endedHomework, homeworkInHandIns } from './saved-homework.ts';
import { fieldsOf, parsePoll, parseStep, parseWork } from './work.ts';

/**
 * A learner counts as away after this long without a request. It's over a minute because browsers only wake background
 * tabs once a minute.
 */
const AWAY_MS = 75_000;
/** If a learner returns after being away for this long, the timer for their current step restarts. */
const BREAK_MS = 15 * 60_000;
const OFFER_MS = 10 * 60_000;
/**
 * A poll or an activity ends if the projector hasn't repeated it for this long. Browsers only wake a hidden window once
 * a minute.
 */
const PROJECTED_MS = 75_000;

const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64url').slice(0, 22);

const assignmentIn = (link: string): Assignment | undefined => assignmentOf(readPlan(link));

const sizeOf = (files: readonly Upload[]): number => files.reduce((sum, { bytes }) => sum + bytes, 0);

function uploadOf({ seat }: Seat, text: string): Upload {
	const id = createHash('sha256').update(seat).update(text).digest('hex').slice(0, 24);
	return { id, savedAt: Date.now(), bytes: Buffer.byteLength(text) };
}

/** Tracks the learners in a class and their progress. Methods reject invalid changes by throwing an `HttpError`. */
export class Classroom {
	/** Identifies this server run, because the change counter resets on restart. */
	private readonly runId = randomUUID();
	private changes = 0;
	/** Value of `changes` at each seat's last update. */
	private readonly lastChange = new Map<string, number>();
	private tableChanges = 0;
	/** Value of `tableChanges` at each entry's last update. */
	private readonly lastEntryChange = new Map<string, number>();
	private readonly inHandIns: readonly string[];
	private readonly lastSeenAt = new Map<string, number>();
	/** Number of learners who have joined from each IP address. */
	private readonly joined = new Map<string, number>();
	/** The open poll and the room's activity. They aren't saved, because the projector keeps repeating them. */
	private opened: { poll: Poll; at: number } | undefined;
	private announced: { activity: string; at: number } | undefined;
	private isFailing = false;

	/** @param steps the step IDs of each lesson, by lesson ID */
	constructor(
		readonly file: ClassFile,
		private readonly steps: ReadonlyMap<string, readonly string[]>
	) {
		this.inHandIns = homeworkInHandIns(file);
	}

	news(key: string): ClassStatus {
		const { plan, offer } = this.file.head;
		const now = Date.now();
		const seat = this.file.seats.get(hashOf(key));
		if (seat && this.isBack(seat)) this.put({ ...seat, since: now });
		if (seat) this.lastSeenAt.set(seat.seat, now);
		return {
			plan,
			offer: offer && now - offer.madeAt < OFFER_MS ? offer : undefined,
			poll: this.opened && now - this.opened.at < PROJECTED_MS ? this.opened.poll : undefined,
			activity: this.announced && now - this.announced.at < PROJECTED_MS ? this.announced.activity : undefined,
			receipt: seat?.receipt,
			hasAsked: seat?.help !== undefined,
			now
		};
	}

	saveWork(key: string, address: string, body: unknown): void {
		const sent = parseWork(body);
		if (!sent) throw new HttpError(400, "this isn't a learner's work");
		const seat = hashOf(key);
		const before = this.file.seats.get(seat);
		const joined = this.joined.get(address) ?? 0;
		if (!before && (this.file.seats.size >= LIMITS.learners || joined >= LIMITS.learnersOfAddress))
			throw new HttpError(409, 'the class is full');
		const known = Object.entries(sent.lessons).filter(([id]) => this.steps.has(id));
		// Merge with the saved progress, because browsers only send the lessons that the site currently has.
		const work = { ...sent, lessons: { ...before?.work.lessons, ...Object.fromEntries(known) } };
		const text = JSON.stringify(work);
		if (Buffer.byteLength(text) > LIMITS.bytes) throw new HttpError(413, `more than ${LIMITS.bytes} bytes`);
		const receipt = hashOf(text);
		if (receipt === before?.receipt) return;
		const now = Date.now();
		const hasStayed = before && !this.isBack(before) && JSON.stringify(before.work.at) === JSON.stringify(work.at);
		this.put({ ...before, seat, work, receipt, savedAt: now, since: hasStayed ? before.since : now });
		if (!before) this.joined.set(address, joined + 1);
	}

	/**
	 * Saves a learner's submission for the assignment, and deletes their earlier ones unless these may have the best
	 * work in a lesson. The teacher's page verifies them by replaying them.
	 */
	saveHandIn(key: string, body: unknown): void {
		const seat = this.seatOf(key);
		const { learner, assignment: link = '' } = signatureIn(fieldsOf(body));
		if (!progressIn(body) || normalizeName(learner?.name ?? '') !== normalizeName(seat.work.name))
			throw new HttpError(400, "this isn't your progress file");
		const [assignment, named] = [assignmentIn(this.file.head.plan), assignmentIn(link)];
		if (!assignment || !named || assignmentKey(assignment) !== assignmentKey(named))
			throw new HttpError(412, "this isn't for the class's assignment");
		const text = JSON.stringify(body);
		const latest = uploadOf(seat, text);
		const { id } = latest;
		const before = filesOf(seat.handIns?.[assignmentKey(assignment)]);
		const others = before.filter((one) => one.id !== id);
		const read = (one: Upload): string => (one === latest ? text : this.file.handIns.read(one.id));
		// Include lessons that the teacher has taken out of the assignment, because they can be put back.
		const lessons = [...new Set([...assignment.lessons, ...this.steps.keys()])];
		const earlier = stillNeeded(latest, others, read, { ...assignment, lessons });
		this.checkRoom([latest, ...earlier], before);
		this.save(() => this.file.handIns.save(id, text));
		if (id === before[0]?.id) return;
		const handIn = { ...latest, ...(earlier.length > 0 && { earlier }) };
		this.put({ ...seat, handIns: { ...seat.handIns, [assignmentKey(assignment)]: handIn } });
		for (const one of others) if (!earlier.includes(one)) this.file.handIns.delete(one.id);
	}

	/** Saves a learner's request for help in place of their previous one. A body of null withdraws the request. */
	saveHelp(key: string, body: unknown): void {
		const seat = this.seatOf(key);
		const before = seat.help;
		if (body === null) return this.deleteHelp(seat);
		const { at, recording } = fieldsOf(body);
		if (!Array.isArray(fieldsOf(recording)['inputs'])) throw new HttpError(400, "this isn't a request for help");
		const text = JSON.stringify(body);
		const help = { ...uploadOf(seat, text), ...(before && { savedAt: before.savedAt }), at: this.knownStep(at) };
		this.checkRoom([help], before ? [before] : []);
		this.save(() => this.file.help.save(help.id, text));
		this.put({ ...seat, help });
		if (before && before.id !== help.id) this.file.help.delete(before.id);
	}

	/** Deletes a request that the teacher has dealt with. A newer request from the same learner stays. */
	closeHelp(id: unknown): void {
		for (const seat of this.file.seats.values()) if (seat.help?.id === id) this.deleteHelp(seat);
	}

	results(after: string): Results {
		const seen = this.countIn(after);
		const now = Date.now();
		const seats = [...this.file.seats.values()];
		return {
			after: `${this.runId}.${this.changes}`,
			now,
			plan: this.file.head.plan,
			earlier: endedHomework(this.file, this.inHandIns),
			table: `${this.runId}.${this.tableChanges}`,
			changed: seats.filter(({ seat }) => (this.lastChange.get(seat) ?? 0) > seen),
			away: seats.filter((seat) => this.idleMs(seat) > AWAY_MS).map(({ seat }) => seat)
		};
	}

	table(after: string): TableChanges {
		const { entries, head } = this.file;
		const seen = this.countIn(after);
		return {
			after: `${this.runId}.${this.tableChanges}`,
			keys: [...entries.keys()],
			changed: [...entries.values()].filter(({ key }) => (this.lastEntryChange.get(key) ?? 0) > seen),
			upgradedAs: head.upgradedAs
		};
	}

	/** Adds or replaces entries of the teacher's table. A body of null clears the table. */
	saveEntries(body: unknown): void {
		const { entries } = this.file;
		if (body === null) {
			this.save(() => this.file.change({}, new Map([...entries].filter(([, entry]) => outlastsClearing(entry)))));
			this.tableChanges++;
			return;
		}
		if (!Array.isArray(body) || !body.every(isTableEntry))
			throw new HttpError(400, "these aren't entries of the table");
		const hasFiles = body.some((entry) => 'report' in entry);
		if (hasFiles && Buffer.byteLength(JSON.stringify([...entries.values(), ...body])) > LIMITS.tableBytes)
			throw new HttpError(413, "there's no room for these files");
		for (const entry of body) {
			this.save(() => this.file.putEntry(entry));
			this.lastEntryChange.set(entry.key, ++this.tableChanges);
		}
	}

	setPlan(body: unknown): void {
		const plan = typeof body === 'string' && readPlan(body);
		if (!plan) throw new HttpError(400, "this isn't a class link");
		const link = writePlan(plan);
		const { plan: before, earlier = [] } = this.file.head;
		this.save(() => this.file.change({ plan: link, earlier: earlierLinks([before, ...earlier], link) }));
	}

	offer(body: unknown): void {
		const step = this.knownStep(body);
		this.save(() => this.file.change({ offer: { ...step, madeAt: Date.now() } }));
	}

	/** Opens a poll. A body of null closes it. */
	setPoll(body: unknown): void {
		const poll = parsePoll(body);
		if (!poll && body !== null) throw new HttpError(400, "this isn't a poll");
		if (poll) this.knownStep(poll);
		this.opened = poll && { poll, at: Date.now() };
	}

	/** Offers the room a lesson, or the sandbox. A body of null ends the offer. */
	setActivity(body: unknown): void {
		const isKnown = typeof body === 'string' && (body === FREE_PLAY || this.steps.has(body));
		if (!isKnown && body !== null) throw new HttpError(400, 'the site has no such lesson');
		this.announced = isKnown ? { activity: body, at: Date.now() } : undefined;
	}

	/** Returns the number of changes that a cursor has seen, or -1 if it's from another run. */
	private countIn(cursor: string): number {
		const [run, count] = cursor.split('.');
		return run === this.runId ? Number(count) : -1;
	}

	private seatOf(key: string): Seat {
		const seat = this.file.seats.get(hashOf(key));
		if (!seat) throw new HttpError(403, "you haven't joined this class");
		return seat;
	}

	private knownStep(value: unknown): Step {
		const step = parseStep(value);
		if (!step || !this.steps.get(step.lesson)?.includes(step.step))
			throw new HttpError(400, 'the site has no such step');
		return step;
	}

	/** Checks the size limits, which hand-ins and requests for help share, before `added` takes the place of `removed`. */
	private checkRoom(added: readonly Upload[], removed: readonly Upload[]): void {
		const all = [...this.file.seats.values()].flatMap(({ handIns = {}, help }) =>
			Object.values(handIns)
				.flatMap(filesOf)
				.concat(help ?? [])
		);
		const total = sizeOf(all) - sizeOf(removed) + sizeOf(added);
		if (added.some(({ bytes }) => bytes > LIMITS.handInBytes) || total > LIMITS.allHandInBytes)
			throw new HttpError(413, "there's no room for this file");
	}

	private deleteHelp({ help, ...seat }: Seat): void {
		if (!help) return;
		this.store(seat);
		this.file.help.delete(help.id);
	}

	private idleMs({ seat, savedAt }: Seat): number {
		return Date.now() - (this.lastSeenAt.get(seat) ?? savedAt);
	}

	private isBack(seat: Seat): boolean {
		return this.idleMs(seat) > BREAK_MS;
	}

	/** Stores a change that the learner has made, which also shows that they're connected. */
	private put(seat: Seat): void {
		this.store(seat);
		this.lastSeenAt.set(seat.seat, Date.now());
	}

	private store(seat: Seat): void {
		this.save(() => this.file.put(seat));
		this.lastChange.set(seat.seat, ++this.changes);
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
			throw new HttpError(507, "the results can't be saved");
		}
	}
}
