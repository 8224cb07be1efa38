import { changeOf, type Edit } from '../files/describe-edit.ts';
import { languageOf, shortPath } from '../files/file-names.ts';
import type { CommandEntry, FaultEntry, SessionLog } from './session-log.ts';
import type { Titles } from './titles.ts';

/** Converts a session to a Markdown transcript of its commands and their output. */
export function markdownOf({ entries }: SessionLog, { title, summary, steps }: Titles): string {
	const blocks = [`# ${textOf(title)}`, ...(summary === '' ? [] : [textOf(summary)])];
	let lines: string[] = [];
	const close = (): void => {
		if (lines.length > 0) blocks.push(fenced(lines.join('\n')));
		lines = [];
	};
	entries.forEach((entry, i) => {
		if (entry.type === 'command' || entry.type === 'fault') {
			lines.push(shown(entry));
			return;
		}
		close();
		if (entry.type === 'file') {
			blocks.push(...savedFile(entry.edit));
			return;
		}
		// Skip steps in which the learner did nothing.
		if ((entries[i + 1]?.type ?? 'step') === 'step') return;
		const step = steps[entry.step];
		blocks.push(`## ${textOf(step?.title ?? entry.step)}`);
		if (step && step.goals.length > 0) blocks.push(step.goals.map((goal) => `- ${textOf(goal)}`).join('\n'));
	});
	close();
	return `${blocks.join('\n\n')}\n`;
}

/** Renders a saved file: the full text if the file is new, or else a diff. */
function savedFile(edit: Edit): string[] {
	const change = edit.before ? changeOf(edit) : undefined;
	const name = textOf(`\`${shortPath(edit.path)}\` on ${edit.machine}:`);
	return [name, change ? fenced(change.lines.join('\n'), 'diff') : fenced(edit.text.trimEnd(), languageOf(edit.path))];
}

function shown(entry: CommandEntry | FaultEntry): string {
	if (entry.type === 'fault') return `# fault ${entry.text}`;
	const { machine, line, output, code } = entry;
	const end = code === undefined ? ['…'] : code === 0 ? [] : [`# exit ${code}`];
	return [`${machine}$ ${line.replaceAll('\n', '\n> ')}`, ...(output === '' ? [] : [output]), ...end].join('\n');
}

/** Wraps text in a code fence that is longer than any run of backticks in the text. */
function fenced(text: string, language = 'console'): string {
	const longest = Math.max(2, ...[...text.matchAll(/`+/g)].map(([ticks]) => ticks.length));
	const fence = '`'.repeat(longest + 1);
	return `${fence}${language}\n${text}\n${fence}`;
}

/** Escapes Markdown syntax in a text, but leaves code spans intact. */
function textOf(text: string): string {
	return text
		.replace(/\s+/g, ' ')
		.trim()
		.split(/(`[^`]+`)/)
		.map((part, i) => (i % 2 === 1 ? part : part.replace(/[\\`*_[\]<>&#|~]/g, '\\$&')))
		.join('');
}
