import { capabilitiesToAdd } from '../../images/catalog/capabilities.ts';
import type { TaskSummary } from '../../trace-events.ts';
import type { SwarmCopy, Steps } from './swarm-copy.ts';
import { withAssumptions } from '../assumptions.ts';
import { finding, type DrillFinding } from '../report.ts';
import type { Service } from '../stack/services.ts';
import type { Setup } from '../setup/setup.ts';

/**
 * Returns a finding about `cap_drop` if the service drops capabilities that its image needs, and the task's log shows a
 * permission error.
 */
export function* checkCapabilities(
	copy: SwarmCopy,
	setup: Setup,
	{ name, config, data }: Service,
	task: TaskSummary | undefined
): Steps<DrillFinding | undefined> {
	const { image = '', user = '', cap_add: capAdd = [], cap_drop: capDrop = [] } = config;
	const lacking = capabilitiesToAdd({ image, user, capAdd, capDrop });
	if (lacking.length === 0 || !task) return undefined;
	const { stdout: log } = yield* copy.run(`docker logs ${task.containerId.slice(0, 12)} 2>&1`, copy.nodeOf(task));
	const detail = log
		.split('\n')
		.find((line) => /not permitted|permission denied|capabilities/i.test(line))
		?.trim();
	if (detail === undefined) return undefined;
	const facts = { service: name, name: lacking.join(', '), detail };
	// A failed chown on a bind mount may be the drill's fault: the user's real folder may already have the right owner.
	const isOurFolder =
		detail.includes('chown') && !/SET[UG]ID/.test(facts.name) && data.some(({ type }) => type === 'bind');
	const folders = setup.assumptions.filter(({ guess }) => isOurFolder && guess === 'path');
	return withAssumptions(finding('noCapability', 'error', setup.file.lineOf(name, 'cap_drop'), facts), folders);
}
