// Whose work is it? That only shows when a whole class is compared.
import { assignedSeed, plainName, type Assignment } from './assignment.ts';
import { isSameName, likenessOf, wordsOf, type Likeness } from './names.ts';
import type { Finding, Submission } from './submission.ts';

/** For each submission: the evidence that it's a copy or was copied from, and the questions about whose it is. */
export function compareClass(
	assignment: Assignment,
	lessons: readonly string[],
	all: readonly Submission[]
): Finding[][] {
	const comparison = new Comparison(assignment, lessons, all);
	const taken = new Map(all.map((one) => [one, comparison.takenFromOthers(one)]));
	const isSuspect = (one: Submission): boolean =>
		taken.get(one)!.length > 0 || one.state === 'edited' || foreignSeeds(one).length > 0;
	return all.map((one) => {
		// There's no need to say it twice.
		if (taken.get(one)!.length > 0) return taken.get(one)!;
		const shared = [...comparison.twinsOf(one)].map(([other, lesson]): Finding => {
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
		this.bySample = lookup(all, (one) => lessons.flatMap((lesson) => samplesOf(one, lesson)));
		this.bySeed = lookup(all, ({ name, account }) =>
			[name, account?.name || name].flatMap((own) => lessons.map((id) => String(assignedSeed(assignment, own, id))))
		);
		this.byLabel = lookup(all, labelsOf);
		this.byListedName = lookup(all, ({ account }) => (account?.name ? [lettersOf(account.name)] : []));
	}

	/** The others with the same keystrokes, each with a lesson that has them. */
	twinsOf(one: Submission): Map<Submission, string> {
		const twins = new Map<Submission, string>();
		for (const lesson of Object.keys(one.replayed))
			for (const sample of samplesOf(one, lesson))
				for (const other of this.bySample(sample)) if (isOther(one, other)) twins.set(other, lesson);
		return twins;
	}

	/** What shows that somebody else in the class has made it. */
	takenFromOthers(one: Submission): Finding[] {
		const findings = foreignSeeds(one).flatMap(({ lesson, seed }): Finding[] => {
			const owners = this.bySeed(String(seed));
			const isOthers = owners.length > 0 && owners.every((other) => isOther(one, other));
			return isOthers ? [{ kind: 'owner', lesson, name: owners[0]!.learner }] : [];
		});
		const maker = this.makerOf(one);
		return maker ? [{ kind: 'sender', sender: one.learner, name: maker.learner }, ...findings] : findings;
	}

	questionsAbout(one: Submission): Finding[] {
		const { account, name } = one;
		const questions: Finding[] = [];
		if (hasOtherName(one)) questions.push({ kind: 'otherName', sender: account!.name, name });
		const namesake = labelsOf(one)
			.flatMap(this.byLabel)
			.find((other) => other !== one && !areTwoAccounts(one, other) && !areTwoNumbers(one, other));
		if (namesake) questions.push({ kind: 'namesake', name: namesake.learner });
		return questions;
	}

	/** The classmate whose file somebody has uploaded as it is. */
	private makerOf(one: Submission): Submission | undefined {
		if (!one.assignment || !hasOtherName(one)) return undefined;
		const isUnrelated = likeness(one) === 'unrelated';
		const fitsBetter = (other: Submission): boolean =>
			likeness(other) === 'same' || (likeness(other) === 'related' && isUnrelated);
		const twin = [...this.twinsOf(one).keys()].find((other) => hasSameName(one, other) && fitsBetter(other));
		if (twin) return twin;
		// Without the same recording, it could be a namesake's. So it has to be from the classmate's browser, or their only work.
		return this.namedIn(one).find((other) =>
			hasSameName(one, other) && other.id
				? other.id === one.id
				: isUnrelated && wordsOf(one.name).length > 1 && this.lacksOwnFile(other)
		);
	}

	/** The others whose whole name on the platform is the one in this file. */
	private namedIn(one: Submission): Submission[] {
		const alike = this.byListedName(lettersOf(one.name));
		return alike.filter((other) => isOther(one, other) && isSameName(one.name, other.account!.name));
	}

	private lacksOwnFile(one: Submission): boolean {
		return one.state === 'missing' || (likeness(one) === 'unrelated' && this.namedIn(one).length > 0);
	}
}

/**
 * Whether shared keystrokes under one name can be innocent. One learner can have two rows, and on a shared computer, namesakes
 * are offered each other's progress. But two accounts don't upload the very same recording by accident.
 */
function mayBeMixedUp(one: Submission, other: Submission): boolean {
	if (!hasSameName(one, other)) return false;
	if (!areTwoAccounts(one, other)) return true;
	const isIdentical = Object.keys(one.replayed).some((lesson) =>
		one.hashes[lesson]?.some((hash) => other.hashes[lesson]?.includes(hash))
	);
	return !isIdentical && likeness(one) === 'same' && likeness(other) === 'same';
}

const likeness = ({ name, account }: Submission): Likeness =>
	account?.name ? likenessOf(name, account.name) : 'unknown';
const hasOtherName = (one: Submission): boolean => Boolean(one.account?.name && one.id) && likeness(one) !== 'same';
const hasSameName = (one: Submission, other: Submission): boolean => plainName(one.name) === plainName(other.name);
const areTwoAccounts = ({ account: one }: Submission, { account: other }: Submission): boolean =>
	Boolean(one && other && one.id !== other.id);
const areTwoNumbers = ({ number: one }: Submission, { number: other }: Submission): boolean =>
	Boolean(one && other && one !== other);
/** A teacher can split one account's files into two rows. */
const isOther = (one: Submission, other: Submission): boolean =>
	one !== other && (!one.account || one.account.id !== other.account?.id);

const lettersOf = (name: string): string => [...wordsOf(name).join('')].sort().join('');
const labelsOf = ({ name, number }: Submission): string[] =>
	[name && `name ${plainName(name)}`, number ? `number ${number}` : ''].filter(Boolean);

/** Somebody who clicks on commands has too few keys for a rhythm. Then only the whole recording can be compared. */
function samplesOf({ name, replayed, hashes }: Submission, lesson: string): string[] {
	const whole = replayed[lesson] ? (hashes[lesson] ?? []).map((hash) => `${hash} ${plainName(name)}`) : [];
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
