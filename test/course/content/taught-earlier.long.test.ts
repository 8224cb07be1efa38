// Tests that everything a project's solution uses has been taught earlier, because learners write a project's commands
// unaided. Hints, solutions and hidden parts of files don't count as teaching. Basic shell commands (cat, sed, mkdir) are
// exempt.
import { expect, test } from 'vitest';
import { applyChange } from '../../../src/core/lesson/files/apply-change.ts';
import type { Block, Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { commandsIn } from '../../../src/site/cheat-sheet/commands.ts';
import { readShell } from '../../../src/site/cheat-sheet/shell-commands.ts';
import { keysIn, NAME, type UsedKey } from '../../../src/site/cheat-sheet/stack-keys.ts';
import { taughtBy } from '../../../src/site/cheat-sheet/taught.ts';
import { COURSE, courseLesson } from '../course.ts';

const ORDER = COURSE.course.chapters.flatMap(({ lessons }) => lessons);
const lessonOf = (id: string): Lesson =>
	courseLesson(COURSE.files.find((file) => file.id === id && file.language === 'en')!);
const WITH_VERB = /^(apt-get|apt-mark|openssl|systemctl|ufw)$/;

/** Lists the commands in a text, plus one "command flag" entry for each flag. */
function commandTerms(text: string): string[] {
	const docker = commandsIn(text)
		.filter(({ topic }) => topic !== 'others')
		.flatMap(({ name, flags }) => [name, ...flags.map((flag) => `${name} ${flag.name}`)]);
	const others = readShell(text).commands.flatMap(([program = '', ...words]) => {
		if (program === 'docker') return words[0]?.startsWith('-') ? [`docker ${words[0]}`] : [];
		if (program === 'ssh') return ['ssh', ...commandTerms(words.slice(1).join(' '))];
		if (commandsIn(program).length === 0) return [];
		const flags = words
			.filter((word) => /^--?[a-z]/i.test(word))
			.flatMap((word) =>
				word.startsWith('--') || program === 'openssl' ? [word] : word.match(/[a-z]/gi)!.map((letter) => `-${letter}`)
			);
		const verbs = WITH_VERB.test(program) ? words.filter((word) => !word.startsWith('-')).slice(0, 1) : [];
		return [program, ...[...verbs, ...flags].map((word) => `${program} ${word}`)];
	});
	return [...docker, ...others];
}

/** Lists the Traefik, registry, driver and daemon settings in a text, with user-chosen names removed. */
function settingTerms(text: string): string[] {
	const found =
		text.match(
			/--(?:providers|entrypoints|certificatesresolvers)[\w.]+|--ct\w+|traefik\.[\w.]+|REGISTRY_\w+|com\.docker[\w.]+|\b(?:encrypted|log-opts|max-size|max-file|nfsvers|no_root_squash)\b/g
		) ?? [];
	return found.map((one) => one.toLowerCase().replace(/(--entrypoints|resolvers|http\.\w+s)\.\w+\./, '$1.NAME.'));
}

const keyTerms = (keys: readonly UsedKey[]): string[] =>
	keys.filter(({ path }) => path.at(-1) !== NAME).map(({ path }) => `key ${path.join('.')}`);

/** Returns the pieces of code that a learner sees in a block. */
function codeIn(block: Block): string[] {
	if (block.type === 'command') return [block.command.text];
	if (block.type === 'output') return [block.text];
	if (block.type === 'file') return [block.file.lines.join('\n')];
	if (block.type === 'change') return [block.change.lines.map((line) => line.slice(1)).join('\n')];
	if (block.type === 'hint' || !('html' in block)) return [];
	return [...block.html.matchAll(/<code[^>]*>(.*?)<\/code>/g)].map(([, code]) =>
		code!.replace(/<[^>]*>/g, '').replace(/&\w+;/g, ' ')
	);
}

function shownBy(lesson: Lesson): string[] {
	const keys = taughtBy(lesson).flatMap((step) => [...step.keys, ...step.keysInUse]);
	const code = lesson.steps.flatMap(({ blocks }) => blocks.flatMap(codeIn));
	const words = new Set(code.flatMap((text) => text.split(/\W+/)));
	return [
		...code.flatMap(commandTerms),
		...code.flatMap(settingTerms),
		...keyTerms(keys.filter(({ path }) => words.has(path.at(-1)!)))
	];
}

function neededBy({ cluster, steps }: Lesson): Set<string> {
	let files = new Map(cluster.files!.map(({ machine, path, text }) => [machine + path, text]));
	const given = new Set(keyTerms([...files.values()].flatMap(keysIn)));
	const terms: string[] = [];
	for (const { solutions } of steps) {
		const results = solutions.map(({ actions }) => {
			const own = new Map(files);
			for (const action of actions) {
				if (action.type === 'command')
					terms.push(
						...commandTerms(action.text),
						...settingTerms(action.text),
						...keyTerms(readShell(action.text).documents.flatMap(keysIn))
					);
				if (action.type !== 'change') continue;
				const name = action.machine + action.path;
				const added = action.lines
					.filter((line) => line.startsWith('+'))
					.map((line) => line.slice(1))
					.join('\n');
				const applied = applyChange(action, own.get(name));
				// If the change doesn't apply, use its added lines. That happens when it recreates a file that a shell command has removed.
				own.set(name, applied.is === 'new' ? applied.text : added);
				terms.push(
					...keyTerms(keysIn(own.get(name)!)),
					...settingTerms(added),
					...(name.endsWith('.sh') ? commandTerms(added) : [])
				);
			}
			return own;
		});
		files = results[0] ?? files;
	}
	return new Set(terms.filter((term) => !given.has(term)));
}

test.each(['ship-project', 'live-project'])('earlier steps show every command, flag and key that %s needs', (id) => {
	const needed = [...neededBy(lessonOf(id))];
	const missingAfter = (ids: string[]): string[] => {
		const shown = new Set(ids.map(lessonOf).flatMap(shownBy));
		return needed.filter((term) => !shown.has(term));
	};
	console.log(`${id}: ${needed.length} commands, flags and keys`);
	expect(missingAfter(ORDER.slice(0, ORDER.indexOf(id)))).toEqual([]);
	expect(missingAfter(['first-swarm'])).toEqual(
		expect.arrayContaining(['docker stack deploy --compose-file', 'key services.NAME.healthcheck'])
	);
});
