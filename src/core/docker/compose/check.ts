import type { Era } from '../../era/era.ts';
import type { Files } from '../../sim/fs/files.ts';
import { parentPath } from '../../sim/fs/paths.ts';
import { asLimitError } from '../../sim/limits/limits.ts';
import type { Process } from '../../sim/process.ts';
import { parseKeyValueFile } from '../commands/env-file.ts';
import { CliError } from '../errors.ts';
import { textOnDisk } from '../files.ts';
import { serviceSpec } from './convert.ts';
import { ignoredKeys } from './ignored.ts';
import { mapStrings } from './interpolate.ts';
import {
	checkImage,
	forbiddenText,
	ForbiddenOptionsError,
	loadCompose,
	parseCompose,
	SchemaError,
	ComposeSyntaxError,
	type ComposeSources
} from './load.ts';
import { misreadValues, type Misread } from './misread.ts';
import { checkReferences } from './objects.ts';
import { atPath, errorPathOf, type KeyPath } from './key-path.ts';
import { StackName } from './stack-name.ts';
import type { ComposeFile } from './types.ts';
import { YamlLines } from './yaml/lines.ts';
import { isMap, type Yaml, type YamlMap } from './yaml/read.ts';

/** An error or warning about one line of a stack file. */
export type StackFinding = {
	/** The line number, starting at 1. */
	line: number;
	/** The affected service, or an empty string if the finding isn't about a service. */
	service: string;
} & (
	| /** `docker stack deploy` would reject the file with this message. */ { kind: 'error'; message: string }
	| { kind: 'ignored'; key: string; isSilent: boolean; isUsed: boolean }
	/** An unset variable without a default, which expands to an empty string. */
	| { kind: 'unset'; variable: string }
	| ({ kind: 'misread' } & Misread)
);

/** The environment in which `docker stack deploy` would run. */
export interface DeployContext {
	/** The client's Docker version. */
	era: Era;
	files: Files;
	environment: ReadonlyMap<string, string>;
	/** True if the file is deployed together with other files, and so may be incomplete. */
	isPartial?: boolean;
}

/** The maximum number of schema errors to report. Docker itself only reports the first. */
const MAX_SCHEMA_ERRORS = 10;

/**
 * Checks a stack file with the loader of `docker stack deploy`, without contacting the swarm. Returns the errors and
 * warnings, sorted by line.
 * @param path the file's location, used to resolve relative paths
 */
export function checkStack(text: string, path: string, context: DeployContext): StackFinding[] {
	try {
		return new StackCheck(text, path, context).findings().sort((a, b) => a.line - b.line);
	} catch (error) {
		const message = error instanceof CliError ? error.message : asLimitError(error)?.message;
		if (message === undefined) throw error;
		return [{ kind: 'error', line: error instanceof ComposeSyntaxError ? error.line : 1, service: '', message }];
	}
}

class StackCheck {
	private readonly content: YamlMap;
	private readonly lines: YamlLines;

	/** @throws CliError if `text` isn't valid YAML */
	constructor(
		private readonly text: string,
		private readonly path: string,
		private readonly context: DeployContext
	) {
		this.content = this.parse(text);
		this.lines = new YamlLines(text);
	}

	findings(): StackFinding[] {
		const errors = this.errors([]);
		const base = errors.length > 0 ? this.base() : undefined;
		const ignored = ignoredKeys(this.content).map(({ place, ...how }): StackFinding => ({
			kind: 'ignored',
			key: place.at(-1)!,
			...how,
			...this.where(place)
		}));
		const misread = misreadValues(this.content).map(({ place, ...what }): StackFinding => ({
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
		return parseCompose(text, this.context.era.capabilities.compose);
	}

	private where(place: KeyPath, word?: string): Pick<StackFinding, 'line' | 'service'> {
		return { line: this.lines.lineOf(place, word), service: place[0] === 'services' ? (place[1] ?? '') : '' };
	}

	/** Returns the file that this file probably overrides, such as compose.yaml for compose.prod.yaml, if it exists. */
	private base(): YamlMap | undefined {
		const stem = /^(.*\/[^./]+)\.[^/]+\.ya?ml$/.exec(this.path)?.[1];
		const { files } = this.context;
		const path = stem && [`${stem}.yaml`, `${stem}.yml`].find((one) => files.exists(one));
		try {
			return path ? this.parse(textOnDisk(files, '/', path)) : undefined;
		} catch (error) {
			if (error instanceof CliError) return undefined;
			throw error;
		}
	}

	/**
	 * Collects the file's errors. The loader stops at the first one, so we remove each invalid value and load the file
	 * again.
	 */
	private errors(before: readonly YamlMap[]): StackFinding[] {
		const found: StackFinding[] = [];
		const content = this.parse(this.text);
		while (found.length < MAX_SCHEMA_ERRORS) {
			const loaded = tryLoading([...before, content], this.path, this.context);
			if (!(loaded instanceof CliError))
				return found.length > 0 || this.context.isPartial
					? found
					: deployErrors(loaded, this.context).map((error) => this.error(error));
			if (loaded instanceof ForbiddenOptionsError) {
				found.push(...this.takeForbidden(content, loaded.options));
				if (found.length > 0 && before.length === 0) continue;
			}
			// Only report a non-schema error if it comes first, because removing values may have caused it.
			if (!(loaded instanceof SchemaError)) return found.length > 0 ? found : [this.error(loaded)];
			found.push(this.error(loaded));
			if (!removeKey(content, errorPathOf(loaded))) break;
		}
		return found;
	}

	private takeForbidden(content: YamlMap, options: readonly string[]): StackFinding[] {
		return Object.keys(content['services'] ?? {}).flatMap((name) =>
			options
				.filter((option) => removeKey(content, ['services', name, option]))
				.map((option): StackFinding => {
					const message = `Compose file contains unsupported options: ${forbiddenText([option])}`;
					return { kind: 'error', message, ...this.where(['services', name, option]) };
				})
		);
	}

	private error(error: CliError): StackFinding {
		const { message } = error;
		return { kind: 'error', message, ...this.where(errorPathOf(error), undefinedName(error)) };
	}

	private unsetVariables(): StackFinding[] {
		const found = new Map<string, StackFinding>();
		mapStrings(this.content, (text, _, place) => {
			for (const [, bare, braced] of text.matchAll(/\$(?:\$|([a-z_]\w*)\b(?!:?[-?])|\{([a-z_]\w*)\})/gi)) {
				const variable = bare ?? braced;
				if (variable === undefined || this.context.environment.has(variable)) continue;
				const where = this.where(place);
				found.set(`${where.line} ${variable}`, { kind: 'unset', variable, ...where });
			}
			return text;
		});
		return [...found.values()];
	}
}

/** Returns the errors that `stack deploy` finds after loading the files, excluding those that need the swarm. */
export function deployErrors(file: ComposeFile, { era, files }: DeployContext): CliError[] {
	const stack = new StackName('stack');
	const errors: unknown[] = [];
	for (const kind of ['secrets', 'configs'] as const)
		for (const [name, { file: path }] of file[kind])
			if (path !== undefined && !file[kind].get(name)?.external?.external)
				errors.push(attempt(() => atPath([kind, name, 'file'], () => textOnDisk(files, '/', path))));
	for (const [name, service] of file.services) {
		if (era.capabilities.compose.versionless) errors.push(attempt(() => checkImage(name, service)));
		const error = attempt(() =>
			atPath(['services', name], () => {
				checkReferences(service, file, stack);
				// Skip the credential spec, because its config ID can only be looked up in the swarm.
				const { credential_spec: _, ...rest } = service;
				serviceSpec(stack, name, rest, file, [], [], era.capabilities);
			})
		);
		if (error) errors.push(Object.assign(error, { message: `service ${name}: ${error.message}` }));
	}
	return errors.filter((error) => error instanceof CliError);
}

/** Extracts the name from an error such as `undefined network "x"`. */
export const undefinedName = ({ message }: CliError): string | undefined => /undefined \w+ "(.*)"/.exec(message)?.[1];

/**
 * Validates and merges files with the loader of `stack deploy`. Returns the error instead of throwing it.
 * @param path the path of the first file
 */
export function tryLoading(
	contents: readonly YamlMap[],
	path: string,
	{ era, files, environment }: DeployContext
): ComposeFile | CliError {
	const sources: ComposeSources = {
		dialect: era.capabilities.compose,
		files: contents.map((content) => ({ name: path, content })),
		workingDirectory: parentPath(path),
		environment,
		*envFile(file) {
			return parseKeyValueFile(textOnDisk(files, '/', file), file, (name) => environment.get(name));
		},
		*warn() {}
	};
	return attempt(() => runSync(loadCompose(sources)));
}

function attempt<T>(run: () => T): T | CliError {
	try {
		return run();
	} catch (error) {
		if (error instanceof CliError) return error;
		throw error;
	}
}

/** Runs a process to completion synchronously. This is safe here, because the loader's I/O callbacks never block. */
function runSync<T>(process: Process<T>): T {
	for (;;) {
		const step = process.next();
		if (step.done) return step.value;
	}
}

/**
 * Removes the key at a path, and returns true if it existed. For a list item, it removes the whole list, so that no
 * indexes shift.
 */
function removeKey(map: Yaml | undefined, [key, ...rest]: KeyPath): boolean {
	if (key === undefined || !isMap(map) || !(key in map)) return false;
	return rest.length > 0 && isMap(map[key]) ? removeKey(map[key], rest) : delete map[key];
}
