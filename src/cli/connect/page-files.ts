import { usesFiles } from '../../core/lesson/files/start-files.ts';
import type { Lesson, LessonCommand } from '../../core/lesson/lesson-types.ts';
import { textsIn } from '../../languages/all.ts';
import { pageLanguageOf, SOURCE_LANGUAGE } from '../../core/locale/languages.ts';
import { whyNotReal } from '../real/compare.ts';
import type { RealSwarm } from '../real/connect.ts';
import { needsSsh } from '../real/needs-ssh.ts';
import { withRealNames } from '../real/real-play.ts';
import { builtPage } from '../../site/built-page.ts';
import { lessonFiles, withIndex } from '../../site/lesson-files.ts';
import { readLessons } from '../../site/read-lessons.ts';

/** The page's Content-Security-Policy. It blocks other origins, and forbids framing. */
export const POLICY =
	"default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self'; connect-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/**
 * Returns the app's files, with the lessons that can run on real machines.
 * @param paths folders to load lessons from
 * @throws LessonError, InputError
 */
export function pageFiles(
	swarm: RealSwarm,
	paths: readonly string[]
): { files: ReadonlyMap<string, string | Uint8Array>; lessons: Lesson[] } {
	const { lessons, course } = readLessons(paths);
	const real = lessons
		// Skip lessons that use files: this page has no editor, and doesn't copy files to real machines.
		.filter(({ lesson }) => whyNotReal(lesson) === '' && !usesFiles(lesson))
		.map(({ file, lesson }) => ({ file, lesson: forMachines(lesson, swarm) }));
	const { index, shown, files } = lessonFiles(real, course);
	const all = new Map<string, string | Uint8Array>([...builtPage(), ...files]);
	const html = Buffer.from(all.get('index.html')!).toString();
	for (const name of all.keys()) if (name.endsWith('.html') || name === 'files.json') all.delete(name);
	all.set('index.html', connectedPage(withIndex(html, index)));
	// Goals are checked with each lesson's English version, if it has one. The page translates the resulting messages.
	const ids = [...new Set(shown.map(({ id }) => id))];
	const spoken = ids.map((id) => {
		const own = shown.filter((lesson) => lesson.id === id);
		return own.find(({ language }) => language === SOURCE_LANGUAGE) ?? own[0]!;
	});
	return { files: all, lessons: spoken };
}

/** Builds the page from just the scripts, styles and lesson index of index.html, since it needs no simulation. */
function connectedPage(index: string): string {
	const files = index.match(
		/<script type="(?:module" crossorigin|application\/json)[^>]*>[^]*?<\/script>|<link rel="(?:modulepreload|stylesheet|icon)"[^>]*>/g
	);
	return `<!doctype html>
<html lang="en" data-connect>
<head>
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover" />
<meta name="color-scheme" content="light dark" />
<meta name="referrer" content="no-referrer" />
<title>Swarmlab</title>
${(files ?? []).join('\n')}
</head>
<body><div id="app"></div></body>
</html>
`;
}

/**
 * Adapts a lesson to real machines: substitutes their hostnames and addresses, marks the commands that would run on
 * the wrong computer, and removes the note about simulated machines.
 */
function forMachines(lesson: Lesson, swarm: RealSwarm): Lesson {
	const words = new Map<string, string>();
	for (const { name, host } of lesson.cluster.machines) {
		if (!swarm.machines.some((machine) => machine.name === name)) continue;
		// Replace the name before the address, because the address's placeholder contains the name.
		words.set(name, swarm.hostname(name));
		words.set(`${lesson.cluster.network}${host}`, `{{node-address ${name}}}`);
	}
	const real = <T extends { text: string }>(command: T): T => ({
		...command,
		text: withRealNames(command.text, words)
	});
	const guarded = <T extends LessonCommand>(command: T): T => {
		const isLocal = swarm.machines.some(({ name, isShellLocal }) => name === command.node && isShellLocal);
		const refusal =
			isLocal && needsSsh(lesson, command) && textsIn(pageLanguageOf(lesson.language)).connect.needsSsh(command.node);
		return { ...real(command), ...(refusal && { refusal }) };
	};
	const steps = lesson.steps.map((step) => ({
		...step,
		blocks: step.blocks.map((block) => {
			if (block.type !== 'command') return block;
			const card = { ...block, command: guarded(block.command) };
			// Don't ask the learner to write a command that mustn't run here.
			if (card.command.refusal) delete card.turn;
			return card;
		}),
		solutions: step.solutions.map((solution) => ({
			...solution,
			actions: solution.actions.map((action) =>
				action.type === 'command' ? guarded(action) : 'text' in action ? real(action) : action
			)
		}))
	}));
	return {
		...lesson,
		intro: lesson.intro.replace(textsIn(pageLanguageOf(lesson.language)).authoring.simulated, ''),
		steps
	};
}
