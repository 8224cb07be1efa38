/** Prompts are only looked for within this many characters at the start of a line. */
const MAX_LENGTH = 160;

/**
 * The prompts of common shells, without a conda or venv prefix. Unlike the patterns in post/prompts.ts, these see every
 * line that's typed, so none may match a command or a comment. That's why `# ` alone is missing.
 */
const FORMS = [
	// root@mgr1:~#, pi@pi6:~ $, root@mgr1 $, [root@mgr1 ~]#, me@laptop app %
	/\[[\w.-]+@[^\]]+\] ?[$#]/,
	/[\w.-]+@[\w.-]+(?::[^\s$#]*| [^\s$#%]+)?(?: \([\w/.-]+\))? ?[$#%]/,
	// mgr1$, bash-5.1#, mgr1:~#, and BusyBox's / #. Before `#`, a space only counts after a directory.
	/[\w.-]+(?::[~/][^\s$#]*)?[$#](?= )/,
	/(?:~[^\s$#]* ?|\/ |\/(?:app|data|etc|home|root|srv|tmp|var) )[$#](?= )/,
	// laptop:app me$, Oh My Zsh, PowerShell and cmd
	/[\w.-]+:[^\s$]+ \w+\$(?= )/,
	/➜ {2}\S+(?: git:\S+)?(?: ✗)?(?= )/,
	/(?:PS )?[A-Z]:\\[^>]*>/,
	/[$%❯](?= )/
];
const PROMPT = new RegExp(`^ *(?:\\([\\w.-]+\\) )?(?:${FORMS.map(({ source }) => source).join('|')}) *(?=\\S)`);

/** Returns the length of the prompt that was copied along with a command, or 0 if the line has none. */
export function promptLength(line: string): number {
	// These replacements keep the length.
	const start = line.slice(0, MAX_LENGTH).replace(/[\t\p{Zs}]|(?=[\0-\uffff])\p{Default_Ignorable_Code_Point}/gu, ' ');
	return PROMPT.exec(start)?.[0].length ?? 0;
}

/** Returns false if a command certainly needs no repair, so that the code for repairs needn't be loaded. */
export const mayNeedRepair = (text: string): boolean =>
	/[^\0-~]/.test(text) || text.split(/[\r\n]/).some((line) => promptLength(line) > 0);
