import { goQuote } from '../../../formats/go-quote.ts';
import { appendChecked, nest } from '../../../sim/limits/limits.ts';
import { mapStrings } from '../../compose/interpolate.ts';
import { InterpolationError, type Lookup } from '../../compose/template.ts';
import type { YamlMap } from '../../compose/yaml/read.ts';
import { CliError } from '../../errors.ts';

/**
 * Variable interpolation for Compose. Unlike `docker stack` (compose/template.ts), Compose supports `${NAME:+text}` and
 * nested variables, allows a lone `$`, and warns about unset variables. Source: compose-go template.
 */
export interface Variables {
	readonly lookup: Lookup;
	warn(text: string): void;
}

class InvalidTemplate extends InterpolationError {}

/** Expands the variables in every string value of a file. @throws CliError with the path of the invalid value */
export function interpolate(file: YamlMap, variables: Variables): YamlMap {
	return mapStrings(file, (text, path) => {
		try {
			return substitute(text, variables);
		} catch (error) {
			if (!(error instanceof InterpolationError)) throw error;
			const place = path.join('.');
			throw new CliError(
				error instanceof InvalidTemplate
					? `invalid interpolation format for ${place}.\nYou may need to escape any $ with another $.\n${text}`
					: `error while interpolating ${place}: ${error.message}`
			);
		}
	});
}

/** Expands the variables in one string. @throws InterpolationError */
export function substitute(template: string, variables: Variables): string {
	const start = /\$(?:\$|\{|[_a-z]\w*)/gi;
	let text = '';
	let at = 0;
	for (let found; (found = start.exec(template)); at = start.lastIndex) {
		let value = '$';
		if (found[0] === '${') {
			const end = closingBrace(template, start.lastIndex);
			const parts = /^([_a-z]\w*)(?:(:?)([-+?])(.*))?$/i.exec(template.slice(start.lastIndex, end));
			if (end < 0 || !parts) throw new InvalidTemplate(`Invalid template: ${goQuote(template)}`);
			value = nest(() => evaluate(parts, variables));
			start.lastIndex = end + 1;
		} else if (found[0] !== '$$') value = valueOf(found[0].slice(1), variables);
		text = appendChecked(text, template.slice(at, found.index) + value);
	}
	return text + template.slice(at);
}

/** Returns the index of the matching `}`, or -1 if there is none. */
function closingBrace(text: string, from: number): number {
	for (let i = from, open = 1; i < text.length; i++) {
		if (text[i] === '{') open++;
		else if (text[i] === '}' && --open === 0) return i;
	}
	return -1;
}

function evaluate([, name = '', colon, operator, rest = '']: RegExpExecArray, variables: Variables): string {
	if (operator === undefined) return valueOf(name, variables);
	const value = variables.lookup(name);
	const isThere = value !== undefined && (colon === '' || value !== '');
	if (operator === '+') return isThere ? substitute(rest, variables) : '';
	if (isThere) return value;
	const other = substitute(rest, variables);
	if (operator === '-') return other;
	throw new InterpolationError(`required variable ${name} is missing a value${other === '' ? '' : `: ${other}`}`);
}

function valueOf(name: string, variables: Variables): string {
	const value = variables.lookup(name);
	if (value === undefined) variables.warn(`The "${name}" variable is not set. Defaulting to a blank string.`);
	return value ?? '';
}
