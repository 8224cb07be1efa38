// Reads the results that `swarmlab class` has stored, so that they can be graded together with files from home.
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { assignmentOf, readPlan } from '../../classroom/class-plan.ts';
import { earlierHomework } from '../../classroom/homework-list.ts';
import type { TableEntry } from '../../classroom/table/entries.ts';
import type { Report } from '../../classroom/uploads/report.ts';
import { liveReports, readHandIn } from '../../classroom/uploads/seat-report.ts';
import { assignmentKey, type Assignment } from '../../core/grading/assignment.ts';
import { readClassFile } from '../class/class-file.ts';
import { endedHomework, homeworkInHandIns, missingHandIns } from '../class/saved-homework.ts';

interface LiveClass {
	name: string;
	current: Assignment | undefined;
	/** The class's current homework, if any, and then its earlier homework, newest first. */
	homework: Assignment[];
	/** The files and decisions that the teacher has added on the class page. */
	entries: TableEntry[];
	/** A warning about missing hand-ins, or ''. */
	warning: string;
	/** Returns each learner's progress, and their hand-ins for the assignment. */
	reportsFor(assignment: Assignment | undefined): Report[];
}

export function isClassFile(path: string): boolean {
	try {
		return statSync(path).isFile() && /^\s*\{\s*"swarmlab"\s*:\s*"class"/.test(startOf(path));
	} catch {
		// `readSubmissions` reports paths that can't be read.
		return false;
	}
}

/** @throws InputError */
export function readLiveClass(path: string): LiveClass {
	const saved = readClassFile(path)!;
	const plan = readPlan(saved.head.plan);
	const earlier = plan ? earlierHomework(endedHomework(saved, homeworkInHandIns(saved)), plan) : [];
	return {
		name: plan?.name ?? '',
		current: assignmentOf(plan),
		homework: [assignmentOf(plan) ?? [], earlier].flat(),
		entries: [...saved.entries.values()],
		warning: missingHandIns(saved),
		reportsFor: (assignment) =>
			liveReports([...saved.seats.values()], assignment && assignmentKey(assignment), (seat, file) =>
				readHandIn(seat, file, saved.handIns.open(file.id))
			)
	};
}

function startOf(path: string): string {
	const file = openSync(path, 'r');
	try {
		const start = Buffer.alloc(1024);
		return legacyHookDecode(start.subarray(0, readSync(file, start)));
	} finally {
		closeSync(file);
	}
}
