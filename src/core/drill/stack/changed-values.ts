// Finds the values that YAML or Docker's client change without a word, such as `0000`, which becomes `0`. Values that Docker
// refuses, such as `true` under `environment`, are errors already.
import type { KeyPath } from '../../docker/compose/key-path.ts';
import { goString } from '../../docker/compose/values.ts';
import { YamlLines, type WrittenScalar } from '../../docker/compose/yaml/lines.ts';
import { parseGoInt } from '../../docker/compose/yaml/numbers.ts';
import { isMap, type Yaml } from '../../docker/compose/yaml/read.ts';
import { Timestamp } from '../../docker/compose/yaml/scalar.ts';
import { linesOf } from '../output/lines.ts';
import { finding, type Cause, type DrillFinding } from '../report.ts';
import { namesRead } from './names-read.ts';
import { isDeployed, valueAt, type ParsedSource } from './parsed-sources.ts';

/** The mappings whose values Docker turns into text, whatever their type. */
const TEXT_MAPS = ['environment', 'labels', 'sysctls', 'extra_hosts', 'driver_opts', 'options'];
/** Matches the tags that people write on purpose: YAML's own, and those of Compose. */
const KNOWN_TAG = /^(?:!!(?:str|int|float|bool|null|binary|timestamp)|!reset|!override)$/;
/** Matches permissions such as 440 and 755, but not the decimal numbers that `docker stack config` prints, such as 420. */
const OCTAL_LOOKING = /^[4-7](?:00|[4-7][04-7])$/;

type Change = [cause: Cause, detail: string];

export function changedValues(parts: readonly ParsedSource[]): DrillFinding[] {
	return parts.flatMap(({ text, content, offset }, i) => {
		const lines = new YamlLines(text);
		const rows = linesOf(text);
		const isOverridden = (place: KeyPath): boolean =>
			!place.some((key) => /^\d+$/.test(key)) &&
			parts.slice(i + 1).some((later) => valueAt(later.content, place) !== undefined);
		return scalarsIn(content, []).flatMap(([place, value]) => {
			const written = lines.scalarAt(place);
			if (!written || isOverridden(place)) return [];
			const [cause, detail = ''] = changeOf(place, value, written, () => rows[lines.lineOf(place) - 1]!) ?? [];
			if (!cause) return [];
			const service = place[0] === 'services' ? place[1]! : '';
			const name = place.findLast((key) => !/^\d+$/.test(key))!;
			return finding(cause, 'warning', offset + lines.lineOf(place), { service, name, detail });
		});
	});
}

/** Finds `${NAME:?message}` with a hyphen in its message, which Docker's client takes for the start of a default. */
export function messagesAsDefaults(parts: readonly ParsedSource[]): DrillFinding[] {
	return parts.flatMap((part) => {
		const found = scalarsIn(part.content, []).flatMap(([place, value]) =>
			namesRead(value).flatMap((read) => (/^\w+:?\?/.test(read) ? { place, name: read.split(/\W/)[0]! } : []))
		);
		// A file that isn't valid YAML has no values, and its lines can't be read.
		if (found.length === 0) return [];
		const lines = new YamlLines(part.text);
		return found.map(({ place, name }) =>
			finding('readAsDefault', 'warning', part.offset + lines.lineOf(place), {
				service: place[0] === 'services' ? place[1]! : '',
				name
			})
		);
	});
}

function scalarsIn(value: Yaml, place: KeyPath): [KeyPath, Yaml][] {
	if (!isDeployed(place)) return [];
	if (!isMap(value) && !Array.isArray(value)) return [[place, value]];
	return Object.entries(value).flatMap(([key, item]) => scalarsIn(item, [...place, key]));
}

/** @param row returns the line that has the value's key */
function changeOf(place: KeyPath, value: Yaml, written: WrittenScalar, row: () => string): Change | undefined {
	const { source, style, tag, anchor } = written;
	if (tag !== '') return KNOWN_TAG.test(tag) ? undefined : ['readAsSyntax', '!'];
	if (style === 'double-quoted') return hasStrayEscape(source) ? ['readAsEscape', ''] : undefined;
	if (style !== 'plain' || typeof value === 'string') return undefined;
	if (place.length < 4 || !TEXT_MAPS.includes(place.at(-2)!)) return changedNumber(place, value, source);
	if (value === null) {
		if (source !== '') return ['readAsNull', source];
		if (anchor !== '') return ['readAsSyntax', '&'];
		// A real comment nearly always has a space after its `#`, or several words.
		return /:\s+#\S+$/.test(row().trimEnd()) ? ['readAsSyntax', '#'] : undefined;
	}
	// Parse an integer again, because a JavaScript number may have lost its last digits.
	const result = typeof value === 'number' ? String(parseGoInt(source.replaceAll('_', ''))) : goString(value);
	return result === source ? undefined : [value instanceof Timestamp ? 'readAsDate' : 'readAsNumber', result];
}

/** Checks a setting that's meant to be a number. Only permissions are meant to be octal. */
function changedNumber(place: KeyPath, value: Yaml, source: string): Change | undefined {
	if (typeof value !== 'number') return undefined;
	if (place.at(-1) === 'mode') return OCTAL_LOOKING.test(source) ? ['decimalMode', source] : undefined;
	return /^0\d+$/.test(source) && value !== Number(source) ? ['readAsOctal', String(value)] : undefined;
}

/** Returns true for a Windows path with single backslashes, and for escapes that hardly anybody means, such as `\b`. */
function hasStrayEscape(source: string): boolean {
	const escapes = source.match(/\\./gs) ?? [];
	const stray = /^(?:\w+=)?[a-z]:\\/i.test(source) ? /\w/ : /[abfv_NLP]/;
	return escapes.some((escape) => stray.test(escape));
}
