// Reads uploaded files and archives into reports, for the class page and `swarmlab grade`.
import { FAILSAFE_SCHEMA, load } from 'js-yaml';
import { decodeTextFile } from '../../core/formats/file-text.ts';
import type { Steps } from '../progress/code.ts';
import { accountKey, candidatesIn, gradescopeAccount } from './accounts.ts';
import { filesInArchive, type Allowance } from './archives.ts';
import { isArchive, ZIP_MOST } from './file-kinds.ts';
import { readReportFile, ReportError, type GivenFile, type Refused, type Report } from './report.ts';

/** Maximum archive nesting. It allows a .tar.gz inside a learner's zip inside a platform's zip. */
const MOST_DEPTH = 4;
const METADATA = /^(.*\/)?submission_metadata\.yml$/;

/** Collects reports from uploaded files. An error in one file is recorded, and doesn't affect the others. */
export class Uploads {
	private readonly reports: Report[] = [];
	private readonly refused: Refused[] = [];
	/** The submitters in Gradescope's metadata, by submission folder. */
	private readonly submitters = new Map<string, unknown>();

	/** @param steps the lessons' step IDs, which are only needed for decoding progress codes */
	constructor(private readonly steps: Steps | (() => Steps)) {}

	/** Reads a file or archive. Yields periodically, so that the caller can pause. */
	*add(file: GivenFile, depth = 0, allowances = new Map<string, Allowance>()): Generator<void, void> {
		const { path, bytes } = file;
		yield;
		try {
			if (isArchive(bytes)) yield* this.unpack(file, depth, allowances);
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

	get all(): { reports: Report[]; refused: Refused[] } {
		const withAccount = <T extends { source: string; name?: string }>(file: T): T => {
			const [folder = ''] = /^(.*?\/)??submission_\d+(?=\/)/.exec(file.source) ?? [];
			// Ignore Gradescope metadata inside an upload to another platform, because the learner could have written it.
			const isInside = candidatesIn(folder).some(({ platform, ending }) => platform !== 'Gradescope' && !ending);
			const account = isInside ? undefined : gradescopeAccount(this.submitters.get(folder), file.name);
			return account ? { ...file, account } : file;
		};
		return { reports: this.reports.map(withAccount), refused: this.refused.map(withAccount) };
	}

	private *unpack(file: GivenFile, depth: number, allowances: Map<string, Allowance>): Generator<void, void> {
		if (depth >= MOST_DEPTH) throw new ReportError('zip');
		// Give each uploader a separate budget, so that one large upload can't block the others.
		const candidates = candidatesIn(file.path);
		const uploader = candidates.find(({ ending }) => !ending) ?? candidates[0];
		const key = uploader ? accountKey(uploader) : '';
		if (!allowances.has(key)) allowances.set(key, { bytes: ZIP_MOST.unpackedBytes, files: ZIP_MOST.files });
		const entries = yield* filesInArchive(file.bytes, allowances.get(key)!);
		if (entries.length === 0) throw new ReportError('empty');
		for (const { name, content } of entries) {
			const path = [depth > 0 || uploader || !name ? file.path : '', name].filter(Boolean).join('/');
			if (typeof content === 'string') this.refused.push({ source: path, why: content });
			else yield* this.add({ path, bytes: content, changedAt: file.changedAt }, depth + 1, allowances);
		}
	}

	private readMetadata({ path, bytes }: GivenFile): void {
		// Strip Ruby's YAML tags, and parse all values as strings to preserve student numbers such as 007.
		const text = decodeTextFile(bytes).replace(/ !(ruby\/\S+|binary)/g, '');
		const all = load(text, { schema: FAILSAFE_SCHEMA }) as Record<string, Record<string, unknown> | null>;
		for (const [name, submission] of Object.entries(all))
			this.submitters.set(`${METADATA.exec(path)![1] ?? ''}${name}`, submission?.[':submitters']);
	}
}
