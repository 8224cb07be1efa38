import { percentDecode } from '../formats/lenient.ts';
import { HASH } from '../redaction/hidden.ts';
import { SECRET_NAME } from '../redaction/picture-redactor.ts';
import { Excerpt } from '../redaction/setup/excerpt.ts';
import { MAX_FILE_LENGTH, scanFile } from '../redaction/setup/file-values.ts';
import { Scan, type Found, type Knowledge } from '../redaction/setup/scan.ts';
import { scanLine } from '../redaction/setup/shell-values.ts';
import type { Entry } from './entry.ts';
import { inMistypedCommand, restAfter } from './mistyped.ts';
import { BEFORE_PASSWORD, FILE_PATH, namesSecret, PASSWORDS, SUBSTITUTION } from './secret-words.ts';

/** A value at its place in a text. */
export interface Hit {
	/** The value without its quotes and escapes. */
	excerpt: Excerpt;
	/** The text that tells the value's purpose, such as `DB_PASSWORD=`. */
	label: string;
	/** False for a value that's only hidden because its file was brought. */
	isPassword: boolean;
}

export interface FoundValues {
	hits: Hit[];
	/** The parts of a brought file in which any word could be a password. */
	unchecked: (readonly [pos: number, end: number])[];
	isParsed: boolean;
}

type Text = Pick<Entry, 'text' | 'kind' | 'name' | 'isBrought'>;

/** The most text before a value that can say what it's for. */
const CONTEXT_LENGTH = 400;

/**
 * Finds the passwords in a text, and in a brought file, everything that isn't known to be harmless.
 * @param secretNames the fields and variables whose use says that they're secret, although their names don't
 */
export function findValues(entry: Text, known: Knowledge, secretNames: ReadonlySet<string> = new Set()): FoundValues {
	const { text, kind, name, isBrought = false } = entry;
	const whole = Excerpt.of(text);
	const found = (hits: Hit[]): FoundValues => ({
		hits: hits.filter(({ excerpt }) => excerpt.text !== ''),
		unchecked: [],
		isParsed: true
	});
	if (kind === 'unseen') return found(whole.matches(/\P{Cc}+/gu).map((part) => password(part, programIn(name))));
	if (kind === 'address' || kind === 'form') return found(inRequest(whole, secretNames));

	const scan = new Scan(known);
	if (text.length > MAX_FILE_LENGTH) scan.isChecked = false;
	else if (kind === 'nano' || kind === 'save') scanFile(name, whole, scan);
	else scanLine(whole, scan);
	const parsed = scan.found.flatMap((one): Hit[] => {
		const isPassword = isOwnPassword(one, entry) || secretNames.has(one.label.replace(/=$/, ''));
		const isLogin = /:\/\/.*:$/.test(one.label);
		return isPassword || isBrought
			? [{ ...one, excerpt: isLogin ? urlDecoded(one.excerpt) : one.excerpt, isPassword }]
			: [];
	});
	const hits = [...parsed];
	const taken = new Set(hits.flatMap(({ excerpt }) => excerpt.places.map((place) => place?.[0])));
	const mistyped = kind === 'command' ? inMistypedCommand(whole, known.names).map((one) => password(...one)) : [];
	const rests = parsed.flatMap(({ excerpt, label, isPassword }) =>
		isPassword ? restAfter(whole, excerpt.places.findLast(Boolean)![1]).map((rest) => password(rest, label)) : []
	);
	for (const hit of [...partsOf(whole).flatMap((part) => byPattern(part, known)), ...mistyped, ...rests]) {
		const positions = hit.excerpt.places.map((place) => place![0]);
		if (positions.some((position) => taken.has(position))) continue;
		for (const position of positions) taken.add(position);
		hits.push(hit);
	}
	const comments = scan.comments
		.filter(({ isChecked }) => !isChecked)
		.map(({ excerpt: { places } }) => [places[0]![1], places.findLast(Boolean)![1]] as const);
	const unchecked = !isBrought ? [] : scan.isChecked ? comments : [[0, text.length] as const];
	return { ...found(hits), unchecked, isParsed: scan.isChecked };
}

const password = (excerpt: Excerpt, label: string): Hit => ({ excerpt, label, isPassword: true });

/** Returns true for a label or a field such as `key=value` or `auth=ldap`. */
const isPlainPair = (label: string, value: string): boolean =>
	/^(?:key|auth)=$/.test(label) && /^[a-z]{1,8}$/.test(value);

/** Returns the beginning of a command, which says who asked for a password. Its arguments may have another one. */
const programIn = (command: string): string => /^[\w./-]*(?: [a-z]+){0,2}/.exec(command)![0];

/** Returns true if the parser's value is named or used as a password. */
function isOwnPassword({ value, label, excerpt, isPassword }: Found, { text, kind, name }: Text): boolean {
	if (FILE_PATH.test(value) || isPlainPair(label, value)) return false;
	const position = excerpt.places.find(Boolean)![0];
	const before = text.slice(Math.max(0, position - CONTEXT_LENGTH), position).replaceAll('\\\n', ' ');
	// In YAML, a command can be a list.
	const words = before.replace(/["']?(?:, ?|\n +- )["']?/g, ' ');
	const command = words.split(/\n|;|\|| &&? /).at(-1)!;
	if (BEFORE_PASSWORD.some((pattern) => pattern.test(command))) return true;
	if (kind === 'input' && label === '<<') {
		if (/\bread\s/.test(name)) return name.split(/\W+/).some(namesSecret);
		// What `docker login` shows is the user's name.
		return isPassword && (!/\blogin\b/.test(name) || name.includes('--password-stdin'));
	}
	if (/^-[pa]$/.test(label)) return false;
	if (!SECRET_NAME.test(label) || label.includes('://')) return isPassword;
	return /^-|[=:] *$/.test(label)
		? namesSecret(label.replace(/[=:] *$/, ''))
		: /\b(?:pass(?:word|wd)?|auth|requirepass)\b/i.test(label);
}

/** Splits a text at the delimiters of sed's substitutions, so that a value doesn't run on across them. */
function partsOf(whole: Excerpt): Excerpt[] {
	const ends = [...whole.text.matchAll(SUBSTITUTION)].flatMap(({ indices }) => [
		indices![2]![0] - 1,
		indices![2]![1],
		indices![3]![1]
	]);
	return [-1, ...ends].map((end, i) => whole.slice(end + 1, ends[i]));
}

function byPattern(whole: Excerpt, { redactor }: Knowledge): Hit[] {
	const hashes = whole.matches(HASH).map((hash) =>
		password(
			hash.decoded(/\$\$/g, () => '$'),
			''
		)
	);
	const others = PASSWORDS.flatMap((pattern) =>
		[...whole.text.matchAll(pattern)].flatMap(({ groups, indices, index }): Hit[] => {
			const { single, double, bare } = indices!.groups!;
			const [from, to] = (single ?? double ?? bare)!;
			const label = whole.text.slice(index, from).replace(/^[\s#'"-]+|['"]$/g, '');
			const source = whole.slice(from, to);
			const excerpt = label.includes('://') ? urlDecoded(source) : source;
			const { name } = groups!;
			// Without a letter or a digit, it's a part of the quoting around the value.
			if (!/[\p{L}\p{N}]/u.test(excerpt.text)) return [];
			const isExpanded = !single && /^\$[\w({]|^`|^\{\{|^[A-Z]+\($/.test(excerpt.text);
			const isNamed = name === undefined || (namesSecret(name) && redactor.value(name, excerpt.text) !== excerpt.text);
			const isOrdinary = FILE_PATH.test(excerpt.text) || isPlainPair(label, excerpt.text);
			return isNamed && !isExpanded && !isOrdinary ? [password(excerpt.trimmed(), label)] : [];
		})
	);
	return [...hashes, ...others];
}

/** Finds the login in an address, and the secret fields in its query or in a form. */
function inRequest(request: Excerpt, fields: ReadonlySet<string>): Hit[] {
	const login = /^\w+:\/\/([^/:@]*:)([^/]*)@/d.exec(request.text);
	const hits = login ? [password(urlDecoded(request.slice(...login.indices![2]!)), `://${login[1]}`)] : [];
	for (const { indices } of request.text.matchAll(/(?<=^|[?&])([^=&?]+)=([^&#]+)/dg)) {
		const [name, value] = [1, 2].map((i) => urlDecoded(request.slice(...indices![i]!).decoded(/\+/g, () => ' '))) as [
			Excerpt,
			Excerpt
		];
		if (fields.has(name.text) || namesSecret(name.text)) hits.push(password(value, `${name.text}=`));
	}
	return hits;
}

export const urlDecoded = (text: Excerpt): Excerpt =>
	text.decoded(/%[0-7][\da-f]|%[c-f][\da-f](?:%[89ab][\da-f]){1,3}/gi, ([bytes]) => percentDecode(bytes) ?? '\uFFFD');

/** Returns the names of the password fields in a web page. */
export const passwordFields = (html: string): string[] =>
	(html.match(/<input\b[^<>]*>/gi) ?? []).flatMap((tag) =>
		/\stype=["']?password\b/i.test(tag) ? (/\sname=["']?([^"'\s>]+)/i.exec(tag)?.[1] ?? []) : []
	);
