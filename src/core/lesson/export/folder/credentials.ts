import { HASH, type Hidden } from '../../../redaction/hidden.ts';
import { Excerpt } from '../../../redaction/setup/excerpt.ts';
import { isScript, MAX_FILE_LENGTH, scanFile } from '../../../redaction/setup/file-values.ts';
import { baseName, Knowledge, Scan, type Found } from '../../../redaction/setup/scan.ts';
import { scanLine } from '../../../redaction/setup/shell-values.ts';
import { lineOf } from './effects.ts';
import type { History, TypedCommand } from './history.ts';
import { lineOfExcerpt, Replacements } from './replacements.ts';
import { repeatsOf } from './repeats.ts';

/** A hidden value or a hash from the simulation, which is replaced by a placeholder in the exported folder. */
export interface Credential extends Hidden {
	/** The placeholder's name, such as PASSWORD_1. */
	name: string;
	/** The command that generated the value, if any. It can be rerun to generate a fresh value. */
	source: TypedCommand | undefined;
	/** True if any of its names or uses says that it's a password. */
	isPassword: boolean;
	/** False as long as it has only been replaced in comments, so that the setup works without it. */
	isNeeded: boolean;
}

/** A file's text, or without a path, a command. */
export interface Source {
	text: string;
	path?: string;
}

interface Options {
	/** The names of the swarm's objects. */
	names: readonly string[];
	/** The texts of the lesson's files. */
	supplied: readonly string[];
	/** The values that the learner has chosen to leave in. */
	shown: readonly string[];
	/** True if the learner has chosen to leave in the comments that we can't check. */
	keepsComments: boolean;
}

/** Matches the files that visitors get to read. */
const PROSE = /\.(?:html?|md|css|js)$/;
/** Matches a file that only has a version number. */
const VERSION = /^v?\d{1,3}(?:\.\d{1,3}){0,2}\s*$/;

type Scanned = Pick<Scan, 'found' | 'comments' | 'freeTexts' | 'isChecked'>;

/** Replaces the values that aren't known to be harmless with placeholders, one for each value. */
export class Credentials {
	readonly all: Credential[] = [];
	/** The values that would be hidden, if the learner hadn't chosen to show them. */
	readonly shown = new Map<string, Hidden>();
	private readonly byValue = new Map<string, Credential>();
	private readonly counts = { PASSWORD: 0, HASH: 0 };
	private readonly commands: TypedCommand[];
	private readonly known = new Knowledge();
	private readonly suppliedLines: ReadonlySet<string>;

	constructor(
		history: History,
		private readonly options: Options
	) {
		this.commands = history.filter((entry) => entry.type === 'typed');
		this.suppliedLines = new Set(options.supplied.flatMap((text) => text.split('\n').map((line) => line.trim())));
		const files = history.flatMap((entry) => (entry.type === 'saved' ? [entry.file] : entry.written));
		const sources: Source[] = [
			...new Map(files.map(({ path, text = '' }) => [`${path}\n${text}`, { path, text }])).values(),
			...this.commands.flatMap(({ text, programs }) => [
				{ text },
				...programs.filter(({ name }) => /^docker (?:secret|service)/.test(name)).map((one) => ({ text: lineOf(one) }))
			])
		];
		for (const name of [...options.names, ...files.map(({ path }) => baseName(path))]) this.known.names.add(name);
		for (const { text, programs } of this.commands) {
			if (isRandom(text) && /^\S{6,}\s*$/.test(programs.at(-1)?.output ?? ''))
				this.add('PASSWORD', { value: programs.at(-1)!.output.trim(), label: '' });
		}
		for (const source of sources) {
			for (const key of source.text.match(/(?<=node\.labels\.)[\w.-]+/g) ?? []) this.known.placementKeys.add(key);
			for (const hash of source.text.match(HASH) ?? [])
				this.add('HASH', { value: hash.replaceAll('$$', '$'), label: '' });
			this.scan(source);
		}
	}

	/** Gives the values of the exported files and commands their placeholders. Call it before `redact`. */
	collect(sources: readonly Source[]): void {
		for (const source of sources) for (const found of this.scan(source).found) this.add('PASSWORD', found);
	}

	/** Returns false if the learner has written parts of a file or a command that couldn't be parsed. */
	isChecked(source: Source): boolean {
		const { found, isChecked } = this.scan(source);
		if (isChecked || source.path === undefined) return isChecked;
		if (VERSION.test(source.text) && /version/i.test(baseName(source.path))) return true;
		// The rest is the lesson's, so it's enough that we understand the learner's lines, and hide the same in them.
		const lines = source.text.split('\n');
		const text = lines.filter((line) => /^#!/.test(line) || !this.suppliedLines.has(line.trim())).join('\n');
		const own = this.scan({ ...source, text });
		return own.isChecked && own.found.every(({ value }) => found.some((one) => one.value === value));
	}

	/** Returns true if a file or a command has comments by the learner that we can't check. */
	hasComments(source: Source): boolean {
		return this.scan(source).comments.some(({ isChecked }) => !isChecked);
	}

	/** Redacts a file or a command. */
	redact(source: Source): string {
		const { found, comments, freeTexts, isChecked } = this.scan(source);
		const text = this.withoutHashes(source.text);
		const result = new Replacements(text);
		if (!this.options.keepsComments)
			for (const { excerpt, isChecked } of comments) if (!isChecked) result.removeComment(excerpt);
		for (const one of found) {
			const credential = this.add('PASSWORD', one);
			if (credential && result.replace(one.excerpt, credential.name) && !one.isInComment) credential.isNeeded = true;
		}
		const whole = Excerpt.of(text);
		for (const { excerpt } of comments) this.replaceRepeats(result, excerpt, 'comment');
		for (const one of freeTexts) this.replaceRepeats(result, one, 'unknown');
		this.replaceRepeats(result, whole, isChecked ? 'code' : PROSE.test(source.path ?? '') ? 'prose' : 'unknown');
		return result.toString();
	}

	/** Redacts any other text, such as a path or a program's output, in which the values can reappear. */
	redactRepeats(given: string): string {
		const whole = this.byValue.get(given.trim());
		if (whole && !this.known.names.has(whole.value)) {
			whole.isNeeded = true;
			return given.replace(whole.value, `__${whole.name}__`);
		}
		const text = this.withoutHashes(given);
		const result = new Replacements(text);
		this.replaceRepeats(result, Excerpt.of(text), 'code');
		return result.toString();
	}

	/**
	 * Replaces the values where no parser has found them.
	 * @param kind what the text is. In code that has been parsed, a plain word such as `postgres` means something else.
	 */
	private replaceRepeats(result: Replacements, text: Excerpt, kind: 'code' | 'comment' | 'prose' | 'unknown'): void {
		for (const credential of this.all.toSorted((a, b) => b.value.length - a.value.length)) {
			if (this.known.names.has(credential.value) || credential.value.length > MAX_FILE_LENGTH / 10) continue;
			for (const { excerpt, isWord, isSetting } of repeatsOf(credential, text)) {
				if (isWord && (kind === 'code' || this.suppliedLines.has(lineOfExcerpt(result.text, excerpt)))) continue;
				// A word in a page may only happen to be the password. Visitors mustn't get the new one in its place.
				if (isWord && kind === 'prose' && !isSetting && credential.value.length > 3) result.blank(excerpt);
				else if (result.replace(excerpt, credential.name) && kind !== 'comment') credential.isNeeded = true;
			}
		}
	}

	private withoutHashes(text: string): string {
		return text.replace(HASH, (hash) => {
			const found = this.byValue.get(hash.replaceAll('$$', '$'));
			return found ? `__${found.name}${hash.includes('$$') ? '_ESCAPED' : ''}__` : hash;
		});
	}

	private scan(source: Source): Scanned {
		if (source.text.length > MAX_FILE_LENGTH) return { found: [], comments: [], freeTexts: [], isChecked: false };
		const { path } = source;
		const text = this.withoutHashes(source.text);
		const scan = new Scan(this.known);
		if (path === undefined) scanLine(Excerpt.of(text), scan);
		else scanFile(path, Excerpt.of(text), scan);
		const isSupplied = (excerpt: Excerpt): boolean => this.suppliedLines.has(lineOfExcerpt(text, excerpt));
		// The lesson's own scripts are full of messages and patterns, so only their passwords are hidden.
		const isLessonScript = (excerpt: Excerpt): boolean =>
			path !== undefined && isScript(path, text) && isSupplied(excerpt);
		const comments = scan.comments.filter(({ excerpt }) => !isSupplied(excerpt));
		const inSettings = new Set(comments.flatMap(({ excerpt, isChecked }) => (isChecked ? excerpt.places : [])));
		// An unusual word in free text is only a guess, which mustn't be replaced in all other files.
		const counts = ({ excerpt, isPassword, isInComment }: Found): boolean =>
			isPassword || (isInComment ? inSettings.has(excerpt.places[0]) : !isLessonScript(excerpt));
		const found = scan.found.filter(counts).map(decodedInUrl);
		return { found, comments, freeTexts: scan.freeTexts, isChecked: scan.isChecked };
	}

	private add(
		kind: 'PASSWORD' | 'HASH',
		{ value, label, isPassword = true }: Hidden & Partial<Found>
	): Credential | undefined {
		const known = this.byValue.get(value);
		if (known) return Object.assign(known, { isPassword: known.isPassword || isPassword });
		if (this.options.shown.includes(value))
			return void this.shown.set(value, this.shown.get(value) ?? { value, label });
		const source = this.commands.find(
			({ text, programs }) =>
				(kind === 'HASH' ? /htpasswd|openssl passwd/.test(text) : isRandom(text)) &&
				// Only compare the last line of output, because `docker run` may print pull progress first.
				programs.some(
					({ output }) =>
						output
							.trim()
							.split('\n')
							.at(-1)!
							.replace(/^[\w.-]+:/, '') === value
				) &&
				!/secret create/.test(text)
		);
		const credential = {
			name: `${kind}_${++this.counts[kind]}`,
			value,
			label,
			source,
			isPassword,
			isNeeded: kind === 'HASH' || source !== undefined
		};
		this.all.push(credential);
		this.byValue.set(value, credential);
		return credential;
	}
}

/** Turns a URL's `%23Winter` into `#Winter`, which is the same password. */
const decodedInUrl = (found: Found): Found =>
	/:\/\/.*:$/.test(found.label)
		? {
				...found,
				value: found.value.replace(/%([2-7][\da-f])/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)))
			}
		: found;

const isRandom = (command: string): boolean => /openssl rand|\/dev\/u?random/.test(command);
