import type { KeyPath } from '../../docker/compose/key-path.ts';
import type { Source } from '../input.ts';
import type { StackFile } from '../stack/stack-file.ts';
import { differences } from './differences.ts';
import { applyEdits, type Edit } from './edits.ts';

/** Returns the YAML paths that an edit is allowed to change. Adding a label may only change that label's key. */
function allowedPaths(service: string, edit: Edit): KeyPath[] {
	const place = ['services', service, ...edit.keys.split('.')];
	const isLabel = 'add' in edit && place.at(-1) === 'labels';
	const own = isLabel ? edit.add.map((label) => [...place, label.split('=')[0]!]) : [place];
	return edit.since === undefined ? own : [...own, ['version']];
}

/**
 * Returns true if Docker's loader accepts both versions of a stack, and they differ only in the keys that `edits`
 * target.
 */
export function changesOnly(
	file: StackFile,
	versions: readonly [before: readonly Source[], after: readonly Source[]],
	service: string,
	edits: readonly Edit[]
): boolean {
	const [before, after] = versions.map((sources) => file.load(sources));
	if (!before || !after) return false;
	const named = edits.flatMap((edit) => allowedPaths(service, edit));
	return differences(before, after).every((place) => named.some((keys) => keys.every((key, i) => place[i] === key)));
}

/** Applies edits to the stack files. Returns undefined if that fails or would change any other value. */
export function checkedEdits(
	file: StackFile,
	sources: readonly Source[],
	service: string,
	edits: readonly Edit[]
): Source[] | undefined {
	const after = applyEdits(sources, service, edits);
	return after && changesOnly(file, [sources, after], service, edits) ? after : undefined;
}
