import { EXAMPLES } from '../../../../common/example-stacks.ts';
import { cleanAttempts, type CleanedWork, type Work } from '../../../../core/cleaning/clean-attempts.ts';
import { cleanSessions, type Cleaned, type Session } from '../../../../core/cleaning/clean.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import { World } from '../../../../core/world/world.ts';

const createWorld = (beginning: Recording): World => new World(beginning);

export const cleanedSessions = (sessions: readonly Session[], kept: readonly string[]): Cleaned =>
	cleanSessions(sessions, { createWorld, kept, supplied: EXAMPLES });

export const cleanedWork = (work: readonly Work[], kept: readonly string[]): CleanedWork =>
	cleanAttempts(work, { createWorld, kept });
