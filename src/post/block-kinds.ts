// What a code block is. Its text counts for more than its language, which authors and highlighters choose for the colours.
import { SCRIPT_NAMES } from '../core/lesson/parse/fence-names.ts';
import { isKnownCommand, isLikelyOutput } from './line-kinds.ts';
import { lineStart } from './post-limits.ts';
import { promptHeading, splitAmbiguousPrompt, splitPrompt } from './prompts.ts';

/** Files in these languages often quote commands, so only their first line can make them a block of commands. */
const FILE_LANGUAGE =
	/^(?:ya?ml|json|toml|ini|diff|dockerfile|makefile|nginx|html|markdown|md|mermaid|python|js|javascript)$/;

export const isStackFile = (code: string): boolean => /^services:/m.test(code) && /\b(?:image|build):/.test(code);
export const isDockerfile = (code: string): boolean => /^(?:FROM|ARG) \S+(?: as \S+)?$/i.test(firstLine(code));

/** The first line that isn't empty or a comment. */
const firstLine = (code: string): string =>
	lineStart(code.split('\n').find((line) => /^\s*(?!\/\/)[^#\s]/.test(line)) ?? '').trim();

export function hasCommands(code: string): boolean {
	const first = firstLine(code);
	return (
		code.split('\n').some((line) => splitPrompt(line) ?? splitAmbiguousPrompt(line.trim())) ||
		/^(?:sudo )?docker (?:swarm (?:init|join|leave)|service|stack|node|network)\b/m.test(code) ||
		(isKnownCommand(first) && !isLikelyOutput(first))
	);
}

/** Whether a block is a script or a terminal session. */
export function isShell(code: string, language: string): boolean {
	const first = firstLine(code);
	if (language === 'output') return false;
	if (/^# ?(?:cat|vim?) /.test(code)) return true;
	if (/^(?:version|services):|^FROM /.test(first)) return false;
	if (SCRIPT_NAMES.includes(language)) return true;
	if (!FILE_LANGUAGE.test(language)) return hasCommands(code);
	return (
		Boolean(splitPrompt(first) ?? promptHeading(first) ?? splitAmbiguousPrompt(code.trimStart())) ||
		isKnownCommand(first)
	);
}
