// Infers the name of the file shown in a code block from the post's text and commands.
import { hasCommands } from './block-kinds.ts';
import { sentencesOf } from './plain-text.ts';
import { lineStart } from './post-limits.ts';

const EXTENSIONS =
	'ya?ml|json|toml|conf|cnf|cfg|ini|env|sh|txt|html?|css|js|ts|py|go|rb|php|groovy|java|sql|xml|properties|te?mpl|template';
const NAME = String.raw`(?<![\w./~-])[\w./~-]*(?:\.(?:${EXTENSIONS})|(?:Docker|Caddy|Make)file(?:\.\w+)?)(?![\w/-]|\.\w)`;
const NAMES = new RegExp(NAME, 'g');
const NAME_IN_COMMENT = new RegExp(`^(?:#|//|<!--) *(?:[Ff]ile(?:name)?: *)?(${NAME})(?: -->)? *\n`);
const ENDS_WITH_NAME = new RegExp(`${NAME}(?: file| ?文件)?[:：]?$`);
const SAVE_AS = /(?:\bsave\b[^.`]* (?:as|to|in)|\bfile (?:called|named)|保存[为到成]) *`([\w./~-]+)`/i;
const ABOUT_SAVING =
	/\b(?:sav(?:e|ed|ing)|creat(?:e|ing)|write|put|paste|copy|add|append|edit|update|change|replace|named?|call(?:ed)?|here(?:['’]s| is)|contents?|following|like this)\b|保存|存为|存成|创建|新建|编写|写入|编辑|修改|添加|追加|内容|如下/i;
/** Matches false positives: the part of a URL after its scheme, and product names such as Node.js. */
const NOT_A_FILE = /^\/\/|^[A-Z]\w+\.js$/;

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

export const fileNameIn = (text: string): string | undefined => lineStart(text).match(NAMES)?.[0];

export const nameInComment = (code: string): string | undefined => NAME_IN_COMMENT.exec(lineStart(code))?.[1];

/**
 * Returns candidate file names from the paragraph above a block, most likely first.
 * @param plain the paragraph without markup
 */
export function namesInLead(lead: string, plain: string = lead.replaceAll('`', '')): string[] {
	const mentioned = sentencesOf(plain)
		.reverse()
		.filter((sentence) => ABOUT_SAVING.test(sentence) || ENDS_WITH_NAME.test(sentence))
		.flatMap((sentence) => sentence.match(NAMES) ?? []);
	return [...(SAVE_AS.exec(lead)?.slice(1) ?? []), ...mentioned.filter((name) => !NOT_A_FILE.test(name))];
}

export const asksToAppend = (lead: string): boolean => /\b(?:add|append)\b|添加|追加/i.test(lead);

export const editedFile = (command: string): string | undefined =>
	/^(?:sudo +)?(?:nano|vim?|nvim|emacs|code|gedit) +([\w./~-]+)$/.exec(command)?.[1];

/** Returns the first stack file passed to a `docker stack deploy` command. */
export const deployedFile = (command: string): string | undefined =>
	/\bstack +(?:deploy|up)\b[^]*?\s(?:-c|--compose-file)[ =]+["']?(?:\.\/)?([\w/~][\w./-]*)/.exec(command)?.[1];

/** Returns true if a block could be the named file's content, rather than a command that creates or uses the file. */
export function canBeFile(name: string, code: string, language: string, isShell: boolean): boolean {
	if (!isShell) return !/^ya?ml$/.test(language) || !/\.(?!ya?ml$)\w+$|file$/.test(name);
	if (code.startsWith('#!')) return true;
	if (code.replace(/^#.*/, '').includes(baseName(name)) || code.startsWith('$ ')) return false;
	return name.endsWith('.sh') || !hasCommands(code);
}
