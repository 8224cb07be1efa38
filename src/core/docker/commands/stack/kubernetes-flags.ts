import type { Flag } from '../../command.ts';

/** The `--orchestrator` flag of older clients, which could also deploy stacks to Kubernetes. */
export const ORCHESTRATOR: Flag = {
	name: 'orchestrator',
	type: 'string',
	since: '19.03',
	until: '20.10',
	text: 'Orchestrator to use (swarm|kubernetes|all)',
	leftOut: true
};

export const KUBECONFIG: Flag = {
	name: 'kubeconfig',
	type: 'string',
	since: '19.03',
	until: '20.10',
	text: 'Kubernetes config file',
	leftOut: true
};
