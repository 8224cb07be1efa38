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

/** A file's lines before a service, its own, and those after it. */
function around(text: string, service: string): [before: string[], own: string[], after: string[]] | undefined {
	const lines = text.split('\n');
	const isKey = (line: string, key: string): boolean => line.replace(/["'\s]/g, '').startsWith(`${key}:`);
	// In JSON, even the top-level keys are indented.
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
 * Whether going from `text` to `result` only changes the keys that differ between `from` and `to`, none of which has been edited.
 * Through an anchor, an edit elsewhere in the file can reach a patched service, and the other way round.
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

/** Makes the change between two texts in a third. @returns undefined if the service has been edited there */
function carried(text: string, from: string, to: string, service: string): string | undefined {
	if (text === from) return to;
	const [now, old, wanted] = [text, from, to].map((one) => around(one, service));
	if (!now || !old || !wanted || now[1].join('\n') !== old[1].join('\n')) return undefined;
	const swapped = ([before, , after]: typeof now): string => [...before, ...wanted[1], ...after].join('\n');
	if (withVersionOf(to, swapped(old)) !== to) return undefined;
	const result = minorOf(to) > Math.max(minorOf(from), minorOf(text)) ? withVersionOf(to, swapped(now)) : swapped(now);
	return isSameChange([text, result, from, to]) ? result : undefined;
}

/** What a click does: it applies those that are still open, or else takes all of them back. */
export interface Offer {
	isApplied: boolean;
	/** The file afterwards. */
	text: string;
}

/**
 * Edits outside a patch's service stay.
 * @param text the file as it is now
 * @param drilled the file that the report is about
 * @returns undefined if it would overwrite an edit
 */
export function offerOf(
	chosen: readonly Patch[],
	text: string,
	drilled: string,
	{ patches, patched }: Pick<Report, 'patches' | 'patched'>
): Offer | undefined {
	const whole = chosen.length === patches.length ? patched?.sources[0]?.text : undefined;
	if (whole !== undefined && text === drilled) return { isApplied: false, text: whole };
	if (text === whole) return { isApplied: true, text: drilled };
	const apply = (now: string | undefined, { service, sources }: Patch) =>
		now && carried(now, drilled, sources[0]!.text, service);
	const undo = (now: string | undefined, { service, sources }: Patch) =>
		now && carried(now, sources[0]!.text, drilled, service);
	const open = chosen.filter((patch) => !undo(text, patch));
	const result = open.length > 0 ? open.reduce(apply, text) : chosen.reduce(undo, text);
	if (!result) return undefined;
	// A raised version stays while anything else may need it.
	const isRaised = patches.some(({ sources }) => versionOf(sources[0]!.text) === versionOf(result));
	return {
		isApplied: open.length === 0,
		text: isRaised && withVersionOf(drilled, result) === drilled ? drilled : result
	};
}
