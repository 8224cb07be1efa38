import type { Source } from '../input.ts';
import type { Patch } from '../patches/patch.ts';
import { findingsOf, type DrillFinding, type Report } from '../report.ts';

/** The state of the stack files and their findings when the drill command exits. */
export interface FinalState {
	/** The stack files, including any patches that `--fix` has applied. */
	sources: readonly Source[];
	findings: DrillFinding[];
	patches: Patch[];
	/** The findings that patches have fixed. Their line numbers refer to the original files. */
	fixed: DrillFinding[];
}

/**
 * Returns the files and findings that remain after a drill.
 * @param isFixed true if the report's patches have been written to the files
 */
export function finalStateOf(report: Report, sources: readonly Source[], isFixed = false): FinalState {
	const { patches, patched } = report;
	if (!isFixed || !patched) return { sources, findings: findingsOf(report), patches, fixed: [] };
	const findings = patched.findings.filter(({ accepted }) => accepted === undefined);
	// Compare with the remaining findings, because a patch may fix more than it targets, or only reduce a problem.
	const isGone = ({ service, kind }: DrillFinding): boolean =>
		patches.some((patch) => patch.service === service) &&
		!findings.some((left) => left.service === service && left.kind === kind);
	return {
		sources: sources.map(({ name }, i) => ({ name, text: patched.sources[i]!.text })),
		findings,
		patches: [],
		fixed: findingsOf(report).filter(isGone)
	};
}
