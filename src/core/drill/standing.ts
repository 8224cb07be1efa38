import type { Source } from './order.ts';
import type { Patch } from './patches/patch.ts';
import { findingsOf, type Finding, type Report } from './report.ts';

/** How things stand when a command ends. */
export interface Standing {
	/** The files as they are now, with their findings that aren't accepted, and the patches for those. */
	sources: readonly Source[];
	findings: Finding[];
	patches: Patch[];
	/** Their lines are those of the files before. */
	fixed: Finding[];
}

/** @param isFixed the report's patches have been written to the files */
export function standingOf(report: Report, sources: readonly Source[], isFixed = false): Standing {
	const { patches, patched } = report;
	if (!isFixed || !patched) return { sources, findings: findingsOf(report), patches, fixed: [] };
	const findings = patched.findings.filter(({ accepted }) => accepted === undefined);
	// A patch can remove more than it was made for, or only lessen a finding.
	const isGone = ({ service, kind }: Finding): boolean =>
		patches.some((patch) => patch.service === service) &&
		!findings.some((left) => left.service === service && left.kind === kind);
	return {
		sources: sources.map(({ name }, i) => ({ name, text: patched.sources[i]!.text })),
		findings,
		patches: [],
		fixed: findingsOf(report).filter(isGone)
	};
}
