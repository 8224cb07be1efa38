// Who has uploaded a file, from the way that learning platforms name their downloads.
import { normalizeName } from '../../core/grading/assignment.ts';
import { isSamePerson } from '../../core/grading/names.ts';
import { groupBy } from '../../core/view/group-by.ts';

/** A learner on a platform. */
export interface Account {
	platform: 'Moodle' | 'Canvas' | 'Gradescope';
	id: string;
	/** As the platform writes it. Under anonymous marking, it's a word such as "Participant", or ''. */
	name: string;
	isAnonymous?: boolean;
}

/** A file, whether it could be read or not. */
interface Upload {
	source: string;
	/** Only files with an ID have a name that the learner has typed. */
	id?: string | undefined;
	name?: string;
	/** From Gradescope's metadata. */
	account?: Account;
}

interface Candidate extends Account {
	/** The words after the number, in a folder that may be Moodle's. */
	ending?: string;
	/** Teachers don't give their own folders and files such names. */
	isCertain?: boolean;
}

/** `Amara Okafor_4711_assignsubmission_file`, as a folder or before a file's name (mod/assign/classes/downloader.php). */
const MOODLE = /^(.*?)_(\d+)_assignsubmission/;
/** The same with a translated ending. That's a guess: Moodle's source has the same ending in every language. */
const MOODLE_TRANSLATED = /^([^_]+)_(\d+)_([^_\d.]+)(?:_|$)/;
/** `okaforamara_LATE_4711_9001_file.json`, or `anon_x7Kq2_9001_file.json` (lib/content_zipper.rb). */
const CANVAS = /^(?:(?:LATE_)?anon_([a-z\d]{5})|([^\s.]*?)_(?:LATE_)?(\d+))_(?:[1-9]\d*_.|(?:text|link)\.html$)/i;
const DATE = /^\D*_20\d\d_\d\d?_\d\d?(?!\d)/;
const GRADESCOPE = /^submission_(\d+)$/;

/** The outermost comes first, because learners choose the names inside their uploads. */
export function candidatesIn(path: string): Candidate[] {
	return path.split('/').flatMap((part): Candidate | [] => {
		let found = MOODLE.exec(part);
		if (found) return { platform: 'Moodle', name: found[1]!, id: found[2]!, isCertain: true };
		if ((found = GRADESCOPE.exec(part))) return { platform: 'Gradescope', name: '', id: found[1]! };
		if ((found = CANVAS.exec(part)) && !DATE.test(part))
			return { platform: 'Canvas', name: found[2] ?? '', id: found[1] ?? found[3]!, isAnonymous: !found[3] };
		found = MOODLE_TRANSLATED.exec(part);
		return found ? { platform: 'Moodle', name: found[1]!, id: found[2]!, ending: found[3]! } : [];
	});
}

export const accountKey = ({ platform, id }: Account): string => `${platform} ${id}`;

/** The accounts of those files that have one. It takes all files to tell `week_3_2027_files` from one learner's upload. */
export function accountsOf<T extends Upload>(files: readonly T[]): Map<T, Account> {
	const all = files.flatMap((file) => candidatesIn(file.source).map((candidate) => ({ file, candidate })));
	type Found = typeof all;
	const count = (some: Found, textOf: (one: Found[number]) => string | undefined): number =>
		new Set(some.map(textOf).filter(Boolean)).size;
	const people = (some: Found): number => count(some, ({ file }) => file.id && normalizeName(file.name ?? ''));
	const ids = (some: Found): number => count(some, ({ candidate }) => candidate.id);
	const fits = (some: Found): boolean =>
		some.some(({ file, candidate }) => file.id && isSamePerson(file.name ?? '', candidate.name));

	// A download has several uploads that are named in the same way, from different people.
	const layoutOf = ({ candidate }: Found[number]): string => candidate.ending ?? candidate.platform;
	const isDownload = new Map(
		[...groupBy(all, layoutOf)].map(([layout, some]) => [layout, ids(some) > 1 && (people(some) > 1 || fits(some))])
	);
	const credible = new Set(
		[...groupBy(all, ({ candidate }) => `${accountKey(candidate)} ${candidate.ending}`).values()].flatMap((own) => {
			const { isCertain, ending } = own[0]!.candidate;
			const isAmongOthers = isDownload.get(layoutOf(own[0]!));
			// Somebody may have started again under another name, and uploaded both files.
			const mostNames = isAmongOthers && !ending ? 2 : 1;
			const isOnePerson = count(own, ({ candidate }) => candidate.name) <= 1 && (people(own) <= mostNames || fits(own));
			return isCertain || (isOnePerson && (isAmongOthers || !ending)) ? own : [];
		})
	);
	// Under anonymous marking, Moodle calls everybody "Participant", in the teacher's language.
	const moodle = [...credible].filter(({ candidate }) => candidate.platform === 'Moodle');
	const isAnonymous =
		count(moodle, ({ candidate }) => candidate.name) === 1 && ids(moodle) > 1 && people(moodle) > 0 && !fits(moodle);

	const accounts = new Map(files.flatMap((file) => (file.account ? [[file, file.account] as const] : [])));
	for (const { file, candidate } of all.filter((one) => credible.has(one))) {
		const { platform, id, name } = candidate;
		const isHidden = platform === 'Moodle' ? isAnonymous || name === 'Participant' : candidate.isAnonymous === true;
		if (!accounts.has(file)) accounts.set(file, { platform, id, name, isAnonymous: isHidden });
	}
	return accounts;
}

/**
 * From a list of users in Gradescope's metadata. The keys of its YAML begin with a colon.
 * @param typed the name in the file, which chooses among the members of a group
 */
export function gradescopeAccount(users: unknown, typed = ''): Account | undefined {
	const accounts = (Array.isArray(users) ? users : []).flatMap((user: Record<string, unknown> | null): Account | [] => {
		const [name = '', ...ids] = ['name', 'sid', 'email', 'id'].map((key) => {
			const value = user?.[key] ?? user?.[`:${key}`];
			return typeof value === 'string' || typeof value === 'number' ? String(value).trim() : '';
		});
		const id = ids.find(Boolean) ?? name;
		return id ? { platform: 'Gradescope', id, name } : [];
	});
	return accounts.find(({ name }) => isSamePerson(name, typed)) ?? accounts[0];
}
