import { roleCommand } from './role.ts';

export const demote = roleCommand(
	'demote',
	'Demote one or more nodes from manager in the swarm',
	'worker',
	(name) => `Manager ${name} demoted in the swarm.`
);
