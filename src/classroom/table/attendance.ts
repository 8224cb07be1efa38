// Matches the rows of the class table with the roster.
import { normalizeName } from '../../core/grading/assignment.ts';
import { isSamePerson, looseWords, nameSimilarity, numberKey } from '../../core/grading/names.ts';
import type { GradingFinding } from '../../core/grading/submission.ts';
import type { Listed } from './entries.ts';
import type { Row } from './rows.ts';

export interface Attendance {
	/** The learners on the roster who have no row. */
	missing: Listed[];
	/** The names of the rows that aren't on the roster. */
	unlisted: string[];
}

/** A row's owner, with every name and number that they go by. */
interface Person {
	row: Row;
	names: string[];
	numbers: string[];
}

/** Normalises a name so that word order and accents don't matter. */
const looseName = (name: string): string => looseWords(name).sort().join(' ') || name;
const hanIn = (name: string): string => name.replace(/\P{sc=Han}/gu, '');
const isLatin = (name: string): boolean => /\p{sc=Latin}/u.test(name);
const keyOf = ({ number }: Listed): string => numberKey(number ?? '');

/** Returns the rows with the roster's names and numbers, and who's missing. Each row matches at most one entry. */
export function withRoster(roster: readonly Listed[], rows: readonly Row[]): { rows: Row[] } & Attendance {
	const people = roster.length > 0 ? rows.map(personOf) : [];
	const byNumber = Map.groupBy(roster, keyOf);
	const byName = Map.groupBy(roster, ({ name }) => looseName(name));
	const numbered = ({ numbers }: Person): Listed[] => numbers.flatMap((number) => byNumber.get(number) ?? []);
	const named = ({ names }: Person): Listed[] => [
		...new Set(names.flatMap((name) => byName.get(looseName(name)) ?? []))
	];
	const entries = new Map<Person, Listed>();
	const owners = new Map<Listed, Person>();
	const doubts = new Map<Person, GradingFinding>();
	/** Gives each remaining person the first free entry among their candidates. */
	const match = (
		candidates: (one: Person) => Listed[],
		doubt?: (one: Person, free: Listed[]) => GradingFinding | false
	) => {
		for (const person of people.filter((one) => !entries.has(one))) {
			const free = candidates(person).filter((entry) => !owners.has(entry));
			if (free.length === 0) continue;
			entries.set(person, free[0]!);
			owners.set(free[0]!, person);
			const finding = doubt?.(person, free);
			if (finding) doubts.set(person, finding);
		}
	};
	const amongNamesakes = (_: Person, free: Listed[]): GradingFinding | false =>
		free.length > 1 && free.some(keyOf) && { kind: 'listedTwice' };

	// A number can be mistyped, so it first needs the name's support, and a whole name counts for more than a number alone.
	match((one) => numbered(one).filter((entry) => one.names.some((name) => fits(name, entry.name))));
	const allowed = (one: Person): Listed[] => named(one).filter((entry) => !hasOtherNumber(one, entry));
	match(
		(one) => allowed(one).filter((entry) => normalizeName(entry.name) === normalizeName(one.row.name)),
		amongNamesakes
	);
	match(allowed, amongNamesakes);
	match(named, ({ row }, free) =>
		free.length > 1 ? { kind: 'listedTwice' } : { kind: 'otherNumber', number: row.number! }
	);
	match(
		(one) => numbered(one).filter((entry) => one.row.number || mayBe(one, entry)),
		(one, [entry]) => !mayBe(one, entry!) && { kind: 'numberOnly', name: one.row.name }
	);
	const byWord = Map.groupBy(
		roster.flatMap((entry) => (owners.has(entry) ? [] : looseWords(entry.name).map((word) => ({ word, entry })))),
		({ word }) => word
	);
	// Accept unambiguous partial names, such as "Ana" for Ana Lima.
	match((one) => {
		const sharing = new Set(
			looseWords(one.row.name).flatMap((word) => byWord.get(word)?.map(({ entry }) => entry) ?? [])
		);
		const fitting = [...sharing].filter(
			(entry) => !owners.has(entry) && !hasOtherNumber(one, entry) && fits(one.row.name, entry.name)
		);
		return fitting.length === 1 ? fitting : [];
	});

	// A second row of a listed learner may have the work that the first one lacks.
	const unlisted = people.filter((one) => !entries.has(one));
	for (const person of unlisted) {
		const owner = owners.get([...numbered(person), ...allowed(person)].find(keyOf)!);
		if (!owner) continue;
		doubts.set(person, { kind: 'namesake', name: entries.get(owner)!.name });
		if (!doubts.has(owner)) doubts.set(owner, { kind: 'namesake', name: person.row.name });
	}
	return {
		rows: roster.length > 0 ? people.map((one) => listed(one, entries.get(one), doubts.get(one))) : [...rows],
		missing: roster.filter((entry) => !owners.has(entry)),
		unlisted: unlisted.map(({ row }) => row.name)
	};
}

function personOf(row: Row): Person {
	const { name, number, account, report, others } = row;
	if (account?.isAnonymous) return { row, names: [name], numbers: [] };
	// An upload can also hold a classmate's file, so a platform's name is trusted over those in the files.
	const names = account?.name ? [account.name] : [report, ...others].map((file) => file.name);
	return {
		row,
		names: [...new Set([name, ...names])].filter(Boolean),
		numbers: [number, account?.id].map((one) => numberKey(one ?? '')).filter(Boolean)
	};
}

/** Returns true if one name is the other, or a part of it. Chinese names must match exactly: 王明 isn't short for 王小明. */
const fits = (typed: string, name: string): boolean =>
	hanIn(typed) === hanIn(name) && (isSamePerson(typed, name) || isSamePerson(looseName(typed), looseName(name)));

/** Returns true for a name that has a part in common with the entry's, or is in another script, as Wang Wei is for 王伟. */
const mayBe = ({ names }: Person, { name }: Listed): boolean =>
	names.some((typed) => isLatin(typed) !== isLatin(name) || ['same', 'related'].includes(nameSimilarity(typed, name)));

const hasOtherNumber = ({ row, numbers }: Person, entry: Listed): boolean =>
	Boolean(row.number && keyOf(entry)) && !numbers.includes(keyOf(entry));

function listed({ row, numbers }: Person, entry: Listed | undefined, doubt: GradingFinding | undefined): Row {
	const findings = doubt ? [doubt] : [];
	if (!entry || doubt?.kind === 'listedTwice') return { ...row, rosterFindings: findings };
	const isByNumber = numbers.includes(keyOf(entry));
	const isOtherName = !fits(row.name, entry.name);
	if (isByNumber && isOtherName && !doubt) findings.push({ kind: 'typedName', name: row.name });
	// Many rosters have the family name first, and "Ana Lima" needs no correcting to "Lima Ana".
	const wordsOf = (name: string): string =>
		name
			.split(/[\s,]+/)
			.sort()
			.join();
	const takesName = (isByNumber || isOtherName) && wordsOf(row.name) !== wordsOf(entry.name);
	return {
		...row,
		name: takesName ? entry.name : row.name,
		number: entry.number ?? row.number,
		rosterFindings: findings
	};
}
