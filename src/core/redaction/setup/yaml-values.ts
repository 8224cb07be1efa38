import { EVENT_ID, parseEvents, SCALAR_STYLE, YAMLException, type Event, type ScalarEvent } from 'js-yaml';
import { oneOf } from '../harmless.ts';
import { scanComments, type Span } from './comments.ts';
import { Excerpt } from './excerpt.ts';
import { scanFile } from './file-values.ts';
import { baseName, type Scan } from './scan.ts';
import { scanLine, scanWords } from './shell-values.ts';

interface Scalar {
	value: Excerpt;
	/** The keys that lead to the value. */
	path: readonly string[];
	/** The list that the value is an item of. Its items share this object. */
	list: object | undefined;
}

/** Matches the keys of a service that only hold names, numbers and paths. */
const STRUCTURE = oneOf(
	'image build ports expose volumes networks network_mode secrets configs deploy healthcheck logging depends_on links restart ' +
		'container_name hostname user working_dir env_file stop_grace_period stop_signal cap_add cap_drop ulimits tmpfs dns ' +
		'dns_search extra_hosts init read_only tty stdin_open privileged security_opt shm_size platform profiles pull_policy ' +
		'mem_limit cpus pid ipc devices group_add extends placement resources update_config rollback_config restart_policy mode'
);
/** Matches the keys under which users choose the names of their settings. */
const SETTINGS = oneOf('environment labels args options driver_opts sysctls annotations');
const OBJECTS = oneOf('services volumes networks secrets configs');
const COMMAND = oneOf('command entrypoint test');
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t' };
const INTERPOLATION = /\$(?:\$|(\w+)|\{(\w+)(?:(:?[-?+])((?:[^{}]|\{[^{}]*\})*))?\})/g;

/** Finds the hidden values in YAML or JSON. In a Compose file, they're the settings and the arguments. */
export function scanYaml(text: Excerpt, scan: Scan): void {
	const spans: Span[] = [];
	const scalars = scalarsOf(text, spans);
	if (!scalars) scan.isChecked = false;
	else if (scalars.some(({ path }) => OBJECTS.test(path[0] ?? ''))) scanCompose(scalars, scan);
	else
		for (const { path, value, list } of scalars)
			if (list && /^\w+=/.test(value.text)) scan.pair(value);
			else scan.setting(path.join('.'), value, `${path.at(-1) ?? ''}:`);
	scanComments(text, spans, scan);
}

/** Finds the hidden values in a command that's written as a JSON array. Returns false if it isn't one. */
export function scanArray(text: Excerpt, scan: Scan): boolean {
	const words = text.text.startsWith('[') ? scalarsOf(text)?.map(({ value }) => value) : undefined;
	if (words) scanWords(words, scan);
	return words !== undefined;
}

function scanCompose(scalars: readonly Scalar[], scan: Scan): void {
	const { names, placementKeys, secretFiles } = scan.known;
	const commands = new Map<object, Excerpt[]>();
	for (const { path, value: source, list } of scalars) {
		const [section = '', object = '', ...keys] = path;
		const isObject = OBJECTS.test(section);
		// An extension such as `x-app` can hold any part of a service.
		const inner = isObject ? keys : path.slice(1);
		const [key = '', parent = ''] = path.toReversed();
		const value = interpolated(source, scan);
		if (isObject) names.add(object);
		if (section === 'secrets' && key === 'file') secretFiles.add(baseName(value.text));
		for (const label of value.text.match(/(?<=node\.labels\.)[\w.-]+/g) ?? []) placementKeys.add(label);

		if (inner.length > 1 && SETTINGS.test(parent)) scan.setting(key, value, `${key}:`);
		else if (inner.length > 0 && SETTINGS.test(key)) scan.pair(value);
		else if (inner.length > 0 && COMMAND.test(key)) {
			if (list) commands.set(list, [...(commands.get(list) ?? []), value]);
			else if (key === 'test') scanLine(value, scan);
			else scanWords(value.words(), scan);
		} else if (section === 'configs' && key === 'content') scanFile(object, value, scan);
		else if (STRUCTURE.test(inner[0] ?? '') || /^(?:version|name|include)$/.test(section)) continue;
		else if (isObject && section !== 'services' && key !== 'content') continue;
		else if (list && /^[\w.-]+=/.test(value.text)) scan.pair(value);
		else scan.setting(key, value, `${key}:`);
	}
	for (const words of commands.values()) {
		const first = words[0]!.text;
		if (first === 'CMD-SHELL') words.slice(1).forEach((line) => scanLine(line, scan));
		else scanWords(words.slice(Number(first === 'CMD' || first === 'NONE')), scan);
	}
}

/** Returns a value as Compose passes it on, with stand-ins for its variables. */
function interpolated(value: Excerpt, scan: Scan): Excerpt {
	return value.decoded(INTERPOLATION, ({ 0: text, 1: bare, 2: braced, 3: operator, 4: fallback = '', index }) => {
		if (text === '$$') return '$';
		const end = index + text.length;
		if (bare !== undefined && (/^\d/.test(bare) || !scan.known.isVariable(bare, value.text.slice(0, index))))
			return value.slice(index, end);
		if (operator && !operator.endsWith('?'))
			scan.setting(braced!, interpolated(value.slice(end - 1 - fallback.length, end - 1), scan));
		return Excerpt.standIn(bare ?? braced);
	});
}

/**
 * Returns all values of a document, or undefined if it isn't valid.
 * @param spans gets the places of the keys and values
 */
function scalarsOf(text: Excerpt, spans: Span[] = []): Scalar[] | undefined {
	let events: Event[];
	try {
		events = parseEvents(text.text, {});
	} catch (error) {
		if (error instanceof YAMLException) return undefined;
		throw error;
	}
	const scalars: Scalar[] = [];
	const open: { path: readonly string[]; isMap: boolean; key?: string | undefined }[] = [];
	for (const event of events) {
		const parent = open.at(-1);
		if (event.type === EVENT_ID.POP) {
			open.pop();
			continue;
		}
		if (event.type === EVENT_ID.SCALAR && event.valueStart >= 0) spans.push([event.valueStart, event.valueEnd]);
		const path = [...(parent?.path ?? []), ...(parent?.key === undefined ? [] : [parent.key])];
		const isKey = parent?.isMap === true && parent.key === undefined;
		const isSetting = !isKey && SETTINGS.test(parent?.path.at(-1) ?? '');
		const value =
			event.type === EVENT_ID.SCALAR ? valueOf(isSetting ? withCommas(event, text) : event, text) : undefined;
		if (parent?.isMap) parent.key = isKey ? (value?.text ?? '') : undefined;
		if (value && !isKey) scalars.push({ value, path, list: parent?.isMap ? undefined : parent });
		else if (!value && event.type !== EVENT_ID.ALIAS) open.push({ path, isMap: event.type === EVENT_ID.MAPPING });
	}
	return scalars;
}

/** In `{ A: Tr0ub,4dor }`, YAML ends the value at the comma. The rest is still a part of the password. */
function withCommas(event: ScalarEvent, { text }: Excerpt): ScalarEvent {
	const rest = /^(?:,[^\s,:=[\]{}]+(?=[\s,\]}]))+/.exec(text.slice(event.valueEnd, event.valueEnd + 200))?.[0] ?? '';
	return event.style === SCALAR_STYLE.PLAIN && event.valueStart >= 0
		? { ...event, valueEnd: event.valueEnd + rest.length }
		: event;
}

function valueOf({ valueStart, valueEnd, style }: ScalarEvent, text: Excerpt): Excerpt {
	const source = text.slice(Math.max(valueStart, 0), Math.max(valueEnd, 0));
	switch (style) {
		case SCALAR_STYLE.SINGLE_QUOTED:
			return source.decoded(/''/g, () => "'");
		case SCALAR_STYLE.DOUBLE_QUOTED:
			return source.decoded(/\\(.)/g, ([, sign]) => ESCAPES[sign!] ?? sign!);
		case SCALAR_STYLE.LITERAL_BLOCK:
			return source.trimmed();
		default:
			return source.trimmed().decoded(/\n\s*/g, () => ' ');
	}
}
