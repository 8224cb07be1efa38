import { pageLanguageOf } from '../../../core/locale/languages.ts';
import type { Take } from '../../../core/lesson/film/footage.ts';
import { diagramsOf, type DiagramName, type Lesson, type Step } from '../../../core/lesson/lesson-types.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Story } from '../../../core/view/moments/story.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import type { Point, Shot } from '../../cluster/film/film.ts';
import { NOTABLE_WAIT_MS, readingMs, runMs, typingMs } from '../../cluster/film/pace.ts';
import { stretchesOf } from '../../cluster/film/run-state.ts';
import { slowRun } from '../../cluster/film/slow-runs.ts';
import { storyShots, type Narrator } from '../../cluster/film/story-shots.ts';
import type { RecordedBeat } from '../../simulation/worker/beat-finder.ts';
import type { Cue, CuedStep } from './cues.ts';
import { shotCommand } from './shot-command.ts';

/** What all the steps of a film share. */
export interface Studio {
	lesson: Lesson;
	narrator: Narrator;
	translateNote: (line: string) => string;
	/** The events that change a diagram. */
	changes: readonly SeenEvent[];
	/** The film's stories. Shots refer to them by index. */
	stories: readonly Story[];
	beats: readonly RecordedBeat[];
}

/** The time to look at a result, and at each line of its output, in real ms. */
const LOOK_MS = 2200;
const LINE_MS = 300;
/** The time before a question's hold begins, in real ms. */
const ASKING_MS = 1000;
/** The longest time for which a command's effects play, in real ms. */
const MAX_RUN_MS = 4000;
/** How long a shot goes on after its last change, so that visitors and timers show the result, in virtual ms. */
const AFTERMATH_MS = 2000;
/** Runs that are at least this much faster than real time say so. */
const NOTABLE_SPEED = 1.5;

/** Matches a caption's first sentence. Punctuation in code doesn't end it. */
const FIRST_SENTENCE = /^(?:`[^`]*(?:`|$)|[^`])*?(?:[.?!](?= )|[。？！]|$)/;

type Draft = Omit<Shot, 'chapter'>;

/** Returns a step's shots, without their chapter: one for each cue, after those of its story. */
export function stepShots(cued: CuedStep, studio: Studio): Draft[] {
	const { step, cues } = cued;
	const shots: Draft[] = [];
	for (const cue of cues) {
		if (cue.takes.length === 0) {
			shots.push(standingShot(cue, shots.at(-1), step, studio));
			continue;
		}
		const end = endOf(cue, cued, studio);
		const told = momentShots(cue, end, step, studio);
		const isSaid = !cue.answers && told.some(({ shot }) => shot.caption === cue.caption);
		shots.push(...told.map(({ shot }) => shot));
		if (!isSaid) shots.push(runningShot(cue, told.at(-1)?.at, end, step, studio));
	}
	return shots.map((shot) => ({ ...shot, show: step.show ?? [] }));
}

/** Returns the shot of a cue without takes. The step's last command stays, because a question may be about its output. */
function standingShot(cue: Cue, before: Draft | undefined, step: Step, { lesson }: Studio): Draft {
	const { at, caption, view, hold, answers } = cue;
	return {
		caption,
		diagram: view ?? before?.diagram ?? quietView(step.view, lesson),
		ms: hold ? ASKING_MS : readingMs(caption),
		picture: { from: at, to: at, ms: 0 },
		...(before?.command && { command: { ...before.command, isTyped: false } }),
		...(hold && { hold }),
		...(answers && { answers })
	};
}

/** Returns the point at which a cue's takes have had their effect, before the next action that's shown or has any. */
function endOf(cue: Cue, { footage, cues }: CuedStep, { changes }: Studio): Point {
	const last = cue.takes.at(-1)!;
	const nextCue = cues[cues.indexOf(cue) + 1]?.at ?? footage.to;
	const later = footage.takes.slice(footage.takes.indexOf(last) + 1);
	const nextTake = later.find(({ effect }) => effect !== 'none');
	const limit = nextTake && nextTake.from.seq < nextCue.seq ? nextTake.from : nextCue;
	if (cue.takes.every(({ effect }) => effect === 'none')) return { t: last.endedAt, seq: limit.seq };
	const change = changes.findLast(({ seq }) => seq > last.from.seq && seq <= limit.seq);
	const changedAt = last.effect === 'request' ? 0 : (change?.t ?? last.endedAt) + AFTERMATH_MS;
	// A step's goals can wait for something that isn't a change, such as failing visits.
	const t = Math.max(last.endedAt, changedAt, later.length === 0 ? footage.settled.t : 0);
	return { t: Math.min(limit.t, t), seq: limit.seq };
}

/** Returns the moments of a cue's story up to `end`, above the command that caused them. */
function momentShots({ takes, story }: Cue, end: Point, step: Step, studio: Studio): { shot: Draft; at: Point }[] {
	if (!story) return [];
	const take = takes.find(({ stories }) => stories.includes(story))!;
	const command = shotCommand(takes.slice(0, takes.indexOf(take) + 1), '', step, studio.translateNote);
	const shots = storyShots(
		story,
		studio.stories.indexOf(story),
		studio.narrator,
		pageLanguageOf(studio.lesson.language)
	);
	return story.moments.flatMap(({ at, statement }, index) => {
		const isTheCommand = statement.is === 'event' && statement.event.type === 'command';
		// The terminal already shows the command, and a story can begin with what came before it.
		if (isTheCommand || at.seq <= take.from.seq || at.t > end.t) return [];
		const { skipped: _, ...shot } = shots[index]!;
		const isUnderWay = take.effect === 'request' && index < shots.length - 1;
		// The answers to earlier requests would look like the answer to the one that's on its way.
		const lines = isUnderWay ? [] : (command.output.findLast(({ t }) => t <= at.t)?.lines ?? []);
		return { shot: { ...shot, command: { ...command, output: [{ t: 0, lines }] } }, at };
	});
}

/**
 * Returns the shot that types a cue's first command, and plays what its takes do.
 * @param told the last moment of the cue's story, from which the shot goes on
 */
function runningShot(cue: Cue, told: Point | undefined, end: Point, step: Step, studio: Studio): Draft {
	const { takes, caption, view, answers } = cue;
	const { lesson } = studio;
	const last = takes.at(-1)!;
	const isTyped = !told && takes[0]!.action.type !== 'change';
	const command = { ...shotCommand(takes, caption, step, studio.translateNote), isTyped };
	const from = told ? { t: told.t, seq: Math.min(told.seq, end.seq) } : cue.at;
	const virtualMs = end.t - from.t;
	const diagram = view ?? diagramOf(step, last, lesson);
	const run = { from, to: end, ms: Math.min(MAX_RUN_MS, runMs(virtualMs)) };
	const picture = slowRun(run, diagram, studio.beats);
	const commands = [...(command.earlier ?? []), command];
	const lines = commands.flatMap(({ output }) => output.at(-1)?.lines ?? []).length;
	const leadLength = FIRST_SENTENCE.exec(caption)![0].length;
	const result = `${caption.slice(leadLength)} ${answers?.[0] ?? ''}`;
	const afterRunMs = Math.max(LOOK_MS + lines * LINE_MS, readingMs(result));
	// A sentence about a request usually tells its outcome, so it waits until the first one has come back.
	const isOutcome = last.effect === 'request' && (takes[0]!.effect === 'request' || leadLength === caption.length);
	const trip = isOutcome ? stretchesOf(picture).find(({ isHeld }) => isHeld) : undefined;
	const leadDelay = trip ? Math.ceil(trip.start + trip.ms) : 0;
	const afterEnterMs = Math.max(picture.ms + afterRunMs, leadDelay + readingMs(caption.slice(0, leadLength) + result));
	const isFast = virtualMs >= NOTABLE_WAIT_MS && virtualMs >= run.ms * NOTABLE_SPEED;
	return {
		caption,
		leadLength,
		leadDelay,
		command,
		diagram,
		ms: (isTyped ? typingMs(commands[0]!.text) : 0) + afterEnterMs,
		picture,
		...(answers && { answers }),
		...(isFast && { skipped: CLUSTER_TEXTS[pageLanguageOf(lesson.language)].moments.spedUp(virtualMs) })
	};
}

/** Returns a step's diagram, or else its lesson's. Ingress has nothing to show until there's a request. */
function quietView(view: DiagramName | undefined, lesson: Lesson): DiagramName {
	const usual = view ?? lesson.view[0] ?? diagramsOf(lesson.cluster)[0]!;
	return usual === 'ingress' ? 'replicas' : usual;
}

/** Returns the diagram in which a take's effect can be seen. The step's own choice holds, unless it can't show it. */
function diagramOf(step: Step, take: Take, lesson: Lesson): DiagramName {
	const usual = quietView(step.viewAfter ?? step.view, lesson);
	return take.effect === 'request' && (usual === 'replicas' || usual === 'raft') ? 'ingress' : usual;
}
