// Which files are one learner's, and which of them counts.
import { assignmentKey, normalizeName, type Assignment } from '../../core/grading/assignment.ts';
import { isForAssignment } from '../../core/grading/marks.ts';
import { isSamePerson, wordsOf } from '../../core/grading/names.ts';
import { accountKey, accountsOf, type Account } from '../uploads/accounts.ts';
import type { Correction, Decision, Decisions } from './decisions.ts';
import { hashesOf, reportKey } from '../uploads/report-keys.ts';
import type { Refused, Report } from '../uploads/report.ts';

/** One learner in the teacher's table. */
export interface Row {
	/** It stays the same while a live learner works. */
	key: string;
	name: string;
	account: Account | undefined;
	/** Their student number. */
	number: string | undefined;
	/** The one that counts. */
	report: Report;
	others: Report[];
	/** What the teacher has done to it. */
	made: Decision['made'];
	correction: Correction | undefined;
}

/** What's known about whose a file is, or a group of them. Two that differ in any of these are two learners. */
const IDENTITIES = ['label', 'account', 'seat', 'number'] as const;
type Identity = Record<(typeof IDENTITIES)[number], string | undefined>;

interface Entry {
	report: Report;
	account: Account | undefined;
	decision: Decision;
	/** The name in it isn't the uploader's, so it may be a classmate's file. */
	isForeign: boolean;
}

const MOST_LETTERS = 200;

/**
 * A row for each learner, also for those whose upload can't be read. The same name alone never makes two files one learner's.
 * @param assignment an intact file for it isn't replaced by a newer one that proves less
 */
export function rowsOf(
	{ reports, refused = [] }: { reports: readonly Report[]; refused?: readonly Refused[] },
	assignment?: Assignment,
	decisions: Decisions = new Map()
): { rows: Row[]; removed: Row[] } {
	const all = [...reports, ...refused.map(standInFor)];
	const accounts = accountsOf(all);
	const entries = all.flatMap((report): Entry | [] => {
		const account = accounts.get(report);
		const isForeign = Boolean(account?.name) && !isSamePerson(account!.name, report.name);
		const decision = decisions.get(reportKey(report)) ?? {};
		return account || report.state !== 'missing' ? { report, account, decision, isForeign } : [];
	});
	const [rows = [], removed = []] = [false, true].map((isRemoved) =>
		grouped(entries.filter(({ decision }) => Boolean(decision.isRemoved) === isRemoved)).map((own) =>
			rowOf(own, assignment)
		)
	);
	return { rows, removed };
}

/** With what tells namesakes apart. */
export function labelOf({ name, account, number }: Row): string {
	const id = account?.isAnonymous ? undefined : (account?.id ?? number);
	return id ? `${name} (${id})` : name;
}

function grouped(entries: readonly Entry[]): Entry[][] {
	const groups: { identity: Identity; entries: Entry[] }[] = [];
	const byLink = new Map<string, Set<(typeof groups)[number]>>();
	const known = entries.map((entry) => ({ entry, identity: identityOf(entry) }));
	// Those that are known best come first, so that the others can join them.
	const rank = ({ entry, identity }: (typeof known)[number]): number =>
		[...IDENTITIES.map((kind) => identity[kind]), entry.report.id, true].findIndex(Boolean);
	for (const { entry, identity } of known.sort((a, b) => rank(a) - rank(b))) {
		const { report, isForeign } = entry;
		const sure = (['label', 'account', 'seat'] as const).flatMap((kind) =>
			identity[kind] ? `${kind} ${identity[kind]}` : []
		);
		const likely = isForeign ? [] : linksOf(report);
		// The first version's files have nothing but a name, and only in their path.
		const byName = report.name && !isForeign ? [`name ${normalizeName(report.name)}`] : [];
		const linked = (links: readonly string[]): typeof groups => links.flatMap((link) => [...(byLink.get(link) ?? [])]);
		const agrees = ({ identity: other }: (typeof groups)[number]): boolean =>
			IDENTITIES.every((kind) => !identity[kind] || !other[kind] || identity[kind] === other[kind]);
		let group = linked(sure.slice(0, 1))[0];
		if (!identity.label) group ??= linked(report.id || report.assignment ? likely : byName).find(agrees);
		if (!group) groups.push((group = { identity, entries: [] }));
		group.entries.push(entry);
		for (const kind of IDENTITIES) group.identity[kind] ??= identity[kind];
		for (const link of [...sure, ...likely, ...byName]) byLink.set(link, (byLink.get(link) ?? new Set()).add(group));
	}
	return groups.map((group) => group.entries);
}

function identityOf({ report: { seat, number }, account, decision: { label } }: Entry): Identity {
	return { label, account: account && accountKey(account), seat, number: number && normalizeName(number) };
}

/** What two files of one learner can have in common. */
function linksOf(report: Report): string[] {
	const { id, number, assignment, seat, lessons } = report;
	const name = normalizeName(report.name.slice(0, MOST_LETTERS));
	// Whoever goes on at another computer takes their recordings along, and the times of their first steps.
	const times = Object.values(lessons).flatMap(({ reached = {} }) => Object.values(reached).slice(0, 1));
	const own = [id, ...times, ...Object.values(hashesOf(report)).flat()].filter(Boolean);
	return [
		...own.map((link) => `under ${name} ${link}`),
		// Anybody can mistype a number, so some of the name has to agree.
		...(number ? [name, ...wordsOf(name).slice(0, 5)].map((word) => `number ${normalizeName(number)} ${word}`) : []),
		// A renamed copy still has the ID of its original, so where there are marks, that isn't enough.
		...(id && !assignment && !seat ? [`browser ${id}`] : [])
	];
}

function rowOf(entries: readonly Entry[], assignment: Assignment | undefined): Row {
	const worth = ({ report, isForeign }: Entry): number => {
		if (!assignment || !isForAssignment(assignment, report)) return report.state === 'missing' ? 0 : 1;
		return report.state !== 'intact' ? 2 : isForeign ? 3 : 4;
	};
	const sorted = entries.toSorted((a, b) => worth(b) - worth(a) || b.report.savedAt - a.report.savedAt);
	const [report, ...others] = sorted.map((entry) => entry.report) as [Report, ...Report[]];
	const first = <T>(valueOf: (entry: Entry) => T | undefined): T | undefined => sorted.map(valueOf).find(Boolean);
	const account = first((entry) => entry.account);
	return {
		key: reportKey(report),
		name: nameOf(report, account).slice(0, MOST_LETTERS),
		account,
		number: account?.isAnonymous ? undefined : first((entry) => entry.report.number),
		report,
		others,
		made: first(({ decision }) => decision.made),
		correction: first(({ decision }) => decision.corrections?.[assignment ? assignmentKey(assignment) : ''])
	};
}

function nameOf({ id, name, assignment }: Report, account: Account | undefined): string {
	if (!account) return name;
	if (account.isAnonymous) return `${account.name} ${account.id}`.trim();
	// Only marks go back to the platform. Otherwise, learners keep the name that they've typed.
	if (id && !assignment) return name;
	return account.name && !isSamePerson(account.name, name) ? account.name : name || account.id;
}

/** The table only draws a row again if it has another report. */
const standIns = new WeakMap<Refused, Report>();

function standInFor(refused: Refused): Report {
	const { source, account } = refused;
	const empty = { id: undefined, name: '', class: '', savedAt: 0, lessons: {}, checksum: '', unknown: 0 };
	if (!standIns.has(refused))
		standIns.set(refused, { ...empty, source, state: 'missing', ...(account && { account }) });
	return standIns.get(refused)!;
}
