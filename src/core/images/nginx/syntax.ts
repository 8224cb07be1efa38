import { FileError, type Files } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { nest } from '../../sim/limits/limits.ts';
import { spend } from '../../sim/process.ts';
import { regexOf } from '../../formats/regex/regex.ts';
import { systemError } from './error-log.ts';
import { signaturesOf, type DirectiveContext } from './directives.ts';

export interface Source {
	/** The configuration file's path, or '' for directives from the command line. */
	file: string;
	line: number;
}

export interface Directive extends Source {
	name: string;
	args: string[];
	block?: Directive[];
}

/** A fatal configuration error, which nginx logs at the [emerg] level. */
export class ConfigError extends Error {
	override name = 'ConfigError';
	constructor(text: string, at?: Source) {
		super(text + formatSource(at));
	}
}

function formatSource(at: Source | undefined): string {
	if (!at) return '';
	return at.file === '' ? ' in command line' : ` in ${at.file}:${at.line}`;
}

/** Blocks whose contents aren't validated as directives. */
const OPAQUE = ['types', 'map', 'geo', 'split_clients', 'charset_map', 'stream', 'mail'];
const CONTEXTS: Readonly<Record<string, DirectiveContext>> = {
	events: 'e',
	http: 'h',
	server: 's',
	location: 'l',
	upstream: 'u',
	limit_except: 'x'
};
const ESCAPES: Readonly<Record<string, string>> = { t: '\t', r: '\r', n: '\n' };

/**
 * Reads configuration files and their includes, and validates each directive's name, context and arguments. Source:
 * ngx_conf_file.c.
 */
export class ConfigReader {
	/** The contents of every file read, by path. `nginx -T` prints them. */
	readonly texts = new Map<string, string>();
	/** True after a `load_module` directive. Unknown directives are then accepted, because the module may define them. */
	private hasModules = false;

	/** @param directory the base directory for relative `include` paths */
	constructor(
		private readonly files: Files,
		private readonly directory: string,
		private readonly version: string
	) {}

	/**
	 * Parses the directives passed with -g.
	 * @throws ConfigError
	 */
	commandLine(text: string): Directive[] {
		return this.block(new Tokenizer(text, ''), 'm', false);
	}

	/**
	 * Parses a configuration file.
	 * @throws ConfigError
	 */
	file(path: string, context: DirectiveContext | undefined, from?: Source): Directive[] {
		let text: string;
		try {
			text = this.files.read(path);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			throw new ConfigError(
				`${error.code === 'EISDIR' ? 'pread' : 'open'}() "${path}" failed (${systemError(error)})`,
				from
			);
		}
		spend(text.length / 8);
		this.texts.set(path, text);
		return nest(() => this.block(new Tokenizer(text, path), context, false));
	}

	/**
	 * Parses directives up to the end of the block or file.
	 * @param context the context to validate them against, or undefined to skip validation
	 */
	private block(tokenizer: Tokenizer, context: DirectiveContext | undefined, isInner: boolean): Directive[] {
		const directives: Directive[] = [];
		for (;;) {
			const { list, end } = tokenizer.statement();
			if (end === '' && isInner) throw tokenizer.error('unexpected end of file, expecting "}"');
			if (end === '}' && !isInner) throw tokenizer.error('unexpected "}"');
			if (end === '' || end === '}') return directives;
			const [name = '', ...args] = list;
			const directive: Directive = { name, args, file: tokenizer.file, line: tokenizer.line };
			if (context) this.check(directive, context, end === '{');
			if (name === 'load_module') this.hasModules = true;
			if (end === '{') directive.block = nest(() => this.block(tokenizer, this.contextInside(name, context), true));
			if (name !== 'include') directives.push(directive);
			else for (const included of this.include(directive, context)) directives.push(included);
		}
	}

	private contextInside(name: string, outer: DirectiveContext | undefined): DirectiveContext | undefined {
		if (!outer || OPAQUE.includes(name) || signaturesOf(name, this.version).length === 0) return undefined;
		return name === 'if' ? (outer === 's' ? 'i' : 'j') : CONTEXTS[name];
	}

	private check(directive: Directive, context: DirectiveContext, hasBlock: boolean): void {
		const { name, args } = directive;
		const fail = (text: string): never => {
			throw new ConfigError(text, directive);
		};
		const signatures = signaturesOf(name, this.version);
		if (signatures.length === 0) return this.hasModules ? undefined : fail(`unknown directive "${name}"`);
		const { takes } =
			signatures.find(({ places }) => places.includes(context)) ?? fail(`"${name}" directive is not allowed here`);
		if (hasBlock && !takes.endsWith('{')) fail(`directive "${name}" is not terminated by ";"`);
		if (!hasBlock && takes.endsWith('{')) fail(`directive "${name}" has no opening "{"`);
		const fits = takes.includes('+')
			? args.length >= Number(takes[0])
			: takes.replace('f', '1').split('').includes(String(args.length));
		if (!fits) fail(`invalid number of arguments in "${name}" directive`);
		if (takes === 'f' && !/^(on|off)$/i.test(args[0]!))
			fail(`invalid value "${args[0]}" in "${name}" directive, it must be "on" or "off"`);
	}

	private include(directive: Directive, context: DirectiveContext | undefined): Directive[] {
		const path = absolutePath(this.directory, directive.args[0] ?? '');
		const paths = /[*?]/.test(path) ? this.glob(path) : [path];
		return paths.flatMap((each) => this.file(each, context, directive));
	}

	private glob(mask: string): string[] {
		let found = [''];
		for (const part of mask.split('/').slice(1)) {
			const source = part
				.replace(/[^\w*?]/g, '\\$&')
				.replaceAll('*', '.*')
				.replaceAll('?', '.');
			const regex = regexOf(`^${source}$`);
			found = found.flatMap((directory) => {
				const names = this.files.isDirectory(`${directory}/`) ? this.files.list(`${directory}/`) : [];
				const visible = names.filter((name) => part.startsWith('.') || !name.startsWith('.'));
				return visible.filter((name) => regex.test(name)).map((name) => `${directory}/${name}`);
			});
		}
		return found;
	}
}

/**
 * Splits a file into statements. Like nginx, it treats a carriage return as whitespace, and a byte order mark as part
 * of the first word.
 */
class Tokenizer {
	line = 1;
	private at = 0;

	constructor(
		private readonly text: string,
		readonly file: string
	) {}

	error(text: string): ConfigError {
		return new ConfigError(text, { file: this.file, line: this.line });
	}

	/** Reads one statement's words. `end` is the terminator: ';', '{', '}', or '' at the end of the file. */
	statement(): { list: string[]; end: string } {
		const list: string[] = [];
		for (;;) {
			this.skipSpace();
			const next = this.text[this.at] ?? '';
			if (next === '' && list.length > 0) throw this.earlyEnd();
			if (!['', ';', '{', '}'].includes(next)) {
				list.push(this.word());
				continue;
			}
			this.at++;
			if (next !== '' && (next === '}') !== (list.length === 0)) throw this.error(`unexpected "${next}"`);
			return { list, end: next };
		}
	}

	private skipSpace(): void {
		for (let isComment = false; this.at < this.text.length; this.take()) {
			const next = this.text[this.at]!;
			if (next === '#' || next === '\n') isComment = next === '#';
			if (!isComment && !' \t\r\n'.includes(next)) return;
		}
	}

	private word(): string {
		const quote = `"'`.includes(this.text[this.at]!) ? this.take() : undefined;
		let word = '';
		for (let last = ''; ;) {
			const next = this.text[this.at];
			if (next === undefined) throw this.earlyEnd();
			if (quote ? next === quote : ' \t\r\n;'.includes(next) || (next === '{' && last !== '$')) break;
			last = this.take();
			if (last !== '\\') word += last;
			else {
				const escaped = this.take();
				word += ESCAPES[escaped] ?? (`"'\\`.includes(escaped) ? escaped : `\\${escaped}`);
			}
		}
		if (quote) {
			this.take();
			const next = this.text[this.at] ?? ' ';
			if (!' \t\r\n;{)'.includes(next)) throw this.error(`unexpected "${next}"`);
		}
		return word;
	}

	private take(): string {
		const character = this.text[this.at++] ?? '';
		if (character === '\n') this.line++;
		return character;
	}

	private earlyEnd(): ConfigError {
		return this.error(
			this.file === '' ? 'unexpected end of parameter, expecting ";"' : 'unexpected end of file, expecting ";" or "}"'
		);
	}
}
