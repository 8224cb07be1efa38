import { execute, TemplateError } from '../../template/exec.ts';
import { CLI_FUNCTIONS, HEADER_FUNCTIONS } from './functions.ts';
import { parseTemplate, TemplateSyntaxError } from '../../template/parse.ts';
import type { Node } from '../../template/tree.ts';
import type { Types } from '../../template/types.ts';
import { dynamic, JsonNumber, Row, typed, type Value } from '../../template/value.ts';
import type { EraId } from '../../era/era.ts';
import { clientTypes } from './types.ts';

export { Row, TemplateError, TemplateSyntaxError };

const HEADING = new Map([...CLI_FUNCTIONS, ...HEADER_FUNCTIONS]);

/**
 * A `--format` template that runs on JSON values. If a Go type from format/structs is given, missing fields have zero
 * values and unknown fields are errors. Otherwise, objects behave like Go maps.
 */
export class Template {
	private readonly templates: ReadonlyMap<string, readonly Node[]>;

	/** @throws TemplateSyntaxError with Go's error message */
	constructor(
		private readonly source: string,
		/** The template name shown in error messages. */
		private readonly name = ''
	) {
		this.templates = parseTemplate(source, name, (fn) => CLI_FUNCTIONS.has(fn));
	}

	/**
	 * Renders the template.
	 * @param type the Go type of `data`, by its current name in format/structs
	 * @param era the client's Docker version, which defaults to DEFAULT_ERA
	 * @throws TemplateError
	 */
	execute(data: unknown, type?: string, era?: EraId): string {
		const { types, nameOf } = clientTypes(era);
		return this.run(type === undefined ? dynamic(data) : typed(nameOf(type), data), types, false);
	}

	/** Renders the template on untyped JSON. A missing key is an error. */
	executeRaw(data: unknown): string {
		return this.run(dynamic(withNumbersAsText(data)), clientTypes().types, true);
	}

	/** Renders a table header. Functions such as `upper` have no effect here, and an error only truncates the output. */
	executeHeader(titles: Row): string {
		const { source, name, templates } = this;
		const out = { text: '' };
		try {
			const { types } = clientTypes();
			execute({ source, name, templates, functions: HEADING, types, missingKeyFails: false }, dynamic(titles), out);
		} catch (error) {
			if (!(error instanceof TemplateError)) throw error;
		}
		return out.text;
	}

	private run(value: Value, types: Types, missingKeyFails: boolean): string {
		const { source, name, templates } = this;
		return execute({ source, name, templates, functions: CLI_FUNCTIONS, types, missingKeyFails }, value);
	}
}

function withNumbersAsText(value: unknown): unknown {
	if (typeof value === 'number') return new JsonNumber(String(value));
	if (Array.isArray(value)) return value.map(withNumbersAsText);
	if (typeof value !== 'object' || value === null) return value;
	return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withNumbersAsText(item)]));
}
