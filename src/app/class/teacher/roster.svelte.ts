import { sha256Hex } from '../../../core/formats/sha256.ts';
import { isStringArray } from '../../../classroom/progress/progress.ts';
import { saveValue, loadValue, storage } from '../../storage/storage.ts';
import { codesIn, type Steps } from '../../../classroom/progress/code.ts';
import type { Change } from '../../../classroom/table/decisions.ts';
import type { DroppedFile } from '../../ui/dom/folders.ts';
import { lessonsOfPlan, type ReadyPlan } from '../../catalog/ready-plan.ts';
import { importFiles } from './import-files.ts';
import type { Assignment } from '../../../core/grading/assignment.ts';
import {
	assignmentOf,
	readPlan,
	relabel,
	withoutHomework,
	writePlan,
	type ClassPlan
} from '../../../classroom/class-plan.ts';
import { earlierHomework, earlierLinks, identityOf, newIdentity } from '../../../classroom/homework-list.ts';
import { entriesOfClass } from '../../../classroom/table/browser-entries.ts';
import { storedRoster, tableOf, type Listed, type TableEntry } from '../../../classroom/table/entries.ts';
import { loadRoster, ROSTER_KEY, saveRoster } from './saved-roster.ts';
import { TableStore, withoutReplays, type StoredEntry } from './table-store.ts';
import type { TeacherClient } from '../live/client.ts';
import { UPLOADS } from '../lazy.ts';
import { LIVE, liveClass } from '../live/lazy.ts';
import { SharedTable } from '../live/shared-table.ts';
import { ReplayPool } from '../grading/replay-pool.svelte.ts';
import { reportKey } from '../../../classroom/uploads/report-keys.ts';
import { readReportCode, ReportError, type RefusedFile, type Report } from '../../../classroom/uploads/report.ts';

const isText = (value: unknown): value is string => typeof value === 'string';
const NO_CLASS: ClassPlan = { name: '', lessons: [], size: 100 };
/** The value of `viewed` for a table without homework. It can't be an assignment's key, which has a line break. */
export const NO_HOMEWORK = 'none';

const savedEarlier = (): string[] => loadValue('class-earlier', isStringArray) ?? [];

/** A hash that changes whenever the code or a lesson changes. It invalidates saved replay results. */
const SITE_VERSION = sha256Hex(import.meta.url + document.getElementById('site-index')?.textContent);

/** The data on the teacher's class page. It's saved in a live class's file, and otherwise in the browser. */
class Roster {
	private table = $state.raw(tableOf([]));
	readonly reports = $derived(this.table.reports);
	readonly refused = $derived(this.table.refused);
	readonly decisions = $derived(this.table.decisions);
	/** Progress of the current file import, or undefined if no files are being read. */
	reading = $state.raw<{ done: number; of: number } | undefined>();
	/** The class settings that are encoded in the class link. */
	plan = $state.raw<ClassPlan>(readPlan(loadValue('class', isText) ?? '') ?? NO_CLASS);
	private hasLivePlan = $state(false);
	/** True until a live class has sent its plan, which would overwrite any change that's made before. */
	readonly isAwaitingPlan = $derived(Boolean(liveClass) && !this.hasLivePlan && LIVE.loaded?.teaching.secret !== '');
	/** The class links of homework that has ended or been replaced, newest first. */
	private ended = $state.raw<readonly string[]>(liveClass ? [] : savedEarlier());
	/** All homework that the teacher has set for this class, newest first. */
	readonly homework: readonly Assignment[] = $derived(
		[assignmentOf(this.plan) ?? [], earlierHomework(this.ended, this.plan)].flat()
	);
	/** Key of the earlier homework whose marks the table shows, '' for the newest homework, or `NO_HOMEWORK`. */
	viewed = $state('');

	/** The learners who are expected in the class. */
	readonly listed = $derived(this.table.listed);
	/** True once the saved table has been loaded. */
	isRestored = $state(false);
	/** True while the browser's storage lacks a part of the table, or the names. */
	hasStorageError = $state(false);
	/** True while a live class's file lacks changes that couldn't be uploaded. */
	hasUploadError = $state(false);

	readonly replays = new ReplayPool(({ report, lesson }, replayed) => {
		const of = reportKey(report);
		this.save([{ key: `replayed ${lesson} ${of}`, of, lesson, replayed, site: SITE_VERSION }]);
	});
	/** True to grade the assignment named in the imported files, instead of the assignment in the class link. */
	isByFiles = $state(!liveClass && storage.read('class-by-files') === 'true');

	/** IDs of the lesson and step selected in the "Teach a step" panel. An empty ID selects the first entry. */
	taught = $state.raw({ lesson: '', step: '' });

	private restoring: Promise<void> | undefined;
	/** The entries that IndexedDB has refused or lost, by key. They're tried again with the next write. */
	private readonly unsaved = new Map<string, StoredEntry>();
	private readonly store = new TableStore(liveClass, () => {
		// Without a live class, the browser had the only copy, so the next write has to save the whole table.
		if (!liveClass) for (const entry of this.shared.entries) this.unsaved.set(entry.key, entry);
	});
	private readonly shared: SharedTable = new SharedTable((sent) => this.refresh(sent));
	/** What the browser had stored, until the reports that its replays belong to have been loaded. */
	private stored: readonly StoredEntry[] = [];
	private isSyncing = false;

	/** Loads the table that was saved during the last visit. */
	restore(): Promise<void> {
		return (this.restoring ??= this.loadSaved());
	}

	receivePlan(link: string): void {
		this.plan = readPlan(link) ?? this.plan;
		this.hasLivePlan = true;
	}

	/** Exchanges changes with a live class's file. */
	async sync(client: TeacherClient): Promise<void> {
		const { results, failure } = client;
		if (!results || failure) return void (this.hasUploadError = this.shared.hasUnsent);
		// Learners bring files when the class is down, so load their reader while it's up.
		void UPLOADS.current;
		if (this.isSyncing) return;
		this.isSyncing = true;
		try {
			this.hasUploadError = !(await this.shared.sync(client));
			await this.copyFromBrowser(client);
		} finally {
			this.isSyncing = false;
		}
		// The server's current homework is among the ended ones if this page has just replaced it.
		const links = [results.plan, ...results.earlier];
		if (links.join() !== this.ended.join()) this.ended = links;
	}

	setListed(listed: readonly Listed[]): void {
		const stored = storedRoster(listed);
		if (liveClass) return this.put([{ key: 'names', ...stored }]);
		this.shared.put([{ key: 'names', ...stored }]);
		saveRoster(storage, stored);
		this.checkStorage();
	}

	gradeByFiles(isByFiles: boolean): void {
		this.isByFiles = isByFiles;
		saveValue('class-by-files', isByFiles);
	}

	change(plan: Partial<ClassPlan>): void {
		const { due, lessons } = this.plan;
		// A plan of version 3 assigns all its lessons. They stay the homework when the class gets other lessons.
		this.plan = { ...(due && plan.lessons ? { homework: lessons } : {}), ...this.plan, ...plan };
		saveValue('class', writePlan(this.plan));
		LIVE.loaded?.teaching.setPlan(writePlan(this.plan));
	}

	rename(name: string): void {
		this.plan = relabel(this.plan, { name });
		this.change({});
	}

	/** Gives the class the lessons of a ready plan's timetable, and the plan's title if the class has no name yet. */
	adopt(ready: ReadyPlan): void {
		this.rename(this.plan.name.trim() || ready.title);
		this.change({
			lessons: lessonsOfPlan({ ...ready, homework: [] }),
			ready: ready.id
		});
	}

	/**
	 * Sets the class's homework, or ends it. The marks for the homework before it stay available.
	 * @param continued the homework that's being changed or reopened
	 */
	setHomework(
		homework: Required<Pick<ClassPlan, 'homework' | 'title' | 'due'>> | undefined,
		continued?: Assignment
	): void {
		const before = this.plan;
		const identity = continued
			? identityOf(continued)
			: homework && newIdentity(before.name, homework.title, this.homework);
		const site = before.site ?? loadValue('class-site', isText);
		this.plan = withoutHomework(before);
		this.change(homework ? { ...homework, ...identity, ...(site && { site }) } : {});
		this.viewed = '';
		this.gradeByFiles(false);
		this.setEnded(earlierLinks([writePlan(before), ...this.ended], writePlan(this.plan)));
	}

	/** Sets the published site for this homework, and remembers it for the next. An empty address removes it. */
	setSite(site: string): void {
		saveValue('class-site', site);
		this.change({ site });
	}

	decide(change: Change): void {
		this.put(change(this.decisions).map(([of, decision]) => ({ key: `decision ${of}`, of, decision })));
	}

	async addFiles(files: readonly DroppedFile[], steps: Steps): Promise<void> {
		const { reports, refused } = await importFiles(files, steps, (done) => (this.reading = { done, of: files.length }));
		this.reading = undefined;
		this.add(reports, refused);
	}

	/** Imports all progress codes in `text`. Returns true if any were found. */
	addText(text: string, steps: Steps): boolean {
		const reports: Report[] = [];
		const refused: RefusedFile[] = [];
		const codes = codesIn(text);
		for (const code of codes) {
			try {
				reports.push(readReportCode(code, steps));
			} catch (error) {
				if (!(error instanceof ReportError)) throw error;
				refused.push({ source: `${code.slice(0, 24)}…`, why: error.kind });
			}
		}
		this.add(reports, refused);
		return codes.length > 0;
	}

	clear(): void {
		this.shared.clear();
		if (!liveClass) this.setEnded([]);
		this.viewed = '';
		this.gradeByFiles(false);
		this.replays.clear();
		this.unsaved.clear();
		this.checkStorage();
		this.store.clear().catch(() => (this.hasStorageError = true));
	}

	private setEnded(links: readonly string[]): void {
		this.ended = links;
		if (!liveClass) saveValue('class-earlier', links);
	}

	private put(entries: readonly TableEntry[]): void {
		this.shared.put(entries);
		this.save(entries);
	}

	private save(fresh: readonly StoredEntry[]): void {
		const entries = [...this.unsaved.values(), ...fresh];
		void this.store
			.save(entries)
			.then(
				() => entries.forEach(({ key }) => this.unsaved.delete(key)),
				() => entries.forEach((entry) => this.unsaved.set(entry.key, entry))
			)
			.then(() => this.checkStorage());
	}

	private checkStorage(): void {
		this.hasStorageError = this.unsaved.size > 0 || storage.unsavedKeys().includes(ROSTER_KEY);
	}

	private async loadSaved(): Promise<void> {
		this.stored = await this.store.load().catch(() => []);
		const names = liveClass ? [] : [{ key: 'names', ...loadRoster(storage) }];
		this.shared.put([...withoutReplays(this.stored), ...names]);
		this.isRestored = true;
	}

	/** Shows the changed entries, and deletes the browser's copies of those that the class's file now has. */
	private refresh(sent: readonly string[]): void {
		const table = tableOf(this.shared.entries);
		const reports = new Map(table.reports.map((report) => [reportKey(report), report]));
		for (const entry of this.stored)
			if ('replayed' in entry && entry.site === SITE_VERSION && reports.has(entry.of))
				this.replays.addResult(reports.get(entry.of)!, entry.lesson, entry.replayed);
		this.stored = this.stored.filter((entry) => 'replayed' in entry && !reports.has(entry.of));
		this.table = table;
		for (const key of sent) this.unsaved.delete(key);
		if (sent.length > 0) this.store.delete(sent).catch(() => {});
	}

	/** Copies what an older Swarmlab has left in this browser into the class's file, once. */
	private async copyFromBrowser({ results, seats }: TeacherClient): Promise<void> {
		const flag = `class-copied.${liveClass}`;
		const { upgradedAs } = this.shared;
		if (upgradedAs === undefined || storage.read(flag)) return;
		const all = [
			...withoutReplays(await new TableStore().load().catch(() => [])),
			{ key: 'names', ...loadRoster(storage) },
			{ key: 'earlier', earlier: savedEarlier() }
		];
		const missing = entriesOfClass(all, results!, seats, upgradedAs).filter(({ key }) => !this.shared.has(key));
		if (missing.length > 0) this.put(missing);
		else if (!this.shared.hasUnsent) storage.write(flag, 'true');
	}

	/** Adds reports to the table, ignoring duplicates from files that were imported twice. */
	private add(reports: readonly Report[], refused: readonly RefusedFile[]): void {
		const known = new Set(this.reports.map(reportKey));
		const fresh = reports
			.map((report) => ({ key: reportKey(report), report }))
			.filter(({ key }) => !known.has(key) && known.add(key));
		this.put([...fresh, ...refused.map((one) => ({ key: `refused ${one.source}`, refused: one }))]);
	}
}

export const roster = new Roster();
