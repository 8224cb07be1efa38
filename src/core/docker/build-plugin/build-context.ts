import { ADDED_DOCKERFILE } from '../../api/wire/build.ts';
import { FileError, type Files } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { pathPattern } from '../../formats/go-path.ts';
import { spend } from '../../sim/process.ts';
import type { Regex } from '../../formats/regex/regex.ts';
import { packTree, type TarEntry } from '../../formats/tar.ts';
import { CliError } from '../errors.ts';

/** The files that are sent to the engine for a build. */
export interface BuildContext {
	entries: readonly TarEntry[];
	/** The name of the Dockerfile in `entries`. */
	dockerfile: string;
}

interface Rule {
	pattern: Regex;
	/** True if the rule starts with `!`, which re-includes the matching paths. */
	isNegated: boolean;
}

/**
 * Packs a directory into a build context, skipping the files that .dockerignore excludes.
 * @param dockerfile the absolute path of the Dockerfile
 * @throws CliError
 */
export function packDirectory(files: Files, directory: string, dockerfile: string, isBuildKit: boolean): BuildContext {
	const candidates = [...(isBuildKit ? [`${dockerfile}.dockerignore`] : []), absolutePath(directory, '.dockerignore')];
	const isFile = (path: string): boolean => files.exists(path) && !files.isDirectory(path);
	try {
		const ignoreFile = candidates.find(isFile);
		const rules = ignoreFile === undefined ? [] : parseIgnoreRules(files.read(ignoreFile));
		const entries = withoutIgnored(packTree(files, files.realPath(directory), '').slice(1), rules);
		const name = dockerfile.slice(directory.replace(/\/$/, '').length + 1);
		const isInContext = absolutePath(directory, name) === dockerfile && entries.some((entry) => entry.name === name);
		if (isInContext || !isFile(dockerfile))
			return { entries, dockerfile: isInContext ? name : addedDockerfileName(dockerfile) };
		return withDockerfile(entries, files.read(dockerfile), dockerfile);
	} catch (error) {
		throw error instanceof FileError ? new CliError(`error checking context: ${error.message}`) : error;
	}
}

/** Adds an external Dockerfile to a build context. */
export function withDockerfile(entries: readonly TarEntry[], content: string, path = 'Dockerfile'): BuildContext {
	const name = addedDockerfileName(path);
	return {
		entries: [...entries, { name, kind: 'file', mode: 0o600, mtimeMs: 0, content, target: '' }],
		dockerfile: name
	};
}

function addedDockerfileName(path: string): string {
	return ADDED_DOCKERFILE + path.slice(path.lastIndexOf('/') + 1);
}

/** Parses a .dockerignore file. Source: moby/patternmatcher, package ignorefile. */
function parseIgnoreRules(text: string): Rule[] {
	const lines = text.replace(/^\ufeff/, '').split('\n');
	return lines
		.filter((line) => !line.startsWith('#') && line.trim() !== '')
		.map((line) => {
			const isNegated = line.trim().startsWith('!');
			const written = line.trim().slice(Number(isNegated)).trim();
			if (written === '') throw new CliError('illegal exclusion pattern: "!"');
			const pattern = pathPattern(absolutePath('/', written).slice(1), true);
			if (!pattern) throw new CliError('error checking context: syntax error in pattern');
			return { pattern, isNegated };
		});
}

/** Filters out ignored entries. If several rules match a path or its parent directories, the last rule wins. */
function withoutIgnored(entries: readonly TarEntry[], rules: readonly Rule[]): TarEntry[] {
	const kept = new Set<string>();
	for (const { name } of entries) {
		const parts = name.split('/').filter((part) => part !== '');
		const paths = parts.map((_, i) => parts.slice(0, i + 1).join('/'));
		spend(paths.length * rules.length);
		const rule = rules.findLast(({ pattern }) => paths.some((path) => pattern.test(path)));
		if (!rule || rule.isNegated) for (const path of paths) kept.add(path);
	}
	return entries
		.map((entry) => ({ ...entry, name: entry.name.slice(1) }))
		.filter(({ name }) => kept.has(name.replace(/\/$/, '')));
}
