import { FAILSAFE_SCHEMA, load, mergeTag, YAMLException } from 'js-yaml';
import { differences } from '../../../core/drill/patches/differences.ts';
import type { Patch } from '../../../core/drill/patches/patch.ts';
import type { Report } from '../../../core/drill/report.ts';

const VERSION = /^(["']?version["']?:|[ \t]+"version": *"3\b).*/m;
/** Scalars are read as text, so that long numbers are compared exactly. */
const AS_WRITTEN = { schema: FAILSAFE_SCHEMA.withTags(mergeTag) };

const versionOf = (text: string): string => VERSION.exec(text)?.[0] ?? '';
const minorOf = (text: string): number => Number(/\d\.(\d+)/.exec(versionOf(text))?.[1] ?? 0);
const withVersionOf = (other: string, text: string): string => text.replace(VERSION, () => versionOf(other));
const depthOf = (line: string): number => (/^\s*(#|$)/.test(line) ? Infinity : line.search(/\S/));

/**
 * Splits a stack file's lines into those before, inside and after a service's definition. Returns undefined if the
 * service isn't found.
 */
function splitAtService(text: string, service: string): [before: string[], own: string[], after: string[]] | undefined {
	const lines = text.split('\n');
	const isKey = (line: string, key: string): boolean => line.replace(/["'\s]/g, '').startsWith(`${key}:`);
	// Detect the indentation of top-level keys, because they're indented in JSON files.
	const margin = Math.min(...lines.filter((line) => isKey(line, 'services')).map(depthOf));
	const top = lines.findIndex((line) => depthOf(line) === margin && isKey(line, 'services'));
	const depth =
		lines
			.slice(top + 1)
			.map(depthOf)
			.find(Number.isFinite) ?? 0;
	const start = lines.findIndex((line, i) => i > top && depthOf(line) === depth && isKey(line, service));
	if (top < 0 || start < 0) return undefined;
	const next = lines.findIndex((line, i) => i > start && depthOf(line) <= depth);
	const end = lines.slice(0, next < 0 ? undefined : next).findLastIndex((line) => depthOf(line) < Infinity) + 1;
	return [lines.slice(0, start), lines.slice(start, end), lines.slice(end)];
}

/**
 * Checks that a patch was applied safely: only the patch's keys changed, and the user hadn't edited any of them.
 * Compares parsed YAML, because anchors can make a local edit affect other services.
 * @param texts the current file before and after patching, followed by the original file before and after patching
 */
function isSameChange(texts: readonly [text: string, result: string, from: string, to: string]): boolean {
	try {
		const [text, result, from, to] = texts.map((one) => load(one, AS_WRITTEN));
		const keysBetween = (a: unknown, b: unknown): string[] =>
			differences(a, b).flatMap((place) => (place[0] === 'version' ? [] : JSON.stringify(place)));
		const named = keysBetween(from, to);
		return (
			keysBetween(text, result).every((key) => named.includes(key)) &&
			!keysBetween(from, text).some((key) => named.includes(key))
		);
	} catch (error) {
		if (error instanceof YAMLException) return false;
		throw error;
	}
}

/**
 * Applies the change between `from` and `to` to `text`. Returns undefined if the change conflicts with edits in `text`.
 */
function applyChange(text: string, from: string, to: string, service: string): string | undefined {
	if (text === from) return to;
	const [now, old, wanted] = [text, from, to].map((one) => splitAtService(one, service));
	if (!now || !old || !wanted || now[1].join('\n') !== old[1].join('\n')) return undefined;
	const swapped = ([before, , after]: typeof now): string => [...before, ...wanted[1], ...after].join('\n');
	if (withVersionOf(to, swapped(old)) !== to) return undefined;
	const result = minorOf(to) > Math.max(minorOf(from), minorOf(text)) ? withVersionOf(to, swapped(now)) : swapped(now);
	return isSameChange([text, result, from, to]) ? result : undefined;
}

/**
 * The effect of clicking the Apply button. It applies the remaining patches, or reverts all of them if they're already
 * applied.
 */
export interface PatchAction {
	isApplied: boolean;
	/** The file's content after the click. */
	text: string;
}

/**
 * Computes the result of applying or reverting the chosen patches. Edits outside the patched services are preserved.
 * @param text the file's current content
 * @param drilled the file's content when it was tested
 * @returns the result, or undefined if it would overwrite an edit
 */
export function patchAction(
	chosen: readonly Patch[],
	text: string,
	drilled: string,
	{ patches, patched }: Pick<Report, 'patches' | 'patched'>
): PatchAction | undefined {
	const whole = chosen.length === patches.length ? patched?.sources[0]?.text : undefined;
	if (whole !== undefined && text === drilled) return { isApplied: false, text: whole };
	if (text === whole) return { isApplied: true, text: drilled };
	const apply = (now: string | undefined, { service, sources }: Patch) =>
		now && applyChange(now, drilled, sources[0]!.text, service);
	const undo = (now: string | undefined, { service, sources }: Patch) =>
		now && applyChange(now, sources[0]!.text, drilled, service);
	const open = chosen.filter((patch) => !undo(text, patch));
	const result = open.length > 0 ? open.reduce(apply, text) : chosen.reduce(undo, text);
	if (!result) return undefined;
	// If a patch raised the Compose file version, restore the old version only when no other changes remain, because they
	// may need the new version.
	const isRaised = patches.some(({ sources }) => versionOf(sources[0]!.text) === versionOf(result));
	return {
		isApplied: open.length === 0,
		text: isRaised && withVersionOf(drilled, result) === drilled ? drilled : result
	};
}
