// Reads uploaded files and archives into reports, for the class page and `swarmlab grade`.
import { FAILSAFE_SCHEMA, load } from 'js-yaml';
import { decodeTextFile } from '../../common/decode-text.ts';
import type { Steps } from '../progress/code.ts';
import { accountKey, candidatesIn, gradescopeAccount } from './accounts.ts';
import { filesInArchive, type UnpackBudget } from './archives.ts';
import { isArchive, ZIP_LIMITS } from './file-kinds.ts';
import { readReportFile, ReportError, type UploadedFile, type RefusedFile, type Report } from './report.ts';

/** Maximum archive nesting. It allows a .tar.gz inside a learner's zip inside a platform's zip. */
const MAX_DEPTH = 4;
const METADATA = /^(.*\/)?submission_metadata\.yml$/;

/** Collects reports from uploaded files. An error in one file is recorded, and doesn't affect the others. */
export class Uploads {
	private readonly reports: Report[] = [];
	private readonly refused: RefusedFile[] = [];
	/** The submitters in Gradescope's metadata, by submission folder. */
	private readonly submitters = new Map<string, unknown>();

	/** @param steps the lessons' step IDs, which are only needed for decoding progress codes */
	constructor(private readonly steps: Steps | (() => Steps)) {}

	/** Reads a file or archive. Yields periodically, so that the caller can pause. */
	*add(file: UploadedFile, depth = 0, budgets = new Map<string, UnpackBudget>()): Generator<void, void> {
		const { path, bytes } = file;
		yield;
		try {
			if (isArchive(bytes)) yield* this.unpack(file, depth, budgets);
			else if (METADATA.test(path)) this.readMetadata(file);
			else
				for (const one of readReportFile(file, this.steps, (error) => this.refuse(path, error))) this.reports.push(one);
		} catch (error) {
			this.refuse(path, error);
		}
	}

	refuse(source: string, error: unknown): void {
		this.refused.push({ source, why: error instanceof ReportError ? error.kind : 'json' });
	}

	get all(): { reports: Report[]; refused: RefusedFile[] } {
		const withAccount = <T extends { source: string; name?: string }>(file: T): T => {
			const [folder = ''] = /^(.*?\/)??submission_\d+(?=\/)/.exec(file.source) ?? [];
			// Ignore Gradescope metadata inside an upload to another platform, because the learner could have written it.
			const isInside = candidatesIn(folder).some(({ platform, ending }) => platform !== 'Gradescope' && !ending);
			const account = isInside ? undefined : gradescopeAccount(this.submitters.get(folder), file.name);
			return account ? { ...file, account } : file;
		};
		return { reports: this.reports.map(withAccount), refused: this.refused.map(withAccount) };
	}

	private *unpack(file: UploadedFile, depth: number, budgets: Map<string, UnpackBudget>): Generator<void, void> {
		if (depth >= MAX_DEPTH) throw new ReportError('zip');
		// Give each uploader a separate budget, so that one large upload can't block the others.
		const candidates = candidatesIn(file.path);
		const uploader = candidates.find(({ ending }) => !ending) ?? candidates[0];
		const key = uploader ? accountKey(uploader) : '';
		if (!budgets.has(key)) budgets.set(key, { bytes: ZIP_LIMITS.unpackedBytes, files: ZIP_LIMITS.files });
		const entries = yield* filesInArchive(file.bytes, budgets.get(key)!);
		if (entries.length === 0) throw new ReportError('empty');
		for (const { name, content } of entries) {
			const path = [depth > 0 || uploader || !name ? file.path : '', name].filter(Boolean).join('/');
			if (typeof content === 'string') this.refused.push({ source: path, why: content });
			else yield* this.add({ path, bytes: content, changedAt: file.changedAt }, depth + 1, budgets);
		}
	}

	private readMetadata({ path, bytes }: UploadedFile): void {
		// Strip Ruby's YAML tags, and parse all values as strings to preserve student numbers such as 007.
		const text = decodeTextFile(bytes).replace(/ !(ruby\/\S+|binary)/g, '');
		const all = load(text, { schema: FAILSAFE_SCHEMA }) as Record<string, Record<string, unknown> | null>;
		for (const [name, submission] of Object.entries(all))
			this.submitters.set(`${METADATA.exec(path)![1] ?? ''}${name}`, submission?.[':submitters']);
	}
}
