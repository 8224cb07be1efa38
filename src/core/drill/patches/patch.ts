import type { Source } from '../order.ts';
import type { Finding, Run } from '../report.ts';

/** A finding that a patch has removed, with the same test before and after it. */
export interface Proof {
	finding: Finding;
	before: Run;
	after: Run;
}

/** A tested change to one service. */
export interface Patch {
	service: string;
	/** All stack files, with only this change. */
	sources: Source[];
	proofs: Proof[];
}

/** The patch that removes a finding. */
export function patchFor(patches: readonly Patch[], found: Finding): { patch: Patch; proof: Proof } | undefined {
	for (const patch of patches)
		for (const proof of patch.proofs)
			if (proof.finding.service === found.service && proof.finding.cause === found.cause) return { patch, proof };
	return undefined;
}
