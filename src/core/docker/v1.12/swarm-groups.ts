import '../rare-flag-types.ts';
import { NODE, SWARM, type OldGroup } from './first-groups.ts';
import * as node from './node.ts';
import * as service from './service.ts';
import { ls as serviceLs } from './service-ls.ts';

/** What they knew of swarms. */
export const SWARM_GROUPS: readonly OldGroup[] = [
	{
		...NODE,
		commands: [
			node.accept,
			...node.demote,
			...node.inspect,
			...NODE.commands,
			...node.promote,
			...node.rm,
			...node.tasks,
			node.update
		]
	},
	{
		path: 'service',
		short: 'Manage Docker services',
		commands: [
			service.create,
			...service.inspect,
			...service.tasks,
			...serviceLs,
			...service.rm,
			...service.scale,
			service.update
		]
	},
	SWARM
];
