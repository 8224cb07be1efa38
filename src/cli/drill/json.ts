import { messageOf } from '../../core/drill/output/describe.ts';
import { placeOfLine } from '../../core/drill/output/lines.ts';
import type { Source } from '../../core/drill/input.ts';
import { differences } from '../../core/drill/patches/differences.ts';
import { contentOf } from '../../core/drill/patches/edit-yaml.ts';
import { patchFor, type Patch } from '../../core/drill/patches/patch.ts';
import { CONDITION_HINTS, isSuggestion } from '../../core/drill/patches/suggestion.ts';
import type { FinalState } from '../../core/drill/output/final-state.ts';
import { acceptedOf, type Assumption, type DrillFinding, type Report } from '../../core/drill/report.ts';
import { drill as words } from '../../languages/en/drill.ts';

interface Entry extends Pick<DrillFinding, 'kind' | 'level' | 'service' | 'line'> {
	file: string;
	message: string;
	restsOn?: string[];
	/** The result of repeating the test with the patch applied. */
	proof?: string;
	/**
	 * Set if the fix is only safe under certain conditions. Lists the conditions, and the `x-swarmlab` hints that confirm
	 * them.
	 */
	suggestion?: { conditions: string[]; hints: Record<string, boolean> };
	/** The reason why the finding was accepted. */
	reason?: string;
}

const sentenceOf = (one: Assumption): string => words.assumptions[one.guess](one);

export function entryOf(found: DrillFinding, sources: readonly Source[], patches: readonly Patch[]): Entry {
	const { kind, level, service, restsOn = [], conditions = [], accepted } = found;
	const { source, line } = placeOfLine(sources, found.line);
	const proof = patchFor(patches, found)?.proof;
	const suggestion = {
		conditions: conditions.map((condition) => words.conditions[condition]),
		hints: Object.fromEntries(
			conditions.map((condition) => CONDITION_HINTS[condition]).filter((hint) => hint !== undefined)
		)
	};
	return {
		kind,
		level,
		service,
		file: source.name,
		line,
		message: messageOf(found, words),
		...(restsOn.length > 0 && { restsOn: restsOn.map(sentenceOf) }),
		...(proof && { proof: words.proof(proof) }),
		...(isSuggestion(found, patches) && { suggestion }),
		...(accepted !== undefined && { reason: accepted })
	};
}

/**
 * Builds the output of `--json`.
 * @param sources the stack files before any patches were applied
 */
export function asJson(report: Report, sources: readonly Source[], now: FinalState): object {
	const changed = sources.flatMap(({ name, text }, i) => {
		const after = now.sources[i]!.text;
		return after === text
			? []
			: { file: name, keys: differences(contentOf(text), contentOf(after)).map((place) => place.join('.')) };
	});
	return {
		findings: now.findings.map((found) => entryOf(found, now.sources, now.patches)),
		accepted: acceptedOf(report).map((found) => entryOf(found, sources, [])),
		fixed: now.fixed.map((found) => entryOf(found, sources, report.patches)),
		...(changed.length > 0 && { changed }),
		assumptions: report.assumptions.map(sentenceOf)
	};
}
