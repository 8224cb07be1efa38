import type { Proof } from '../patches/patch.ts';

/** Describes the result of repeating a test with a patch applied. */
export function proof({ finding: { kind, service }, before, after }: Proof): string {
	const { served, failed } = after.visits;
	const { how, seconds = 0 } = after.outcome ?? {};
	if (how === 'rolledBack') return `With this change, Swarm rolled the broken release back after ${seconds} s.`;
	if (kind === 'update-stuck') return 'With this change, the update finished.';
	if (kind === 'never-starts') return `With this change, \`${service}\` started.`;
	if (kind === 'needs-manager') return `With this change, \`${service}\` only ran on managers.`;
	if (how === 'keptRunning') return `With this change, \`${service}\` kept running without that node.`;
	if (failed < before.visits.failed)
		return `With this change, ${failed} of ${served + failed} requests failed instead of ${before.visits.failed}.`;
	return "With this change, the same test didn't find this again.";
}
