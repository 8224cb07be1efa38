import type { CommandContext } from '../context.ts';
import { CliError } from '../errors.ts';
import { MESSAGES } from '../messages.ts';
import { wrapTemplateError } from './list.ts';
import { Template, TemplateError } from './template.ts';
import type { EraId } from '../../era/era.ts';
import { rewriteError } from '../../era/rows.ts';
import type { Process } from '../../sim/process.ts';
import { goJson } from '../../formats/go-json.ts';

interface InspectOptions {
	format: string;
	/** The Go type of the inspected object, by its current name in format/structs. */
	type?: string | ((found: unknown) => string | undefined);
	/** If true, a template that fails on the Go type is retried on the raw JSON. */
	rawFallback?: boolean;
	/** True to escape <, > and & in JSON output. */
	escapesHtml?: boolean;
	/** True if the real command wraps its errors, which older clients print as "Status: …, Code: 1". */
	wrapsErrors?: true;
}

/**
 * Implements the `inspect` commands. Fetches each object, prints the results as JSON or with a template, and then
 * prints any errors.
 */
export function* inspectAll(
	context: CommandContext,
	names: readonly string[],
	fetch: (name: string) => Process<unknown>,
	options: InspectOptions
): Process<number> {
	const found: unknown[] = [];
	const errors: string[] = [];
	const isWord = options.format === 'json' && context.era.capabilities.jsonFormat;
	const asJson = options.format === '' || isWord;
	const render = asJson ? undefined : renderer(context.era.id, options);
	let text = '';
	for (const name of names) {
		try {
			const object = yield* fetch(name);
			if (render) text += render(object) + '\n';
			else found.push(object);
		} catch (error) {
			if (!(error instanceof CliError)) throw error;
			errors.push(rewriteError(context.era.id, error.message, MESSAGES));
		}
	}
	if (asJson) text = goJson(found, options.escapesHtml ?? false, isWord ? undefined : '    ');
	yield* context.print(asJson ? text + '\n' : text === '' ? '\n' : text);
	if (errors.length === 0) return 0;
	const failures = errors.join('\n');
	yield* context.warn(
		options.wrapsErrors && context.era.capabilities.namesMissing ? `Status: ${failures}, Code: 1` : failures
	);
	return 1;
}

/** Compiles the template into a render function. Both compiling and rendering can throw CliError. */
function renderer(era: EraId, { format, type, rawFallback, wrapsErrors }: InspectOptions): (found: unknown) => string {
	let template: Template;
	try {
		template = new Template(format);
	} catch (error) {
		throw wrapTemplateError(error, wrapsErrors ? 1 : 64);
	}
	const render = (found: unknown): string => {
		try {
			return template.execute(found, typeof type === 'function' ? type(found) : type, era);
		} catch (error) {
			if (!rawFallback || !(error instanceof TemplateError)) throw error;
			return template.executeRaw(found);
		}
	};
	return (found) => {
		try {
			return render(found);
		} catch (error) {
			throw wrapTemplateError(error);
		}
	};
}
