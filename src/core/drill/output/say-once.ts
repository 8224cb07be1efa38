import type { DrillReportTexts } from '../english/texts.ts';
import type { Assumption, DrillFinding } from '../report.ts';

/** A text that several findings may share. */
export interface Remark {
	type: 'advice' | 'condition' | 'assumption';
	text: string;
	/** The first finding that has this text. */
	first: DrillFinding;
}

/**
 * Returns each finding's advice, conditions and assumptions, so that a report can show each text once. Findings with
 * the same text share one object, and similar assumptions are merged into one text.
 * @param findings the findings, in the order in which they're shown
 * @param withoutAdvice the findings that only need their assumptions
 */
export function remarksOf(
	findings: readonly DrillFinding[],
	texts: DrillReportTexts,
	withoutAdvice: readonly DrillFinding[] = []
): Map<DrillFinding, Remark[]> {
	const sentenceOf = (one: Assumption): string => texts.assumptions[one.guess](one);
	const distinct = new Map(findings.flatMap(({ restsOn = [] }) => restsOn).map((one) => [sentenceOf(one), one]));
	const similar = Map.groupBy([...distinct.values()], similarityKey);
	const assumed = (one: Assumption): string => {
		const group = similar.get(similarityKey(one)) ?? [];
		return (group.length > 1 ? texts.mergedAssumptions[one.guess]?.(group, one) : undefined) ?? sentenceOf(one);
	};
	const known = new Map<string, Remark>();
	return new Map(
		findings.map((found) => {
			const remark = (type: Remark['type'], text: string): Remark => {
				if (!known.has(text)) known.set(text, { type, text, first: found });
				return known.get(text)!;
			};
			const assumptions = new Set((found.restsOn ?? []).map((one) => remark('assumption', assumed(one))));
			if (withoutAdvice.includes(found)) return [found, [...assumptions]];
			const own = [
				remark('advice', texts.findings[found.cause](found)[2]),
				...(found.conditions ?? []).map((condition) => remark('condition', texts.conditions[condition])),
				...assumptions
			];
			return [found, own.filter(({ text }) => text !== '')];
		})
	);
}

/** Stand-ins are only merged if they have the same start time and the same kind of health check. */
const similarityKey = ({ guess, seconds, total }: Assumption): string => `${guess} ${seconds} ${total}`;
