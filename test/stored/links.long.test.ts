import { describe, expect, it } from 'vitest';
import { assignmentOf, lessonsOf, readPlan, writePlan } from '../../src/classroom/class-plan.ts';
import { detectTruncation } from '../../src/classroom/truncated-link.ts';
import { assignedSeed } from '../../src/core/grading/assignment.ts';
import { LESSON_IDS } from './browser-data.ts';
import { casesOf } from './releases.ts';
import { expectSession, openLink } from './sessions.ts';
import type { Session } from './summary.ts';

interface SessionLink extends Session {
	note?: string;
	/** True if the replay has to end with the hash in the link. */
	keepsHash?: boolean;
}

describe('a link to a session restores it', () => {
	it.each(casesOf<SessionLink>('sessionLinks'))('%s', async (_, { release, name, expected }) => {
		const { note = '', keepsHash, ...session } = expected;
		const shared = await openLink(release.link(name));
		expect(shared.note).toContain(note);
		const hash = expectSession(shared, session);
		if (keepsHash) expect(hash).toBe(shared.hash);
	});
});

interface ClassLink {
	/** The link as today's version writes it, if that differs. */
	rewritten?: string;
	/** Each learner's seed for the assignment's first lesson. */
	seeds?: Record<string, number>;
}

describe('a class link has its settings, its lessons and its variants', () => {
	it.each(casesOf<ClassLink>('classLinks'))('%s', (_, { release, name, expected }) => {
		const link = release.link(name).replace('#/class/', '');
		const { rewritten = link, seeds = {}, ...parts } = expected;
		const plan = readPlan(link)!;
		const assignment = assignmentOf(plan);
		expect({
			plan,
			lessons: lessonsOf(plan),
			assignment: assignment && { ...assignment, due: new Date(assignment.due).toISOString().slice(0, 16) }
		}).toMatchObject(parts);
		expect(LESSON_IDS).toEqual(expect.arrayContaining([...lessonsOf(plan)]));
		for (const [learner, seed] of Object.entries(seeds))
			expect(assignedSeed(assignment!, learner, assignment!.lessons[0]!)).toBe(seed);
		expect(detectTruncation(link, LESSON_IDS)).toBeUndefined();
		expect(writePlan(plan)).toBe(rewritten);
	});
});
