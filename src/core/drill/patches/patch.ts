import type { Source } from '../input.ts';
import type { DrillFinding, Run } from '../report.ts';

/** Evidence that a patch fixes a finding: the results of the same test before and after the patch. */
export interface Proof {
	finding: DrillFinding;
	before: Run;
	after: Run;
}

/** A tested change to one service. */
export interface Patch {
	service: string;
	/** All stack files with only this patch applied. */
	sources: Source[];
	proofs: Proof[];
}

/** Returns the patch that fixes a finding, and its proof, or undefined if there's no such patch. */
export function patchFor(patches: readonly Patch[], found: DrillFinding): { patch: Patch; proof: Proof } | undefined {
	for (const patch of patches)
		for (const proof of patch.proofs)
			if (proof.finding.service === found.service && proof.finding.cause === found.cause) return { patch, proof };
	return undefined;
}
