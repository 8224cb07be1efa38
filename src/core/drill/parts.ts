import { mapTexts } from '../docker/compose/interpolate.ts';
import { parseCompose, type ComposeSources } from '../docker/compose/load.ts';
import type { Place } from '../docker/compose/place.ts';
import { plainOut, printCompose } from '../docker/compose/print.ts';
import type { ComposeFile } from '../docker/compose/types.ts';
import { YamlLines } from '../docker/compose/yaml/lines.ts';
import { isMap, type Yaml, type YamlMap } from '../docker/compose/yaml/read.ts';
import { writeYaml, type YamlOut } from '../docker/compose/yaml/write.ts';
import { absolutePath } from '../sim/files.ts';
import { HOME } from '../world/file-inputs.ts';
import type { Source } from './order.ts';

/** One of the files that make up a stack. */
export interface Part extends Source {
	/** As it's written, and with its variables filled in. */
	content: YamlMap;
	filled: YamlMap;
	/** The number of lines in the files before it. */
	offset: number;
}

export const valueAt = (value: Yaml | undefined, place: Place): Yaml | undefined =>
	place.reduce(
		(outer, key) => (isMap(outer) ? outer[key] : Array.isArray(outer) ? outer[Number(key)] : undefined),
		value
	);

/** What the files say at a place of the merged stack, before their variables are filled in. */
export function writtenAt(parts: readonly Part[], merged: YamlMap, place: Place): Yaml[] {
	// Merging sorts the mounts, so they're recognised by their targets.
	const isMount = parts.length > 1 && place.length === 4 && place[2] === 'volumes';
	const targetOf = (mount: Yaml | undefined): Yaml | undefined =>
		typeof mount === 'string' ? mount.split(':', 2).at(-1) : valueAt(mount, ['target']);
	const values = parts.flatMap(({ content, filled }) => {
		const outer = place.slice(0, -1);
		const index =
			isMount &&
			[valueAt(filled, outer)]
				.flat()
				.map(targetOf)
				.lastIndexOf(targetOf(valueAt(merged, place)));
		const value = valueAt(content, isMount ? [...outer, String(index)] : place);
		return value === undefined ? [] : [value];
	});
	// Lists and mappings add up, and anything else is replaced.
	return isMount || typeof values.at(-1) !== 'object' ? values.slice(-1) : values;
}

/** Finds the line of a key in the last file that sets it. If none does, it's that of the nearest key above it. */
export function lineFinder(parts: readonly Part[]): (place: Place, word?: string) => number {
	const all = parts.map((part) => ({ ...part, lines: new YamlLines(part.text) }));
	return (place, word) => {
		const candidates = all.map(({ content, lines, offset }) => {
			const line = lines.lineOf(place, word);
			const depth = place.filter((_, i) => valueAt(content, place.slice(0, i + 1)) !== undefined).length;
			return { line: offset + line, depth: depth + Number(line !== lines.lineOf(place)) };
		});
		const deepest = Math.max(...candidates.map(({ depth }) => depth));
		const best = candidates.filter(({ depth }) => depth === deepest);
		// A service as a whole is where it's first defined.
		return best.at(deepest > 2 ? -1 : 0)!.line;
	};
}

/** One file that means the same as several. @param loaded what Docker's loader has made of them */
export function mergedPart(
	parts: readonly Part[],
	loaded: ComposeFile,
	dialect: ComposeSources['dialect']
): Pick<Part, 'text' | 'content' | 'filled'> {
	const isMount = (place: Place): boolean => place[0] === 'services' && place[2] === 'volumes';
	// The loader makes paths absolute, but the drill has to know which ones are on the user's own computer.
	const asWritten = new Map<string, string>();
	for (const { filled } of parts)
		mapTexts(filled, (text, _, place) => {
			const path = text.split(':')[0]!;
			if (isMount(place) && /^[.~]/.test(path)) asWritten.set(absolutePath(HOME, path.replace(/^~/, HOME)), path);
			return text;
		});
	// Older versions lack some of the long forms that are printed.
	const printed = parseCompose(printCompose({ ...loaded, version: `3.${dialect.newest}` }), dialect);
	const filled = mapTexts(printed, (text, _, place) =>
		isMount(place) && place[4] === 'source' ? (asWritten.get(text) ?? text) : text
	);
	const content = mapTexts(filled, (text) => text.replaceAll('$', () => '$$'));
	return { text: writeYaml(plainOut(content) as Map<string, YamlOut>), content, filled };
}
