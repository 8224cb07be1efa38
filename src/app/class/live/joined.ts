import type { Learner } from '../../storage/progress/learner.ts';
import { liveClass } from './lazy.ts';

/** Returns the learner's membership in the live class that serves this page, or undefined if they haven't joined. */
export const joinedClass = (learner: Learner | undefined): Learner['live'] =>
	learner?.plan && learner.live?.class === liveClass ? learner.live : undefined;
