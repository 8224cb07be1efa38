import type { CheatSheet, SheetCommand, SheetStep, Topic } from '../../app/catalog/cheat-sheet.ts';
import { atLeast } from '../../core/era/era.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { TOPICS } from './commands.ts';
import { KeyTree } from './key-tree.ts';
import { taughtBy } from './taught.ts';

/** True if a lesson applies to modern Docker. Docker 1.12 and standalone Swarm worked differently. */
const isCurrent = ({ era, cluster }: Lesson): boolean => atLeast(era, '19.03') && cluster.classic === undefined;

/**
 * Collects the commands, flags and stack keys of the lessons, each with the first step that teaches it.
 * @param lessons in the course's order, all in the same language
 */
export function cheatSheet(lessons: readonly Lesson[]): CheatSheet {
	const steps = lessons.flatMap((lesson, l) =>
		(isCurrent(lesson) ? taughtBy(lesson) : []).map((taught, s) => {
			const { id, title } = lesson.steps[s]!;
			const at: SheetStep = { lesson: lesson.id, step: id, title, reference: `${l + 1}.${s + 1}` };
			return { ...taught, at };
		})
	);

	const commands = new Map<string, { topic: Topic; command: SheetCommand }>();
	for (const { at, commands: used } of steps) {
		for (const { topic, flags, ...rest } of used) {
			if (!commands.has(rest.name)) commands.set(rest.name, { topic, command: { ...rest, flags: [], at } });
			const known = commands.get(rest.name)!.command.flags;
			for (const flag of flags) if (!known.some(({ name }) => name === flag.name)) known.push({ ...flag, at });
		}
	}
	const topics = (Object.keys(TOPICS) as Topic[]).flatMap((id) => {
		const own = [...commands.values()].flatMap(({ topic, command }) => (topic === id ? [command] : []));
		const group = ({ name }: SheetCommand): number => TOPICS[id].indexOf(name.split(' ')[1] ?? '');
		for (const { flags } of own) flags.sort((a, b) => (a.name < b.name ? -1 : 1));
		return own.length > 0 ? [{ id, commands: own.sort((a, b) => group(a) - group(b)) }] : [];
	});

	const tree = new KeyTree();
	for (const { keysInUse } of steps) for (const key of keysInUse) tree.place(key);
	for (const { at, keys } of steps) for (const key of keys) tree.teach(key, at);
	// Attribute keys that no step teaches to the first step that uses them.
	for (const { at, keysInUse } of steps) for (const key of keysInUse) tree.teach(key, at);
	const keys = tree.lines();

	const entries = [...topics.flatMap((topic) => topic.commands).flatMap((one) => [one, ...one.flags]), ...keys];
	const linked = new Set(entries.map(({ at }) => at?.lesson));
	return {
		topics,
		keys,
		lessons: lessons.map(({ id, title }, i) => ({ id, number: i + 1, title })).filter(({ id }) => linked.has(id))
	};
}
