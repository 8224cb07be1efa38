// Decides which files belong to the same learner.
import { assignmentKey, normalizeName } from '../../core/grading/assignment.ts';
import { looseWords, numberKey } from '../../core/grading/names.ts';
import { accountKey, type Account } from '../uploads/accounts.ts';
import { hashesOf } from '../uploads/report-keys.ts';
import type { Report } from '../uploads/report.ts';
import type { Decision } from './decisions.ts';

/** The fields that identify a file's owner. Files with conflicting values belong to different learners. */
const IDENTITIES = ['label', 'account', 'seat', 'number'] as const;
type Identity = Record<(typeof IDENTITIES)[number], string | undefined>;

export interface Entry {
	report: Report;
	account: Account | undefined;
	decision: Decision;
	/** True if the name in the file differs from the uploader's name, so it may be a classmate's file. */
	isForeign: boolean;
}

interface Group {
	identity: Identity;
	entries: Entry[];
}

export const MAX_NAME_LENGTH = 200;

/**
 * Groups files by their owner. A matching name alone only groups files that have no learner ID, and homework with a seat
 * in a live class.
 */
export function groupByLearner(entries: readonly Entry[], hasHomework: boolean): Entry[][] {
	const groups: Group[] = [];
	const byLink = new Map<string, Set<Group>>();
	const known = entries.map((entry) => ({ entry, identity: identityOf(entry) }));
	// Process the most reliably identified files first, so that the others can join their groups.
	const rank = ({ entry, identity }: (typeof known)[number]): number =>
		[...IDENTITIES.map((kind) => identity[kind]), entry.report.id, true].findIndex(Boolean);
	for (const { entry, identity } of known.sort((a, b) => rank(a) - rank(b))) {
		const { report, isForeign } = entry;
		const sure = (['label', 'account', 'seat'] as const).flatMap((kind) =>
			identity[kind] ? `${kind} ${identity[kind]}` : []
		);
		const likely = isForeign ? [] : matchKeysOf(report);
		// The oldest file format has no learner ID, so those files can only be matched by the name in their path.
		const byName = report.name && !isForeign ? [`name ${normalizeName(report.name)}`] : [];
		const linked = (links: readonly string[]): Group[] => links.flatMap((link) => [...(byLink.get(link) ?? [])]);
		let group = linked(sure.slice(0, 1))[0];
		if (!identity.label)
			group ??= linked(report.id || report.assignment ? likely : byName).find((other) =>
				agree(identity, other.identity)
			);
		if (!group) groups.push((group = { identity, entries: [] }));
		group.entries.push(entry);
		for (const kind of IDENTITIES) group.identity[kind] ??= identity[kind];
		for (const link of [...sure, ...likely, ...byName]) byLink.set(link, (byLink.get(link) ?? new Set()).add(group));
	}
	const seats = seatsByName(groups, hasHomework);
	for (const [files, seat] of seats) seat.entries.push(...files.entries);
	return groups.filter((group) => !seats.has(group)).map((group) => group.entries);
}

const agree = (one: Identity, other: Identity): boolean =>
	IDENTITIES.every((kind) => !one[kind] || !other[kind] || one[kind] === other[kind]);

/**
 * Finds the live seat for each group of files from another site, where the learner has another ID. The name has to fit
 * exactly one seat, and no namesake's files may fit that seat as well.
 */
function seatsByName(groups: readonly Group[], hasHomework: boolean): Map<Group, Group> {
	const seats = new Map<string, Group[]>();
	for (const group of groups.filter(({ identity }) => identity.seat))
		for (const name of namesIn(group)) seats.set(name, [...(seats.get(name) ?? []), group]);
	const claims = groups.flatMap((files) => {
		if (files.identity.seat || (!hasHomework && assignmentsIn(files).length === 0)) return [];
		const named = new Set(namesIn(files).flatMap((name) => seats.get(name) ?? []));
		const [seat, second] = [...named].filter(({ identity }) => agree(identity, files.identity));
		return seat && !second && !mayBeNamesakes(files, seat) ? [[files, seat] as const] : [];
	});
	return new Map(
		claims.filter(
			([files, seat]) =>
				!claims.some(([rival, same]) => same === seat && rival !== files && mayBeNamesakes(files, rival))
		)
	);
}

/** Returns true if two groups' identities conflict, or each has its own file from home for the same assignment. */
const mayBeNamesakes = (one: Group, other: Group): boolean =>
	!agree(one.identity, other.identity) || assignmentsIn(one).some((key) => assignmentsIn(other).includes(key));

/** Returns the keys of the assignments for which a group has files from outside the live class. */
const assignmentsIn = ({ entries }: Group): string[] =>
	entries.flatMap(({ report: { seat, assignment } }) => (assignment && !seat ? assignmentKey(assignment) : []));

/** Returns a group's names without case, accents and spacing. Word order only matters in Chinese names. */
const namesIn = ({ entries }: Group): string[] =>
	entries.flatMap(({ report, account, isForeign }) => {
		const name = isForeign ? account!.name : report.name;
		return (/\p{sc=Han}/u.test(name) ? looseWords(name) : looseWords(name).sort()).join(' ') || [];
	});

function identityOf({ report: { seat, number }, account, decision: { label } }: Entry): Identity {
	return { label, account: account && accountKey(account), seat, number: number && numberKey(number) };
}

/** Returns keys for a report. Two reports that share a key probably belong to the same learner. */
function matchKeysOf(report: Report): string[] {
	const { id, number, assignment, seat, lessons } = report;
	const name = normalizeName(report.name.slice(0, MAX_NAME_LENGTH));
	// Recordings and step timestamps stay the same when a learner moves their progress to another computer.
	const times = Object.values(lessons).flatMap(({ reached = {} }) => Object.values(reached).slice(0, 1));
	const own = [id, ...times, ...Object.values(hashesOf(report)).flat()].filter(Boolean);
	return [
		...own.map((link) => `under ${name} ${link}`),
		// Student numbers can be mistyped, so part of the name must match too.
		...(number ? [name, ...looseWords(name).slice(0, 5)].map((word) => `number ${numberKey(number)} ${word}`) : []),
		// The ID alone isn't enough for assignments and live classes, because a copied file keeps its original ID.
		...(id && !assignment && !seat ? [`browser ${id}`] : [])
	];
}
