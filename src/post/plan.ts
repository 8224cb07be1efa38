// Derives a cluster and runnable blocks from a post's text. docs/reference/posts.md has the rules for authors.
import { withEarlierMachines } from './earlier-machines.ts';
import { baseName } from './file-names.ts';
import { HintReader, splitHintComments } from './hints.ts';
import { followLogins } from './logins.ts';
import { findMachines, withRemainingAddresses } from './machines.ts';
import { Placement } from './placement.ts';
import { normalizeText } from './plain-text.ts';
import { lineStart, POST_LIMITS } from './post-limits.ts';
import type { HintProblem, PostAction, PostBlock, PostCluster, PostPart, PostPlan } from './post-types.ts';
import { readSteps } from './read-steps.ts';
import { commandSteps, isRunByHint, withoutGeneralForms, type SourceBlock, type Step } from './steps.ts';
import { NEEDS_SWARM } from './swarm-commands.ts';
import { withOwnAddress, withWholeTokens } from './values.ts';

/**
 * @param earlier the cluster of the series that this page continues. Machines that it lacks begin outside the swarm.
 * @param isInSeries true if later pages may follow. If this one doesn't use a swarm, it leaves forming it to them.
 */
export function planPost(parts: readonly PostPart[], earlier?: PostCluster, isInSeries = false): PostPlan {
	const hints = new HintReader();
	const { sources, text } = readParts(parts, hints);
	const steps = withoutGeneralForms(followLogins(readSteps(sources)));
	const found = findMachines(steps, text, hints.machines);
	const commands = commandSteps(steps);
	const usesSwarm = commands.some(({ summary }) => NEEDS_SWARM.test(summary) || summary.includes('docker swarm '));
	const isFormedElsewhere = earlier !== undefined || (isInSeries && !usesSwarm);
	const placement = new Placement(
		commands,
		earlier ? withEarlierMachines(found, earlier) : found,
		text,
		isFormedElsewhere
	);
	const blocks: PostBlock[] = [];
	let setup: [SourceBlock, PostAction[]][] = [];
	const planned = actionsByBlock(steps, placement);
	for (const [source, actions] of planned) {
		if (source.hints.setup) setup.push([source, actions]);
		else {
			blocks.push({
				part: source.part,
				actions,
				setup: setup.flatMap(([, hidden]) => hidden),
				mayFail: source.hints.fails ?? false
			});
			setup = [];
		}
	}
	blocks[0]?.setup.unshift(...placement.setup);
	const empty = sources.filter((source) => isRunByHint(source.hints) && !source.hints.skip && !planned.has(source));
	const unused = [...empty, ...setup.map(([source]) => source)].map((source): HintProblem => ({
		part: source.part,
		kind: 'no-block',
		hint: Object.keys(source.hints)[0]!
	}));
	const problems = [...hints.finish(), ...unused];
	if (placement.hasTooMany) problems.push({ part: 0, kind: 'too-many', hint: 'machines' });
	const known = earlier?.machines ?? [];
	const added = withRemainingAddresses(placement.machines, text).slice(known.length);
	return {
		cluster: { machines: [...known, ...added], isFormed: earlier?.isFormed ?? placement.isFormed },
		blocks,
		problems: problems.sort((a, b) => a.part - b.part)
	};
}

/**
 * Returns a copy of the block that runs on the given machine. An action that was repeated on several machines runs only
 * once.
 */
export function onMachine(block: PostBlock, machine: string): PostBlock {
	const actions: PostAction[] = [];
	for (const [i, action] of block.actions.entries()) {
		const moved = {
			...action,
			machine,
			text: action.type === 'file' ? action.text : withOwnAddress(action.text, machine)
		};
		if (moved.type === 'command') moved.isChosen = true;
		const isCopy = block.actions[i - 1]?.machine !== action.machine && effectOf(moved) === effectOf(actions.at(-1));
		if (!isCopy) actions.push(moved);
	}
	return { ...block, actions };
}

/** Describes what an action does, without the facts that differ from machine to machine. */
const effectOf = (action: PostAction | undefined): string => JSON.stringify(action ?? {}, ['name', 'text', 'typed']);

/**
 * Returns the code blocks with their hints, and the text to search for machine names. Each `setup:` hint becomes a
 * separate block.
 */
function readParts(parts: readonly PostPart[], hints: HintReader): { sources: SourceBlock[]; text: string } {
	const sources: SourceBlock[] = [];
	const texts: string[] = [];
	let lead = '';
	const readHint = (hint: string, part: number): void => {
		const code = hints.read(hint, part);
		if (code) sources.push({ part, code, language: '', title: '', lead: '', hints: { setup: true, run: true } });
	};
	for (const [i, part] of parts.entries()) {
		const text = normalizeText(part.text);
		if (part.type === 'code') {
			const { code, hints: comments } = splitHintComments(withWholeTokens(text));
			for (const comment of comments) readHint(comment, i);
			const own = hints.take();
			sources.push({
				part: i,
				code,
				language: part.language.toLowerCase(),
				title: part.title,
				lead: own.setup ? '' : lead,
				hints: own
			});
			if (!own.skip) texts.push(code);
			if (!own.setup) lead = '';
		} else if (part.type === 'hint') readHint(text, i);
		else {
			lead = text.trim().slice(-POST_LIMITS.lead);
			texts.push(text.replace(/\. |。/g, '\n'));
		}
	}
	return { sources, text: texts.join('\n').split('\n').map(lineStart).join('\n') };
}

function actionsByBlock(steps: readonly Step[], placement: Placement): Map<SourceBlock, PostAction[]> {
	const actions = steps.map((step): PostAction[] => (step.type === 'command' ? placement.place(step) : []));
	// Save each file on the machine of the next command that mentions it, falling back to the next command.
	const machinesByWord = new Map<string, string[]>();
	let next = [placement.machines[0]!.name];
	for (const [i, step] of [...steps.entries()].reverse()) {
		if (step.type === 'command') {
			next = actions[i]!.map(({ machine }) => machine);
			for (const word of step.summary.split(/[^\w.-]+/)) machinesByWord.set(word, next);
		} else {
			const stated = placement.stated(step).map(({ name }) => name);
			const machines = stated.length > 0 ? stated : (machinesByWord.get(baseName(step.name)) ?? next);
			actions[i] = machines.map((machine) => ({ type: 'file', machine, name: step.name, text: step.text }));
		}
	}
	const blocks = new Map<SourceBlock, PostAction[]>(steps.map(({ block }) => [block, []]));
	for (const [i, { block }] of steps.entries()) blocks.get(block)!.push(...actions[i]!);
	return blocks;
}
