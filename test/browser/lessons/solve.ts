import { posix } from 'node:path';
import type { Locator } from 'playwright';
import { applyChange } from '../../../src/core/lesson/files/apply-change.ts';
import type { FileChange } from '../../../src/core/lesson/files/change.ts';
import type { Block, Lesson, LessonCommand, Step } from '../../../src/core/lesson/lesson-types.ts';
import type { Snapshot } from '../../../src/core/lesson/snapshot/snapshot.ts';
import { screen } from '../support/site.ts';
import type { Learner } from './learner.ts';

/** Counts of the actions in a solution. */
export interface Done {
	/** The number of commands run from their cards. */
	pressed: number;
	typed: number;
	faults: number;
}

/** Returns a lesson's address. For a project, it selects the variant that the solutions are written for. */
export const addressOf = ({ id, project, seed }: Lesson): string => `#/lesson/${id}${project ? `/${seed}` : ''}`;

/**
 * Performs a step's solution. Commands and faults that have a card are run from it, and the rest are typed. With 'typed', all
 * commands are typed.
 */
export async function solve(
	learner: Learner,
	lesson: Lesson,
	step: Step,
	how: 'pressed' | 'typed' = 'pressed'
): Promise<Done> {
	const done: Done = { pressed: 0, typed: 0, faults: 0 };
	const blocks = step.blocks.filter(({ type }) => type === 'command' || type === 'fault');
	const used = new Set<number>();
	const take = (fits: (block: (typeof blocks)[number]) => boolean): number => {
		const at = blocks.findIndex((block, i) => !used.has(i) && fits(block));
		if (at >= 0) used.add(at);
		return at;
	};
	// The step's command and fault buttons, in document order.
	const buttons = learner.page.locator('#lesson article :is(.command > .body, button:has(> .chip))');
	for (const command of step.solutions[0]?.actions ?? []) {
		await learner.predictAll();
		if (command.type === 'change') {
			await change(learner, step, command);
		} else if (command.type === 'wait') {
			await learner.wait(command.ms);
		} else if (command.type === 'fault') {
			const fault = command.text;
			const at = take((block) => block.type === 'fault' && block.text === fault);
			if (at >= 0) {
				await reach(learner, step, blocks[at]!, buttons.nth(at));
				await learner.use(buttons.nth(at));
			} else {
				await learner.command(await someMachine(learner, lesson), `fault ${fault}`);
			}
			done.faults++;
		} else {
			const { node, text } = command;
			const at = take(
				(block) =>
					how === 'pressed' && block.type === 'command' && block.command.node === node && block.command.text === text
			);
			if (at >= 0) {
				await reach(learner, step, blocks[at]!, buttons.nth(at));
				await learner.press(buttons.nth(at), node, command.typed);
				done.pressed++;
			} else {
				await learner.command(node, await filled(learner, command), command.typed);
				done.typed++;
			}
		}
	}
	return done;
}

/** Waits for a block's card. Cards are found by position, so this also reveals all hidden cards before it. */
async function reach(learner: Learner, { blocks }: Step, block: Block, card: Locator): Promise<void> {
	const turns = blocks.slice(0, blocks.indexOf(block)).filter(({ type }) => type === 'turn');
	for (const index of turns.keys()) {
		const reveal = learner.page.locator('#lesson article .turn .reveal').nth(index);
		await learner.waitFor(reveal);
		if ((await reveal.getAttribute('aria-expanded')) === 'false') await learner.reveal(reveal);
	}
	await learner.waitFor(card);
}

/** Applies a file edit from its card, or writes the file from the terminal if the step has no such card. */
async function change(learner: Learner, step: Step, wanted: FileChange): Promise<void> {
	const { page } = learner;
	const { machine, path, lines } = wanted;
	const cards = step.blocks.filter(({ type }) => type === 'change' || type === 'file');
	const at = cards.findIndex((block) => block.type === 'change' && block.change.lines.join('\n') === lines.join('\n'));
	if (at >= 0) {
		const card = page.locator('#lesson article .file-card .head').nth(at);
		await reach(learner, step, cards[at]!, card);
		await learner.apply(card);
		return;
	}
	let text: string | undefined;
	await learner.until(async () => {
		const read = await page.evaluate(([file, node]) => window.swarmlab.run(`cat ${file}`, { node }), [
			path,
			machine
		] as const);
		text = read.code === 0 ? read.stdout : undefined;
	});
	const applied = applyChange(wanted, text);
	if (applied.is === 'there') return;
	if (applied.is !== 'new') throw new Error(`the change doesn't fit ${path}: ${applied.is}`);
	const encoded = Buffer.from(applied.text).toString('base64');
	await learner.command(machine, `mkdir -p ${posix.dirname(path)}; echo ${encoded} | base64 -d > ${path}`);
}

/** Returns the name of a machine that's powered on. */
async function someMachine(learner: Learner, lesson: Lesson): Promise<string> {
	const { machines } = await snapshotOf(learner);
	return lesson.cluster.machines.find(({ name }) => machines[name]?.up)!.name;
}

/** Matches a join token. It allows line breaks, because a phone's terminal wraps long tokens. */
const JOIN_TOKEN = '^SWMTKN-1-(\\n?\\S){76}';

/** How to find each placeholder's value: a pattern to match in a terminal, and optionally a command that prints the value. */
const READ: Readonly<Record<string, { ask?: string; leader?: boolean; in: string }>> = {
	// Exclude the wrong key that one lesson asks the learner to try.
	'unlock-key': { in: 'SWMKEY-1-(?!AAAA)(\\n?\\S){43}' },
	'worker-token': { ask: 'docker swarm join-token -q worker', leader: true, in: JOIN_TOKEN },
	'manager-token': { ask: 'docker swarm join-token -q manager', leader: true, in: JOIN_TOKEN },
	'cluster-token': { in: '\\b[0-9a-f]{32}\\b' },
	task: { ask: "docker ps --format '{{.Names}}'", in: '^NAME\\.[a-z0-9]+' },
	container: { ask: 'docker ps -q -f name=NAME', in: '^[0-9a-f]{12}$' }
};

/** Fills in a command's placeholders, such as join tokens, with values read from the terminals. */
async function filled(learner: Learner, { node, text }: LessonCommand): Promise<string> {
	const blank = /\{\{ *([a-z-]+)(?: +([\w.-]+))? *\}\}/.exec(text);
	const row = READ[blank?.[1] ?? ''];
	if (!blank || !row) return text;
	const name = blank[2] ?? '';
	const asked = row.leader ? (await snapshotOf(learner)).swarm.leader : node;
	if (row.ask !== undefined) await learner.command(asked, row.ask.replace('NAME', name));
	const wanted = new RegExp(row.in.replace('NAME', name.replace('.', '\\.')), 'gm');
	const machines = Object.keys((await snapshotOf(learner)).machines);
	for (const machine of [asked, ...machines]) {
		const found = (await screen(learner.page, machine)).match(wanted)?.at(-1);
		if (found !== undefined) return text.replace(blank[0], found.replaceAll('\n', ''));
	}
	throw new Error(`nothing on any screen fills in ${blank[0]}`);
}

async function snapshotOf({ page }: Learner): Promise<Snapshot> {
	return (await page.evaluate(() => window.swarmlab.snapshot())) as Snapshot;
}
