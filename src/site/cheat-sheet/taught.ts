import { applyChange } from '../../core/lesson/files/apply-change.ts';
import { shortPath } from '../../core/lesson/files/file-names.ts';
import { keyOf, parseLine } from '../../core/lesson/files/find-lines.ts';
import { commandsOf, solutionOf, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import type { FileLocation } from '../../core/world/file-inputs.ts';
import { commandsIn, type UsedCommand } from './commands.ts';
import { readShell } from './shell-commands.ts';
import { keysIn, type UsedKey } from './stack-keys.ts';

/** The commands and stack keys that a step teaches. */
export interface Taught {
	commands: UsedCommand[];
	/** The keys that the step adds, changes, shows or mentions. */
	keys: UsedKey[];
	/** All keys in the files that the step uses. */
	keysInUse: UsedKey[];
}

/** Returns the commands and keys that each step teaches, based on its text and its solution. */
export function taughtBy(lesson: Lesson): Taught[] {
	const files = new Map((lesson.cluster.files ?? []).map((file) => [nameOf(file), file.text]));
	const steps = lesson.steps.map((step) => taughtIn(step, files));
	return steps.map(({ commands, keys, keysInUse, added }, i) => {
		// Omit a key that the next step removes again, because it was a deliberate mistake.
		const isKept = (key: UsedKey): boolean => !(added.has(pathOf(key)) && steps[i + 1]?.removed.has(pathOf(key)));
		return { commands, keys: keys.filter(isKept), keysInUse: keysInUse.filter(isKept) };
	});
}

/** The key paths that a step's solution adds to or removes from stack files. */
interface Edits {
	added: Set<string>;
	removed: Set<string>;
}

const pathOf = ({ path }: UsedKey): string => path.join('.');

const nameOf = ({ machine, path }: FileLocation): string => `${machine}:${path}`;
const isScript = (name: string, text: string): boolean => name.endsWith('.sh') || /^#!.*\b(ba)?sh\b/.test(text);

/** @param files the file contents before the step; updated in place with the solution's changes */
function taughtIn(step: Step, files: Map<string, string>): Taught & Edits {
	const typed = [...commandsOf(step), ...solutionOf(step).filter((action) => action.type === 'command')];
	const commands = typed.flatMap(({ text }) => commandsIn(text));
	const keys = typed.flatMap(({ text }) => readShell(text).documents.flatMap(keysIn));
	const inUse = new Set<string>();
	const edits: Edits = { added: new Set(), removed: new Set() };
	const run = typed.map(({ node, text }) => ({ node, text }));

	for (const { file } of step.blocks.filter((block) => block.type === 'file')) {
		const name = nameOf(file);
		const text = files.get(name) ?? '';
		const shown = new Set(file.lines.map((line) => keyOf(parseLine(line.replace(/^\s*- /, '')))));
		keys.push(...keysIn(text).filter(({ path }) => shown.has(path.at(-1))));
		if (isScript(name, text)) {
			const script = file.lines.join('\n') || text;
			commands.push(...commandsIn(script));
			run.push({ node: file.machine, text: script });
		}
		inUse.add(name);
	}

	for (const change of solutionOf(step).filter((action) => action.type === 'change')) {
		const name = nameOf(change);
		const before = keysIn(files.get(name) ?? '');
		const applied = applyChange(change, files.get(name));
		if (applied.is !== 'new') continue;
		files.set(name, applied.text);
		const after = keysIn(applied.text);
		keys.push(...changedKeys(before, after));
		for (const path of pathsOnlyIn(after, before)) edits.added.add(path);
		for (const path of pathsOnlyIn(before, after)) edits.removed.add(path);
		const added = change.lines.flatMap((line) => (line.startsWith('+') ? [line.slice(1)] : []));
		if (isScript(name, applied.text)) commands.push(...commandsIn(added.join('\n')));
		inUse.add(name);
	}

	for (const { node, text } of run) {
		const words = readShell(text).commands.flatMap((all) => all.map((word) => word.replace(/^(-.*=|\.\/)/, '')));
		for (const name of files.keys())
			if (name.startsWith(`${node}:`) && words.includes(shortPath(name.slice(node.length + 1)))) inUse.add(name);
	}

	const keysInUse = [...inUse].flatMap((name) => keysIn(files.get(name) ?? ''));
	const prose = step.blocks.flatMap((block) => (block.type === 'html' ? [block.html] : [])).join('');
	const named = new Set([...prose.matchAll(/<code>([\w.]+)[:<]/g)].flatMap(([, code]) => code!.split('.')));
	keys.push(...keysInUse.filter(({ path }) => named.has(path.at(-1)!)));
	return { commands, keys, keysInUse, ...edits };
}

/** Returns the new and changed keys, and their top-level sections such as `networks`. */
function changedKeys(before: readonly UsedKey[], after: readonly UsedKey[]): UsedKey[] {
	const known = new Set(before.flatMap((key) => [pathOf(key), JSON.stringify(key)]));
	const changed = after.filter((key) => !known.has(key.value === undefined ? pathOf(key) : JSON.stringify(key)));
	// Exclude the `services` section itself, because every stack file has it.
	const sections = new Set(changed.map(({ path }) => path[0]).filter((name) => name !== 'services'));
	return [...after.filter((key) => sections.has(pathOf(key))), ...changed];
}

function pathsOnlyIn(keys: readonly UsedKey[], others: readonly UsedKey[]): string[] {
	const known = new Set(others.map(pathOf));
	return keys.map(pathOf).filter((path) => !known.has(path));
}
