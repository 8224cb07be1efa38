// Tests "turns", in which a lesson describes a command that it has shown before, and the learner has to write it.
import { expect, test } from 'vitest';
import { htmlToText } from '../../../src/cli/lessons/lint.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { applyChange } from '../../../src/core/lesson/files/apply-change.ts';
import type { FileChange } from '../../../src/core/lesson/files/change.ts';
import { solutionOf, type Action, type Block, type Lesson, type Step } from '../../../src/core/lesson/lesson-types.ts';
import { isTurnTaken } from '../../../src/core/lesson/turn/turn.ts';
import { commandsIn } from '../../../src/site/cheat-sheet/commands.ts';
import { Guided } from '../../app/state/guided.ts';
import { SAMPLES } from '../../support/tiers.ts';
import { chosen } from '../chosen.ts';
import { COURSE, courseLesson } from '../course.ts';
import { reformatted, rephrased } from './respell.ts';

const CHAPTERS = ['ship-your-app', 'go-live'];

/** Returns the chapters' lessons in course order, except for projects, where learners write every command unaided. */
const lessonsOf = (...chapters: string[]): Lesson[] =>
	COURSE.course.chapters
		.filter(({ id }) => chapters.includes(id))
		.flatMap(({ lessons }) => lessons.filter((id) => !id.endsWith('-project')))
		.map((id) => courseLesson(COURSE.files.find((file) => file.id === id && file.language === 'en')!));

function isCardOf(block: Block, action: Action): boolean {
	if (block.type === 'change') return action.type === 'change' && action.lines.join() === block.change.lines.join();
	return (
		block.type === 'command' &&
		action.type === 'command' &&
		action.text === block.command.text &&
		action.node === block.command.node
	);
}

/** Matches routine commands (deploying, running a script, curl), which don't count as practice in writing commands. */
const ROUTINE = /stack deploy|^(?:TAG=\w+ )?(?:\.\/|sh )\S+\.sh|\bcurl\b/;

const hasWriting = (step: Step): boolean =>
	solutionOf(step)
		.filter((action) => action.type === 'change' || (action.type === 'command' && !ROUTINE.test(action.text)))
		.some((action) => !step.blocks.some((block) => !block.turn && isCardOf(block, action)));

test.each(CHAPTERS)('learners write something in at least half of the steps of %s', (chapter) => {
	const steps = lessonsOf(chapter).flatMap((lesson) => lesson.steps);
	const writing = steps.filter(hasWriting).length;
	console.log(`${chapter}: learners write in ${writing} of ${steps.length} steps`);
	expect(writing / steps.length).toBeGreaterThanOrEqual(0.5);
});

const commandWords = (text: string): string[] =>
	commandsIn(text).flatMap(({ name, flags }) => [name, ...flags.map((flag) => `${name} ${flag.name}`)]);
const keysOf = (text: string): string[] => text.match(/\b[a-z_]+(?=:(?:\s|$))/g) ?? [];

/** Returns the commands, flags and stack file keys in a block. In prose, only words in backticks count. */
function vocabularyOf(block: Block): string[] {
	if (block.type === 'command') return commandWords(block.command.text);
	if (block.type === 'change' && block.change.path.endsWith('.yaml'))
		return keysOf(block.change.lines.filter((line) => line.startsWith('+')).join('\n'));
	if (block.type === 'output') return keysOf(block.text);
	if (block.type !== 'html' && block.type !== 'turn') return [];
	const quoted = (block.html.match(/<code>.*?<\/code>/g) ?? []).map(htmlToText);
	return quoted.flatMap((code) => [code.split(/[ :]/)[0]!, ...commandWords(code)]);
}

test('a turn only asks for commands, flags and keys that have been shown', () => {
	const shown = new Set<string>();
	let cards = 0;
	for (const { id, steps } of lessonsOf('first-steps', ...CHAPTERS))
		for (const step of steps) {
			for (const block of step.blocks) {
				const words = vocabularyOf(block);
				const unknown = words.filter((word) => !shown.has(word) && !shown.has(/--.*/.exec(word)?.[0] ?? word));
				if (block.turn) {
					cards++;
					expect.soft(unknown, `${id}/${step.id}`).toEqual([]);
				}
				for (const word of words) shown.add(word);
			}
			// Count the solution's commands as taught too, because a step may have learners look them up in Docker's help.
			for (const action of step.challenge ? [] : solutionOf(step))
				if (action.type === 'command') for (const word of commandWords(action.text)) shown.add(word);
		}
	console.log(`${cards} cards are asked for in words`);
	expect(cards).toBeGreaterThan(0);
});

test('learners look up a token or an ID, and are asked to use it, before a card fills it in', () => {
	const lookups: Record<string, string> = {
		'worker-token': 'docker swarm join-token worker',
		'manager-token': 'docker swarm join-token manager',
		'unlock-key': 'docker swarm unlock-key',
		container: 'docker ps',
		task: 'docker ps'
	};
	const cards = lessonsOf(...CHAPTERS)
		.flatMap(({ steps }) => steps.flatMap(({ blocks }) => blocks))
		.filter((block) => block.type === 'command');
	const firstUses = Object.entries(lookups)
		.map(([name, lookup]) => ({ lookup, at: cards.findIndex(({ command }) => command.text.includes(`{{${name}`)) }))
		.filter(({ at }) => at >= 0);
	for (const { lookup, at } of firstUses) {
		expect(cards[at - 1]!.command.text).toContain(lookup);
		expect(cards[at]!.turn, lookup).toBeDefined();
	}
	console.log(`${firstUses.length} kinds of placeholder`);
	expect(firstUses.length).toBeGreaterThan(0);
});

/**
 * Plays a step. Wherever the learner has to write a command or a file, uses an equivalent of the solution's.
 * @returns the number of commands and file edits that were rewritten
 */
function writeOwnWay(learner: Guided, step: Step): number {
	const { play } = learner;
	const waitUntil = (isReady: () => boolean): void => {
		for (let seconds = 0; seconds < 120 && (learner.answer(), !isReady()); seconds += 5) learner.wait(5);
	};
	const isRunning = (): boolean =>
		Object.values(play.runner.snapshots().now.services).every(
			(one) => one.running === one.desired && one.outdated === 0
		);
	const save = ({ machine, path }: FileChange, text: string): void =>
		void play.attempt({ actions: [{ type: 'command', node: machine, text: `cat > ${path} <<'EOF'\n${text}EOF` }] });
	/** The files that the learner has reformatted, by path, with their text in the lesson's own formatting. */
	const usual = new Map<string, [FileChange, string]>();
	const used: Block[] = [];
	for (const action of solutionOf(step)) {
		const card = step.blocks.find((block) => !used.includes(block) && isCardOf(block, action));
		if (card) {
			used.push(card);
			waitUntil(() => learner.guide.open.includes(card));
			expect(learner.guide.open.includes(card), `${step.id} shows ${JSON.stringify(action)}`).toBe(true);
			expect.soft(isTurnTaken(card, learner.guide.state), `${step.id} ticks early: ${card.turn?.that}`).toBe(false);
		}
		if (card?.turn && action.type === 'command') {
			const text = rephrased(action.text);
			expect(text).not.toBe(action.text);
			play.attempt({ actions: [{ ...action, text }] });
			// The rewritten command has lost `--detach=false`, so wait for the tasks here, as the lesson tells the learner to.
			if (action.text.includes('--detach=false')) waitUntil(isRunning);
			if (/&& sleep|--detach=false/.test(action.text)) learner.wait(20);
		} else if (card?.turn && action.type === 'change' && action.path.endsWith('.yaml')) {
			const { text } = applyChange(action, play.world.readFile(action.machine, action.path)) as { text: string };
			usual.set(action.path, [action, text]);
			save(action, reformatted(text));
		} else play.attempt({ actions: [action] });
	}
	expect(play.untilDone(), `${step.id}: ${play.goals.map(({ say }) => say).join(' ')}`).toBe(true);
	waitUntil(() => learner.guide.isOver);
	const { todo, isOver, open, state } = learner.guide;
	const unticked = open.filter((block) => block.turn && !isTurnTaken(block, state));
	expect
		.soft({ todo, isOver, unticked, shown: open.length }, step.id)
		.toEqual({ todo: undefined, isOver: true, unticked: [], shown: step.blocks.length });
	// Restore the files' original formatting, which the edits in later steps depend on.
	for (const [change, text] of usual.values()) save(change, text);
	return used.filter(({ turn }) => turn).length;
}

/** Lessons that only have puzzles show no command that could be spelled in another way. */
const withTurns = lessonsOf(...CHAPTERS).filter(({ steps }) =>
	steps.some(({ blocks }) => blocks.some(({ turn }) => turn))
);

test.each(chosen(withTurns, SAMPLES.respelled))(
	'$id accepts other spellings',
	(lesson) => {
		const learner = new Guided(new LessonPlay(lesson));
		const last = lesson.steps.findLastIndex(({ blocks }) => blocks.some(({ turn }) => turn));
		let written = 0;
		for (const [index, step] of lesson.steps.slice(0, last + 1).entries()) {
			learner.play.enter(index);
			written += writeOwnWay(learner, step);
		}
		console.log(`${lesson.id}: ${written} commands and changes written in another way`);
		expect(written).toBeGreaterThan(0);
	},
	120_000
);
