import { escapeRegExp } from '../../../formats/regex/escape.ts';
import { HASH, isDistinctive, type Hidden } from '../../../redaction/hidden.ts';
import { Excerpt } from '../../../redaction/setup/excerpt.ts';
import { isScript, MAX_FILE_LENGTH, scanFile } from '../../../redaction/setup/file-values.ts';
import { baseName, Knowledge, Scan, type Found } from '../../../redaction/setup/scan.ts';
import { scanLine } from '../../../redaction/setup/shell-values.ts';
import { lineOf } from './effects.ts';
import type { History, TypedCommand } from './history.ts';

/** A hidden value or a hash from the simulation, which is replaced by a placeholder in the exported folder. */
export interface Credential extends Hidden {
	/** The placeholder's name, such as PASSWORD_1. */
	name: string;
	/** The command that generated the value, if any. It can be rerun to generate a fresh value. */
	source: TypedCommand | undefined;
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
}

const PLACEHOLDER = /(__[A-Z][A-Z\d_]{1,60}?__)/;
/** Matches the files that visitors get to read. A password that's a plain word is only a word there. */
const PROSE = /\.(?:html?|md|css|js)$/;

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
		this.suppliedLines = new Set(options.supplied.flatMap((text) => text.split('\n')));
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

	/** Returns false if a file or a command has parts that couldn't be parsed. */
	isChecked(source: Source): boolean {
		return this.scan(source).isChecked;
	}

	/** Redacts a file or a command. */
	redact(source: Source): string {
		const { found, isChecked } = this.scan(source);
		const text = this.withoutHashes(source.text);
		const signs = text.split('');
		const taken = new Set<number>();
		for (const one of found) {
			const credential = this.add('PASSWORD', one);
			const places = one.excerpt.places.filter((place) => place !== undefined);
			if (!credential || places.some(([pos]) => taken.has(pos))) continue;
			// The quotes between a value's characters stay, so that they're still balanced.
			for (const [pos, end] of places) signs.fill('', pos, end);
			for (const [pos] of places) taken.add(pos);
			const isEscaped = places.some(([pos, end]) => text.slice(pos, end) === '$$');
			signs[places[0]![0]] = `__${credential.name}${isEscaped ? '_ESCAPED' : ''}__`;
		}
		return this.withoutRepeats(signs.join(''), !isChecked && !PROSE.test(source.path ?? ''));
	}

	/** Redacts any other text, such as a path or a program's output, in which the values can reappear. */
	redactRepeats(text: string): string {
		const whole = this.byValue.get(text.trim());
		return whole && !this.known.names.has(whole.value)
			? text.replace(whole.value, `__${whole.name}__`)
			: this.withoutRepeats(this.withoutHashes(text), false);
	}

	/**
	 * Replaces the values where no parser has found them. A plain word such as `postgres` may mean something else there.
	 * @param hasSettings true if a plain word counts at the end of a line, as in `requirepass letmein`
	 */
	private withoutRepeats(text: string, hasSettings: boolean): string {
		let hidden = text;
		for (const { name, value } of this.all.toSorted((a, b) => b.value.length - a.value.length)) {
			if (!hidden.includes(value) || this.known.names.has(value) || value.length > MAX_FILE_LENGTH / 10) continue;
			const literal = escapeRegExp(value);
			const pattern = isDistinctive(value)
				? String.raw`(?<![A-Za-z\d])${literal}(?![A-Za-z\d])`
				: hasSettings && value.length >= 4 && String.raw`(?<=\S[ \t]{1,40}["']?|[=:]["']?)${literal}(?=["']?[;,]?\r?$)`;
			if (!pattern) continue;
			hidden = hidden
				.split(PLACEHOLDER)
				.map((part, i) => (i % 2 === 0 ? part.replace(new RegExp(pattern, 'gm'), `__${name}__`) : part))
				.join('');
		}
		return hidden;
	}

	private withoutHashes(text: string): string {
		return text.replace(HASH, (hash) => {
			const found = this.byValue.get(hash.replaceAll('$$', '$'));
			return found ? `__${found.name}${hash.includes('$$') ? '_ESCAPED' : ''}__` : hash;
		});
	}

	private scan(source: Source): { found: Found[]; isChecked: boolean } {
		if (source.text.length > MAX_FILE_LENGTH) return { found: [], isChecked: false };
		const { path } = source;
		const text = this.withoutHashes(source.text);
		const scan = new Scan(this.known);
		if (path === undefined) scanLine(Excerpt.of(text), scan);
		else scanFile(path, Excerpt.of(text), scan);
		// The lesson's own scripts are full of messages and patterns, so only their passwords are hidden.
		const isSupplied = ({ excerpt, isPassword }: Found): boolean => {
			const [pos] = excerpt.places[0]!;
			const line = text.slice(text.lastIndexOf('\n', pos) + 1).split('\n', 1)[0]!;
			return !isPassword && path !== undefined && isScript(path, text) && this.suppliedLines.has(line);
		};
		return { found: scan.found.filter((one) => !isSupplied(one)).map(decodedInUrl), isChecked: scan.isChecked };
	}

	private add(kind: 'PASSWORD' | 'HASH', { value, label }: Hidden): Credential | undefined {
		if (this.byValue.has(value)) return this.byValue.get(value);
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
		const credential = { name: `${kind}_${++this.counts[kind]}`, value, label, source };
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
