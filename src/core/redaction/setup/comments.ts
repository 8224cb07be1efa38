import { GAP, SECRET_NAME } from '../picture-redactor.ts';
import type { Excerpt } from './excerpt.ts';
import type { Scan } from './scan.ts';

/** The start and the end of a part of a text. */
export type Span = readonly [pos: number, end: number];

/** Matches the comments that programs read: a script's first line, and a Dockerfile's parser directives. */
const DIRECTIVE = /^#(?:!\/[\w/]+(?: [\w-]{1,10}){0,2}| ?(?:syntax=docker\/[\w/:.-]+|escape=.|check=[\w=;,]+))\s*$/;
const SIGN = /^[#;][#;\s]*/;
/** Matches the start of a setting that's commented out. */
const SETTING = /^(?:- +)?(?:export +|ENV +|ARG +)?([A-Za-z_][\w.-]*)(?: *= *|: +)(?=\S)/;
/** Matches the text before a value that begins with `#`, and is therefore read as a comment. */
const BEFORE_VALUE = /(?:^[ \t]*(?:- +)?| --)([\w.-]+)[:=]? +$/;
/** Matches a word that announces a password in a sentence, and captures the next word. */
const ANNOUNCED =
	/(?:(?:pass(?:word|wd|wort|phrase)?|pwd?|secret|token|key|\bpin)["']?(?: *[=:：] *| +(?:is|was) +)|(?:--[\w-]{0,30}pass\w{0,10}|requirepass) +|(?:密码|口令|密钥)[是为:： ]*)("[^"]+"|'[^']+'|[^\s\p{sc=Han}，。]+)/dgiu;
const LOGIN = /:\/\/[^\s:/@]*:(\S+)@/dg;
/** Matches ordinary words, numbers, versions, variables, options, and images with a version. */
const ORDINARY =
	/^(?:-{0,2}\p{L}\p{Ll}*(?:['’/_.-]\p{L}\p{Ll}*)*|[$\p{Lu}_]+(?:\.md|\.txt)?|v?[\d.:/-]{1,5}|v?\d+(?:[.:/-]\d+)+|[a-z/.-]+:v?\d[\d.]{0,7}(?:-[a-z]+)?|https?:\/\/[a-z\d.:-]+(?:\/[a-z/-]*)?|.{0,5})$/u;

/**
 * Finds the hidden values in the `#` comments of a text.
 * @param values the spans in which a `#` is an ordinary character, such as strings
 */
export function scanComments(text: Excerpt, values: readonly Span[], scan: Scan): void {
	const isValue = new Uint8Array(text.text.length);
	for (const [pos, end] of values) isValue.fill(1, pos, end);
	const start = /(?<=^|[\s;&|(])#/g;
	for (let match; (match = start.exec(text.text));) {
		const { index } = match;
		if (isValue[index]) continue;
		const end = text.text.indexOf('\n', index);
		start.lastIndex = end < 0 ? text.text.length : end;
		const before = text.text.slice(text.text.lastIndexOf('\n', index) + 1, index);
		const comment = text.slice(index, start.lastIndex).trimmed();
		const name = /^#\S/.test(comment.text) ? BEFORE_VALUE.exec(before.slice(-200))?.[1] : undefined;
		if (name !== undefined && isSecretName(name)) scan.setting(name, comment);
		else scanComment(comment, scan);
	}
}

/** Finds the hidden values in one comment, which begins with its `#` or `;`. */
export function scanComment(comment: Excerpt, scan: Scan): void {
	const body = comment.slice(SIGN.exec(comment.text)?.[0].length ?? 0);
	if (DIRECTIVE.test(comment.text) || !/[\p{L}\p{N}]/u.test(body.text)) return;
	const [start, name = ''] = SETTING.exec(body.text) ?? [];
	const { value, comment: remark } = splitValue(body.slice(start?.length ?? 0));
	// "Note: …" begins a sentence, and `image: …` has no value to hide.
	const isSetting = start !== undefined && (isSecretName(name) || start.includes('=') || /^[A-Z\d]+_\w+$/.test(name));
	const first = scan.found.length;
	if (isSetting) scan.setting(name, value);
	else scanProse(body, scan);
	if (isSetting && remark) scanProse(remark, scan);
	for (const found of scan.found.slice(first)) found.isInComment = true;
	scan.comments.push({ excerpt: comment, isChecked: isSetting && !remark });
}

/** Splits what follows a setting's name into its value without quotes, and a comment. */
export function splitValue(rest: Excerpt): { value: Excerpt; comment: Excerpt | undefined } {
	const quoted = /^(["'])(.*?)\1(?:\s+#.*)?$/.exec(rest.text)?.[2];
	const end = quoted === undefined ? (/\s#\s/.exec(rest.text)?.index ?? rest.text.length) : quoted.length + 2;
	return {
		value: quoted === undefined ? rest.slice(0, end).trimmed() : rest.slice(1, end - 1),
		comment: end < rest.text.length ? rest.slice(end).trimmed() : undefined
	};
}

const isSecretName = (name: string): boolean => SECRET_NAME.test(name) && name !== 'secrets';

/** Finds the logins in free text, the words that it calls passwords, and the words that aren't ordinary ones. */
function scanProse(prose: Excerpt, scan: Scan): void {
	const isTaken = new Uint8Array(prose.text.length);
	const isAboutSecret = SECRET_NAME.test(prose.text);
	const take = ([pos, end]: Span, label: string, isPassword: boolean): void => {
		if (isTaken.subarray(pos, end).includes(1)) return;
		isTaken.fill(1, pos, end);
		scan.hide(prose.slice(pos, end), label, isPassword);
	};
	for (const { indices } of prose.text.matchAll(LOGIN)) take(indices![1]!, '', true);
	for (const { 0: all, 1: word = '', indices } of prose.text.matchAll(ANNOUNCED)) {
		const [pos, end] = indices![1]!;
		const quote = Number(/^(["']).+\1$/.test(word));
		// In "the key is missing", the next word is no password.
		const isPassword = !ORDINARY.test(word) || /[=:：] *$/.test(all.slice(0, -word.length));
		take([pos + quote, end - quote], all.slice(0, -word.length), isPassword);
	}
	for (const { 0: all, index } of prose.text.matchAll(/[^\s\p{sc=Han}，。：]+/gu)) {
		const word = all.replace(/^[("'`]{1,3}|[.,:;)"'`]{1,3}$/g, '');
		const pos = index + all.indexOf(word);
		if (!ORDINARY.test(word) && scan.known.redactor.value('', word).includes(GAP))
			take([pos, pos + word.length], '', isAboutSecret);
	}
}
