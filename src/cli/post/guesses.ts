// Lists what Swarmlab has guessed about a post, and what it has left unused.
import { hasCommands, isStackFile } from '../../post/block-kinds.ts';
import { baseName, editedFile, namesInLead } from '../../post/file-names.ts';
import { countOf } from '../../post/machine-facts.ts';
import { mentions } from '../../post/plain-text.ts';
import type { PostMachine } from '../../post/post-types.ts';
import { isForManager, MANAGES_MACHINES, summaryOf } from '../../post/swarm-commands.ts';
import type { Problem } from './outcomes.ts';
import { inlineCommands, suggest, type Outline, type Section, type Suggestion } from './outline.ts';

export interface Unused {
	kind: 'inline' | 'block' | 'file' | 'skipped' | 'shortened';
	line: number | undefined;
	/** The command, or the file's name. */
	text: string;
}

export const machinesHint = (machines: readonly Pick<PostMachine, 'name' | 'address'>[]): string =>
	['machines', ...machines.map(({ name, address }) => (address ? `${name}=${address}` : name))].join(' ');

/** Returns a `machines` hint with more managers, if the text counts more machines than the cluster has. */
export function countedMachines({ prose, machines, hasMachinesHint }: Outline): string | undefined {
	const text = prose.map((part) => part.text).join('\n');
	const managers = countOf('manager|管理节点', text);
	const wanted = (managers ?? 0) + (countOf('worker|工作节点', text) ?? 0);
	if (hasMachinesHint || !managers || wanted <= machines.length) return undefined;
	const added = Array.from({ length: wanted }, (_, i) => ({ name: `manager${i + 2}` }))
		.filter(({ name }) => !machines.some((one) => one.name === name))
		.slice(0, wanted - machines.length);
	return machinesHint([machines[0]!, ...added, ...machines.slice(1)]);
}

/** Returns the hints that would state the guesses. A later page of a series takes its machines from the earlier ones. */
export function guessesIn(outline: Outline, isLaterPage: boolean): Suggestion[] {
	const { machines, hasMachinesHint } = outline;
	const sections = outline.sections.filter(({ block }) => block.actions.length > 0);
	if (sections.length === 0) return [];
	return [
		...(hasMachinesHint || isLaterPage ? [] : [suggest(machinesHint(machines), sections[0]!)]),
		...sections.flatMap((section) => {
			const hints = [guessedName(section), machines.length > 1 && guessedPlace(section)].filter(Boolean);
			return hints.length > 0 ? suggest(hints.join('; '), section) : [];
		})
	];
}

function guessedName({ block, code, hints }: Section): string | undefined {
	const actions = block.actions.filter(({ isSetup }) => !isSetup);
	const [file] = actions;
	if (hints.file || file?.type !== 'file' || actions.some(({ type }) => type !== 'file')) return undefined;
	return `${code.title} ${block.firstLine}`.includes(file.name) ? undefined : `file ${file.name}`;
}

/**
 * Returns the `on` hint for the machines that were guessed for a block. Commands for a manager get none, because any
 * manager will do. Neither do files, which are saved where they're used.
 */
function guessedPlace({ block, code, hints }: Section): string | undefined {
	const commands = block.actions.filter(
		({ type, isSetup, remark, text }) => type === 'command' && !isSetup && !remark && !MANAGES_MACHINES.test(text)
	);
	// Play with Docker's `.term2` names the machine, as a hint does.
	if (hints.on || /^term\d$/.test(code.language) || commands.every(({ text }) => isForManager(summaryOf(text))))
		return undefined;
	if (commands.some(({ doubt }) => doubt?.isElsewhere)) return undefined;
	const names = [...new Set(commands.map(({ ranOn, machine }) => ranOn ?? machine))];
	if (names.every((name) => mentions(`${code.title} ${code.text}`, name))) return undefined;
	// The hint runs the whole block on each machine, so it can't describe a block whose commands run in different places.
	const countOn = (name: string): number => commands.filter((one) => (one.ranOn ?? one.machine) === name).length;
	const texts = new Set(commands.map(({ text }) => text.replace(/\{\{[^{}]*\}\}/g, '')));
	return names.every((name) => countOn(name) >= texts.size) ? `on ${names.join(' ')}` : undefined;
}

/** Returns the name of a section's stack file, if no later command uses that file. */
export function undeployedFile(section: Section, sections: readonly Section[]): string | undefined {
	const file = section.block.actions.find(({ type, text }) => type === 'file' && isStackFile(text));
	if (file?.type !== 'file') return undefined;
	const name = baseName(file.name);
	const isUsed = sections
		.slice(sections.indexOf(section))
		.flatMap(({ block }) => block.actions.flatMap(({ type, text }) => (type === 'command' ? summaryOf(text) : [])))
		.some(
			(command) =>
				/stack (?:deploy|up)|docker[ -]compose /.test(command) &&
				(command.split(/[^\w.-]+/).includes(name) || (name.includes('compose.y') && !/\.ya?ml/.test(command)))
		);
	return isUsed ? undefined : file.name;
}

/** Finds the stack files that got their name from a deploy, although the text gives them another. Readers follow the text. */
export function misnamedFiles({ sections }: Outline): Problem[] {
	return sections.flatMap((section): Problem | [] => {
		const { block, prose } = section;
		const file = block.actions.find(({ type, text }) => type === 'file' && isStackFile(text));
		const names = namesInLead(prose.at(-1)?.text.trim() ?? '').filter((name) => /\.ya?ml$/.test(name));
		if (file?.type !== 'file' || !guessedName(section) || names.length === 0) return [];
		if (names.some((name) => baseName(name) === baseName(file.name))) return [];
		const message = `the text calls this file ${names[0]}, but the post deploys ${file.name}`;
		return { kind: 'file', line: block.line, message, advice: 'Use the same name in both places.' };
	});
}

export function unusedIn({ sections, prose }: Outline): Unused[] {
	const inline = inlineCommands(prose)
		.filter(({ text, isInstruction }) => isInstruction && !editedFile(text))
		.filter(({ text }) => !sections.some(({ block }) => block.actions.some((one) => one.text.includes(text))))
		.map(({ line, text }): Unused => ({ kind: 'inline', line, text }));
	const inBlocks = sections.flatMap((section): Unused[] => {
		const { line, firstLine, actions } = section.block;
		if (actions.length === 0)
			return !section.hints.skip && !section.hints.setup && hasCommands(firstLine) && !isLoginOrEditor(firstLine)
				? [{ kind: 'block', line, text: firstLine }]
				: [];
		const name = undeployedFile(section, sections);
		return [
			...(name ? [{ kind: 'file', line, text: name } as const] : []),
			...actions.flatMap(({ line: at, text, remark, shortened }): Unused[] => {
				if (remark && remark !== 'already' && remark !== 'shown') return [{ kind: 'skipped', line: at, text }];
				return shortened ? [{ kind: 'shortened', line: at, text: shortened }] : [];
			})
		];
	});
	// A command that was meant for several machines is listed once.
	const distinct = new Map([...inline, ...inBlocks].map((one) => [`${one.line} ${one.text}`, one]));
	return [...distinct.values()].sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
}

/** True for the commands that have no button because they choose the next block's machine or name its file. */
const isLoginOrEditor = (line: string): boolean => /(?:^| )(?:ssh|exit|nano|vim?|cat|multipass shell)\b/.test(line);
