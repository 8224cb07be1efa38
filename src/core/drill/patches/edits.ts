import type { Source } from '../order.ts';
import { contentOf, setValue, valueAt, type Value } from './edit-yaml.ts';

/** A change to a service: it sets a value, or adds entries to a list. Labels are given as `key=value`. */
export type Edit = {
	/** Such as `deploy.replicas`. */
	keys: string;
	/** It needs at least `version: "3.x"`. */
	since?: number;
} & ({ set: Value } | { add: readonly string[] });

/** @returns undefined if one of the edits can't be made safely */
export function edited(sources: readonly Source[], service: string, edits: readonly Edit[]): Source[] | undefined {
	let texts = sources.map(({ text }) => text);
	for (const edit of edits) {
		const path = ['services', service, ...edit.keys.split('.')];
		// The last of the files that say most about it.
		const depths = texts
			.map(contentOf)
			.map((content) => path.findLastIndex((_, i) => valueAt(content, path.slice(0, i + 1)) !== undefined));
		const index = depths.lastIndexOf(Math.max(...depths));
		const text = editText(texts[index]!, path, edit);
		if (text === undefined) return undefined;
		// Docker only merges files with the same version.
		texts = texts.with(index, text).map((one) => withVersion(one, edit.since));
	}
	return sources.map(({ name }, i) => ({ name, text: texts[i]! }));
}

function editText(text: string, path: readonly string[], edit: Edit): string | undefined {
	const old = valueAt(contentOf(text), path) ?? [];
	// A variable is the owner's way to choose.
	if ('set' in edit) return JSON.stringify(old).includes('$') ? undefined : setValue(text, path, edit.set);
	if (Array.isArray(old)) return setValue(text, path, [...old, ...edit.add.filter((entry) => !old.includes(entry))]);
	return edit.add.reduce<string | undefined>((soFar, entry) => {
		const [key = '', value = ''] = entry.split('=');
		return soFar && setValue(soFar, [...path, key], value);
	}, text);
}

/** Without a version, or with "3", Docker takes its newest. */
function withVersion(text: string, since: number | undefined): string {
	if (since === undefined) return text;
	const version = valueAt(contentOf(text), ['version']);
	const minor = typeof version === 'string' ? Number(/^3\.(\d+)$/.exec(version)?.[1]) : NaN;
	return (minor < since && setValue(text, ['version'], `3.${since}`)) || text;
}
