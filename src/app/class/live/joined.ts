import type { Learner } from '../../work/progress/learner.ts';
import { liveClass } from './parts.ts';

/** undefined unless the learner has joined the live class that serves this page. */
export const joinedClass = (learner: Learner | undefined): Learner['live'] =>
	learner?.plan && learner.live?.class === liveClass ? learner.live : undefined;
