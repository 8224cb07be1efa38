import type { Take } from '../../../core/lesson/film/footage.ts';
import { HUNK_SEPARATOR } from '../../../core/lesson/files/change.ts';
import { commandsOf, diagramsOf, type DiagramName, type Lesson } from '../../../core/lesson/lesson-types.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Story } from '../../../core/view/moments/story.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import type { Point, Shot, ShotCommand } from '../../cluster/film/film.ts';
import { outputLines } from '../../cluster/film/output-lines.ts';
import { NOTABLE_WAIT_MS, readingMs, runMs, typingMs } from '../../cluster/film/pace.ts';
import { captionOf, storyShots, type Narrator } from '../../cluster/film/story-shots.ts';
import { isRepeat, tidyingOf, type Edit, type StepTake } from './edit-list.ts';
import { questionsOf, type Question } from './questions.ts';

/** What all the steps of a film share. */
export interface Studio {
	lesson: Lesson;
	narrator: Narrator;
	translateNote(line: string): string;
	/** The events that change a diagram. */
	changes: readonly SeenEvent[];
	/** The film's stories. Shots refer to them by index. */
	stories: readonly Story[];
}

/** The time to look at a result, and at each line of its output, in real ms. */
const LOOK_MS = 1000;
const LINE_MS = 450;
/** The time to read a command after it has been typed, in real ms for each character, and at most. */
const COMMAND_MS = { character: 30, most: 2500 };
/** How long after a story's last moment a command's output still belongs to it, in virtual ms. */
const OUTPUT_LAG_MS = 1000;
/** Runs that are at least this much faster than real time say so. */
const NOTABLE_SPEED = 1.5;

/** Something that a step shows. `at` is its place in the trace. */
type Beat = { at: Point } & (
	| { kind: 'take'; take: StepTake }
	| { kind: 'moment'; take: StepTake; shot: Shot; isLast: boolean }
	| { kind: 'question' | 'answer'; question: Question }
);

const standing = (at: Point): Shot['picture'] => ({ from: at, to: at, ms: 0 });

/** Returns a step's shots, in the order in which things happened. They end with the step's caption. */
export function stepShots(edit: Edit, studio: Studio): Shot[] {
	const { step, footage } = edit;
	const questions = questionsOf(edit, studio.lesson);
	const tidying = tidyingOf(edit);
	const beats = beatsOf(edit, questions, studio).filter((beat) => beat.kind !== 'take' || beat.take !== tidying);
	const shots: Shot[] = [];
	const add = (shot: Omit<Shot, 'chapter' | 'diagram'> & Partial<Shot>): void => {
		const diagram = shots.at(-1)?.diagram ?? diagramOf(edit, [...edit.takes][0], studio.lesson);
		shots.push({ chapter: 0, diagram, show: step.show ?? [], ...shot });
	};
	// A first step without actions is an introduction already.
	if (footage.index === 0 && edit.takes.size > 0) {
		const { summary } = studio.lesson;
		add({ ms: readingMs(summary), picture: standing(footage.from), caption: summary, diagram: stepView(edit, studio) });
	}
	/** The last take's command, as it stays below a shot that has none of its own. */
	let left: { command?: ShotCommand } = {};
	for (const [index, beat] of beats.entries()) {
		if (beat.kind === 'take') {
			add(takeShot(edit, beat.take, beats[index + 1], studio));
			left = { command: commandOf(edit, beat.take, studio) };
		} else if (beat.kind === 'moment') {
			const { output, ...command } = commandOf(edit, beat.take, studio);
			// The answers to earlier requests would look like the answer to the one that's on its way.
			const until = beat.isLast ? beat.at.t + OUTPUT_LAG_MS : beat.take.effect === 'request' ? 0 : beat.at.t;
			const shown = output.findLast(({ t }) => t < until);
			add({ ...beat.shot, command: { ...command, output: [{ t: 0, lines: shown?.lines ?? [] }] } });
		} else if (beat.kind === 'question') {
			const { ask, hold } = beat.question;
			add({ ms: LOOK_MS, picture: standing(beat.at), caption: ask, hold, diagram: stepView(edit, studio) });
		} else {
			const { because, answers } = beat.question;
			add({ ...left, ms: readingMs(because), picture: standing(beat.at), caption: because, answers });
		}
	}

	const last = [...edit.takes].findLast((take) => take !== tidying);
	const question = questions.at(-1);
	const caption = step.caption ?? question?.because ?? resultOf(edit, last, studio) ?? headingOf(edit, studio.lesson);
	// Without anything to add, the step's last shot is its end.
	if (!question && shots.some((shot) => shot.caption === caption || shot.result === caption)) return shots;
	const ms = readingMs(`${caption} ${question?.answers[0] ?? ''}`);
	const tail = { from: footage.settled, to: footage.to, ms: Math.max(ms, footage.to.t - footage.settled.t) };
	const picture = tidying ? standing(tidying.from) : tail;
	const diagram = diagramOf(edit, last, studio.lesson);
	add({ ...left, ms, picture, caption, diagram, ...(question && { answers: question.answers }) });
	if (tidying && edit.takes.has(tidying)) add(takeShot(edit, tidying, undefined, studio));
	return shots;
}

const lessonView = ({ lesson }: Pick<Studio, 'lesson'>): DiagramName =>
	lesson.view[0] === 'ingress' ? 'replicas' : (lesson.view[0] ?? diagramsOf(lesson.cluster)[0]!);

/** Returns the diagram for the time before a step's actions. Ingress has nothing to show until there's a request. */
const stepView = ({ step }: Edit, studio: Studio): DiagramName =>
	step.view === 'ingress' ? 'replicas' : (step.view ?? lessonView(studio));

const headingOf = ({ step, footage }: Edit, { language }: Lesson): string =>
	CLUSTER_TEXTS[language].moments.step(footage.index + 1, step.title);

function beatsOf({ takes, stories }: Edit, questions: readonly Question[], studio: Studio): Beat[] {
	const { lesson, narrator } = studio;
	const beats = questions.flatMap((question, index): Beat[] => [
		...(index > 0 ? [{ kind: 'answer', at: question.at, question: questions[index - 1]! } as const] : []),
		{ kind: 'question', at: question.at, question }
	]);
	for (const take of takes) {
		beats.push({ kind: 'take', at: take.from, take });
		const story = stories.get(take);
		if (!story) continue;
		const shots = storyShots(story, studio.stories.indexOf(story), narrator, lesson.language);
		for (const [index, { at, statement }] of story.moments.entries()) {
			// The terminal already shows the command, and a story can begin with what came before it.
			if (at.seq <= take.from.seq || (statement.is === 'event' && statement.event.type === 'command')) continue;
			const { skipped: _, ...shot } = shots[index]!;
			beats.push({ kind: 'moment', at, take, shot, isLast: index === shots.length - 1 });
		}
	}
	// The moments of a request all have the time of its answer, and keep their order.
	return beats.sort((a, b) => a.at.t - b.at.t || Math.floor(a.at.seq) - Math.floor(b.at.seq) || 0);
}

/** Returns the shot that types a command, and runs until the last thing that it changes, or until the next beat. */
function takeShot(edit: Edit, take: StepTake, next: Beat | undefined, studio: Studio): Shot {
	const { lesson, changes } = studio;
	const isTyped = take.action.type !== 'change' && !isRepeat(edit, take);
	const command = { ...commandOf(edit, take, studio), isTyped };
	const shot = { chapter: 0, caption: headingOf(edit, lesson), command };
	const readMs = Math.min(COMMAND_MS.most, command.text.length * COMMAND_MS.character);
	if (next?.kind === 'moment' && next.take === take) {
		const ms = typingMs(command.text) + readMs;
		const typed = { ...command, isTyped: true, output: [] };
		const diagram = next.shot.diagram === 'ingress' ? 'replicas' : next.shot.diagram;
		return { ...shot, command: typed, diagram, ms, picture: standing(take.from) };
	}
	const limit = next && next.at.seq < take.to.seq ? next.at : take.to;
	const change = take.effect === 'change' ? changes.findLast(({ seq }) => seq <= limit.seq) : undefined;
	const t = Math.min(limit.t, Math.max(take.endedAt, change?.t ?? 0));
	const virtualMs = t - take.from.t;
	const picture = { from: take.from, to: { t, seq: limit.seq }, ms: runMs(virtualMs) };
	const isFast = virtualMs >= NOTABLE_WAIT_MS && virtualMs >= picture.ms * NOTABLE_SPEED;
	// The step's own caption follows its last take at once.
	const result = take.effect === 'request' && next ? resultOf(edit, take, studio) : undefined;
	const lookMs = Math.max(
		LOOK_MS + (command.output.at(-1)?.lines.length ?? 0) * LINE_MS,
		result ? readingMs(result) : 0
	);
	return {
		...shot,
		diagram: diagramOf(edit, take, lesson),
		ms: (isTyped ? typingMs(command.text) : 0) + Math.max(picture.ms, isTyped ? readMs : 0) + lookMs,
		picture,
		...(result && { result }),
		...(isFast && { skipped: CLUSTER_TEXTS[lesson.language].moments.spedUp(virtualMs) })
	};
}

function commandOf({ step }: Edit, { action, text, output }: Take, studio: Studio): ShotCommand {
	if (action.type === 'fault') return { machine: undefined, text, output: [] };
	if (action.type === 'change') {
		const changed = action.lines.filter((line) => line !== HUNK_SEPARATOR && !line.startsWith(' '));
		const lines = outputLines(changed.join('\n'));
		return { machine: undefined, text: `${action.machine}:${text}`, output: [{ t: 0, lines }] };
	}
	// A here-document is easier to read as lines below its command.
	const [first, ...rest] = text.split('\n');
	if (first!.includes('<<') && !output.at(-1)?.text)
		return { machine: action.node, text: first!, output: [{ t: 0, lines: outputLines(rest.slice(0, -1).join('\n')) }] };
	const card = commandsOf(step).findIndex((one) => one.node === action.node && one.text === action.text);
	const expected = step.expects.flatMap(({ command, pattern }) => (command === card ? pattern : []));
	return {
		machine: action.node,
		text,
		output: output.map(({ t, text: shown }) => ({
			t,
			lines: outputLines(shown, expected).map((line) => studio.translateNote(line))
		}))
	};
}

/** Returns the diagram in which a take's effect can be seen. The step's own choice holds, unless it can't show it. */
function diagramOf({ step }: Edit, take: Take | undefined, lesson: Lesson): DiagramName {
	const wanted = step.viewAfter ?? step.view;
	const usual = wanted ?? lessonView({ lesson });
	if (!['replicas', 'raft', 'ingress'].includes(usual) || !take) return usual;
	if (take.effect === 'request') return lesson.cluster.classic === undefined ? 'ingress' : usual;
	if (wanted && wanted !== 'ingress') return wanted;
	return take.stories[0]?.moments.at(-1)!.diagram ?? usual;
}

/** Returns the result of a take's story in one sentence. */
function resultOf({ stories }: Edit, take: StepTake | undefined, { narrator, lesson }: Studio): string | undefined {
	const story = take && (stories.get(take) ?? take.stories[0]);
	if (!story) return undefined;
	return captionOf(story.result ?? story.moments.at(-1)!.statement, story, narrator, lesson.language);
}
