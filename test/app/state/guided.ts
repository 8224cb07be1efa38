import { GUIDANCE, OBSTACLES } from '../../../src/app/simulation/autoplay/lazy.ts';
import { answerKey } from '../../../src/classroom/progress/progress.ts';
import { Branches } from '../../../src/app/simulation/session/branches.svelte.ts';
import { LessonNotes } from '../../../src/app/simulation/session/notes.svelte.ts';
import type { Session } from '../../../src/app/simulation/session/session.svelte.ts';
import { EventLog } from '../../../src/app/simulation/session/event-log.ts';
import { timelineAt } from '../../../src/app/simulation/session/timeline.ts';
import { Guide } from '../../../src/app/state/guide.svelte.ts';
import type { LessonPlay } from '../../../src/cli/lessons/play.ts';

await Promise.all([GUIDANCE.request(), OBSTACLES.request()]);

/** Plays a lesson without a page, and exposes the state that the page would show. */
export class Guided {
	readonly notes = new LessonNotes();
	readonly branches = new Branches();

	constructor(public play: LessonPlay) {}

	get session(): Session {
		const { world, runner } = this.play;
		const events = world.sim.trace.retained;
		return {
			notes: this.notes,
			files: { saveCount: 0 },
			time: { branches: this.branches },
			playback: { status: { now: world.sim.now } },
			facts: {
				present: { cluster: world.view, timeline: timelineAt(events, Infinity) },
				presentLesson: runner.state,
				past: new EventLog([...events])
			}
		} as unknown as Session;
	}

	get guide(): Guide {
		const { runner, lesson } = this.play;
		return new Guide({ lesson, session: this.session, step: runner.state.current, isSimulated: true });
	}

	/** Answers the predictions that are shown. */
	answer(): void {
		for (let { guide } = this; guide.isAsked; { guide } = this) {
			const question = guide.open.findLast((block) => block.type === 'predict')!;
			this.notes.answers[answerKey(guide.step, question)] = {
				choice: 0,
				sure: 'guess',
				at: this.play.world.sim.trace.count
			};
		}
	}

	/** Types a line, and lets some seconds pass. */
	type(machine: string, line: string, seconds = 20): void {
		this.play.world.terminal(machine).input(`${line}\r`);
		this.wait(seconds);
	}

	fault(text: string, seconds = 1): void {
		this.play.attempt({ actions: [{ type: 'fault', text }] });
		this.wait(seconds);
	}

	wait(seconds: number): void {
		this.play.attempt({ actions: [{ type: 'wait', ms: seconds * 1000 }] });
	}
}
