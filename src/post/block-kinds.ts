// Classifies code blocks. The content matters more than the declared language, which is often chosen just for its
// highlighting.
import { SCRIPT_NAMES } from '../core/lesson/parse/fence-names.ts';
import { isKnownCommand, isLikelyOutput } from './line-kinds.ts';
import { lineStart } from './post-limits.ts';
import { promptHeading, splitAmbiguousPrompt, splitPrompt } from './prompts.ts';

/**
 * Languages whose files often contain commands. Such a block only counts as shell input if it starts with a command or
 * prompt.
 */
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

/** Returns true if a block is a shell script or a terminal transcript. */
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
