// Extracts a code block's commands, before they're assigned to machines.
import { SCRIPT_NAMES } from '../core/lesson/parse/fence-names.ts';
import type { BlockHints } from './hints.ts';
import { isKnownCommand } from './line-kinds.ts';
import { POST_LIMITS } from './post-limits.ts';
import { startsWithInnerPrompt, type PromptedLine } from './prompts.ts';
import { isThingPlaceholder, referencesIn, withValue } from './references.ts';
import { INIT, JOIN, summaryOf } from './swarm-commands.ts';
import { readTranscript } from './transcript.ts';
import { withoutAddressPlaceholders } from './values.ts';

export interface CommandStep {
	type: 'command';
	text: string;
	/** A shortened, single-line form of the command, used for pattern matching (see `summaryOf`). */
	summary: string;
	prompt: string;
	/** The machine in the prompt or the last login, or ''. */
	node: string;
	output: string;
	typed?: string[];
	/** Text that describes the command: its trailing comment, the comment above it, or the paragraph above the block. */
	lead: string;
	block: SourceBlock;
}

export interface FileStep {
	type: 'file';
	/** The file name, or '' for a stack file that will be named after a later `docker stack deploy`. */
	name: string;
	text: string;
	node: string;
	/** True if the name is only a guess from the prose, which a later `docker stack deploy` can override. */
	isTentative?: boolean;
	block: SourceBlock;
}

export type Step = CommandStep | FileStep;

export interface SourceBlock {
	part: number;
	code: string;
	language: string;
	title: string;
	/** The end of the paragraph right above the block, or ''. */
	lead: string;
	hints: BlockHints;
}

export const OPENS_SHELL =
	/docker (?:container )?(?:exec|run) (?!.*-d(?:etach)?\b)(?=.*-(?:it|ti|i -t)\b).*(?<!\.)\b(?:ba|a|z)?sh$/;
/** Matches commands that containers rarely have, so a post that runs them has left the container's shell. */
const FOR_MACHINE = /^(?:sudo|ssh|systemctl|docker)\b/;
const SAYS_INSIDE = /\b(?:in|inside|within) (?:the|this|that|its) (?:[\w-]+ )?(?:container|shell)\b|容器[内里中]/i;
const SAYS_OUTSIDE = /\b(?:exit|leave|outside|host|another|second|new)\b|退出|宿主|另/i;
const USAGE =
	/\s\[(?:[A-Z]{3}|options|flags|--?[a-z]|\w+\||\p{Script=Han})|\s\(\w+\|\w+\)|^[a-z ]+：|\s(?:COMMAND|SERVICE|NODE)(?: |$)/u;
/** Matches what only a synopsis has: `[OPTIONS]`, or an operand that can be repeated, such as `[STACK...]`. */
const SYNOPSIS =
	/^(?:sudo )?docker [^"']*?\s(?:\[(?:OPTIONS|options|flags)\]|\[[a-zA-Z<][\w<>=:|-]* ?(?:\]?\.{3}|\]?…))/;
const PLACEHOLDER = /<\p{L}[\p{L}\d _/:|.-]*(?<! )>/u;
/**
 * Matches a plausible command: a lower-case program with arguments, or an assignment. Rejects punctuation that's
 * typical of source code and logs.
 */
const PLAIN_COMMAND = /^(?:[a-z][a-z\d-]*(?: (?![=:|]|(?:the|is|to|not) )\S+)+|\w+=\S+)(?<![;{:,]|\w\.)$/;

export const commandSteps = (steps: readonly Step[]): CommandStep[] => steps.filter((step) => step.type === 'command');

export const isRunByHint = ({ run, setup, on, fails }: BlockHints): boolean => Boolean(run ?? setup ?? on ?? fails);

/**
 * Returns a block's commands, or [] if it only contains output or usage syntax.
 * @param shell the last command that opened a shell in a container
 */
export function readCommands(block: SourceBlock, shell: CommandStep | undefined): CommandStep[] {
	const isScript = isRunByHint(block.hints);
	const commands = stepsIn(block.code, block, shell).filter(
		({ summary }) => block.hints.run ?? !SYNOPSIS.test(summary)
	);
	if (!isScript) return commands.some(isLikelyCommand) && !commands.every(isUsage) ? commands : [];
	// If the author marked Docker's output as runnable, run the join command that it contains.
	const offer = block.code.indexOf('docker swarm join ');
	return commands.length === 0 && offer >= 0 ? stepsIn(block.code.slice(offer), block, shell).slice(0, 1) : commands;
}

function stepsIn(code: string, block: SourceBlock, shell: CommandStep | undefined): CommandStep[] {
	const steps: CommandStep[] = [];
	let lead = block.lead;
	let opener: CommandStep | undefined;
	const entries = readTranscript(code, { shell, isScript: isRunByHint(block.hints) });
	const lastExit = entries.findLastIndex(({ text }) => text === 'exit');
	// A block with a container's own prompt shows where the shell ends. Otherwise, the prompts may look alike.
	const mayLookAlike = !code.split('\n').some(startsWithInnerPrompt);
	for (const [i, entry] of entries.entries()) {
		if (entry.type === 'text') {
			lead = entry.text.trim().slice(-POST_LIMITS.lead);
			continue;
		}
		const summary = summaryOf(entry.text);
		const isInside =
			opener &&
			(i <= lastExit ||
				(!entry.node && (!entry.prompt || entry.prompt !== opener.prompt)) ||
				(mayLookAlike && !FOR_MACHINE.test(summary) && (!entry.node || isContainerPrompt(entry, opener))));
		if (opener && isInside && !/^(?:sudo )?docker/.test(summary)) {
			(opener.typed ??= []).push(entry.text);
			if (summary === 'exit') opener = undefined;
			continue;
		}
		const comment = /\s(#.*)/.exec(entry.text.slice(0, POST_LIMITS.commandStart))?.[1];
		steps.push({ ...entry, summary, lead: comment ?? lead, block });
		opener = OPENS_SHELL.test(summary) && !entry.typed ? steps.at(-1) : undefined;
	}
	return steps;
}

/** Returns true for a prompt such as `root@web:/#`. A container's shell has another host name, and doesn't begin in `~`. */
const isContainerPrompt = ({ prompt, node }: PromptedLine, opener: CommandStep): boolean =>
	node !== opener.node && /^[^@]*@[^: ]*[: ]\/\S*#$/.test(prompt);

/**
 * Returns a block's commands, with those that belong in an open shell typed into it. The shell is opened again, because
 * each block runs by itself.
 * @param shell the command right before the block, which has opened a shell in a container
 */
export function continuedIn(shell: CommandStep, commands: CommandStep[]): CommandStep[] {
	const [first] = commands;
	// A container with a name can't be run twice.
	if (!first || shell.typed?.includes('exit') || shell.summary.includes('--name')) return commands;
	const { block } = first;
	const isAnnounced = SAYS_INSIDE.test(block.lead) && !SAYS_OUTSIDE.test(block.lead);
	const exit = commands.findIndex(({ summary }) => summary === 'exit');
	const end = commands.findIndex(
		(one, i) =>
			(exit >= 0 && i > exit) ||
			FOR_MACHINE.test(one.summary) ||
			!(one.node ? isContainerPrompt(one, shell) : isAnnounced || exit > 0)
	);
	const inside = commands.slice(0, end < 0 ? undefined : end);
	if (inside.length === 0 || block.hints.on) return commands;
	return [{ ...shell, output: '', typed: inside.map(({ text }) => text), block }, ...commands.slice(inside.length)];
}

const isLikelyCommand = ({ prompt, summary, block, text }: CommandStep): boolean =>
	prompt !== '' ||
	isKnownCommand(summary) ||
	(SCRIPT_NAMES.includes(block.language) && PLAIN_COMMAND.test(summary) && block.code.trimEnd().endsWith(text));

/**
 * Drops a command's general form, such as `docker service rm <SERVICE>`, if the next command is
 * its example. Running both would do the thing twice.
 */
export function withoutGeneralForms(steps: readonly Step[]): Step[] {
	const hasPlaceholder = ({ summary }: CommandStep): boolean =>
		referencesIn(summary).some(({ written }) => isThingPlaceholder(written));
	const verbOf = ({ summary }: CommandStep): string | undefined =>
		/docker (?:(?:container|node|service|stack|network|secret|config) )?\w+(?: --[\w-]+)?/.exec(summary)?.[0];
	return steps.filter((step, i) => {
		const next = steps[i + 1];
		if (step.type !== 'command' || next?.type !== 'command' || isRunByHint(step.block.hints)) return true;
		if (/ (?:exec|inspect|logs|ps)\b/.test(verbOf(step) ?? '')) return true;
		return verbOf(step) !== verbOf(next) || !hasPlaceholder(step) || hasPlaceholder(next);
	});
}

function isUsage({ summary }: CommandStep): boolean {
	if (JOIN.test(summary) || INIT.test(summary)) return /\[(?:options|flags|选项)|swarm join$/i.test(summary);
	if (/\| ?(?:sudo )?docker swarm unlock/.test(summary)) return false;
	const filled = referencesIn(summary).reduce((text, { written }) => withValue(text, written, 'x'), summary);
	const unquoted = withoutAddressPlaceholders(filled).replace(/"[^"]*"|'[^']*'/g, '');
	return USAGE.test(unquoted) || (PLACEHOLDER.test(unquoted) && !summary.includes('swarm join'));
}
