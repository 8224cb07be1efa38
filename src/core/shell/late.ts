import { Late } from '../sim/late.ts';
import type { Process } from '../sim/process.ts';
import type { assign, assignElements, traceAssignments, valueOf } from './assignment.ts';
import type { moreBuiltins } from './builtins/more.ts';
import type { complete } from './completion.ts';
import type { runCompound } from './compound.ts';
import type { expandString, expandText, expandWords, quoteForShell } from './expand.ts';
import type { endOfFileMessage, parseCommands, Parsed } from './parse.ts';
import { plainCommands } from './plain-command.ts';
import type { applyRedirects, applyRedirectsForGood } from './redirect.ts';
import type { runNode } from './run.ts';

/** What a shell needs for commands of plain words: `plain-shell.ts`. */
export interface PlainShell {
	readonly complete: typeof complete;
	readonly runNode: typeof runNode;
}
export const plainShell = new Late<PlainShell>('the shell');

/** The rest of bash's language, and most builtins: `language.ts`. */
export interface ShellLanguage {
	readonly applyRedirects: typeof applyRedirects;
	readonly applyRedirectsForGood: typeof applyRedirectsForGood;
	readonly assign: typeof assign;
	readonly assignElements: typeof assignElements;
	readonly endOfFileMessage: typeof endOfFileMessage;
	readonly expandString: typeof expandString;
	readonly expandText: typeof expandText;
	readonly expandWords: typeof expandWords;
	readonly moreBuiltins: typeof moreBuiltins;
	readonly parseCommands: typeof parseCommands;
	readonly quoteForShell: typeof quoteForShell;
	readonly runCompound: typeof runCompound;
	readonly traceAssignments: typeof traceAssignments;
	readonly valueOf: typeof valueOf;
}
export const shellLanguage = new Late<ShellLanguage>('the shell');

/** Parses complete commands; says whether more lines are needed, or which token bash would not take. */
export function* parsed(source: string): Process<Parsed> {
	return plainCommands(source) ?? (yield* shellLanguage.load()).parseCommands(source);
}
