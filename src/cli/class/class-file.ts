import { randomBytes } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { readPlan } from '../../classroom/class-plan.ts';
import type { Offer, Seat } from '../../classroom/live-protocol.ts';
import { isStringArray } from '../../classroom/progress/progress.ts';
import { isTableEntry, type TableEntry } from '../../classroom/table/entries.ts';
import { decodeTextFile, EncodingError } from '../../common/decode-text.ts';
import { InputError } from '../../site/input-error.ts';
import { newToken } from '../connect/guard.ts';
import { UploadFolder } from './upload-folder.ts';
import { parseFields, parseWork } from './work.ts';

/**
 * Version of the class file format. Version 2 added hand-ins and student numbers, version 3 a learner's earlier
 * hand-ins, version 4 open goals, requests for help and separate homework, version 5 ended homework and the table's
 * entries, version 6 votes and unsent work, and version 7 the roster's student numbers. All of these are optional.
 * For older files, see `upgradedAs` and `homeworkInHandIns`.
 */
const VERSION = 7;
/** The file is compacted once it has doubled in size and grown by at least this many characters. */
const MIN_GROWTH = 1_000_000;

interface Header {
	swarmlab: 'class';
	version: number;
	/** Identifies the class. The server's address isn't enough, because another class may use it later. */
	id: string;
	/** The teacher's key. */
	secret: string;
	plan: string;
	/** The links of homework that has ended or been replaced, newest first. */
	earlier?: string[];
	/** See `TableChanges.upgradedAs`. */
	upgradedAs?: string;
	offer?: Offer;
}

export interface SavedClass {
	head: Header;
	seats: Map<string, Seat>;
	entries: Map<string, TableEntry>;
	handIns: UploadFolder;
}

/**
 * Stores a class as JSON Lines: a header, then one line for each update of a learner's seat or of the teacher's table.
 * Updates are written before they're acknowledged, so killing the process loses no confirmed work. Hand-ins and requests
 * for help go into folders next to the class file.
 */
export class ClassFile {
	head: Header = {
		swarmlab: 'class',
		version: VERSION,
		id: randomBytes(6).toString('hex'),
		secret: newToken(),
		plan: ''
	};
	readonly seats = new Map<string, Seat>();
	entries = new Map<string, TableEntry>();
	readonly handIns: UploadFolder;
	readonly help: UploadFolder;
	/** Number of characters that can be appended before the file is compacted. */
	private appendBudget = 0;

	/** @throws InputError */
	constructor(readonly path: string) {
		this.handIns = handInsBeside(path);
		this.help = new UploadFolder(`${path}.help`);
		try {
			this.checkLock();
			const saved = existsSync(path) ? readClassFile(path) : undefined;
			if (saved) ({ head: this.head, seats: this.seats, entries: this.entries } = saved);
			this.change({});
			writeFileSync(`${path}.lock`, String(process.pid));
		} catch (error) {
			if (error instanceof InputError) throw error;
			const { code, message } = error as NodeJS.ErrnoException;
			const isFull = code === 'ENOSPC' || code === 'EDQUOT';
			const advice = existsSync(path)
				? `Your class is still in that file. ${isFull ? 'Free some disk space' : 'Fix that'}, and start it again. Or move the file and the folders whose names begin with it, and give its new place with --file.`
				: `${isFull ? 'Free some disk space, or choose' : 'Choose'} another file with --file.`;
			throw new InputError(`can't keep the results in ${path} (${message}). ${advice}`);
		}
	}

	/** Applies `changes` to the header, and rewrites the file atomically. */
	change(changes: Partial<Pick<Header, 'plan' | 'earlier' | 'offer'>>, entries = this.entries): void {
		const head = { ...this.head, ...changes };
		const text = [head, ...this.seats.values(), ...entries.values()].map(lineOf).join('');
		writeFileSync(`${this.path}.new`, text, { mode: 0o600, flush: true });
		renameSync(`${this.path}.new`, this.path);
		this.head = head;
		this.entries = entries;
		this.appendBudget = Math.max(MIN_GROWTH, text.length);
	}

	put(seat: Seat): void {
		this.append(seat);
		this.seats.set(seat.seat, seat);
	}

	putEntry(entry: TableEntry): void {
		this.append(entry);
		this.entries.set(entry.key, entry);
	}

	private append(record: Seat | TableEntry): void {
		if (this.appendBudget <= 0 || !existsSync(this.path)) this.change({});
		const line = lineOf(record);
		const left = this.appendBudget - line.length;
		// If the append fails (a full disk can leave half a line), make the next call rewrite the file.
		this.appendBudget = 0;
		appendFileSync(this.path, line);
		this.appendBudget = left;
	}

	close(): void {
		rmSync(`${this.path}.lock`, { force: true });
	}

	private checkLock(): void {
		const lock = `${this.path}.lock`;
		const pid = existsSync(lock) ? Number(readFileSync(lock, 'utf8')) : 0;
		if (pid > 0 && pid !== process.pid && isRunning(pid))
			throw new InputError(
				`another class is using ${this.path} (process ${pid}). Stop it, or start a separate class with another --file. If there's none, delete ${lock}.`
			);
	}
}

/**
 * Reads a class file without locking or changing it. Returns undefined if it's empty.
 * @throws InputError
 */
export function readClassFile(path: string): SavedClass | undefined {
	const text = readText(path);
	if (text === '') return undefined;
	const all = text.split('\n');
	const start = all.findIndex((line) => line.trim() !== '');
	const [first = '', ...lines] = all.slice(start);
	const head = parseFields(first);
	if (head['swarmlab'] === 'class' && Number(head['version']) > VERSION)
		throw new InputError(`${path} was written by a newer version of Swarmlab. Update Swarmlab to open it.`);
	if (
		head['swarmlab'] !== 'class' ||
		!['id', 'secret', 'plan'].every((key) => typeof head[key] === 'string') ||
		!head['secret'] ||
		!isStringArray(head['earlier'] ?? [])
	)
		throw new InputError(`${path} isn't the file of a class. Choose another one with --file.`);
	const seats = new Map<string, Seat>();
	const entries = new Map<string, TableEntry>();
	for (const [i, line] of lines.entries()) {
		const record = parseFields(line);
		if (typeof record['seat'] === 'string' && parseWork(record['work']))
			seats.set(record['seat'], record as unknown as Seat);
		else if (isTableEntry(record)) entries.set(record.key, record);
		// Ignore a truncated last line. That write was interrupted, so it was never acknowledged.
		else if (line.trim() !== '' && i < lines.length - 1)
			throw new InputError(`${path}:${start + i + 2}: this line is damaged. Delete it to go on with the others.`);
	}
	const saved = head as unknown as Header;
	const upgrade = saved.version < 5 && { upgradedAs: readPlan(saved.plan)?.name ?? '' };
	return { head: { ...saved, ...upgrade, version: VERSION }, seats, entries, handIns: handInsBeside(path) };
}

/** @throws InputError */
function readText(path: string): string {
	try {
		return decodeTextFile(readFileSync(path), { mayBeCut: true });
	} catch (error) {
		throw error instanceof EncodingError ? new InputError(`${path}:${error.line}: ${error.message}`) : error;
	}
}

const handInsBeside = (path: string): UploadFolder => new UploadFolder(`${path}.hand-ins`);

const lineOf = (value: object): string => `${JSON.stringify(value)}\n`;

function isRunning(pid: number): boolean {
	try {
		return process.kill(pid, 0);
	} catch {
		return false;
	}
}
