import { forEachChild, parse, type Assignment, type Command, type SyntaxNode, type Word, type WordPart } from 'unbash';
import { alignedPieces, type Hidden } from '../../../../core/redaction/hidden.ts';
import { GAP, type PictureRedactor } from '../../../../core/redaction/picture-redactor.ts';

/** A line or a word. If none of its values is hidden after all, it's shown as it was typed. */
export interface Group {
	source: string;
	pieces: Piece[];
}

export type Piece = string | Hidden | Group;

export interface Context {
	redactor: PictureRedactor;
	/** The variables that the session has set. Any other `$word` may be a part of a password. */
	variables: ReadonlySet<string>;
}

/** Longer and more deeply nested lines are hidden as a whole. */
const MAX_LENGTH = 20_000;
const MAX_DEPTH = 5;
/** Matches a comment, or a word between the commands. */
const OTHER_TEXT = /#.*|[^\s;&|()<>]+/g;
const KEYWORD = /^(?:if|then|elif|else|fi|for|in|do|done|while|until|case|esac|time|function|[{}!\\]|\[\[|\]\])$/;
const FILE_NAME = /^(?:[\d-]|\/dev\/\w+|[\w./~-]*\.(?:ya?ml|txt|json|conf|env|sh|log|html|sql|tar|gz))$/;
/** Matches the stand-in for a variable or a substitution. It looks like a name, so that `--name web$i` stays readable. */
const STAND_IN = /(Zq\d+qZ)/;

/** Parses a command line, and splits it into text that's harmless and values to hide. */
export function piecesOf(line: string, context: Context, depth = 0): Group {
	const script = line.length > MAX_LENGTH || depth > MAX_DEPTH || STAND_IN.test(line) ? undefined : parse(line);
	const isParsed = script !== undefined && !script.errors?.length;
	return {
		source: line,
		pieces: isParsed ? new LineSplitter(line, context, depth).split(script) : [{ value: line, label: '' }]
	};
}

export const hiddenIn = (piece: Piece): Hidden[] =>
	typeof piece === 'string' ? [] : 'pieces' in piece ? piece.pieces.flatMap(hiddenIn) : [piece];

interface Span {
	pos: number;
	end: number;
}

class LineSplitter {
	private readonly spans: (Span & { piece: Piece })[] = [];
	private readonly expansions = new Map<string, Group>();

	constructor(
		private readonly line: string,
		private readonly context: Context,
		private readonly depth: number
	) {}

	split(script: SyntaxNode): Piece[] {
		this.visit(script);
		const pieces: Piece[] = [];
		let at = 0;
		for (const { pos, end, piece } of this.spans.sort((a, b) => a.pos - b.pos)) {
			if (pos < at) continue;
			pieces.push(...this.between(at, pos), piece);
			at = end;
		}
		return [...pieces, ...this.between(at, this.line.length)];
	}

	/** Only keeps operators and keywords, so syntax that `visit` doesn't know is hidden too. */
	private between(from: number, to: number): Piece[] {
		const text = this.line.slice(from, to);
		const words = text.match(OTHER_TEXT) ?? [];
		return text.split(OTHER_TEXT).flatMap((blank, i): Piece[] => {
			const word = words[i] ?? '';
			return [blank, word === '' || KEYWORD.test(word) ? word : { value: word, label: '' }];
		});
	}

	private visit(node: SyntaxNode): void {
		const { redactor } = this.context;
		switch (node.type) {
			case 'Command':
				return this.command(node);
			case 'Assignment':
				return this.word(node, '', (value) => redactor.pair(value));
			case 'Word':
				return this.word(node, '', (value) => (redactor.isName(value) ? value : GAP));
			case 'For':
				this.add(node.name);
				return [...(node.wordlist ?? []), node.body].forEach((child) => this.visit(child));
			case 'Redirect':
				if (node.descriptor) this.add(node.descriptor);
				// An unquoted password can contain `>`.
				return node.target && this.word(node.target, node.operator, (value) => (FILE_NAME.test(value) ? value : GAP));
			case 'HereString':
				return node.target && this.word(node.target, node.operator, () => GAP);
			case 'HereDoc': {
				const value = node.body.text.trimEnd();
				this.add(node);
				if (value) this.add({ pos: node.body.pos, end: node.body.pos + value.length }, { value, label: node.operator });
				return node.closing && this.add(node.closing);
			}
			default:
				forEachChild(node, (child) => this.visit(child));
		}
	}

	private command({ name, prefix, suffix }: Command): void {
		for (const node of [...prefix, ...suffix]) if (node.type !== 'Word') this.visit(node);
		const words = [...(name ? [name] : []), ...suffix.filter((node) => node.type === 'Word')];
		const values = words.map((word) => this.valueOf(word));
		const shown = this.context.redactor.command(values);
		// The parser has taken the real assignments, so this may be a password that was typed at the prompt.
		if (values[0]?.includes('=')) shown[0] = GAP;
		const isText = /^(?:echo|printf)$/.test(shown[0] ?? '') && !STAND_IN.test(values.join());
		const first = shown.indexOf(GAP);
		// All that echo prints is one value, because a passphrase needs no quotes there.
		if (isText && first > 0 && suffix.every((node, i) => node.type === 'Word' || i >= words.length - 1)) {
			const text = { pos: words[first]!.pos, end: words.at(-1)!.end };
			for (const word of words.slice(0, first)) this.add(word);
			return this.redacted(text, values.slice(first).join(' '), GAP, shown[0]!);
		}
		for (const [i, word] of words.entries()) {
			const label = shown[i - 1] ?? '';
			this.redacted(word, values[i]!, shown[i]!, label.includes(GAP) ? '' : label);
		}
	}

	private word(word: Word | Assignment, label: string, redact: (value: string) => string): void {
		const value = this.valueOf(word);
		this.redacted(word, value, redact(value), label);
	}

	/** Adds a word whose redacted form is `shown`. */
	private redacted(span: Span, value: string, shown: string, label: string): void {
		const source = this.line.slice(span.pos, span.end);
		const expanded = (text: string): Piece[] => text.split(STAND_IN).map((part) => this.expansions.get(part) ?? part);
		const pieces = alignedPieces(value, shown, label).flatMap((piece): Piece[] => {
			if (typeof piece === 'string') return expanded(piece);
			// A variable or a substitution alone doesn't show its value.
			if (this.expansions.has(piece.value)) return expanded(piece.value);
			return [{ value: this.typed(piece.value), label: this.typed(piece.label) }];
		});
		const quote = /^(["']).*\1$/s.exec(source)?.[1] ?? '';
		this.add(span, { source, pieces: [quote, ...pieces, quote] });
	}

	private typed(text: string): string {
		return text
			.split(STAND_IN)
			.map((part) => this.expansions.get(part)?.source ?? part)
			.join('');
	}

	/** Returns a word without its quotes, and with stand-ins for what the shell expands. */
	private valueOf(node: Word | Assignment | WordPart): string {
		switch (node.type) {
			case 'Assignment':
				return `${node.name}=${node.value.type === 'Word' ? this.valueOf(node.value) : this.line.slice(node.value.pos, node.value.end)}`;
			case 'Word':
				return node.parts?.map((part) => this.valueOf(part)).join('') ?? node.value;
			case 'DoubleQuoted':
			case 'LocaleString':
				return node.parts.map((part) => this.valueOf(part)).join('');
			case 'Literal':
			case 'SingleQuoted':
			case 'AnsiCQuoted':
				return node.value;
			case 'CommandExpansion':
			case 'ProcessSubstitution': {
				const [, open, inner, close] = /^([$<>]\(|`)(.*)([)`])$/s.exec(node.text) ?? [];
				if (inner === undefined) return node.text;
				return this.standIn(node.text, [open!, piecesOf(inner, this.context, this.depth + 1), close!]);
			}
			default: {
				const [, bare, braced] = /^\$(?:(\w+)|\{(\w+)\})$/.exec(node.text) ?? [];
				return this.context.variables.has(bare ?? braced ?? '') ? this.standIn(node.text, [node.text]) : node.text;
			}
		}
	}

	private standIn(source: string, pieces: Piece[]): string {
		const name = `Zq${this.expansions.size}qZ`;
		this.expansions.set(name, { source, pieces });
		return name;
	}

	private add({ pos, end }: Span, piece: Piece = this.line.slice(pos, end)): void {
		this.spans.push({ pos, end, piece });
	}
}
