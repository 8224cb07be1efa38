import type { Source } from '../input.ts';
import { contentOf, setValue, valueAt, type Value } from './edit-yaml.ts';

/** A change to a service: it sets a value, or adds entries to a list. Labels are given as `key=value`. */
export type Edit = {
	/** Dotted path within the service, such as `deploy.replicas`. */
	keys: string;
	/** Minimum minor version of the Compose format that the edit needs, such as 4 for "3.4". */
	since?: number;
} & ({ set: Value } | { add: readonly string[] });

/** Applies edits to a service and returns the new stack files, or undefined if an edit can't be made safely. */
export function applyEdits(sources: readonly Source[], service: string, edits: readonly Edit[]): Source[] | undefined {
	let texts = sources.map(({ text }) => text);
	for (const edit of edits) {
		const path = ['services', service, ...edit.keys.split('.')];
		// Edit the file that defines the longest prefix of the path. On a tie, use the last such file.
		const depths = texts
			.map(contentOf)
			.map((content) => path.findLastIndex((_, i) => valueAt(content, path.slice(0, i + 1)) !== undefined));
		const index = depths.lastIndexOf(Math.max(...depths));
		const text = editText(texts[index]!, path, edit);
		if (text === undefined) return undefined;
		// Raise the version in all files, because Docker only merges files with the same version.
		texts = texts.with(index, text).map((one) => withVersion(one, edit.since));
	}
	return sources.map(({ name }, i) => ({ name, text: texts[i]! }));
}

function editText(text: string, path: readonly string[], edit: Edit): string | undefined {
	const old = valueAt(contentOf(text), path) ?? [];
	// Don't overwrite a value that uses a variable, because the user wants it to be configurable.
	if ('set' in edit) return JSON.stringify(old).includes('$') ? undefined : setValue(text, path, edit.set);
	if (Array.isArray(old)) return setValue(text, path, [...old, ...edit.add.filter((entry) => !old.includes(entry))]);
	return edit.add.reduce<string | undefined>((soFar, entry) => {
		const [key = '', value = ''] = entry.split('=');
		return soFar && setValue(soFar, [...path, key], value);
	}, text);
}

/**
 * Raises the file's Compose version to at least 3.`since`. A missing version or plain "3" is left alone, because Docker
 * treats it as the newest.
 */
function withVersion(text: string, since: number | undefined): string {
	if (since === undefined) return text;
	const version = valueAt(contentOf(text), ['version']);
	const minor = typeof version === 'string' ? Number(/^3\.(\d+)$/.exec(version)?.[1]) : NaN;
	return (minor < since && setValue(text, ['version'], `3.${since}`)) || text;
}
