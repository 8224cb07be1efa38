import type { Era } from '../../era/era.ts';
import type { Files } from '../../sim/fs/files.ts';
import { parentPath } from '../../sim/fs/paths.ts';
import { asLimitError } from '../../sim/limits/limits.ts';
import type { Process } from '../../sim/process.ts';
import { pairsIn } from '../commands/env-file.ts';
import { CliError } from '../errors.ts';
import { textOnDisk } from '../files.ts';
import { serviceSpec } from './convert.ts';
import { ignoredKeys } from './ignored.ts';
import { mapTexts } from './interpolate.ts';
import {
	checkImage,
	forbiddenText,
	ForbiddenOptions,
	loadCompose,
	parseCompose,
	SchemaError,
	SyntaxFault,
	type ComposeSources
} from './load.ts';
import { misreadValues, type Misread } from './misread.ts';
import { checkReferences } from './objects.ts';
import { at, placeOf, type Place } from './place.ts';
import { StackName } from './stack-name.ts';
import type { ComposeFile } from './types.ts';
import { YamlLines } from './yaml/lines.ts';
import { isMap, type Yaml, type YamlMap } from './yaml/read.ts';

/** What there's to say about a line of a stack file. */
export type Finding = {
	/** From 1. */
	line: number;
	/** '' if it isn't about one. */
	service: string;
} & (
	| /** `docker stack deploy` refuses the file, in these words. */ { kind: 'error'; message: string }
	| { kind: 'ignored'; key: string; isSilent: boolean; isUsed: boolean }
	/** A variable without a value or a default, which becomes ''. */
	| { kind: 'unset'; variable: string }
	| ({ kind: 'misread' } & Misread)
);

/** Where `docker stack deploy` would run. */
export interface StackSurroundings {
	/** Of the client. */
	era: Era;
	files: Files;
	environment: ReadonlyMap<string, string>;
	/** The file is deployed together with others, so it needn't be complete. */
	isPartial?: boolean;
}

/** Docker stops at the first one. */
const MOST_SCHEMA_ERRORS = 10;

/**
 * What `docker stack deploy` would say about a file before it asks the swarm for anything, and what it would pass over, by line.
 * It runs the command's own loader, and changes nothing.
 * @param path where the file is; `text` counts, not what's on the disk
 */
export function checkStack(text: string, path: string, surroundings: StackSurroundings): Finding[] {
	try {
		return new StackCheck(text, path, surroundings).findings().sort((a, b) => a.line - b.line);
	} catch (error) {
		const message = error instanceof CliError ? error.message : asLimitError(error)?.message;
		if (message === undefined) throw error;
		return [{ kind: 'error', line: error instanceof SyntaxFault ? error.line : 1, service: '', message }];
	}
}

class StackCheck {
	private readonly content: YamlMap;
	private readonly lines: YamlLines;

	/** @throws CliError if it isn't YAML */
	constructor(
		private readonly text: string,
		private readonly path: string,
		private readonly surroundings: StackSurroundings
	) {
		this.content = this.parse(text);
		this.lines = new YamlLines(text);
	}

	findings(): Finding[] {
		const errors = this.errors([]);
		const base = errors.length > 0 ? this.base() : undefined;
		const ignored = ignoredKeys(this.content).map(({ place, ...how }): Finding => ({
			kind: 'ignored',
			key: place.at(-1)!,
			...how,
			...this.where(place)
		}));
		const misread = misreadValues(this.content).map(({ place, ...what }): Finding => ({
			kind: 'misread',
			...what,
			...this.where(place)
		}));
		return [
			...(base && this.errors([base]).length === 0 ? [] : errors),
			...ignored,
			...misread,
			...this.unsetVariables()
		];
	}

	private parse(text: string): YamlMap {
		return parseCompose(text, this.surroundings.era.capabilities.compose);
	}

	private where(place: Place, word?: string): Pick<Finding, 'line' | 'service'> {
		return { line: this.lines.lineOf(place, word), service: place[0] === 'services' ? (place[1] ?? '') : '' };
	}

	/** compose.prod.yaml is meant to come after compose.yaml, so it needn't be complete. */
	private base(): YamlMap | undefined {
		const stem = /^(.*\/[^./]+)\.[^/]+\.ya?ml$/.exec(this.path)?.[1];
		const { files } = this.surroundings;
		const path = stem && [`${stem}.yaml`, `${stem}.yml`].find((one) => files.exists(one));
		try {
			return path ? this.parse(textOnDisk(files, '/', path)) : undefined;
		} catch (error) {
			if (error instanceof CliError) return undefined;
			throw error;
		}
	}

	/** To get beyond a value that the schema refuses, the file is loaded again without it. */
	private errors(before: readonly YamlMap[]): Finding[] {
		const found: Finding[] = [];
		const content = this.parse(this.text);
		while (found.length < MOST_SCHEMA_ERRORS) {
			const loaded = tryLoading([...before, content], this.path, this.surroundings);
			if (!(loaded instanceof CliError))
				return found.length > 0 || this.surroundings.isPartial
					? found
					: deployErrors(loaded, this.surroundings).map((error) => this.error(error));
			if (loaded instanceof ForbiddenOptions) {
				found.push(...this.takeForbidden(content, loaded.options));
				if (found.length > 0 && before.length === 0) continue;
			}
			// It may only be there because something was taken out.
			if (!(loaded instanceof SchemaError)) return found.length > 0 ? found : [this.error(loaded)];
			found.push(this.error(loaded));
			if (!takeOut(content, placeOf(loaded))) break;
		}
		return found;
	}

	private takeForbidden(content: YamlMap, options: readonly string[]): Finding[] {
		return Object.keys(content['services'] ?? {}).flatMap((name) =>
			options
				.filter((option) => takeOut(content, ['services', name, option]))
				.map((option): Finding => {
					const message = `Compose file contains unsupported options: ${forbiddenText([option])}`;
					return { kind: 'error', message, ...this.where(['services', name, option]) };
				})
		);
	}

	private error(error: CliError): Finding {
		const { message } = error;
		return { kind: 'error', message, ...this.where(placeOf(error), undefinedName(error)) };
	}

	private unsetVariables(): Finding[] {
		const found = new Map<string, Finding>();
		mapTexts(this.content, (text, _, place) => {
			for (const [, bare, braced] of text.matchAll(/\$(?:\$|([a-z_]\w*)\b(?!:?[-?])|\{([a-z_]\w*)\})/gi)) {
				const variable = bare ?? braced;
				if (variable === undefined || this.surroundings.environment.has(variable)) continue;
				const where = this.where(place);
				found.set(`${where.line} ${variable}`, { kind: 'unset', variable, ...where });
			}
			return text;
		});
		return [...found.values()];
	}
}

/** What `deploy` refuses once it has loaded the files, without the swarm. */
export function deployErrors(file: ComposeFile, { era, files }: StackSurroundings): CliError[] {
	const stack = new StackName('stack');
	const errors: unknown[] = [];
	for (const kind of ['secrets', 'configs'] as const)
		for (const [name, { file: path }] of file[kind])
			if (path !== undefined && !file[kind].get(name)?.external?.external)
				errors.push(attempt(() => at([kind, name, 'file'], () => textOnDisk(files, '/', path))));
	for (const [name, service] of file.services) {
		if (era.capabilities.compose.versionless) errors.push(attempt(() => checkImage(name, service)));
		const error = attempt(() =>
			at(['services', name], () => {
				checkReferences(service, file, stack);
				// Only the swarm knows the ID of a credential spec's config.
				const { credential_spec: _, ...rest } = service;
				serviceSpec(stack, name, rest, file, [], [], era.capabilities);
			})
		);
		if (error) errors.push(Object.assign(error, { message: `service ${name}: ${error.message}` }));
	}
	return errors.filter((error) => error instanceof CliError);
}

/** The name of the network, volume or the like that an error misses. */
export const undefinedName = ({ message }: CliError): string | undefined => /undefined \w+ "(.*)"/.exec(message)?.[1];

/** Checks and merges files with the command's own loader. @param path that of the first one */
export function tryLoading(
	contents: readonly YamlMap[],
	path: string,
	{ era, files, environment }: StackSurroundings
): ComposeFile | CliError {
	const sources: ComposeSources = {
		dialect: era.capabilities.compose,
		files: contents.map((content) => ({ name: path, content })),
		workingDirectory: parentPath(path),
		environment,
		*envFile(file) {
			return pairsIn(textOnDisk(files, '/', file), file, (name) => environment.get(name));
		},
		*warn() {}
	};
	return attempt(() => finished(loadCompose(sources)));
}

function attempt<T>(run: () => T): T | CliError {
	try {
		return run();
	} catch (error) {
		if (error instanceof CliError) return error;
		throw error;
	}
}

/** The loader only waits for files and for the terminal, and here it has to wait for neither. */
function finished<T>(process: Process<T>): T {
	for (;;) {
		const step = process.next();
		if (step.done) return step.value;
	}
}

/** Removes a key. Items of lists keep their numbers, so the whole list goes for one of them. @returns whether it was there */
function takeOut(map: Yaml | undefined, [key, ...rest]: Place): boolean {
	if (key === undefined || !isMap(map) || !(key in map)) return false;
	return rest.length > 0 && isMap(map[key]) ? takeOut(map[key], rest) : delete map[key];
}
