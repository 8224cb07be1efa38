// Detects copied work by comparing all submissions of a class.
import { assignedSeed, normalizeName, type Assignment } from './assignment.ts';
import { isSameName, nameSimilarity, splitName, type NameSimilarity } from './names.ts';
import type { GradingFinding, Submission } from './submission.ts';

/**
 * Compares the submissions with each other. Returns one list of findings per submission: evidence of copying, and open
 * questions about the author.
 */
export function compareClass(
	assignment: Assignment,
	lessons: readonly string[],
	all: readonly Submission[]
): GradingFinding[][] {
	const comparison = new Comparison(assignment, lessons, all);
	const taken = new Map(all.map((one) => [one, comparison.evidenceOfCopying(one)]));
	const isSuspect = (one: Submission): boolean =>
		taken.get(one)!.length > 0 || one.state === 'edited' || foreignSeeds(one).length > 0;
	return all.map((one) => {
		// Skip the other checks, because the submission is already known to be a copy.
		if (taken.get(one)!.length > 0) return taken.get(one)!;
		const shared = [...comparison.keystrokeMatches(one)].map(([other, lesson]): GradingFinding => {
			const kind = isSuspect(other) && !isSuspect(one) ? 'lent' : mayBeMixedUp(one, other) ? 'overlap' : 'twin';
			return { kind, lesson, name: other.learner };
		});
		return [...shared, ...comparison.questionsAbout(one)];
	});
}

class Comparison {
	private readonly bySample: Lookup;
	private readonly bySeed: Lookup;
	private readonly byLabel: Lookup;
	private readonly byListedName: Lookup;

	constructor(assignment: Assignment, lessons: readonly string[], all: readonly Submission[]) {
		this.bySample = lookup(all, (one) => lessons.flatMap((lesson) => fingerprintsOf(one, lesson)));
		this.bySeed = lookup(all, ({ name, names, account }) =>
			lessons.flatMap((id) =>
				[name, names?.[id] ?? name, account?.name || name].map((own) => String(assignedSeed(assignment, own, id)))
			)
		);
		this.byLabel = lookup(all, labelsOf);
		this.byListedName = lookup(all, ({ account }) => (account?.name ? [lettersOf(account.name)] : []));
	}

	/**
	 * Returns the other submissions that share keystrokes with this submission, each mapped to a lesson where they match.
	 */
	keystrokeMatches(one: Submission): Map<Submission, string> {
		const matches = new Map<Submission, string>();
		for (const lesson of Object.keys(one.replayed))
			for (const sample of fingerprintsOf(one, lesson))
				for (const other of this.bySample(sample)) if (isOther(one, other)) matches.set(other, lesson);
		return matches;
	}

	/** Returns the evidence that a classmate created this submission. */
	evidenceOfCopying(one: Submission): GradingFinding[] {
		const findings = foreignSeeds(one).flatMap(({ lesson, seed }): GradingFinding[] => {
			const owners = this.bySeed(String(seed));
			const isOthers = owners.length > 0 && owners.every((other) => isOther(one, other));
			return isOthers ? [{ kind: 'owner', lesson, name: owners[0]!.learner }] : [];
		});
		const author = this.originalAuthor(one);
		return author ? [{ kind: 'sender', sender: one.learner, name: author.learner }, ...findings] : findings;
	}

	questionsAbout(one: Submission): GradingFinding[] {
		const { account, name } = one;
		const questions: GradingFinding[] = [];
		if (hasOtherName(one)) questions.push({ kind: 'otherName', sender: account!.name, name });
		const namesake = labelsOf(one)
			.flatMap(this.byLabel)
			.find((other) => other !== one && !areTwoAccounts(one, other) && !areTwoNumbers(one, other));
		if (namesake) questions.push({ kind: 'namesake', name: namesake.learner });
		return questions;
	}

	/** Returns the classmate who created the file, if the submission is an unchanged upload of a classmate's file. */
	private originalAuthor(one: Submission): Submission | undefined {
		if (!one.assignment || !hasOtherName(one)) return undefined;
		const isUnrelated = likeness(one) === 'unrelated';
		const fitsBetter = (other: Submission): boolean =>
			likeness(other) === 'same' || (likeness(other) === 'related' && isUnrelated);
		const match = [...this.keystrokeMatches(one).keys()].find((other) => hasSameName(one, other) && fitsBetter(other));
		if (match) return match;
		// No recording matches, so the two learners may just have the same name. Require more evidence: the file has the
		// classmate's browser ID, or the classmate submitted no file of their own.
		return this.namedIn(one).find((other) =>
			hasSameName(one, other) && other.id
				? other.id === one.id
				: isUnrelated && splitName(one.name).length > 1 && this.lacksOwnFile(other)
		);
	}

	/** Returns the other submissions whose account name matches the name typed in this file. */
	private namedIn(one: Submission): Submission[] {
		const alike = this.byListedName(lettersOf(one.name));
		return alike.filter((other) => isOther(one, other) && isSameName(one.name, other.account!.name));
	}

	private lacksOwnFile(one: Submission): boolean {
		return one.state === 'missing' || (likeness(one) === 'unrelated' && this.namedIn(one).length > 0);
	}
}

/**
 * Returns true if two submissions with the same name could share keystrokes by accident. One learner may be listed
 * twice, or two learners with the same name may share a computer. Identical recordings from two accounts are never an
 * accident.
 */
function mayBeMixedUp(one: Submission, other: Submission): boolean {
	if (!hasSameName(one, other)) return false;
	if (!areTwoAccounts(one, other)) return true;
	const isIdentical = Object.keys(one.replayed).some((lesson) =>
		one.hashes[lesson]?.some((hash) => other.hashes[lesson]?.includes(hash))
	);
	return !isIdentical && likeness(one) === 'same' && likeness(other) === 'same';
}

const likeness = ({ name, account }: Submission): NameSimilarity =>
	account?.name ? nameSimilarity(name, account.name) : 'unknown';
const hasOtherName = (one: Submission): boolean => Boolean(one.account?.name && one.id) && likeness(one) !== 'same';
const hasSameName = (one: Submission, other: Submission): boolean =>
	normalizeName(one.name) === normalizeName(other.name);
const areTwoAccounts = ({ account: one }: Submission, { account: other }: Submission): boolean =>
	Boolean(one && other && one.id !== other.id);
const areTwoNumbers = ({ number: one }: Submission, { number: other }: Submission): boolean =>
	Boolean(one && other && one !== other);
/**
 * Returns true if the submissions may be from different learners. A teacher can split one account's files into two
 * submissions, so account IDs are compared too.
 */
const isOther = (one: Submission, other: Submission): boolean =>
	one !== other && (!one.account || one.account.id !== other.account?.id);

const lettersOf = (name: string): string => [...splitName(name).join('')].sort().join('');
const labelsOf = ({ name, number }: Submission): string[] =>
	[name && `name ${normalizeName(name)}`, number ? `number ${number}` : ''].filter(Boolean);

/**
 * Returns the fingerprints used to detect copies of a lesson. They include hashes of whole recordings, because learners
 * who click on commands type too little for timing samples.
 */
function fingerprintsOf({ name, names, replayed, hashes }: Submission, lesson: string): string[] {
	const author = normalizeName(names?.[lesson] ?? name);
	const whole = replayed[lesson] ? (hashes[lesson] ?? []).map((hash) => `${hash} ${author}`) : [];
	return [...(replayed[lesson]?.rhythm ?? []), ...whole].map((sample) => `${lesson} ${sample}`);
}

function foreignSeeds({ replayed }: Submission): { lesson: string; seed: number }[] {
	return Object.entries(replayed).flatMap(([lesson, { doubts }]) => {
		const seeds = new Set(doubts.flatMap((doubt) => (doubt.kind === 'seed' ? doubt.seed : [])));
		return [...seeds].map((seed) => ({ lesson, seed }));
	});
}

type Lookup = (key: string) => readonly Submission[];

function lookup(all: readonly Submission[], keysOf: (one: Submission) => readonly string[]): Lookup {
	const lists = new Map<string, Submission[]>();
	for (const one of all)
		for (const key of new Set(keysOf(one))) {
			if (!lists.has(key)) lists.set(key, []);
			lists.get(key)!.push(one);
		}
	return (key) => lists.get(key) ?? [];
}
