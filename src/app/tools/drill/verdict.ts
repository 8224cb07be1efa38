import { acceptedOf, findingsOf, type DrillFinding, type Report } from '../../../core/drill/report.ts';
import type { ReportTexts } from './texts.ts';

export function countsOf(findings: readonly DrillFinding[]): [errors: number, warnings: number] {
	const errors = findings.filter(({ level }) => level === 'error').length;
	return [errors, findings.length - errors];
}

/**
 * Returns the heading and summary of a finished report. The heading counts findings instead of failed tests, because
 * one finding can fail several tests.
 */
export function verdictOf(report: Report, { drill, drillPage: t }: ReportTexts): [title: string, lead: string] {
	const { runs, swarm } = report;
	const findings = findingsOf(report);
	if (runs.length === 0) return [drill.refused, ''];
	const isClean = findings.length + acceptedOf(report).length === 0;
	return [
		isClean ? drill.verdict(runs.length, runs.length) : t.found(t.counts(...countsOf(findings))),
		t.ran(runs.length, swarm.managers, swarm.workers)
	];
}
