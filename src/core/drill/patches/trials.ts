import type { Steps } from '../checks/swarm-copy.ts';
import { CannotDrill, type Source } from '../input.ts';
import { findingsOf, hasErrors, type DrillFinding, type Report, type Run } from '../report.ts';
import type { DeployedStack } from '../checks/deployed-stack.ts';
import { checkedEdits } from './checked-edits.ts';
import type { Patch, Proof } from './patch.ts';
import { remediesFor, type Remedy } from './remedies.ts';

/** One version of the stack files, with the results of running all tests on it. */
export interface PatchTrial {
	sources: Source[];
	report: Report;
	stage: DeployedStack | undefined;
}

type TryOut = (sources: Source[]) => Steps<PatchTrial>;

/** Maximum number of trials per search. Each trial is expensive, because it reruns all tests. */
const MAX_TRIALS = 6;
const MAX_SEARCHES = 3;

/**
 * Finds the fixes that resolve findings without causing new ones. All fixes are tested together, so most stacks need
 * only one trial.
 */
export function* findPatches(original: PatchTrial, tryOut: TryOut): Steps<Pick<Report, 'patches' | 'patched'>> {
	const remedies: Remedy[] = [];
	let best = original;
	// Search again if a fix was dropped, because another fix may have caused the problem. Otherwise, a second drill would
	// find patches that this one missed.
	for (let i = 0; i < MAX_SEARCHES; i++) {
		const found = yield* search(best, tryOut);
		if (!found) break;
		remedies.push(...found.remedies);
		best = found.trial;
		if (!found.hasDropped) break;
	}
	if (best === original) return { patches: [] };
	const patches = [...new Set(remedies.map(({ finding }) => finding.service))].map((service): Patch => {
		const own = remedies.filter(({ finding }) => finding.service === service);
		// Credit the patch for the kinds of finding that it targets, and for two kinds that it can fix as a side effect.
		// Other findings may disappear by chance, when tasks move.
		const kinds = ['update-drops-requests', 'bad-release-stays', ...own.map(({ finding }) => finding.kind)];
		const proofs = findingsOf(original.report)
			.filter((found) => found.service === service && kinds.includes(found.kind))
			.flatMap((found) => proofOf(found, original.report, best.report) ?? []);
		return { service, sources: applied(original, own), proofs };
	});
	return { patches, patched: { sources: best.sources, findings: findingsOf(best.report) } };
}

function* search(
	base: PatchTrial,
	tryOut: TryOut
): Steps<{ trial: PatchTrial; remedies: Remedy[]; hasDropped: boolean } | undefined> {
	/** Maps each fix proposed so far to the report that contains its finding. */
	const origins = new Map<Remedy, Report>();
	function newRemedies({ sources, report, stage }: PatchTrial): Remedy[] {
		if (!stage) return [];
		const found = remediesFor(report, stage).filter(({ finding, edits }) => {
			const { service, cause } = finding;
			const after = checkedEdits(stage.file, sources, service, edits);
			if (!after) finding.conditions = ['byHand'];
			const isKnown = [...origins.keys()].some((one) => one.finding.service === service && one.finding.cause === cause);
			return !isKnown && after?.some(({ text }, i) => text !== sources[i]!.text);
		});
		for (const remedy of found) origins.set(remedy, report);
		return found;
	}
	let remedies = newRemedies(base);
	for (let i = 0; i < MAX_TRIALS && remedies.length > 0; i++) {
		let trial: PatchTrial;
		try {
			trial = yield* tryOut(applied(base, remedies));
		} catch (error) {
			// Give up if the patched stack exceeds one of the drill's limits.
			if (error instanceof CannotDrill) return undefined;
			throw error;
		}
		// Look for more fixes, because solving one problem can reveal another, for example when a service starts for the
		// first time.
		const more = newRemedies(trial);
		const isOpen = ({ finding }: Remedy): boolean => more.some((other) => other.finding.service === finding.service);
		const useless = remedies.filter((one) => !isOpen(one) && !proofOf(one.finding, origins.get(one)!, trial.report));
		const dropped = useless.length + more.length > 0 ? useless : harmful(remedies, base.report, trial.report);
		if (dropped.length + more.length === 0) return { trial, remedies, hasDropped: remedies.length < origins.size };
		const kept = [...remedies.filter((one) => !dropped.includes(one)), ...more];
		const patched = kept.filter((one) => origins.get(one) === base.report).map(({ finding }) => finding.service);
		remedies = kept.filter(({ finding }) => patched.includes(finding.service));
	}
	return undefined;
}

const applied = ({ sources, stage }: PatchTrial, remedies: readonly Remedy[]): Source[] =>
	remedies.reduce(
		(soFar, { finding, edits }) => checkedEdits(stage!.file, soFar, finding.service, edits) ?? soFar,
		sources
	);

/** Returns false for a warning that no test confirms. It counts neither for a patch nor against it. */
const isTested = ({ cause, kind }: DrillFinding): boolean =>
	cause !== 'notPushed' && cause !== 'refusedSysctl' && kind !== 'stays-stopped';

const isAlike = (a: DrillFinding, b: DrillFinding): boolean =>
	a.service === b.service && a.kind === b.kind && isTested(a) === isTested(b);

/**
 * Returns evidence that a finding was fixed or improved, or undefined if its test didn't run again or did no better.
 */
function proofOf(finding: DrillFinding, was: Report, now: Report): Proof | undefined {
	const has = ({ findings }: Run): boolean => findings.some((one) => isAlike(one, finding));
	const before = was.runs.find(has) ?? was.runs[0]!;
	const after = now.runs.find(({ type, service }) => type === before.type && service === before.service);
	if (!after) return undefined;
	const isGone = !now.runs.some(has) && !now.fileFindings.some((one) => isAlike(one, finding));
	// Require at least a third fewer failed requests, because small differences can be chance.
	const isBetter = finding.kind === 'update-drops-requests' && 1.5 * after.visits.failed <= before.visits.failed;
	// A broken release that isn't rolled back counts as harmless if the old tasks now serve all requests.
	const isHarmless =
		finding.kind === 'bad-release-stays' &&
		after.visits.served > 0 &&
		after.visits.failed === 0 &&
		!after.findings.some(({ restsOn }) => restsOn);
	return isGone || (isDowngraded(finding, now) ? isHarmless : isBetter) ? { finding, before, after } : undefined;
}

/** Returns true if an error has been downgraded to a warning in the report `now`. */
function isDowngraded(finding: DrillFinding, now: Report): boolean {
	const left = findingsOf(now).filter((one) => isAlike(one, finding));
	return finding.level === 'error' && left.length > 0 && !hasErrors(left);
}

/**
 * Returns the fixes that most likely caused new findings. Fixes at the end of the list are blamed first, so that fixes
 * for errors are kept longest.
 */
function harmful(remedies: readonly Remedy[], was: Report, now: Report): Remedy[] {
	const old = findingsOf(was).filter(isTested);
	const lastFor = ({ service }: DrillFinding): Remedy[] =>
		remedies.filter((one) => one.finding.service === service).slice(-1);
	const regressions = findingsOf(now).filter((found) => {
		if (!isTested(found)) return false;
		if (old.some((one) => isAlike(one, found) && (one.level === 'error' || found.level === 'warning'))) return false;
		if (found.level === 'error') return true;
		// Ignore this warning for unpatched services: adding tasks changes where the scheduler places the others.
		if (found.kind === 'single-point-of-failure' && lastFor(found).length === 0) return false;
		// Accept brief downtime if the fix prevents two tasks from opening the same data.
		if (found.cause === 'needsDowntime' && lastFor(found)[0]?.finding.cause === 'overlaps') return false;
		// If the service couldn't start or update before, its later tests were skipped, so a new warning isn't a
		// regression.
		return !old.some(({ service, kind }) => service === found.service && /never-starts|update-stuck/.test(kind));
	});
	// Reject fixes that merely downgrade an error to a warning, because CI would pass while the problem remains.
	regressions.push(...old.filter((found) => isDowngraded(found, now) && !proofOf(found, was, now)));
	if (regressions.length === 0) return [];
	const suspects = regressions.flatMap(lastFor);
	return suspects.length > 0 ? suspects : remedies.slice(Math.floor(remedies.length / 2));
}
