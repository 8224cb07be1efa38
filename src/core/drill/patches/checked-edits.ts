import type { Place } from '../../docker/compose/place.ts';
import type { Source } from '../order.ts';
import type { StackFile } from '../stack-file.ts';
import { differences } from './differences.ts';
import { edited, type Edit } from './edits.ts';

/** The keys that an edit may change. A new label only names its own key. */
function placesOf(service: string, edit: Edit): Place[] {
	const place = ['services', service, ...edit.keys.split('.')];
	const isLabel = 'add' in edit && place.at(-1) === 'labels';
	const own = isLabel ? edit.add.map((label) => [...place, label.split('=')[0]!]) : [place];
	return edit.since === undefined ? own : [...own, ['version']];
}

/** Whether Docker's loader accepts both versions of a stack, and finds no difference outside the keys that the edits name. */
export function changesOnly(
	file: StackFile,
	versions: readonly [before: readonly Source[], after: readonly Source[]],
	service: string,
	edits: readonly Edit[]
): boolean {
	const [before, after] = versions.map((sources) => file.load(sources));
	if (!before || !after) return false;
	const named = edits.flatMap((edit) => placesOf(service, edit));
	return differences(before, after).every((place) => named.some((keys) => keys.every((key, i) => place[i] === key)));
}

/** Makes the edits of a patch. @returns undefined if Docker would see any other change */
export function checkedEdits(
	file: StackFile,
	sources: readonly Source[],
	service: string,
	edits: readonly Edit[]
): Source[] | undefined {
	const after = edited(sources, service, edits);
	return after && changesOnly(file, [sources, after], service, edits) ? after : undefined;
}
