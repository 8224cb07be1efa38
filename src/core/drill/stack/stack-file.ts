import { tryLoading } from '../../docker/compose/check.ts';
import { interpolate } from '../../docker/compose/interpolate.ts';
import { parseCompose } from '../../docker/compose/load.ts';
import type { ComposeFile } from '../../docker/compose/types.ts';
import { isMap, type Yaml, type YamlMap } from '../../docker/compose/yaml/read.ts';
import { CliError } from '../../docker/errors.ts';
import type { Era } from '../../era/era.ts';
import { FileError, Files } from '../../sim/fs/files.ts';
import { absolutePath, parentPath } from '../../sim/fs/paths.ts';
import { asLimitError } from '../../sim/limits/limits.ts';
import { HOME } from '../../world/file-inputs.ts';
import { blameLookalikes } from './blame-lookalikes.ts';
import { changedValues, messagesAsDefaults } from './changed-values.ts';
import { dockerfileHints } from './dockerfile-hints.ts';
import { madeUpIn, withAssumptions } from '../assumptions.ts';
import type { SourceRedactor } from '../../redaction/source-redactor.ts';
import type { Hints } from './hints.ts';
import { DRILL_LIMITS } from '../limits.ts';
import { linesOf } from '../output/lines.ts';
import { loadSources } from './load-sources.ts';
import { CannotDrill, sourcesOf, type DrillInput, type Source } from '../input.ts';
import { lineFinder, mergeSources, writtenAt, type ParsedSource } from './parsed-sources.ts';
import { readHints } from './read-hints.ts';
import { assumption, finding, type Assumption, type DrillFinding } from '../report.ts';
import { unreadEnvFile } from './unread-env-file.ts';
import { variablesOf, type Variables } from './variables.ts';

/** The value of every made-up secret. Using one value ensures that an application's password matches its database's. */
export const MADE_UP = 'made-up-for-the-drill';

/** A valid stack file, with the variables and other files that it uses. */
export interface StackFile {
	/** The YAML text. If there are several stack files, this is their merged form, as `docker stack config` prints it. */
	text: string;
	/** The parsed file before variable interpolation. `filled` is the result after interpolation. */
	content: YamlMap;
	filled: YamlMap;
	/**
	 * Returns the original values at a YAML path, including variable references. `content` loses those references when
	 * files are merged.
	 */
	writtenAt(place: readonly string[]): Yaml[];
	loaded: ComposeFile;
	/**
	 * Loads an edited version of the stack files with the same environment. Returns undefined if Docker would reject it.
	 */
	load(sources: readonly Source[]): ComposeFile | undefined;
	variables: Variables;
	/** Hints by service name. The key '' holds the hints for the whole stack. */
	hints: ReadonlyMap<string, Hints>;
	/** Redacts the report. Every value read from outside the stack file must be registered here. */
	redactor: SourceRedactor;
	/** Contents of the files that the stack file refers to, keyed by their paths on the manager. */
	files: Map<string, string>;
	/** Paths of the entries in `files` whose content is made up. */
	madeUp: Set<string>;
	/**
	 * Returns the line of a service's key, or of its nearest existing parent.
	 * @param word selects an entry within the key's value
	 */
	lineOf(service: string, keys?: string, word?: string): number;
	/** Returns the line of any key, or of its nearest existing parent. */
	lineAt(place: readonly string[]): number;
	assumptions: Assumption[];
}

/**
 * Reads a stack file like `docker stack deploy`, and makes up any missing variables and files. `file` is omitted if
 * Docker would reject it.
 * @throws CannotDrill if the stack exceeds a limit
 */
export function readStackFile(
	request: DrillInput,
	era: Era,
	redactor: SourceRedactor
): { file?: StackFile; findings: DrillFinding[] } {
	const sources = sourcesOf(request);
	if (sources.reduce((sum, { text }) => sum + text.length, 0) > DRILL_LIMITS.characters)
		throw new CannotDrill('characters');
	const dialect = era.capabilities.compose;
	const parse = ({ text }: Source): YamlMap => orEmpty(() => parseCompose(text, dialect));
	const contents = sources.map(parse);
	const variables = variablesOf(contents, request);
	for (const [name, value] of variables.values) if (!variables.madeUp.has(name)) redactor.variable(name, value);
	const environment = new Map([['HOME', HOME], ...variables.values]);
	const partOf = (source: Source, i: number, content: YamlMap): ParsedSource => ({
		...source,
		content,
		filled: orEmpty(() => interpolate(content, (name) => environment.get(name))),
		offset: sources.slice(0, i).flatMap(({ text }) => linesOf(text)).length
	});
	const parts = sources.map((source, i) => partOf(source, i, contents[i]!));
	const { files, madeUp, assumptions } = filesOf(parts, request, redactor);
	const context = { era, files: diskWith(files), environment };
	const { loaded, findings } = loadSources(parts, context);
	if (!loaded) {
		const lines = sources.flatMap(({ text }) => linesOf(text));
		const guessesIn = ({ cause, detail, line }: DrillFinding): Assumption[] =>
			cause === 'invalid' && !/Additional property|interpolation format/.test(detail)
				? madeUpIn(lines[line - 1] ?? '', variables.assumptions)
				: [];
		const check = (others: readonly Source[]): DrillFinding[] => {
			const parsed = others.map((other, i) => partOf(other, i, parse(other)));
			return loadSources(parsed, context).findings;
		};
		const blamed = blameLookalikes(sources, findings, check).map((found) => withAssumptions(found, guessesIn(found)));
		return { findings: [...blamed, ...messagesAsDefaults(parts)] };
	}
	const services = [...loaded.services.values()];
	if (services.length === 0) return { findings: [finding('invalid', 'error', 1, {})] };
	if (services.length > DRILL_LIMITS.services) throw new CannotDrill('services');
	if (services.reduce((sum, { deploy }) => sum + (deploy?.replicas ?? 1), 0) > DRILL_LIMITS.replicas)
		throw new CannotDrill('replicas');
	const { text, content, filled } = parts.length > 1 ? mergeSources(parts, loaded, dialect) : parts[0]!;
	const hints = new Map<string, Hints>();
	for (const [name, { build }] of entriesOf(filled['services']))
		if (build) hints.set(name, dockerfileHints(build, request));
	for (const part of parts) findings.push(...readHints(part, [...loaded.services.keys()], hints));
	findings.push(...changedValues(parts), ...messagesAsDefaults(parts), ...unreadEnvFile(parts, variables, request));
	const lineAt = lineFinder(parts);
	const file: StackFile = {
		text,
		content,
		filled,
		writtenAt: (place) => writtenAt(parts, filled, place),
		loaded,
		load(others) {
			const parsed = others.map(parse);
			if (parsed.some((one) => !isMap(one))) return undefined;
			const result = tryLoading(parsed, `${HOME}/stack`, context);
			return result instanceof CliError ? undefined : result;
		},
		variables,
		hints,
		redactor,
		files,
		madeUp,
		lineOf: (service, keys = '', word) => lineAt(['services', service, ...keys.split('.')], word),
		lineAt,
		assumptions: [...variables.assumptions, ...assumptions]
	};
	return { file, findings };
}

/** Returns an empty mapping if `read` fails. The error is reported later, when the files are validated. */
function orEmpty(read: () => YamlMap): YamlMap {
	try {
		return read();
	} catch (error) {
		if (error instanceof CliError || asLimitError(error)) return {};
		throw error;
	}
}

export const entriesOf = (value: Yaml | undefined): [string, YamlMap][] =>
	isMap(value) ? Object.entries(value).filter((entry): entry is [string, YamlMap] => isMap(entry[1])) : [];

function filesOf(
	parts: readonly ParsedSource[],
	request: DrillInput,
	redactor: SourceRedactor
): Pick<StackFile, 'files' | 'madeUp' | 'assumptions'> {
	const files = new Map<string, string>();
	const madeUp = new Set<string>();
	const assumptions: Assumption[] = [];
	const take = (name: Yaml | undefined, kind: 'envFile' | 'secret' | 'settings', otherwise: string, key = ''): void => {
		if (typeof name !== 'string') return;
		const path = absolutePath(HOME, name);
		if (madeUp.has(path)) return;
		const text = files.get(path) ?? request.read(name);
		files.set(path, text ?? otherwise);
		if (text !== undefined) return redactor[kind](name, text, key);
		madeUp.add(path);
		assumptions.push(assumption(kind === 'envFile' ? kind : 'content', { name }));
	};
	const all = (section: string): [string, YamlMap][] => parts.flatMap(({ filled }) => entriesOf(filled[section]));
	for (const [, service] of all('services')) for (const name of [service['env_file']].flat()) take(name, 'envFile', '');
	for (const [key, { file }] of all('secrets')) take(file, 'secret', MADE_UP, key);
	// Use a newline for a missing config, because Docker rejects empty configs.
	for (const [, { file }] of all('configs')) take(file, 'settings', '\n');
	return { files, madeUp, assumptions };
}

function diskWith(texts: ReadonlyMap<string, string>): Files {
	const files = new Files(undefined, { [`${HOME}/`]: '' });
	for (const [path, text] of texts) {
		try {
			files.mkdir(parentPath(path), { parents: true });
			files.write(path, text);
		} catch (error) {
			// Ignore file errors here. Docker's loader will report the file as unreadable.
			if (!(error instanceof FileError)) throw error;
		}
	}
	return files;
}
