// Identifies who uploaded a file, based on the file naming schemes of learning platforms.
import { normalizeName } from '../../core/grading/assignment.ts';
import { isSamePerson } from '../../core/grading/names.ts';

/** A learner's account on a learning platform. */
export interface Account {
	platform: 'Moodle' | 'Canvas' | 'Gradescope';
	id: string;
	/** The learner's name on the platform. With anonymous marking, it's '' or a placeholder such as "Participant". */
	name: string;
	isAnonymous?: boolean;
}

/** An uploaded file, which may be unreadable. */
interface Upload {
	source: string;
	/** The learner ID in the file. If it's missing, `name` wasn't entered by the learner. */
	id?: string | undefined;
	name?: string;
	/** The uploader according to Gradescope's metadata. */
	account?: Account;
}

interface Candidate extends Account {
	/** The suffix after the ID, if the path matched `MOODLE_TRANSLATED`. */
	ending?: string;
	/** True if the path is too distinctive to have matched by coincidence. */
	isCertain?: boolean;
}

/**
 * Matches Moodle's folder names and file prefixes, such as `Amara Okafor_4711_assignsubmission_file`. Source: Moodle
 * mod/assign/classes/downloader.php.
 */
const MOODLE = /^(.*?)_(\d+)_assignsubmission/;
/**
 * Like `MOODLE`, but with a translated suffix. This is speculative: Moodle's source uses the same suffix in every
 * language.
 */
const MOODLE_TRANSLATED = /^([^_]+)_(\d+)_([^_\d.]+)(?:_|$)/;
/**
 * Matches Canvas file names such as `okaforamara_LATE_4711_9001_file.json` and `anon_x7Kq2_9001_file.json`. Source:
 * Canvas lib/content_zipper.rb.
 */
const CANVAS = /^(?:(?:LATE_)?anon_([a-z\d]{5})|([^\s.]*?)_(?:LATE_)?(\d+))_(?:[1-9]\d*_.|(?:text|link)\.html$)/i;
const DATE = /^\D*_20\d\d_\d\d?_\d\d?(?!\d)/;
const GRADESCOPE = /^submission_(\d+)$/;

/**
 * Returns the accounts that a path may refer to, outermost first. Inner names are less reliable, because learners
 * choose them.
 */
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

/**
 * Maps files to their uploaders' accounts. All files are considered together, because a name like `week_3_2027_files`
 * can match a platform's pattern by accident.
 */
export function accountsOf<T extends Upload>(files: readonly T[]): Map<T, Account> {
	const all = files.flatMap((file) => candidatesIn(file.source).map((candidate) => ({ file, candidate })));
	type Found = typeof all;
	const count = (some: Found, textOf: (one: Found[number]) => string | undefined): number =>
		new Set(some.map(textOf).filter(Boolean)).size;
	const people = (some: Found): number => count(some, ({ file }) => file.id && normalizeName(file.name ?? ''));
	const ids = (some: Found): number => count(some, ({ candidate }) => candidate.id);
	const fits = (some: Found): boolean =>
		some.some(({ file, candidate }) => file.id && isSamePerson(file.name ?? '', candidate.name));

	// A real platform export contains files from several people that follow the same naming scheme.
	const layoutOf = ({ candidate }: Found[number]): string => candidate.ending ?? candidate.platform;
	const isDownload = new Map(
		[...Map.groupBy(all, layoutOf)].map(([layout, some]) => [layout, ids(some) > 1 && (people(some) > 1 || fits(some))])
	);
	const credible = new Set(
		[...Map.groupBy(all, ({ candidate }) => `${accountKey(candidate)} ${candidate.ending}`).values()].flatMap((own) => {
			const { isCertain, ending } = own[0]!.candidate;
			const isAmongOthers = isDownload.get(layoutOf(own[0]!));
			// Allow two names per account, because a learner may have restarted under another name and uploaded both files.
			const mostNames = isAmongOthers && !ending ? 2 : 1;
			const isOnePerson = count(own, ({ candidate }) => candidate.name) <= 1 && (people(own) <= mostNames || fits(own));
			return isCertain || (isOnePerson && (isAmongOthers || !ending)) ? own : [];
		})
	);
	// Detect anonymous marking, in which Moodle gives every learner the same name ("Participant", in the teacher's
	// language).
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
 * Picks an account from a list of users in Gradescope's metadata, whose YAML keys start with a colon.
 * @param typed the name in the progress file, used to choose among the members of a group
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
